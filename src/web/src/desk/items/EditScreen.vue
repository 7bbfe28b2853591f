<script setup lang="ts">
/** Changes the questions of a poll. */
import { ask } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { api, read, readVersion } from '../client.ts';
import EditForm from './EditForm.vue';
import { T } from './words.ts';

const { community, poll } = defineProps<{ community: string; poll: string }>();
const params = { path: { community, poll } };
const pollQuery = ask(async () => {
  const [own, { rules }] = await Promise.all([
    readVersion(api.GET('/api/v1/communities/{community}/polls/{poll}', { params })),
    read(api.GET('/api/v1/communities/{community}/polls/{poll}/rules', { params })),
  ]);
  return { own, rules };
});
</script>

<template>
  <h1>{{ say(T.editHeading) }}</h1>
  <AskedPart v-slot="{ value }" :asked="pollQuery"
    ><EditForm :community="community" :poll="poll" :own="value.own" :rules="value.rules" /></AskedPart
  >
</template>
