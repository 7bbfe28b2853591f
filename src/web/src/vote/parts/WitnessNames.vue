<script setup lang="ts">
/** Names the people who can check a voter. The poll's contact is usually the chair, who cannot. */
import { said } from '../../audit/said.ts';
import { ask } from '../../base/asked.ts';
import { loadOffer, nameWitnesses } from '../../base/identity/check/offer.ts';
import { say } from '../../base/lang.ts';
import { state } from '../voting.ts';

const { community } = defineProps<{ community: string }>();

const LABEL = said('核验人：', 'Ask: ');
const offerQuery = ask(() => loadOffer(community));
</script>

<template>
  <p v-if="offerQuery.value?.witnesses.length" class="small"
    >{{ say(LABEL) }}<b lang="zh-CN">{{ say(nameWitnesses(offerQuery.value, state.barredWitnesses)) }}</b></p
  >
</template>
