<script setup lang="ts">
/** Whose recall (罢免) the assembly is asked, on which grounds, and what each member answers. */
import { computed, reactive } from 'vue';
import type { Annex } from '../../base/annex.ts';
import type { Schema } from '../../base/asked.ts';
import type { Form } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import TextField from '../../base/parts/TextField.vue';
import AnnexField from '../annexes/AnnexField.vue';
import { session } from '../session.ts';
import FormDialog from './FormDialog.vue';
import { listSitting, type Term } from './term.ts';
import { T } from './words.ts';

const { term, begin } = defineProps<{ term: Term; begin: (body: Schema<'NewTermPoll'>, key: Form['key']) => Promise<void> }>();
const entries = reactive(
  listSitting(term)
    .filter(({ account }) => account !== session.me?.id)
    .map(({ id, name }) => ({ member: id, name, isChosen: false, grounds: '', annexes: [] as readonly Annex[] })),
);
const chosen = computed(() => entries.filter(({ isChosen }) => isChosen));

const submit = (key: Form['key']): Promise<void> =>
  begin({ purpose: 'recall', recalls: chosen.value.map(({ member, grounds, annexes }) => ({ member, grounds, annexes: [...annexes] })) }, key);
</script>

<template>
  <FormDialog v-slot="{ wrong }" :heading="say(T.recall)" :hint="say(T.recallHint)" :button="say(T.makeDraft)" :submit="submit">
    <fieldset class="field">
      <legend>{{ say(T.recallWhom) }}</legend>
      <label v-for="entry in entries" :key="entry.member" class="tick">
        <input v-model="entry.isChosen" type="checkbox" :required="chosen.length === 0" />{{ entry.name }}
      </label>
    </fieldset>
    <section v-for="(entry, index) in chosen" :key="entry.member">
      <h3 lang="zh-CN">{{ entry.name }}</h3>
      <TextField v-model="entry.grounds" :label="say(T.grounds)" :hint="say(T.groundsHint)" :lines="3" :most="200000" :wrong="wrong[`items/${index}/text`]" optional />
      <AnnexField v-model="entry.annexes" :label="say(T.defence)" :hint="say(T.defenceHint)" :wrong="(field) => wrong[`items/${index}/${field}`]" />
    </section>
  </FormDialog>
</template>
