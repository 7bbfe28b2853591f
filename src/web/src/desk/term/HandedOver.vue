<script setup lang="ts">
/** Explains that a role ended with a hand-over or an annulment. Everybody else sees the slot. */
import { HeartHandshake, Scale } from 'lucide';
import { TERM_ANNULLED } from '../../base/committee.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery, type Schema } from '../../base/query.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { dayNamed } from '../calendar.ts';
import { api } from '../client.ts';
import VerdictCard from './VerdictCard.vue';

const endings = useQuery(async () => {
  const { hand_overs: handOvers, annulments = [] } = await api.GET('/api/v1/me/hand-overs');
  // After an annulment, whoever took over can no longer help.
  const isInOffice = ({ community }: Schema<'OwnHandOver'>): boolean =>
    annulments.every((annulment) => annulment.community !== community);
  return { annulments, handOvers: handOvers.filter(isInOffice) };
});
const THANKS = bilingual('交接完成了，谢谢您', 'The hand-over is complete. Thank you');
const COMMUNITY_PAGE = bilingual('看小区主页', 'The community page');

function describe({ community_name: communityName, day, taken_by: successor }: Schema<'OwnHandOver'>): Bilingual {
  const { zh, en } = dayNamed(day);
  return bilingual(
    `${communityName}的工作已于${zh}交给${successor}。以后要查资料，请找${successor}；公告和表决结果在小区主页上随时能看。`,
    `${successor} took over at ${communityName} on ${en}. Contact them if you need any documents. Notices and results remain on the community page.`,
  );
}
</script>

<template>
  <AskedPart v-slot="{ value }" :asked="endings">
    <VerdictCard
      v-for="annulment in value.annulments"
      :key="annulment.community"
      :icon="Scale"
      :heading="annulment.community_name"
      :note="t(TERM_ANNULLED)"
    >
      <a class="button" :href="`/e/${annulment.community}`">{{ t(COMMUNITY_PAGE) }}</a>
    </VerdictCard>
    <VerdictCard
      v-for="handOver in value.handOvers"
      :key="handOver.community"
      :icon="HeartHandshake"
      :heading="t(THANKS)"
      :note="t(describe(handOver))"
    >
      <a class="button" :href="`/e/${handOver.community}`">{{ t(COMMUNITY_PAGE) }}</a>
    </VerdictCard>
    <slot v-if="value.annulments.length + value.handOvers.length === 0" />
  </AskedPart>
</template>
