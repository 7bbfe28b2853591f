<script setup lang="ts">
/**
 * The totals of a closed consultation. A survey has no verdict, and also shows the owners who did not answer. A
 * recorded vote's percentages are based on the owners who took part.
 */
import { computed } from 'vue';
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import OutcomeTag from '../../public/result/OutcomeTag.vue';
import { meaningOf } from '../../public/result/verdict.ts';
import { describeObjectionCounts } from '../issues/issue.ts';
import type { NamedList, Totals } from './list.ts';
import ShareRow from './ShareRow.vue';
import { describeLapsedCount, describeMajority, optionLabel, TEXTS } from './words.ts';

const { list, totals } = defineProps<{
  list: NamedList;
  totals: Totals;
  objections: Schema<'IssueFigures'> | undefined;
}>();
const outcome = computed(() => totals.verdict && ({ type: 'matter', verdict: totals.verdict } as const));
const explanation = computed(() => outcome.value && meaningOf(outcome.value));
const denominator = computed(() => (outcome.value ? totals.answered : totals.entitled));
</script>

<template>
  <section v-for="({ options, skipped }, question) in totals.questions" :key="question" class="card totals">
    <template v-if="outcome">
      <div class="row">
        <h2 class="grow">{{ t(TEXTS.result) }}</h2>
        <OutcomeTag :outcome="outcome" />
      </div>
      <p v-if="totals.verdict !== 'carried'"><b>{{ t(TEXTS.notCarriedNote) }}</b></p>
      <p v-if="list.disclosure?.remarks.some(({ warns }) => warns)" class="panel warn">{{ t(TEXTS.verdictDepends) }}</p>
      <p v-if="objections?.open" class="panel warn">
        {{ t(TEXTS.objectionsPrefix) }}{{ t(describeObjectionCounts(objections)) }}
      </p>
      <p v-if="explanation" class="small">{{ t(explanation) }}</p>
      <p v-if="list.subject" class="small">{{ t(describeMajority(list.subject)) }}</p>
      <p class="small soft">{{ t(TEXTS.percentOfAll) }}</p>
      <ShareRow :name="TEXTS.tookPart" :part="totals.answered" :whole="totals.entitled" />
      <ShareRow :name="TEXTS.didNotTakePart" :part="totals.silent" :whole="totals.entitled" pale />
    </template>
    <h2 lang="zh-CN">{{ list.questions[question]?.text }}</h2>
    <p class="small soft">
      {{ t(outcome ? TEXTS.percentOfParticipants : TEXTS.percentOfAll) }}
      {{ list.questions[question]?.multiple ? t(TEXTS.severalNote) : '' }}
    </p>
    <ShareRow
      v-for="(part, option) in options"
      :key="option"
      :name="optionLabel(list.questions[question]?.options[option] ?? '')"
      :part="part"
      :whole="denominator"
    />
    <ShareRow v-if="skipped.people > 0" :name="TEXTS.questionSkipped" :part="skipped" :whole="denominator" pale />
    <ShareRow v-if="!outcome" :name="TEXTS.didNotAnswer" :part="totals.silent" :whole="denominator" pale />
  </section>
  <p class="small soft">{{ t(TEXTS.roundingNote) }}</p>
  <p v-if="totals.lapsed > 0" class="small">{{ t(describeLapsedCount(totals.lapsed)) }}</p>
</template>
