<script setup lang="ts">
/** Whether a matter passed and by how much, then the words of the law. */
import { computed } from 'vue';
import { said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import { area, people } from '../../base/figures.ts';
import SentenceList from './SentenceList.vue';
import type { Matter } from './shape.ts';
import VotesTable from './VotesTable.vue';
import { VERDICTS, W } from './words.ts';

const { item } = defineProps<{ item: Matter }>();
const rule = computed(() => item.readings.by_rule);
const isSame = computed(() => item.readings.otherwise.verdict === rule.value.verdict);
const OPTIONS = { favour: W.favour, against: W.against, abstain: W.abstain } as const;
const rows = computed(() => item.options.map(({ name, both: votes }) => ({ name: OPTIONS[name as keyof typeof OPTIONS] ?? said(name, name), votes })));
</script>

<template>
  <p class="verdict" :class="rule.verdict === 'carried' ? 'good' : 'warn'">
    <span aria-hidden="true">{{ rule.verdict === 'carried' ? '✓' : '–' }}{{ ' ' }}</span>{{ say(VERDICTS[rule.verdict] ?? { zh: rule.verdict, en: rule.verdict }) }}
  </p>
  <VotesTable :rows="rows" :whole="rule.took_part" :mark="item.majority === 'special' ? 'three-quarters' : 'half'" />
  <h3>{{ say(W.law) }}</h3>
  <SentenceList :sentences="item.sentences" :is-same="isSame" />
  <dl class="facts">
    <dt>{{ say(W.blank) }}</dt>
    <dd>{{ say(people(item.turnout.both.blank.people)) }} · {{ say(area(item.turnout.both.blank.area)) }}</dd>
    <dt>{{ say(W.invalid) }}</dt>
    <dd>{{ say(people(item.turnout.both.invalid.people)) }} · {{ say(area(item.turnout.both.invalid.area)) }}</dd>
  </dl>
</template>
