<script setup lang="ts">
/** The fields of the nomination form, in the same order as on paper. */
import ChoiceField from '../../base/parts/ChoiceField.vue';
import { toChoices } from '../../base/parts/choices.ts';
import TextField from '../../base/parts/TextField.vue';
import TickField from '../../base/parts/TickField.vue';
import { t } from '../../i18n/index.ts';
import { statements } from '../../public/nominations/answers.ts';
import { W as NOMINATION_TEXTS } from '../../public/nominations/words.ts';
import { TEXTS } from './form-words.ts';
import type { PaperForm } from './paper.ts';
import { STATEMENTS } from './words.ts';

const { wrong, signed } = defineProps<{
  wrong: Readonly<Record<string, string>>;
  /** Whether the nominee signed the form. Only a signed form includes the declarations and the pledge. */
  signed: boolean;
}>();
/** The fields are mutated in place, because the parent component stores them as a draft. */
const form = defineModel<PaperForm>({ required: true });
const OPTIONAL_FACTS = { political: 'political_status', education: 'education', occupation: 'occupation' };

function answerNoToAll(): void {
  for (const name of statements) form.value.statements[name] = 'no';
}
</script>

<template>
  <h2>{{ t(TEXTS.form) }}</h2>
  <ChoiceField
    v-model="form.sex"
    class="inline"
    :label="t(NOMINATION_TEXTS.sex)"
    :choices="toChoices({ male: NOMINATION_TEXTS.male, female: NOMINATION_TEXTS.female })"
    :wrong="wrong['sex']"
  />
  <div class="short-fields">
    <TextField
      v-model="form.year"
      :label="t(TEXTS.year)"
      :most="4"
      inputmode="numeric"
      :wrong="wrong['birth'] ?? wrong['birth/year']"
    />
    <TextField
      v-model="form.month"
      :label="t(TEXTS.month)"
      :most="2"
      inputmode="numeric"
      :wrong="wrong['birth/month']"
    />
  </div>
  <div class="short-fields">
    <TextField
      v-for="(apiName, field) in OPTIONAL_FACTS"
      :key="field"
      v-model="form[field]"
      :label="t(TEXTS[field])"
      :hint="t(TEXTS.optional)"
      :most="60"
      optional
      :wrong="wrong[apiName]"
    />
  </div>
  <TextField
    v-model="form.resume"
    :label="t(NOMINATION_TEXTS.resume)"
    :lines="4"
    :most="5000"
    :optional="!signed"
    :wrong="wrong['resume']"
  />
  <TextField
    v-model="form.plans"
    :label="t(NOMINATION_TEXTS.plans)"
    :hint="t(TEXTS.optional)"
    :lines="3"
    :most="5000"
    optional
    :wrong="wrong['plans']"
  />
  <template v-if="signed">
    <h2>{{ t(TEXTS.statements) }}</h2>
    <p>
      <button type="button" class="small-button" @click="answerNoToAll">{{ t(TEXTS.allNo) }}</button>
      {{ ' ' }}
      <small>{{ t(TEXTS.yesNote) }}</small>
    </p>
    <ChoiceField
      v-for="name in statements"
      :key="name"
      v-model="form.statements[name]"
      class="inline answer"
      :label="t(STATEMENTS[name])"
      :choices="toChoices({ no: NOMINATION_TEXTS.no, yes: NOMINATION_TEXTS.yes })"
      :wrong="form.statements[name] ? undefined : wrong[`statements/${name}`]"
    />
    <h2>{{ t(TEXTS.signatures) }}</h2>
    <TickField v-model="form.pledged" :wrong="wrong['pledged']">{{ t(TEXTS.pledged) }}</TickField>
    <TickField v-model="form.publishable" :wrong="wrong['publishable']">{{ t(TEXTS.publishable) }}</TickField>
  </template>
</template>
