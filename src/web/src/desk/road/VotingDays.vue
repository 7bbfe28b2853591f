<script setup lang="ts">
/** Shows how the chosen dates divide into time for posting the notice, the notice period and the voting period. */
import { computed } from 'vue';
import { said, type Said } from '../../audit/said.ts';
import type { Schema } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import { omitYear } from '../calendar.ts';
import { dayFrom, nameDay } from './dates.ts';
import './road.css';
import { T } from './words.ts';

const { plan } = defineProps<{ plan: readonly Schema<'PlanStage'>[] }>();

const countDays = (days: number): string => `${days} ${days === 1 ? 'day' : 'days'}`;
const describeDuration = (name: Said, days: number): Said =>
  said(`${name.zh} ${days} 天`, `${name.en}: ${countDays(days)}`);
const postWithin = (days: number): Said => said(`留给张贴 ${days} 天`, `${countDays(days)} for posting`);

function createSegment(
  kind: string,
  nameFor: (days: number) => Said,
  first: number,
  last: number,
): { kind: string; name: Said; range: Said }[] {
  const days = last - first + 1;
  const from = omitYear(nameDay(first));
  const until = omitYear(nameDay(last));
  const range = days === 1 ? from : said(`${from.zh}至${until.zh}`, `${from.en} to ${until.en}`);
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
    ...createSegment('notice', (days) => describeDuration(T.noticeDays, days), postBy + 1, opens - 1),
    ...createSegment('voting', (days) => describeDuration(T.voting, days), opens, dayFrom(voting.until)),
  ];
});
</script>

<template>
  <ol v-if="segments.length > 0" class="voting-days">
    <li v-for="{ kind, name, range } in segments" :key="kind" :class="kind"><b>{{ say(name) }}</b>{{ say(range) }}</li>
  </ol>
  <p v-if="stages.some(({ provisional }) => provisional)" class="hint">{{ say(T.provisionalWhy) }}</p>
</template>
