<script setup lang="ts">
/** Publishes the number of in-person checks, and offers one until voting ends. */
import { computed } from 'vue';
import { count } from '../../base/figures.ts';
import { hasPublicAddress, hasSms } from '../../base/service.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import type { Poll } from '../poll.ts';
import { reached } from '../states.ts';

const { poll } = defineProps<{ poll: Poll; checks: number }>();

const TEXTS = {
  how: bilingual(
    '请工作人员当面看一次证件，就能自己用手机投票。',
    'Show staff your ID once, and you can vote on your own phone.',
  ),
  start: bilingual('去当面核验', 'Get my ID checked'),
  total: (checks: number): Bilingual =>
    bilingual(`工作人员已事先核验 ${count(checks)} 人次。`, `ID checks made in advance: ${count(checks)}.`),
};

const isOffered = computed(() => hasPublicAddress() && !reached(poll, 'closed'));
</script>

<template>
  <div v-if="checks > 0 || (isOffered && !hasSms())" class="card">
    <template v-if="isOffered">
      <p>{{ t(TEXTS.how) }}</p>
      <a class="button" :href="`/e/${poll.community}#/check`">{{ t(TEXTS.start) }}</a>
    </template>
    <p class="small soft">{{ t(TEXTS.total(checks)) }}</p>
  </div>
</template>
