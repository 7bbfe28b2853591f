<script setup lang="ts">
/** Drafts a recall vote (罢免): the members to recall, the grounds, and each member's defence. */
import { computed, reactive } from 'vue';
import type { Annex } from '../../base/annex.ts';
import type { Form } from '../../base/form.ts';
import TextField from '../../base/parts/TextField.vue';
import { t } from '../../i18n/index.ts';
import AnnexField from '../annexes/AnnexField.vue';
import { session } from '../session.ts';
import FormDialog from '../parts/FormDialog.vue';
import { listSittingMembers, type CreatePoll, type Term } from './term.ts';
import { TEXTS } from './words.ts';

const { term, createPoll } = defineProps<{ term: Term; createPoll: CreatePoll }>();
const recalls = reactive(
  listSittingMembers(term)
    .filter(({ account }) => account !== session.me?.id)
    .map(({ id, name }) => ({ member: id, name, isChosen: false, grounds: '', annexes: [] as readonly Annex[] })),
);
const chosenRecalls = computed(() => recalls.filter(({ isChosen }) => isChosen));

function submit(key: Form['key']): Promise<void> {
  const chosen = chosenRecalls.value.map(({ member, grounds, annexes }) => ({
    member,
    grounds,
    annexes: [...annexes],
  }));
  return createPoll({ purpose: 'recall', recalls: chosen }, key);
}
</script>

<template>
  <FormDialog
    v-slot="{ wrong }"
    :heading="t(TEXTS.beginRecall)"
    :hint="t(TEXTS.recallHint)"
    :button="t(TEXTS.makeDraft)"
    :submit="submit"
  >
    <fieldset class="field">
      <legend>{{ t(TEXTS.recallWhom) }}</legend>
      <label v-for="recall in recalls" :key="recall.member" class="tick">
        <input v-model="recall.isChosen" type="checkbox" :required="chosenRecalls.length === 0" />{{ recall.name }}
      </label>
    </fieldset>
    <section v-for="(recall, index) in chosenRecalls" :key="recall.member">
      <h3 lang="zh-CN">{{ recall.name }}</h3>
      <TextField
        v-model="recall.grounds"
        :label="t(TEXTS.grounds)"
        :hint="t(TEXTS.groundsHint)"
        :lines="3"
        :most="200000"
        :wrong="wrong[`items/${index}/text`]"
        optional
      />
      <AnnexField
        v-model="recall.annexes"
        :label="t(TEXTS.defence)"
        :hint="t(TEXTS.defenceHint)"
        :wrong="(field) => wrong[`items/${index}/${field}`]"
      />
    </section>
  </FormDialog>
</template>
