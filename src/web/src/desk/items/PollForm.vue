<script setup lang="ts">
/** The title of a poll and its questions, in the order of the ballot. */
import { computed, nextTick, ref, shallowRef, useTemplateRef } from 'vue';
import { isShared } from '../../base/money.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import TextField from '../../base/parts/TextField.vue';
import { t } from '../../i18n/index.ts';
import AnnexField from '../annexes/AnnexField.vue';
import { requiresCommunityVote } from '../scope/scope.ts';
import ScopePicker from '../scope/ScopePicker.vue';
import SignedVoteOffer from '../lists/SignedVoteOffer.vue';
import ConvenerField from '../next-vote/ConvenerField.vue';
import './items.css';
import { OFFER_TEXTS } from './offer-words.ts';
import { newChoice, newQuestion, type PollText, type Question } from './questions.ts';
import QuestionCard from './QuestionCard.vue';
import type { CommitteeLimits } from './rules.ts';
import SubjectLabel from './SubjectLabel.vue';
import { COMMITTEE, SUBJECTS } from './subjects.ts';
import { TEXTS } from './words.ts';

const { wrong } = defineProps<{
  /** Validation errors from the API, keyed by JSON pointer without the leading slash. */
  wrong: Readonly<Record<string, string>>;
  limits: CommitteeLimits;
  /** In a run-off, the questions cannot be changed. */
  isRunOff?: boolean;
  hasSignedBallots?: boolean;
}>();
const fields = defineModel<PollText>({ required: true });

/**
 * Elections, rules and the property company concern the whole community. A poll on those subjects offers a choice of
 * scope only if it also has a shared cost.
 */
const showsScopePicker = computed(() => {
  const subjects = fields.value.questions.map(({ subject }) => subject);
  return (
    fields.value.extent.length > 0 ||
    subjects.some((subject) => isShared(subject)) ||
    !subjects.some((subject) => requiresCommunityVote(subject))
  );
});

/** These values are not reactive, so that fields do not move or collapse while the user is editing them. */
const isFirstAssembly = fields.value.convener === 'preparatory_group';
const hasAdvancedSettings = fields.value.text !== '' || fields.value.annexes.length > 0;
const hasAdvancedError = computed(() =>
  Object.keys(wrong).some((field) => field === 'text' || field.startsWith('annexes')),
);
/** Offers are displayed side by side and need the full width. */
const hasOffers = computed(() => fields.value.questions.some(({ kind }) => kind === 'choice'));

const list = useTemplateRef<HTMLElement>('list');
/** Moves the keyboard focus to a question that was moved or added. */
async function focusQuestion(index: number): Promise<void> {
  await nextTick();
  const question = list.value?.querySelectorAll<HTMLElement>('fieldset.question')[index];
  question?.querySelector<HTMLElement>('input[type=text]')?.focus();
}

function move(from: number, to: number): void {
  const [question] = fields.value.questions.splice(from, 1);
  if (question) fields.value.questions.splice(to, 0, question);
  void focusQuestion(to);
}

const removed = shallowRef<{ readonly question: Question; readonly at: number }>();
function remove(at: number): void {
  const [question] = fields.value.questions.splice(at, 1);
  if (question) removed.value = { question, at };
}

function undoRemoval(): void {
  if (!removed.value) return;

  const { question, at } = removed.value;
  fields.value.questions.splice(at, 0, question);
  removed.value = undefined;
  void focusQuestion(at);
}

const adding = ref(false);
const isUnavailable = (subject: string): boolean =>
  subject === COMMITTEE && fields.value.questions.some((question) => question.subject === COMMITTEE);
function add(subject: string, create = newQuestion): void {
  adding.value = false;
  fields.value.questions.push(create(subject, fields.value.questions));
  void focusQuestion(fields.value.questions.length - 1);
}
</script>

<template>
  <div class="grid poll-form" :class="{ columns: !hasOffers }">
    <section class="card">
      <TextField v-model="fields.title" :label="t(TEXTS.title)" :hint="t(TEXTS.titleHint)" :wrong="wrong['title']" />
      <ScopePicker
        v-if="!isRunOff && showsScopePicker"
        v-model="fields.extent"
        :questions="fields.questions"
        :wrong="wrong"
      >
        <template #advice="{ voters }">
          <SignedVoteOffer v-if="!hasSignedBallots" :poll="fields" :voters="voters" />
        </template>
      </ScopePicker>
      <ConvenerField v-if="!isFirstAssembly" v-model="fields.convener" />
      <FoldPart :title="t(TEXTS.more)" :open="hasAdvancedSettings || hasAdvancedError">
        <ConvenerField v-if="isFirstAssembly" v-model="fields.convener" />
        <TextField
          v-model="fields.text"
          :label="t(TEXTS.text)"
          :lines="2"
          :most="200000"
          :wrong="wrong['text']"
          optional
        />
        <AnnexField
          v-if="!isRunOff"
          v-model="fields.annexes"
          :label="t(TEXTS.pollAnnexes)"
          :hint="t(TEXTS.pollAnnexesHint)"
          :wrong="(field) => wrong[field]"
        />
      </FoldPart>
    </section>

    <div>
      <p v-if="isRunOff" class="panel">{{ t(OFFER_TEXTS.fixed) }}</p>
      <h2 v-else class="unseen">{{ t(TEXTS.questions) }}</h2>
      <p v-if="wrong['items']" class="complaint">✗ {{ wrong['items'] }}</p>
      <div v-if="!isRunOff" ref="list">
        <template v-for="(question, index) in fields.questions" :key="question.key">
          <p v-if="removed?.at === index" class="panel" role="status">
            {{ t(TEXTS.removed) }}{{ removed.question.title }}
            <button type="button" class="small-button" @click="undoRemoval">{{ t(TEXTS.undo) }}</button>
          </p>
          <QuestionCard
            v-model="fields.questions[index]!"
            :number="index + 1"
            :limits="limits"
            :wrong="(field) => wrong[`items/${index}/${field}`]"
          >
            <p v-if="wrong[`items/${index}`]" class="complaint">✗ {{ wrong[`items/${index}`] }}</p>
            <button v-if="index > 0" type="button" class="small-button" @click="move(index, index - 1)">
              {{ '↑' }}
              {{ t(TEXTS.up) }}
            </button>
            <button
              v-if="index + 1 < fields.questions.length"
              type="button"
              class="small-button"
              @click="move(index, index + 1)"
            >
              {{ '↓' }}
              {{ t(TEXTS.down) }}
            </button>
            <button type="button" class="small-button" @click="remove(index)">{{ t(TEXTS.removeQuestion) }}</button>
          </QuestionCard>
        </template>
        <p v-if="removed && removed.at >= fields.questions.length" class="panel" role="status">
          {{ t(TEXTS.removed) }}{{ removed.question.title }}
          <button type="button" class="small-button" @click="undoRemoval">{{ t(TEXTS.undo) }}</button>
        </p>
      </div>

      <button v-if="!isRunOff" type="button" class="button" :aria-expanded="adding" @click="adding = !adding">
        {{ '+' }}
        {{ t(TEXTS.add) }}
      </button>
      <section v-if="adding" class="card">
        <h3>{{ t(TEXTS.addWhat) }}</h3>
        <p class="soft">{{ t(TEXTS.whichSubjectHint) }}</p>
        <ul class="subjects">
          <li>
            <button type="button" @click="add('property_company', newChoice)">
              <strong>{{ t(OFFER_TEXTS.addChoice) }}</strong>
              <small>{{ t(OFFER_TEXTS.addChoiceNote) }}</small>
            </button>
          </li>
          <li v-for="key in Object.keys(SUBJECTS)" :key="key">
            <button type="button" :disabled="isUnavailable(key)" @click="add(key)">
              <SubjectLabel :subject="key" />
              <small v-if="isUnavailable(key)">{{ t(TEXTS.oneElection) }}</small>
            </button>
          </li>
        </ul>
      </section>
      <slot />
    </div>
  </div>
</template>
