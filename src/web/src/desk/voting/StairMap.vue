<script setup lang="ts">
/** A heat map of outstanding votes, with one cell per stairwell. Screen readers use the stairwell table instead. */
import { computed } from 'vue';
import { people } from '../../base/figures.ts';
import { langOf, t } from '../../i18n/index.ts';
import { labelled, nameBuilding, nameStair } from '../words.ts';
import { sumOf, type OpenStair } from './gap.ts';
import { listLevels } from './heat.ts';
import { describeRange, estimatedMapSummary, formatStairwell, MAP, mapSummary } from './words.ts';

const { stairs, first } = defineProps<{
  /** Sorted by building and stairwell. */
  stairs: readonly OpenStair[];
  /** The stairwells to visit first. */
  first: readonly OpenStair[];
}>();

const levels = computed(() => listLevels(stairs.reduce((most, { open }) => Math.max(most, open.people), 0)));
const heatClass = ({ open }: OpenStair): string =>
  `heat-${levels.value.find(({ most }) => open.people <= most)?.heat ?? 0}`;
const isPriority = (stair: OpenStair): boolean =>
  first.some((one) => one.building === stair.building && one.stair === stair.stair);

const buildings = computed(() => {
  const byName = new Map<string, OpenStair[]>();
  for (const stair of stairs) byName.set(stair.building, [...(byName.get(stair.building) ?? []), stair]);
  return [...byName].map(([name, cells]) => ({ name: nameBuilding(name), cells }));
});

const summary = computed(() => {
  const describe = stairs.some(({ estimated }) => estimated) ? estimatedMapSummary : mapSummary;
  return describe(stairs.length, sumOf(stairs.map(({ open }) => open)).people);
});

/** With up to this many stairwells, the cells are large and labelled. */
const MAX_LARGE_CELLS = 12;
/** With at least this many stairwells, the cells are small. */
const MIN_SMALL_CELLS = 120;
const cellsInColumn = computed(() => (stairs.length < MIN_SMALL_CELLS ? 3 : 4));
const span = (cells: number): string => `span ${Math.min(3, Math.ceil(cells / cellsInColumn.value))}`;
</script>

<template>
  <section class="card map-card">
    <header>
      <h2>{{ t(MAP.heading) }}</h2>
      <p v-if="stairs.length > 1" class="end" aria-hidden="true">
        <span v-for="{ heat, least, most } in levels" :key="heat" class="legend">
          <b :class="`heat-${heat}`" />{{ t(describeRange(least, most)) }}
        </span>
        <span v-if="first.length > 0" class="legend">
          <b class="picked" />{{ t(MAP.first) }}
        </span>
      </p>
    </header>
    <div
      class="stair-map"
      :class="{ few: stairs.length <= MAX_LARGE_CELLS, many: stairs.length >= MIN_SMALL_CELLS }"
      aria-hidden="true"
    >
      <div v-for="{ name, cells } in buildings" :key="name.zh" :style="{ gridColumn: span(cells.length) }">
        <p class="roof" :lang="langOf(name)">{{ t(MAP.roof(name)) }}</p>
        <div class="stairs">
          <span
            v-for="cell in cells"
            :key="cell.stair"
            :class="[heatClass(cell), { picked: isPriority(cell) }]"
            :title="t(labelled(nameStair(cell), people(cell.open.people)))"
          >
            {{ cell.open.people }}<small v-if="stairs.length <= MAX_LARGE_CELLS && cell.stair">{{ t(formatStairwell(cell.stair)) }}</small>
          </span>
        </div>
      </div>
    </div>
    <p class="soft small">{{ t(summary) }}</p>
  </section>
</template>
