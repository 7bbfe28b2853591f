<script setup lang="ts">
/**
 * A roof for each building and a cell for each stair, which says how many have not voted. The table of all stairs says
 * the same.
 */
import { computed } from 'vue';
import { people } from '../../base/figures.ts';
import { langOf, say } from '../../base/lang.ts';
import { labelled, nameBuilding, nameStair } from '../words.ts';
import type { OpenStair } from './gap.ts';
import { listLevels } from './heat.ts';
import { MAP as T, mapSummary, peopleFromTo, stairNamed } from './words.ts';

const { stairs, first } = defineProps<{
  /** In the order in which people walk. */ stairs: readonly OpenStair[];
  first: readonly OpenStair[];
}>();
const levels = computed(() => listLevels(stairs.reduce((most, { open }) => Math.max(most, open.people), 0)));
const heatOf = ({ open }: OpenStair): string =>
  `heat-${levels.value.find(({ most }) => open.people <= most)?.heat ?? 0}`;
const isFirst = (stair: OpenStair): boolean =>
  first.some((one) => one.building === stair.building && one.stair === stair.stair);

const buildings = computed(() => {
  const byName = new Map<string, OpenStair[]>();
  for (const stair of stairs) byName.set(stair.building, [...(byName.get(stair.building) ?? []), stair]);
  return [...byName].map(([name, cells]) => ({ name: nameBuilding(name), cells }));
});
/** Up to so many stairs are drawn large, each with its name. */
const FEW = 12;
/** From so many on they are drawn small. */
const MANY = 120;
const cellsInColumn = computed(() => (stairs.length < MANY ? 3 : 4));
const span = (cells: number): string => `span ${Math.min(3, Math.ceil(cells / cellsInColumn.value))}`;
</script>

<template>
  <section class="card map-card">
    <header>
      <h2>{{ say(T.heading) }}</h2>
      <p v-if="stairs.length > 1" class="end" aria-hidden="true">
        <span v-for="{ heat, least, most } in levels" :key="heat" class="legend"
          ><b :class="`heat-${heat}`" />{{ say(peopleFromTo(least, most)) }}</span
        >
        <span v-if="first.length > 0" class="legend"><b class="picked" />{{ say(T.first) }}</span>
      </p>
    </header>
    <div class="stair-map" :class="{ few: stairs.length <= FEW, many: stairs.length >= MANY }" aria-hidden="true">
      <div v-for="{ name, cells } in buildings" :key="name.zh" :style="{ gridColumn: span(cells.length) }">
        <p class="roof" :lang="langOf(name)">{{ say(T.roof(name)) }}</p>
        <div class="stairs">
          <span
            v-for="cell in cells"
            :key="cell.stair"
            :class="[heatOf(cell), { picked: isFirst(cell) }]"
            :title="say(labelled(nameStair(cell), people(cell.open.people)))"
          >
            {{ cell.open.people
            }}<small v-if="stairs.length <= FEW && cell.stair">{{ say(stairNamed(cell.stair)) }}</small>
          </span>
        </div>
      </div>
    </div>
    <p class="soft small">{{
      say(
        mapSummary(
          stairs.length,
          stairs.reduce((sum, { open }) => sum + open.people, 0),
        ),
      )
    }}</p>
  </section>
</template>
