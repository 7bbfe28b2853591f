<script setup lang="ts">
/** Submits a valid receipt whose ballot is missing from the log, and tells the voter what to do next. */
import { computed, shallowRef } from 'vue';
import { fetchJson } from '../../base/api.ts';
import type { Schema } from '../../base/asked.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import { path } from '../poll.ts';
import { W } from './words.ts';

const { receipt, isOpen } = defineProps<{ receipt: string; isOpen: boolean }>();
const { sending, problem, send } = useForm();
const logged = shallowRef<Schema<'LostReceipt' | 'HeldReceipt'>>();
const next = computed(() => (logged.value?.has_vote ? W.lostButVoted : isOpen ? W.lostVoteAgain : W.lostObject));

const submitReceipt = (): Promise<void> =>
  send(async () => {
    logged.value = await fetchJson(path('lost-receipts'), { body: { receipt } });
  });
</script>

<template>
  <p v-if="logged" class="panel">✓ {{ say(W.handedIn) }} <b>{{ say(next) }}</b></p>
  <template v-else>
    <p>{{ say(W.handInWhy) }}</p>
    <FormProblem :problem="problem" />
    <button type="button" class="button main" :disabled="sending" @click="submitReceipt">{{ say(W.handIn) }}</button>
  </template>
</template>
