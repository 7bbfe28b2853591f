<script setup lang="ts">
/** Thanks somebody whose role ended with a hand-over, and says who took over. Everybody else sees the slot. */
import { HeartHandshake } from 'lucide';
import { said, type Said } from '../../audit/said.ts';
import { ask, type Schema } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { dayNamed } from '../calendar.ts';
import { api, read } from '../client.ts';
import VerdictCard from './VerdictCard.vue';

const handOvers = ask(async () => (await read(api.GET('/api/v1/me/hand-overs'))).hand_overs);
const THANKS = said('交接完成了，谢谢您', 'The hand-over is complete. Thank you');
const COMMUNITY_PAGE = said('看小区主页', 'The community page');

function describe({ community_name: communityName, day, taken_by: successor }: Schema<'OwnHandOver'>): Said {
  const { zh, en } = dayNamed(day);
  return said(
    `${communityName}的工作已于${zh}交给${successor}。以后要查资料，请找${successor}；公告和表决结果在小区主页上随时能看。`,
    `${successor} took over at ${communityName} on ${en}. Contact them if you need any documents. Notices and results remain on the community page.`,
  );
}
</script>

<template>
  <AskedPart v-slot="{ value }" :asked="handOvers">
    <VerdictCard
      v-for="handOver in value"
      :key="handOver.community"
      :icon="HeartHandshake"
      :heading="say(THANKS)"
      :note="say(describe(handOver))"
    >
      <a class="button" :href="`/e/${handOver.community}`">{{ say(COMMUNITY_PAGE) }}</a>
    </VerdictCard>
    <slot v-if="value.length === 0" />
  </AskedPart>
</template>
