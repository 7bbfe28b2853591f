<script setup lang="ts">
/** The totals of a closed list. A survey has the silent beside its answers and no verdict; a signed vote counts among those who took part. */
import { computed } from 'vue';
import type { Schema } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import OutcomeTag from '../../public/result/OutcomeTag.vue';
import { meaningOf } from '../../public/result/verdict.ts';
import { countObjections } from '../issues/issue.ts';
import type { NamedList, Totals } from './list.ts';
import ShareRow from './ShareRow.vue';
import { countLapsed, describeMajority, nameOption, T } from './words.ts';

const { list, totals } = defineProps<{ list: NamedList; totals: Totals; objections: Schema<'IssueFigures'> | undefined }>();
const outcome = computed(() => totals.verdict && ({ type: 'matter', verdict: totals.verdict } as const));
const meaning = computed(() => outcome.value && meaningOf(outcome.value));
const whole = computed(() => (outcome.value ? totals.answered : totals.entitled));
</script>

<template>
  <section v-for="({ options, skipped }, question) in totals.questions" :key="question" class="card totals">
    <template v-if="outcome">
      <div class="row"><h2 class="grow">{{ say(T.result) }}</h2><OutcomeTag :outcome="outcome" /></div>
      <p v-if="objections?.open" class="panel warn">{{ say(T.besides) }}{{ say(countObjections(objections)) }}</p>
      <p v-if="meaning" class="small">{{ say(meaning) }}</p>
      <p v-if="totals.verdict !== 'carried'" class="small"><b>{{ say(T.failed) }}</b></p>
      <p v-if="list.subject" class="small">{{ say(describeMajority(list.subject)) }}</p>
      <p class="small soft">{{ say(T.ofAll) }}</p>
      <ShareRow :name="T.tookPart" :part="totals.answered" :whole="totals.entitled" />
      <ShareRow :name="T.absent" :part="totals.silent" :whole="totals.entitled" pale />
    </template>
    <h2 lang="zh-CN">{{ list.questions[question]?.text }}</h2>
    <p class="small soft">{{ say(outcome ? T.ofTakingPart : T.ofAll) }}</p>
    <ShareRow v-for="(part, option) in options" :key="option" :name="nameOption(list.questions[question]?.options[option] ?? '')" :part="part" :whole="whole" />
    <ShareRow v-if="skipped.people > 0" :name="T.skipped" :part="skipped" :whole="whole" pale />
    <ShareRow v-if="!outcome" :name="T.silent" :part="totals.silent" :whole="whole" pale />
  </section>
  <p class="small soft">{{ say(T.cutOff) }}</p>
  <p v-if="totals.lapsed > 0" class="small">{{ say(countLapsed(totals.lapsed)) }}</p>
</template>
