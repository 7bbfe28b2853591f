<script setup lang="ts">
/** A table that scrolls sideways on a narrow screen. The slot holds its rows, and `TableHead` explains its columns. */
import { t, type Bilingual } from '../../i18n/index.ts';
import TableHead from './TableHead.vue';

defineProps<{
  headings: readonly (Bilingual | false | null)[];
  numbers?: readonly Bilingual[];
  /** Names the table for screen readers, and lets keyboard users focus and scroll it. */
  label?: Bilingual;
}>();
</script>

<template>
  <div class="scroll" v-bind="label && { role: 'region', tabindex: 0, 'aria-label': t(label) }">
    <table class="list">
      <TableHead :headings="headings" :numbers="numbers" />
      <tbody>
        <slot />
      </tbody>
    </table>
  </div>
</template>
