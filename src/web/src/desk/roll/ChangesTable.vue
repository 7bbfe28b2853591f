<script setup lang="ts">
/** Shows flats before and after a change of the roll. */
import { computed } from 'vue';
import { area, room } from '../../base/figures.ts';
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import ListTable from '../parts/ListTable.vue';
import FlatLink from './FlatLink.vue';
import { CHANGED_FIELD_LABELS, TEXTS, USES } from './words.ts';

const props = defineProps<{
  changes: readonly Schema<'RollChange'>[];
  /** The side that is on the roll. A flat that is missing there has no page to link to. */
  current: 'before' | 'after';
}>();

const labels = computed(() =>
  props.current === 'after'
    ? TEXTS
    : { before: TEXTS.after, after: TEXTS.afterRestore, added: TEXTS.returns, removed: TEXTS.leaves },
);

const describeUnit = (unit: Schema<'UnitShown'>): string =>
  [unit.name, t(area(unit.area_centi_m2)), t(USES[unit.use])].join(' · ');
</script>

<template>
  <ListTable :headings="[TEXTS.room, TEXTS.what, labels.before, labels.after]">
    <tr v-for="change in changes" :key="change.building + change.stair + change.room">
      <td>
        <FlatLink v-if="change[current]" :flat="change" />
        <template v-else>{{ t(room(change)) }}</template>
      </td>
      <td>
        {{
          !change.before
            ? t(labels.added)
            : !change.after
              ? t(labels.removed)
              : change.facets.map((facet) => t(CHANGED_FIELD_LABELS[facet])).join(' · ')
        }}
      </td>
      <td>{{ change.before ? describeUnit(change.before) : '–' }}</td>
      <td>{{ change.after ? describeUnit(change.after) : '–' }}</td>
    </tr>
  </ListTable>
</template>
