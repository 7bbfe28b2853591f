<script setup lang="ts">
/** Who is elected and by how much, then the words of the law; and both majorities drawn for each candidate. */
import { computed } from 'vue';
import { said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import ShareBars from '../parts/ShareBars.vue';
import SentenceList from './SentenceList.vue';
import type { Committee } from './shape.ts';
import VotesTable from './VotesTable.vue';
import { VERDICTS, W } from './words.ts';

const { item } = defineProps<{ item: Committee }>();
const rule = computed(() => item.readings.by_rule);
const isSame = computed(() => item.readings.otherwise.verdict === rule.value.verdict);
const good = computed(() => rule.value.verdict === 'complete' || rule.value.verdict === 'seats_empty');
/** What became of the candidate at this position. */
function became(position: number): 'elected' | 'alternate' | 'notElected' {
  if (item.elected.some((own) => own.position === position)) return 'elected';
  return item.alternates.some((own) => own.position === position) ? 'alternate' : 'notElected';
}
/** Who is elected first, in the order of the certificate; then the alternates; then the others by their votes. */
const rows = computed(() => {
  const ranks = [...item.elected, ...item.alternates].map(({ position }) => position);
  const rank = (position: number): number => (ranks.includes(position) ? ranks.indexOf(position) : ranks.length);
  return item.options
    .map(({ name, both: votes }, position) => ({ position, name: said(name, name), votes, became: became(position) }))
    .sort((one, other) => rank(one.position) - rank(other.position) || other.votes.people - one.votes.people || other.votes.area - one.votes.area);
});
/** The first two are about the whole election, one for each candidate follows. */
const ABOUT_ALL = 2;
const SIGNS = { elected: '✓', alternate: '○', notElected: '–' } as const;
</script>

<template>
  <p class="verdict" :class="good ? 'good' : 'warn'"><span aria-hidden="true">{{ good ? '✓' : '!' }}{{ ' ' }}</span>{{ say(VERDICTS[rule.verdict] ?? { zh: rule.verdict, en: rule.verdict }) }}</p>
  <VotesTable :rows="rows" :whole="rule.took_part" mark="half" />
  <h3>{{ say(W.law) }}</h3>
  <SentenceList :sentences="item.sentences.slice(0, ABOUT_ALL)" :is-same="isSame" />
  <details>
    <summary>{{ say(W.votes) }}</summary>
    <SentenceList :sentences="item.sentences.slice(ABOUT_ALL)" :is-same="isSame" />
    <section v-for="(own, position) in item.options" :key="position" class="votes">
      <h3><span class="number">{{ position + 1 }}</span> <span lang="zh-CN">{{ own.name }}</span> <span class="badge" :class="became(position)">{{ SIGNS[became(position)] }} {{ say(W[became(position)]) }}</span></h3>
      <ShareBars :part="own.both" :whole="rule.took_part" mark="half" :name="W.favour" :of="W.ofTookPart" />
    </section>
  </details>
</template>
