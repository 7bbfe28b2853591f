<script setup lang="ts">
/** Submits a valid receipt whose ballot is missing from the log, and tells the voter what to do next. */
import { computed, shallowRef } from 'vue';
import { fetchJson } from '../../base/api.ts';
import { useForm } from '../../base/form.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { path } from '../poll.ts';
import { W as TEXTS } from './words.ts';

const { receipt, isOpen } = defineProps<{ receipt: string; isOpen: boolean }>();
const { sending, problem, send } = useForm();
const logged = shallowRef<Schema<'LostReceipt' | 'HeldReceipt'>>();
const next = computed(() =>
  logged.value?.has_vote ? TEXTS.lostButVoted : isOpen ? TEXTS.lostVoteAgain : TEXTS.lostObject,
);

const submitReceipt = (): Promise<void> =>
  send(async () => {
    logged.value = await fetchJson(path('lost-receipts'), { body: { receipt } });
  });
</script>

<template>
  <p v-if="logged" class="panel">✓ {{ t(TEXTS.handedIn) }} <b>{{ t(next) }}</b></p>
  <template v-else>
    <p>{{ t(TEXTS.handInWhy) }}</p>
    <FormProblem :problem="problem" />
    <button type="button" class="button main" :disabled="sending" @click="submitReceipt">{{ t(TEXTS.handIn) }}</button>
  </template>
</template>
