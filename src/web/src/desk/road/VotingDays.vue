<script setup lang="ts">
/** What the chosen days of a voting mean: days for posting, the notice period, and the voting itself. */
import { computed } from 'vue';
import { said, type Said } from '../../audit/said.ts';
import type { Schema } from '../../base/asked.ts';
import { short } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import { dayFrom, nameDay } from './dates.ts';
import './road.css';
import { T } from './words.ts';

const { plan } = defineProps<{ plan: readonly Schema<'PlanStage'>[] }>();

const countDays = (days: number): string => `${days} ${days === 1 ? 'day' : 'days'}`;
const lasting = (name: Said, days: number): Said => said(`${name.zh} ${days} 天`, `${name.en}: ${countDays(days)}`);
const postWithin = (days: number): Said => said(`留给张贴 ${days} 天`, `${countDays(days)} for posting`);

function part(
  kind: string,
  nameFor: (days: number) => Said,
  first: number,
  last: number,
): { kind: string; name: Said; range: Said }[] {
  const [days, from, until] = [last - first + 1, short(nameDay(first)), short(nameDay(last))];
  const range = days === 1 ? from : said(`${from.zh}至${until.zh}`, `${from.en} to ${until.en}`);
  return days > 0 ? [{ kind, name: nameFor(days), range }] : [];
}

const stages = computed(() => plan.filter(({ state }) => state === 'announced' || state === 'open'));
const parts = computed(() => {
  const [notice, voting] = stages.value;
  if (!notice?.post_by || !voting?.until) return [];
  const [postBy, opens] = [dayFrom(notice.post_by), dayFrom(voting.from)];
  return [
    ...part('posting', postWithin, dayFrom(notice.from), postBy),
    ...part('notice', (days) => lasting(T.noticeDays, days), postBy + 1, opens - 1),
    ...part('voting', (days) => lasting(T.voting, days), opens, dayFrom(voting.until)),
  ];
});
</script>

<template>
  <ol v-if="parts.length > 0" class="voting-days">
    <li v-for="{ kind, name, range } in parts" :key="kind" :class="kind"><b>{{ say(name) }}</b>{{ say(range) }}</li>
  </ol>
  <p v-if="stages.some(({ provisional }) => provisional)" class="hint">{{ say(T.provisionalWhy) }}</p>
</template>
