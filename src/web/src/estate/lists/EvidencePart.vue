<script setup lang="ts">
/** Explains how to verify a consultation, and what verification cannot prove. */
import { computed } from 'vue';
import { said } from '../../audit/said.ts';
import { query } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import { apiUrl, estateId } from '../estate.ts';
import type { NamedList } from './list.ts';
import { describeProvedFrom, T } from './words.ts';

const { list } = defineProps<{ list: NamedList }>();
const provedFrom = computed(() => describeProvedFrom(list));
const NOT_COMPARED = said(
  '这一页的数字还没有核对，以核验报告上的为准。',
  'The figures on this page have not been verified. Rely on those in the report.',
);
</script>

<template>
  <section v-if="list.signed_end" class="card list-evidence">
    <h2>{{ say(T.checkHeading) }}</h2>
    <p class="small">{{ say(T.checkNote) }} {{ say(T.evidenceLimits) }}</p>
    <p v-if="list.totals" class="small">{{ say(NOT_COMPARED) }}</p>
    <p v-if="provedFrom" class="small">{{ say(provedFrom) }}</p>
    <a class="button" :href="`/verify${query({ estate: estateId, list: list.id })}`">{{ say(T.checkResult) }}</a>
    <p><a class="quiet" :href="apiUrl(`lists/${list.id}/evidence.zip`)" download>{{ say(T.saveEvidence) }}</a></p>
  </section>
  <p v-else class="small soft">{{ say(list.ended_at ? T.noEvidence : T.evidenceLater) }}</p>
</template>
