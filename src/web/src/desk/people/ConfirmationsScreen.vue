<script setup lang="ts">
/** Asks staff who is behind a colleague's account. */
import { computed } from 'vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import { t } from '../../i18n/index.ts';
import { TEXTS } from './confirmation-words.ts';
import ConfirmationList from './ConfirmationList.vue';
import { isConsent, useQuestions } from './confirmations.ts';

const { community, poll } = defineProps<{ community: string; poll: string }>();

const query = useQuestions({ community, poll });
const questions = computed(() => query.value?.questions.filter((question) => !isConsent(question)) ?? []);
</script>

<template>
  <h1 class="unseen">{{ t(TEXTS.heading) }}</h1>
  <AskedPart :asked="query">
    <div v-if="questions.length > 0" class="card">
      <ConfirmationList :community="community" :poll="poll" :questions="questions" />
    </div>
    <p v-else class="empty">{{ t(TEXTS.none) }}</p>
  </AskedPart>
</template>
