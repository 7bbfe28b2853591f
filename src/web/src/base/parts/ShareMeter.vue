<script setup lang="ts">
/** A part of a whole as a bar, with a mark at what is needed. The numbers have to stand beside it in words. */
import '../styles/figures.css';

const {
  part,
  whole,
  needed,
  pale = false,
} = defineProps<{ part: number; whole: number; needed?: number | undefined; pale?: boolean }>();
const share = (value: number): string => `${whole > 0 ? Math.min(100, (100 * value) / whole) : 0}%`;
</script>

<template>
  <div class="meter" :class="{ pale }" aria-hidden="true">
    <b :style="{ width: share(part) }" />
    <i v-if="needed !== undefined" :style="{ left: share(needed) }" />
  </div>
</template>
