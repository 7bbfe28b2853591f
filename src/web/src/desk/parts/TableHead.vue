<script setup lang="ts">
/** A table's row of column headings. */
import { t, type Bilingual } from '../../i18n/index.ts';

defineProps<{
  /** `false` leaves a column out, and `null` is a column of buttons without a heading. */
  headings: readonly (Bilingual | false | null)[];
  /** The headings of the columns that hold numbers, which are aligned to the right. */
  numbers?: readonly Bilingual[] | undefined;
}>();
</script>

<template>
  <thead>
    <tr>
      <template v-for="(heading, column) in headings" :key="column">
        <th v-if="heading" scope="col" :class="{ number: numbers?.includes(heading) }">{{ t(heading) }}</th>
        <td v-else-if="heading === null"></td>
      </template>
    </tr>
  </thead>
</template>
