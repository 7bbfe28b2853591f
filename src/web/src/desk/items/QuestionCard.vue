<script setup lang="ts">
/** Edits one question, including the number of seats if it is an election. */
import { computed } from 'vue';
import { choiceRuleSaid } from '../../base/choice.ts';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import { toChoices } from '../../base/parts/choices.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import SelectField from '../../base/parts/SelectField.vue';
import TextField from '../../base/parts/TextField.vue';
import { t } from '../../i18n/index.ts';
import AnnexField from '../annexes/AnnexField.vue';
import { findGaps } from '../next-vote/leftovers.ts';
import { describeUnfilledGaps } from '../next-vote/words.ts';
import AmountField from './AmountField.vue';
import MeaningFields from './MeaningFields.vue';
import { MODELS } from './models.ts';
import { amountHint, OFFER_TEXTS } from './offer-words.ts';
import OffersForm from './OffersForm.vue';
import type { Question } from './questions.ts';
import type { CommitteeLimits } from './rules.ts';
import SeatFields from './SeatFields.vue';
import SubjectField from './SubjectField.vue';
import {
  COMMITTEE,
  majorityOf,
  predictMajority,
  RECALL,
  RECALL_ANNEXES,
  RECALL_GROUNDS,
  RECALL_NAME,
  SUBJECTS,
} from './subjects.ts';
import { TEXTS } from './words.ts';

const { number, wrong } = defineProps<{
  /** The question's position on the ballot, starting at 1. */
  number: number;
  /** Returns the validation error for a field. */
  wrong: (field: string) => string | undefined;
  limits: CommitteeLimits;
}>();
const question = defineModel<Question>({ required: true });
const subject = computed(() => SUBJECTS[question.value.subject]);

const PROPOSAL_SUBJECTS = Object.keys(SUBJECTS).filter((key) => key !== COMMITTEE);

const isElection = computed(() => question.value.subject === COMMITTEE);
const isRecall = computed(() => question.value.subject === RECALL);
const isChoice = computed(() => question.value.kind === 'choice');
const example = computed(() => {
  if (isChoice.value) return OFFER_TEXTS.example;
  // A subject with default wording needs no example.
  return subject.value?.title ? undefined : subject.value?.example;
});
const model = computed(() => MODELS[question.value.subject]);

const gaps = computed(() => findGaps(`${question.value.title}\n${question.value.text}`));
/** The approximate number of characters per line of the text field. */
const LINE_LENGTH = 30;
const lines = computed(() => {
  if (subject.value?.document) return question.value.text ? 12 : 4;
  const wrappedLineCount = question.value.text
    .split('\n')
    .reduce((sum, line) => sum + Math.max(1, Math.ceil(line.length / LINE_LENGTH)), 0);
  return Math.min(20, Math.max(3, wrappedLineCount));
});
</script>

<template>
  <fieldset class="card question">
    <legend>{{ number }}. {{ isRecall ? t(RECALL_NAME) : subject ? t(subject.name) : question.title }}</legend>
    <p v-if="isElection || isRecall" class="soft">{{ t(majorityOf(question.subject)) }}</p>
    <SubjectField v-else v-model="question.subject" :subjects="PROPOSAL_SUBJECTS">
      {{ t(isChoice ? choiceRuleSaid(predictMajority(question.subject), false) : majorityOf(question.subject)) }}
    </SubjectField>
    <ChoiceField
      v-if="!isElection && !isRecall && (isChoice || !subject?.document)"
      v-model="question.kind"
      class="inline"
      :label="t(OFFER_TEXTS.kind)"
      :choices="toChoices({ matter: OFFER_TEXTS.yesNo, choice: OFFER_TEXTS.choice })"
    />
    <!-- The title names the member to be recalled. -->
    <h3 v-if="isRecall" lang="zh-CN">{{ question.title }}</h3>
    <p v-if="isRecall && wrong('subject')" class="complaint">{{ wrong('subject') }}</p>
    <TextField
      v-if="!isRecall"
      v-model="question.title"
      :label="t(TEXTS.question)"
      :hint="example ? t(example) : ''"
      :wrong="wrong('title')"
    />
    <MeaningFields
      v-model:decision="question.companyDecision"
      v-model:basis="question.shareBasis"
      :subject="question.subject"
      :wrong="wrong"
    />
    <div v-if="isElection" class="numbers">
      <SelectField v-model="question.scope" :label="t(TEXTS.scope)">
        <option value="whole">{{ t(TEXTS.wholeCommittee) }}</option>
        <option value="vacancies">{{ t(TEXTS.vacancies) }}</option>
      </SelectField>
      <SeatFields v-model="question" :limits="limits" :wrong="wrong" />
    </div>
    <OffersForm v-else-if="isChoice" v-model="question.comparison" :subject="question.subject" :wrong="wrong" />
    <AmountField
      v-else-if="!isRecall && (!subject?.document || question.amount !== null)"
      v-model="question.amount"
      :label="t(OFFER_TEXTS.amount)"
      :hint="question.shareBasis === 'area' ? t(amountHint(question.subject)) : ''"
      :wrong="wrong('amount')"
    />
    <TextField
      v-model="question.text"
      :class="{ document: subject?.document }"
      :label="t(isRecall ? RECALL_GROUNDS : isElection || isChoice ? TEXTS.full : TEXTS.fullDocument)"
      :hint="t(TEXTS.fullHint)"
      :lines="lines"
      :most="200000"
      :wrong="wrong('text')"
      optional
    />
    <p v-if="gaps.length > 0" class="panel warn">{{ t(describeUnfilledGaps(gaps)) }}</p>
    <p v-if="model">
      <button v-if="!question.text.trim()" type="button" class="small-button" @click="question.text = model">
        {{ t(TEXTS.useModel) }}
      </button>
      <small class="soft">
        {{ ' ' }}{{ t(TEXTS.modelNote) }}{{ question.subject === 'rules_of_procedure' ? t(TEXTS.evidenceClause) : '' }}
      </small>
    </p>
    <FoldPart v-if="subject?.document" :title="t(TEXTS.itemAnnexes)" :open="question.annexes.length > 0">
      <AnnexField v-model="question.annexes" :wrong="wrong" />
    </FoldPart>
    <AnnexField
      v-else-if="!isElection"
      v-model="question.annexes"
      :hint="t(isRecall ? RECALL_ANNEXES : isChoice ? OFFER_TEXTS.commonAnnexes : TEXTS.itemAnnexesHint)"
      :wrong="wrong"
    />
    <slot />
  </fieldset>
</template>
