<script setup lang="ts">
/** Asks whether owners with the same name and no ID number are the same person. */
import { computed, reactive, ref } from 'vue';
import AskedPart from '../../../base/parts/AskedPart.vue';
import { orNone, useQuery } from '../../../base/query.ts';
import { t, type Bilingual } from '../../../i18n/index.ts';
import { useAction } from '../../action.ts';
import { useCommunity } from '../../parts/place.ts';
import NextTaskLink from '../../today/NextTaskLink.vue';
import { tell } from '../../told.ts';
import { loadWork } from '../../work.ts';
import NoRoll from '../NoRoll.vue';
import RollTabs from '../RollTabs.vue';
import NamesakeCard from './NamesakeCard.vue';
import {
  createChoice,
  isComplete,
  loadQuestions,
  saveAnswers,
  sharesPhone,
  toAnswer,
  type Answer,
  type Choice,
} from './questions.ts';
import { acceptLikely, chooseRest, TEXTS } from './words.ts';

const PAGE_SIZE = 20;
/** The button that answers all remaining questions appears only when at least this many are left. */
const MIN_FOR_SHORTCUT = 10;

const { community } = defineProps<{ community: string }>();
const { findPollIn, isEditor: mayAnswer } = useCommunity();

const rollQuery = useQuery(() => orNone(loadQuestions(community)));
const questions = computed(() => rollQuery.value?.items ?? []);
const unanswered = computed(() => questions.value.filter((question) => !question.is_answered));
const shownCount = ref(PAGE_SIZE);

const choices = reactive(new Map<string, Choice>());
const answers = computed(() =>
  [...choices].filter(([, choice]) => isComplete(choice)).map(([id, choice]) => toAnswer(id, choice)),
);
const remainingQuestions = computed(() =>
  unanswered.value.filter((question) => !sharesPhone(question) && !choices.has(question.id)),
);

/** The suggested merges, except those that the user has started to answer differently. */
const likelyAnswers = computed(() =>
  questions.value
    .filter(({ id, is_likely_same: isLikely }) => isLikely && (choices.get(id)?.verdict ?? 'same') === 'same')
    .map((question) => toAnswer(question.id, createChoice(question, 'same'))),
);

function chooseDifferentForRest(): void {
  for (const question of remainingQuestions.value) choices.set(question.id, createChoice(question, 'different'));
}

/** Reloads the questions and discards the unsaved answers to any that have changed. */
async function reload(): Promise<void> {
  const serialize = () => new Map(questions.value.map((question) => [question.id, JSON.stringify(question)]));
  const before = serialize();
  await rollQuery.again();

  const after = serialize();
  for (const id of choices.keys()) {
    if (before.get(id) !== after.get(id)) choices.delete(id);
  }
}

const [save, { sending, problem }] = useAction(async (all: readonly Answer[], message: Bilingual) => {
  try {
    await saveAnswers(community, rollQuery.value?.base ?? '', all);
  } finally {
    // Even after an error, a colleague or an earlier batch may have changed the roll.
    await reload();
  }
  await loadWork();
  tell(message);
});
</script>

<template>
  <h1 class="unseen">{{ t(TEXTS.heading) }}</h1>
  <RollTabs />
  <AskedPart v-slot="{ value: roll }" :asked="rollQuery">
    <NoRoll v-if="!roll" />
    <p v-else-if="questions.length === 0" class="empty">{{ t(TEXTS.none) }}</p>
    <template v-else>
      <p v-if="unanswered.length > 0">{{ t(TEXTS.intro) }}</p>
      <p v-else class="panel good">{{ t(TEXTS.done) }} <NextTaskLink /></p>
      <p v-if="findPollIn('announced', 'open')" class="panel warn">{{ t(TEXTS.frozen) }}</p>
      <p v-if="mayAnswer && likelyAnswers.length > 0">
        <button type="button" class="button main" :disabled="sending" @click="save(likelyAnswers, TEXTS.saved)">
          {{ t(acceptLikely(likelyAnswers.length)) }}
        </button>
      </p>
      <NamesakeCard
        v-for="question in questions.slice(0, shownCount)"
        :key="question.id"
        :question="question"
        :choice="choices.get(question.id)"
        @choose="choices.set(question.id, $event)"
        @undo="save([{ question: question.id, verdict: 'undo', groups: [] }], TEXTS.undone)"
      />
      <p v-if="questions.length > shownCount">
        <button type="button" class="button" @click="shownCount *= 2">{{ t(TEXTS.more) }}</button>
      </p>
      <p v-if="problem" class="panel bad" role="alert" tabindex="-1">
        {{ problem.fields[0]?.detail ?? problem.message }}
      </p>
      <p v-if="mayAnswer && unanswered.length > 0">
        <button
          type="button"
          class="button"
          :class="{ main: likelyAnswers.length === 0 }"
          :disabled="sending || answers.length === 0"
          @click="save(answers, TEXTS.saved)"
        >
          {{ t(TEXTS.save) }}
        </button>
        <button
          v-if="remainingQuestions.length >= MIN_FOR_SHORTCUT"
          type="button"
          class="button"
          @click="chooseDifferentForRest"
        >
          {{ t(chooseRest(remainingQuestions.length)) }}
        </button>
      </p>
    </template>
  </AskedPart>
</template>
