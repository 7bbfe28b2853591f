<script setup lang="ts">
/** The fields of the nomination form, in the same order as on paper. */
import { computed } from 'vue';
import { say } from '../../base/lang.ts';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import TextField from '../../base/parts/TextField.vue';
import TickField from '../../base/parts/TickField.vue';
import { statements } from '../../public/nominations/answers.ts';
import { W } from '../../public/nominations/words.ts';
import { T } from './form-words.ts';
import type { PaperForm } from './paper.ts';
import { STATEMENTS } from './words.ts';

const { wrong, signed } = defineProps<{
  wrong: Readonly<Record<string, string>>;
  /** Whether the nominee signed the form. Only a signed form includes the declarations and the pledge. */
  signed: boolean;
}>();
/** The fields are mutated in place, because the parent component stores them as a draft. */
const form = defineModel<PaperForm>({ required: true });
const sexes = computed(() => [
  { value: 'male' as const, name: say(W.male) },
  { value: 'female' as const, name: say(W.female) },
]);
const yesNo = computed(() => [
  { value: 'no' as const, name: say(W.no) },
  { value: 'yes' as const, name: say(W.yes) },
]);
function answerNoToAll(): void {
  for (const name of statements) form.value.statements[name] = 'no';
}
</script>

<template>
  <h2>{{ say(T.form) }}</h2>
  <ChoiceField v-model="form.sex" class="inline" :label="say(W.sex)" :choices="sexes" :wrong="wrong['sex']" />
  <div class="short-fields">
    <TextField
      v-model="form.year"
      :label="say(T.year)"
      :most="4"
      inputmode="numeric"
      :wrong="wrong['birth'] ?? wrong['birth/year']"
    />
    <TextField v-model="form.month" :label="say(T.month)" :most="2" inputmode="numeric" :wrong="wrong['birth/month']" />
  </div>
  <div class="short-fields">
    <TextField
      v-model="form.political"
      :label="say(T.political)"
      :hint="say(T.optional)"
      :most="60"
      optional
      :wrong="wrong['political_status']"
    />
    <TextField
      v-model="form.education"
      :label="say(T.education)"
      :hint="say(T.optional)"
      :most="60"
      optional
      :wrong="wrong['education']"
    />
    <TextField
      v-model="form.occupation"
      :label="say(T.occupation)"
      :hint="say(T.optional)"
      :most="60"
      optional
      :wrong="wrong['occupation']"
    />
  </div>
  <TextField
    v-model="form.resume"
    :label="say(W.resume)"
    :lines="4"
    :most="5000"
    :optional="!signed"
    :wrong="wrong['resume']"
  />
  <TextField
    v-model="form.plans"
    :label="say(W.plans)"
    :hint="say(T.optional)"
    :lines="3"
    :most="5000"
    optional
    :wrong="wrong['plans']"
  />
  <template v-if="signed">
    <h2>{{ say(T.statements) }}</h2>
    <p
      ><button type="button" class="small-button" @click="answerNoToAll">{{ say(T.allNo) }}</button>{{ ' '
      }}<small>{{ say(T.yesNote) }}</small></p
    >
    <ChoiceField
      v-for="name in statements"
      :key="name"
      v-model="form.statements[name]"
      class="inline answer"
      :label="say(STATEMENTS[name])"
      :choices="yesNo"
      :wrong="form.statements[name] ? undefined : wrong[`statements/${name}`]"
    />
    <h2>{{ say(T.signatures) }}</h2>
    <TickField v-model="form.pledged" :wrong="wrong['pledged']">{{ say(T.pledged) }}</TickField>
    <TickField v-model="form.publishable" :wrong="wrong['publishable']">{{ say(T.publishable) }}</TickField>
  </template>
</template>
