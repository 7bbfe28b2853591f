<script setup lang="ts">
/** Drafts a recall vote (罢免): the members to recall, the grounds, and each member's defence. */
import { computed, reactive } from 'vue';
import type { Annex } from '../../base/annex.ts';
import type { Schema } from '../../base/asked.ts';
import type { Form } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import TextField from '../../base/parts/TextField.vue';
import AnnexField from '../annexes/AnnexField.vue';
import { session } from '../session.ts';
import FormDialog from '../parts/FormDialog.vue';
import { listSittingMembers, type Term } from './term.ts';
import { T } from './words.ts';

const { term, createPoll } = defineProps<{
  term: Term;
  createPoll: (body: Schema<'NewTermPoll'>, key: Form['key']) => Promise<void>;
}>();
const recalls = reactive(
  listSittingMembers(term)
    .filter(({ account }) => account !== session.me?.id)
    .map(({ id, name }) => ({ member: id, name, isChosen: false, grounds: '', annexes: [] as readonly Annex[] })),
);
const chosenRecalls = computed(() => recalls.filter(({ isChosen }) => isChosen));

const submit = (key: Form['key']): Promise<void> =>
  createPoll(
    {
      purpose: 'recall',
      recalls: chosenRecalls.value.map(({ member, grounds, annexes }) => ({ member, grounds, annexes: [...annexes] })),
    },
    key,
  );
</script>

<template>
  <FormDialog
    v-slot="{ wrong }"
    :heading="say(T.beginRecall)"
    :hint="say(T.recallHint)"
    :button="say(T.makeDraft)"
    :submit="submit"
  >
    <fieldset class="field">
      <legend>{{ say(T.recallWhom) }}</legend>
      <label v-for="recall in recalls" :key="recall.member" class="tick">
        <input v-model="recall.isChosen" type="checkbox" :required="chosenRecalls.length === 0" />{{ recall.name }}
      </label>
    </fieldset>
    <section v-for="(recall, index) in chosenRecalls" :key="recall.member">
      <h3 lang="zh-CN">{{ recall.name }}</h3>
      <TextField
        v-model="recall.grounds"
        :label="say(T.grounds)"
        :hint="say(T.groundsHint)"
        :lines="3"
        :most="200000"
        :wrong="wrong[`items/${index}/text`]"
        optional
      />
      <AnnexField
        v-model="recall.annexes"
        :label="say(T.defence)"
        :hint="say(T.defenceHint)"
        :wrong="(field) => wrong[`items/${index}/${field}`]"
      />
    </section>
  </FormDialog>
</template>
