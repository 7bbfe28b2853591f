<script setup lang="ts">
/** Shows how the chosen dates divide into time for posting the notice, the notice period and the voting period. */
import { computed } from 'vue';
import type { Schema } from '../../base/query.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { omitYear } from '../calendar.ts';
import { dayFrom, nameDay } from './dates.ts';
import './timeline.css';
import { TEXTS } from './words.ts';

const { plan } = defineProps<{ plan: readonly Schema<'PlanStage'>[] }>();

const countDays = (days: number): string => `${days} ${days === 1 ? 'day' : 'days'}`;
const describeDuration = (name: Bilingual, days: number): Bilingual =>
  bilingual(`${name.zh} ${days} 天`, `${name.en}: ${countDays(days)}`);
const postWithin = (days: number): Bilingual => bilingual(`留给张贴 ${days} 天`, `${countDays(days)} for posting`);

function createSegment(
  kind: string,
  nameFor: (days: number) => Bilingual,
  first: number,
  last: number,
): { kind: string; name: Bilingual; range: Bilingual }[] {
  const days = last - first + 1;
  const from = omitYear(nameDay(first));
  const until = omitYear(nameDay(last));
  const range = days === 1 ? from : bilingual(`${from.zh}至${until.zh}`, `${from.en} to ${until.en}`);
  return days > 0 ? [{ kind, name: nameFor(days), range }] : [];
}

const stages = computed(() => plan.filter(({ state }) => state === 'announced' || state === 'open'));
const segments = computed(() => {
  const [notice, voting] = stages.value;
  if (!notice?.post_by || !voting?.until) return [];

  const postBy = dayFrom(notice.post_by);
  const opens = dayFrom(voting.from);
  return [
    ...createSegment('posting', postWithin, dayFrom(notice.from), postBy),
    ...createSegment('notice', (days) => describeDuration(TEXTS.noticeDays, days), postBy + 1, opens - 1),
    ...createSegment('voting', (days) => describeDuration(TEXTS.voting, days), opens, dayFrom(voting.until)),
  ];
});
</script>

<template>
  <ol v-if="segments.length > 0" class="voting-days">
    <li v-for="{ kind, name, range } in segments" :key="kind" :class="kind">
      <b>{{ t(name) }}</b>{{ t(range) }}
    </li>
  </ol>
  <p v-if="stages.some(({ provisional }) => provisional)" class="hint">{{ t(TEXTS.provisionalWhy) }}</p>
</template>
