<script setup lang="ts">
/** Links to the slip printing screen, or explains that the credential authority prints the slips. */
import { useQuery } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { api, read } from '../client.ts';
import { linkTo } from '../link.ts';
import { SLIP_TEXTS, TEXTS } from '../opening/words.ts';

const { community, poll } = defineProps<{ community: string; poll: string }>();
const issuer = useQuery(async () => {
  const voters = await read(
    api.GET('/api/v1/communities/{community}/polls/{poll}/voters', { params: { path: { community, poll } } }),
  );
  return voters.made_by;
});
</script>

<template>
  <p v-if="issuer.value === 'authority'">{{ t(TEXTS.authorityPrints) }}</p>
  <p v-else>
    <RouterLink class="button" :to="linkTo('opening/slips', community, poll)">{{ t(SLIP_TEXTS.heading) }}</RouterLink>
  </p>
</template>
