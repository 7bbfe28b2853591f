<script setup lang="ts">
/** Explains how to verify a consultation, and what verification cannot prove. */
import { computed } from 'vue';
import { toQueryString } from '../../base/query.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { apiUrl, communityId } from '../community.ts';
import type { NamedList } from './list.ts';
import { describeProvedFrom, TEXTS } from './words.ts';

const { list } = defineProps<{ list: NamedList }>();
const provedFrom = computed(() => describeProvedFrom(list));
const NOT_COMPARED = bilingual(
  '这一页的数字还没有核对，以核验报告上的为准。',
  'The figures on this page have not been verified. Rely on those in the report.',
);
</script>

<template>
  <section v-if="list.signed_end" class="card list-evidence">
    <h2>{{ t(TEXTS.checkHeading) }}</h2>
    <p class="small">{{ t(TEXTS.checkNote) }} {{ t(TEXTS.evidenceLimits) }}</p>
    <p v-if="list.totals" class="small">{{ t(NOT_COMPARED) }}</p>
    <p v-if="provedFrom" class="small">{{ t(provedFrom) }}</p>
    <a class="button" :href="`/verify${toQueryString({ estate: communityId, list: list.id })}`">
      {{ t(TEXTS.checkResult) }}
    </a>
    <p><a class="quiet" :href="apiUrl(`lists/${list.id}/evidence.zip`)" download>{{ t(TEXTS.saveEvidence) }}</a></p>
  </section>
  <p v-else class="small soft">{{ t(list.ended_at ? TEXTS.noEvidence : TEXTS.evidenceLater) }}</p>
</template>
