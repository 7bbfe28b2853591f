<script setup lang="ts">
/** Loads a poll and shows the form for requesting another way to vote. */
import { fetchJson } from '../../base/api.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { titleOf } from '../../base/poll-title.ts';
import { useQuery } from '../../base/query.ts';
import type { Way } from '../../base/requests/request.ts';
import RequestForm from '../../base/requests/RequestForm.vue';
import { findHome } from '../me/home.ts';

const { poll, ways } = defineProps<{ poll: string; ways: readonly Way[] }>();
const pollQuery = useQuery(async () => {
  // The form works without signing in, so ignore any failure to load the owner's data.
  const homeAnswer = findHome().catch(() => undefined);
  const publicPoll = await fetchJson(`polls/${encodeURIComponent(poll)}`, { fresh: true });
  return { publicPoll, ownRequests: (await homeAnswer)?.requests ?? [] };
});
</script>

<template>
  <AskedPart v-slot="{ value }" :asked="pollQuery">
    <p class="small soft" lang="zh-CN">{{ titleOf(value.publicPoll) }}</p>
    <RequestForm
      :poll="value.publicPoll"
      :ways="value.publicPoll.paper_only && ways.includes('slip') ? ['paper'] : ways"
      :own-requests="value.ownRequests"
    >
      <slot />
    </RequestForm>
  </AskedPart>
</template>
