<script setup lang="ts">
/** Asks for the nominee's sex, date of birth, political status and education. */
import { computed, useId } from 'vue';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import { toChoices } from '../../base/parts/choices.ts';
import TextField from '../../base/parts/TextField.vue';
import { t } from '../../i18n/index.ts';
import { STEP_TEXTS } from '../steps/words.ts';
import type { Answers } from './answers.ts';
import { TEXTS } from './form-words.ts';
import { W as NOMINATION_TEXTS } from './words.ts';

const { wrong } = defineProps<{ wrong: Readonly<Record<string, string>> }>();
const answers = defineModel<Answers>({ required: true });

const BIRTH_PARTS = [
  { part: 'year', label: TEXTS.birthYear },
  { part: 'month', label: TEXTS.birthMonth },
] as const;

const errorId = useId();
const birthError = computed(() => wrong['birth'] ?? wrong['birth/year'] ?? wrong['birth/month']);
</script>

<template>
  <ChoiceField
    v-model="answers.sex"
    class="either"
    :label="t(NOMINATION_TEXTS.sex)"
    :choices="toChoices({ male: NOMINATION_TEXTS.male, female: NOMINATION_TEXTS.female })"
    :wrong="wrong['sex']"
  />
  <fieldset class="field birth" :class="{ wrong: birthError }">
    <legend>
      {{ t(TEXTS.birth) }}<span class="remark">{{ t(TEXTS.birthRemark) }}</span>
    </legend>
    <div class="pair">
      <label v-for="{ part, label } in BIRTH_PARTS" :key="part">
        <span class="unseen">{{ t(label) }}</span>
        <input
          v-model="answers[part]"
          type="text"
          inputmode="numeric"
          autocomplete="off"
          :aria-invalid="(wrong['birth'] ?? wrong[`birth/${part}`]) ? true : undefined"
          :aria-describedby="birthError && errorId"
        />
        <span class="unit soft" aria-hidden="true">{{ t(TEXTS[part]) }}</span>
      </label>
    </div>
    <p v-if="birthError" :id="errorId" class="complaint">
      <span aria-hidden="true">✗ </span>{{ birthError }}
    </p>
  </fieldset>
  <TextField
    v-model="answers.political"
    :label="t(TEXTS.political)"
    :remark="t(TEXTS.politicalRemark)"
    :most="60"
    optional
    :wrong="wrong['political_status']"
  />
  <TextField
    v-model="answers.education"
    :label="t(TEXTS.education)"
    :remark="t(STEP_TEXTS.optional)"
    :most="60"
    optional
    :wrong="wrong['education']"
  />
</template>
