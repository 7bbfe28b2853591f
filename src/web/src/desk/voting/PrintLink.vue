<script setup lang="ts">
/** Links to the slip printing screen, or explains that the credential authority prints the slips. */
import { ask } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import { api, read } from '../client.ts';
import { linkTo } from '../link.ts';
import { S, T } from '../opening/words.ts';

const { community, poll } = defineProps<{ community: string; poll: string }>();
const issuer = ask(async () => {
  const voters = await read(
    api.GET('/api/v1/communities/{community}/polls/{poll}/voters', { params: { path: { community, poll } } }),
  );
  return voters.made_by;
});
</script>

<template>
  <p v-if="issuer.value === 'authority'">{{ say(T.authorityPrints) }}</p>
  <p v-else
    ><RouterLink class="button" :to="linkTo('opening/slips', community, poll)">{{ say(S.heading) }}</RouterLink></p
  >
</template>
