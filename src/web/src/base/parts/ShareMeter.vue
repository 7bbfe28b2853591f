<script setup lang="ts">
/** A progress bar with a threshold marker. It is hidden from screen readers, so show the numbers beside it as text. */
import '../styles/figures.css';

const { whole } = defineProps<{
  part: number;
  /** The upper bound, if `part` is only a lower one. */
  most?: number;
  whole: number;
  needed?: number | undefined;
  pale?: boolean;
}>();
const share = (value: number): string => `${whole > 0 ? Math.min(100, (100 * value) / whole) : 0}%`;
</script>

<template>
  <div class="meter" :class="{ pale }" aria-hidden="true">
    <span v-if="most !== undefined && most > part" class="possible" :style="{ width: share(most) }" />
    <b :style="{ width: share(part) }" />
    <i v-if="needed !== undefined" :style="{ left: share(needed) }" />
  </div>
</template>
