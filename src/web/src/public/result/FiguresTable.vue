<script setup lang="ts">
/** A table of all the certified figures for an item. */
import { computed } from 'vue';
import { area, count, percent } from '../../base/figures.ts';
import type { Schema } from '../../base/query.ts';
import { findStrikeCause, type Struck } from '../../base/struck.ts';
import { bilingual, langOf, t, type Bilingual } from '../../i18n/index.ts';
import { rankCandidates, type Ranked } from './ranking.ts';
import type { Decided } from './shape.ts';
import { answerName, W as TEXTS } from './words.ts';

const { item, struck } = defineProps<{ item: Decided; struck: readonly Struck[] }>();
const hasAreas = computed(() => item.options.every(({ both }) => both.area !== undefined));
const headings = computed(() => [
  TEXTS.people,
  TEXTS.peopleShare,
  TEXTS.area,
  ...(hasAreas.value ? [TEXTS.areaShare] : []),
]);

function describeArea({ area: exact, area_range: range }: Schema<'Tally'>): string {
  if (exact !== undefined) return t(area(exact));
  if (!range) return '–';
  if (range.least === range.most) return t(area(range.least));

  // Whole square metres keep the table narrow. Rounding outwards keeps the range true.
  const figures = `${count(Math.floor(range.least / 100))}–${count(Math.ceil(range.most / 100))}`;
  return t(bilingual(`${figures} ㎡`, `${figures} m²`));
}

function labelCandidate({ name, position }: Ranked): Bilingual {
  const cause = findStrikeCause(struck, position);
  return cause ? bilingual(`${name}（${cause.zh}）`, `${name} (${cause.en})`) : bilingual(name, name);
}

const rows = computed(() => {
  const { total, blank, invalid } = item.turnout.both;
  const { took_part: tookPart } = item.readings.by_rule;
  const answers =
    item.type === 'committee'
      ? rankCandidates(item, []).map((candidate) => ({ name: labelCandidate(candidate), votes: candidate.votes }))
      : item.options.map(({ name, both }) => ({ name: answerName(name), votes: both }));
  return [
    { name: TEXTS.entitled, votes: total, whole: undefined },
    { name: TEXTS.tookPartOfAll, votes: tookPart, whole: total },
    ...answers.map((answer) => ({ ...answer, whole: tookPart })),
    { name: TEXTS.blank, votes: blank, whole: undefined },
    { name: TEXTS.invalid, votes: invalid, whole: undefined },
  ];
});
</script>

<template>
  <div class="figures" tabindex="0" role="region" :aria-label="item.title">
    <table>
      <thead>
        <tr>
          <td />
          <th v-for="name in headings" :key="name.en" scope="col">{{ t(name) }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="({ name, votes, whole }, row) in rows" :key="row">
          <th scope="row" :lang="langOf(name)">{{ t(name) }}</th>
          <td>{{ count(votes.people) }}</td>
          <td>{{ whole && percent(votes.people, whole.people) }}</td>
          <td>{{ describeArea(votes) }}</td>
          <td v-if="hasAreas">{{ whole && percent(votes.area ?? 0, whole.area ?? 0) }}</td>
        </tr>
      </tbody>
    </table>
  </div>
</template>
