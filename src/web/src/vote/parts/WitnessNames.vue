<script setup lang="ts">
/** Names the tellers who can check a voter. The poll's contact is usually the chair, who cannot. */
import { computed } from 'vue';
import { fetchJson } from '../../base/api.ts';
import { useQuery } from '../../base/query.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { listValidChecks } from '../owners.ts';
import { state } from '../voting.ts';

const { community } = defineProps<{ community: string }>();

const LABEL = bilingual('核验人：', 'Ask: ');
const OR = bilingual('或', ' or ');
const offerQuery = useQuery(() => fetchJson(`communities/${community}/check-offer`));

/** Leaves out those whose approval of this voter the service has just refused. */
const names = computed(() => {
  const refused = state.owners?.filter(({ refusal }) => refusal?.code === 'check_witness_barred') ?? [];
  const barred = refused.flatMap(listValidChecks).map(({ witness }) => witness);
  return offerQuery.value?.witnesses.filter((name) => !barred.includes(name)) ?? [];
});
</script>

<template>
  <p v-if="names.length > 0" class="small">
    {{ t(LABEL) }}<b lang="zh-CN">{{ names.join(t(OR)) }}</b>
  </p>
</template>
