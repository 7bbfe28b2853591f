<script setup lang="ts">
/** Takes a member of the team to their own trustee page. */
import { remember, TRUSTEE_FROM_DESK_KEY } from '../../base/memory.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import { session } from '../session.ts';
import { readTeam } from './team.ts';
import { TEXTS } from './words.ts';

const { community, poll } = defineProps<{ community: string; poll: string }>();

const status = useQuery(async () => {
  const members = await readTeam(community, poll);
  if (!members.some((member) => member.is_trustee && member.account === session.me?.id)) return TEXTS.noKey;

  const { link } = await api.POST('/api/v1/communities/{community}/polls/{poll}/team/trustee-link', {
    params: { path: { community, poll } },
  });
  remember(TRUSTEE_FROM_DESK_KEY, 'yes');
  location.replace(`/trustee${new URL(link).hash}`);
  return TEXTS.openingKey;
});
</script>

<template>
  <h1 class="unseen">{{ t(TEXTS.myKey) }}</h1>
  <AskedPart v-slot="{ value }" :asked="status"><p class="panel">{{ t(value) }}</p></AskedPart>
</template>
