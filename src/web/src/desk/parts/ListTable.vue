<script setup lang="ts">
/** A table that scrolls sideways on a narrow screen. The slot holds its rows. */
import { t, type Bilingual } from '../../i18n/index.ts';

defineProps<{
  /** The columns' headings. `false` leaves a column out, and `null` is a column of buttons without a heading. */
  headings: readonly (Bilingual | false | null)[];
  /** The headings of the columns that hold numbers, which are aligned to the right. */
  numbers?: readonly Bilingual[];
  /** Names the table for screen readers, and lets keyboard users focus and scroll it. */
  label?: Bilingual;
}>();
</script>

<template>
  <div class="scroll" v-bind="label && { role: 'region', tabindex: 0, 'aria-label': t(label) }">
    <table class="list">
      <thead>
        <tr>
          <template v-for="(heading, column) in headings" :key="column">
            <th v-if="heading" scope="col" :class="{ number: numbers?.includes(heading) }">{{ t(heading) }}</th>
            <td v-else-if="heading === null"></td>
          </template>
        </tr>
      </thead>
      <tbody>
        <slot />
      </tbody>
    </table>
  </div>
</template>
