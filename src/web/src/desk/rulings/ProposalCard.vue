<script setup lang="ts">
/** Shows a proposed ruling, and lets the user confirm or withdraw it if the service allows that. */
import { ref } from 'vue';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import { RULING_NAMES } from '../../public/result/ruling-words.ts';
import RulingDetails from '../../public/result/RulingDetails.vue';
import { api } from '../client.ts';
import { adviceFor } from '../desktop-advice.ts';
import { SCANS } from '../documents.ts';
import FormDialog from '../parts/FormDialog.vue';
import { tell } from '../told.ts';
import { W } from '../words.ts';
import OrderScanButton from './OrderScanButton.vue';
import type { Agenda, Proposal } from './rulings.ts';
import { EFFECTS, T } from './words.ts';

const { community, poll, proposal } = defineProps<{
  community: string;
  poll: string;
  proposal: Proposal;
  agenda: Agenda;
}>();
const emit = defineEmits<{ changed: [] }>();

const params = { path: { community, poll, ruling: proposal.number } };
const { sending, problem, send } = useForm();
const isConfirming = ref(false);

async function confirm(): Promise<void> {
  await api.POST('/api/v1/communities/{community}/polls/{poll}/rulings/{ruling}/confirm', { params });

  isConfirming.value = false;
  tell(T.confirmed);
  emit('changed');
}

const withdraw = (): Promise<void> =>
  send(async () => {
    await api.POST('/api/v1/communities/{community}/polls/{poll}/rulings/{ruling}/withdraw', { params });
    emit('changed');
  });

async function uploadOrder(event: Event): Promise<void> {
  const input = event.target as HTMLInputElement;
  const file = input.files?.[0];
  if (!file) return;

  await send(async () => {
    await api.PUT('/api/v1/communities/{community}/polls/{poll}/rulings/{ruling}/scan', {
      params,
      headers: { 'Content-Type': 'application/octet-stream' },
      body: '',
      bodySerializer: () => file,
    });
    emit('changed');
  });
  input.value = '';
}
</script>

<template>
  <div class="panel">
    <RulingDetails :ruling="proposal" :agenda="agenda" />
    <p v-if="proposal.order">{{ say(T.whoChecksOrders) }}</p>
    <p v-if="proposal.obstacle && !proposal.can_withdraw">{{ say(proposal.obstacle) }}</p>
    <template v-if="!proposal.can_confirm && !proposal.needs_scan">
      <p v-if="proposal.confirmers.length > 0"
        >{{ say(T.confirmers) }}<b lang="zh-CN">{{ proposal.confirmers.join('、') }}</b></p
      >
      <p v-else><b>{{ say(adviceFor('noConfirmer', T.noConfirmer)) }}</b></p>
    </template>
    <FormProblem :problem="problem" />
    <label v-if="proposal.needs_scan && proposal.can_withdraw" class="button main file"
      >{{ say(T.uploadOrder) }}<input type="file" :accept="SCANS" :disabled="sending" @change="uploadOrder" /></label
    >
    <OrderScanButton
      v-if="proposal.order && !proposal.needs_scan"
      :community="community"
      :poll="poll"
      :ruling="proposal"
    />
    <button v-if="proposal.can_confirm" type="button" class="button main" @click="isConfirming = true">{{
      say(T.confirm)
    }}</button>
    <button v-if="proposal.can_withdraw" type="button" class="button" :disabled="sending" @click="withdraw">{{
      say(T.withdraw)
    }}</button>
  </div>
  <FormDialog
    v-if="isConfirming"
    :heading="say(RULING_NAMES[proposal.kind])"
    :hint="say(T.confirmHint)"
    :button="say(T.confirm)"
    :close-label="say(W.back)"
    :submit="confirm"
    @close="isConfirming = false"
  >
    <p class="panel warn">{{ say(EFFECTS[proposal.kind]) }}</p>
  </FormDialog>
</template>
