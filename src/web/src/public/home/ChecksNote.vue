<script setup lang="ts">
/** Publishes the number of in-person checks, and offers one until voting ends. */
import { computed } from 'vue';
import { said, type Said } from '../../audit/said.ts';
import { count } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import { hasPublicAddress, hasSms } from '../../base/service.ts';
import type { Poll } from '../poll.ts';
import { reached } from '../states.ts';

const { poll } = defineProps<{ poll: Poll; checks: number }>();

const T = {
  how: said(
    '请工作人员当面看一次证件，就能自己用手机投票。',
    'Show staff your ID once, and you can vote on your own phone.',
  ),
  start: said('去当面核验', 'Get my ID checked'),
  total: (checks: number): Said =>
    said(`工作人员已事先核验 ${count(checks)} 人次。`, `ID checks made in advance: ${count(checks)}.`),
};

const isOffered = computed(() => hasPublicAddress() && !reached(poll, 'closed'));
</script>

<template>
  <div v-if="checks > 0 || (isOffered && !hasSms())" class="card">
    <template v-if="isOffered">
      <p>{{ say(T.how) }}</p>
      <a class="button" :href="`/e/${poll.community}#/check`">{{ say(T.start) }}</a>
    </template>
    <p class="small soft">{{ say(T.total(checks)) }}</p>
  </div>
</template>
