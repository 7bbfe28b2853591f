<script setup lang="ts">
/** Offers to print the slips, or explains that the credential authority prints the slips. */
import { useQuery } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { api, read } from '../client.ts';
import SlipsButton from '../opening/SlipsButton.vue';
import { TEXTS } from '../opening/words.ts';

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
    <SlipsButton :community="community" :poll="poll" class="button" />
  </p>
</template>
