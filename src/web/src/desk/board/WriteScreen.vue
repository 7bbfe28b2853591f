<script setup lang="ts">
/** Loads the default values for a new entry or a correction, then shows the form. */
import { ask } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { api, read } from '../client.ts';
import EntryForm from './EntryForm.vue';
import { T } from './words.ts';

const { community, id = '' } = defineProps<{
  community: string;
  /** The entry to correct. */
  id?: string;
}>();
const formQuery = ask(() =>
  Promise.all([
    read(api.GET('/api/v1/communities/{community}/board/defaults', { params: { path: { community } } })),
    id
      ? read(api.GET('/api/v1/communities/{community}/board/{entry}', { params: { path: { community, entry: id } } }))
      : undefined,
  ]),
);
</script>

<template>
  <h1>{{ say(id ? T.postCorrection : T.writeNotice) }}</h1>
  <AskedPart v-slot="{ value: [defaults, entryToCorrect] }" :asked="formQuery">
    <EntryForm :community="community" :defaults="defaults" :entry-to-correct="entryToCorrect" />
  </AskedPart>
</template>
