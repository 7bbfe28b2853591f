<script setup lang="ts">
/** The numbers of seats and alternates in an election. */
import { computed, useId, watch } from 'vue';
import { t } from '../../i18n/index.ts';
import './items.css';
import type { Question } from './questions.ts';
import { suggestAlternates, type CommitteeLimits } from './rules.ts';
import { describeSuggestedAlternates, TEXTS } from './words.ts';

const { limits } = defineProps<{ wrong: (field: string) => string | undefined; limits: CommitteeLimits }>();
const question = defineModel<Question>({ required: true });
const id = useId();

const upTo = (max: number): number[] => Array.from({ length: max + 1 }, (_, index) => index);
/** Adds the current value to the choices, even if the rules do not allow it. */
const includeCurrent = (all: readonly number[], current: number): readonly number[] =>
  all.includes(current) ? all : [...all, current].sort((one, other) => one - other);
const seatChoices = computed(() => {
  const all = question.value.scope === 'whole' ? limits.seats : upTo(Math.max(...limits.seats)).slice(1);
  return includeCurrent(all, question.value.seats);
});
const alternateChoices = computed(() =>
  includeCurrent(upTo(limits.maxAlternates(question.value.seats)), question.value.alternates),
);

const suggestedAlternates = computed(() => suggestAlternates(limits, question.value));
// The number of alternates follows the seats until the user chooses another one.
watch(suggestedAlternates, (suggested, previous) => {
  if (suggested !== undefined && question.value.alternates === previous) question.value.alternates = suggested;
});
</script>

<template>
  <div class="field" :class="{ wrong: wrong('seats') }">
    <label :for="`${id}-seats`">{{ t(TEXTS.seats) }}</label>
    <select
      :id="`${id}-seats`"
      v-model="question.seats"
      :aria-invalid="wrong('seats') ? true : undefined"
      :aria-describedby="`${id}-seats-hint`"
    >
      <option v-for="count in seatChoices" :key="count" :value="count">{{ count }}</option>
    </select>
    <p :id="`${id}-seats-hint`" :class="wrong('seats') ? 'complaint' : 'hint'">
      {{ wrong('seats') ?? t(TEXTS.seatsHint) }}
    </p>
  </div>
  <div class="field" :class="{ wrong: wrong('alternates') }">
    <label :for="`${id}-alternates`">{{ t(TEXTS.alternates) }}</label>
    <select
      :id="`${id}-alternates`"
      v-model="question.alternates"
      :aria-invalid="wrong('alternates') ? true : undefined"
    >
      <option v-for="count in alternateChoices" :key="count" :value="count">{{ count }}</option>
    </select>
    <p v-if="wrong('alternates')" class="complaint">{{ wrong('alternates') }}</p>
    <p v-else-if="suggestedAlternates" class="hint">{{ t(describeSuggestedAlternates(suggestedAlternates)) }}</p>
  </div>
</template>
