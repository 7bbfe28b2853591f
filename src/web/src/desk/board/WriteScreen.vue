<script setup lang="ts">
/** Loads the default values for a new entry or a correction, then shows the form. */
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import EntryForm from './EntryForm.vue';
import { TEXTS } from './words.ts';

const { community, id = '' } = defineProps<{
  community: string;
  /** The entry to correct. */
  id?: string;
}>();
const formQuery = useQuery(() =>
  Promise.all([
    api.GET('/api/v1/communities/{community}/board/defaults', { params: { path: { community } } }),
    id
      ? api.GET('/api/v1/communities/{community}/board/{entry}', { params: { path: { community, entry: id } } })
      : undefined,
  ]),
);
</script>

<template>
  <h1>{{ t(id ? TEXTS.postCorrection : TEXTS.writeNotice) }}</h1>
  <AskedPart v-slot="{ value: [defaults, entryToCorrect] }" :asked="formQuery">
    <EntryForm :community="community" :defaults="defaults" :entry-to-correct="entryToCorrect" />
  </AskedPart>
</template>
