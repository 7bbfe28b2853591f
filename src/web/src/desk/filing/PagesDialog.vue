<script setup lang="ts">
/** Uploads the pages of several documents together. Only the documents that the user ticks count as supplied. */
import { ref } from 'vue';
import { Refused } from '../../base/api.ts';
import { t } from '../../i18n/index.ts';
import { removeDocument, uploadDocuments } from '../documents.ts';
import FormDialog from '../parts/FormDialog.vue';
import type { Paper } from './papers.ts';
import { TEXTS } from './words.ts';

const { community, poll, files, papers } = defineProps<{
  community: string;
  poll: string;
  files: readonly File[];
  papers: readonly Paper[];
}>();

const allKeys = papers.map(({ key }) => key);
const ticked = ref<string[]>([]);

async function upload(): Promise<void> {
  const keys = allKeys.filter((key) => ticked.value.includes(key));
  if (files.length < keys.length && files.every(({ type }) => type.startsWith('image/')))
    throw new Refused('fields', t(TEXTS.tooFewPages), 422);

  const path = { community, poll, folder: keys.join() };
  const added: string[] = [];
  try {
    await uploadDocuments(path, files, (id) => added.push(id));
  } catch (reason) {
    // The first pages alone would make all these documents count as supplied.
    await Promise.allSettled(added.map((id) => removeDocument(path, id)));
    throw reason;
  }
}
</script>

<template>
  <FormDialog
    :heading="t(TEXTS.whichPapers(files.length))"
    :button="t(TEXTS.upload)"
    :submit="upload"
    :disabled="ticked.length === 0"
    problem-below
  >
    <label v-for="{ key, name, note } in papers" :key="key" class="choice">
      <input v-model="ticked" type="checkbox" :value="key" />
      <span>{{ t(name) }} <small v-if="note">{{ t(note) }}</small></span>
    </label>
    <button type="button" class="small-button" @click="ticked = allKeys">{{ t(TEXTS.allPapers) }}</button>
  </FormDialog>
</template>
