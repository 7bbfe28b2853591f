<script setup lang="ts">
/** Names the people who can check a voter. The poll's contact is usually the chair, who cannot. */
import { loadOffer, nameWitnesses } from '../../base/identity/check/offer.ts';
import { useQuery } from '../../base/query.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { state } from '../voting.ts';

const { community } = defineProps<{ community: string }>();

const LABEL = bilingual('核验人：', 'Ask: ');
const offerQuery = useQuery(() => loadOffer(community));
</script>

<template>
  <p v-if="offerQuery.value?.witnesses.length" class="small">
    {{ t(LABEL) }}<b lang="zh-CN">{{ t(nameWitnesses(offerQuery.value, state.barredWitnesses)) }}</b>
  </p>
</template>
