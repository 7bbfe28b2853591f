<script setup lang="ts">
/** A table cell with a checkbox. The whole cell takes the click. */
import { t, type Bilingual } from '../../i18n/index.ts';

defineProps<{ name: Bilingual; isSelected: boolean }>();
defineEmits<{ select: [isSelected: boolean] }>();
</script>

<template>
  <td class="select">
    <label>
      <input type="checkbox" :aria-label="t(name)" :checked="isSelected" @change="$emit('select', !isSelected)" />
    </label>
  </td>
</template>
