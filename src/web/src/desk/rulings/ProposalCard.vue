<script setup lang="ts">
/** Shows a proposed ruling, and lets the user confirm or withdraw it if the service allows that. */
import { ref } from 'vue';
import { takeFiles } from '../../base/chosen-files.ts';
import { useForm } from '../../base/form.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import { t } from '../../i18n/index.ts';
import { RULING_NAMES } from '../../public/result/ruling-words.ts';
import RulingDetails from '../../public/result/RulingDetails.vue';
import { api, fileBody } from '../client.ts';
import { SCANS } from '../documents.ts';
import FormDialog from '../parts/FormDialog.vue';
import { tell } from '../told.ts';
import { DESK_TEXTS } from '../words.ts';
import OrderScanButton from './OrderScanButton.vue';
import type { Agenda, Proposal } from './rulings.ts';
import { EFFECTS, TEXTS } from './words.ts';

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
  tell(TEXTS.confirmed);
  emit('changed');
}

const withdraw = (): Promise<void> =>
  send(async () => {
    await api.POST('/api/v1/communities/{community}/polls/{poll}/rulings/{ruling}/withdraw', { params });
    emit('changed');
  });

async function uploadOrder(event: Event): Promise<void> {
  const [file] = takeFiles(event);
  if (!file) return;

  await send(async () => {
    await api.PUT('/api/v1/communities/{community}/polls/{poll}/rulings/{ruling}/scan', { params, ...fileBody(file) });
    emit('changed');
  });
}
</script>

<template>
  <div class="panel">
    <RulingDetails :ruling="proposal" :agenda="agenda" />
    <p v-if="proposal.order">{{ t(TEXTS.whoChecksOrders) }}</p>
    <p v-if="proposal.obstacle && !proposal.can_withdraw">{{ t(proposal.obstacle) }}</p>
    <template v-if="!proposal.can_confirm && !proposal.needs_scan">
      <p v-if="proposal.confirmers.length > 0">
        {{ t(TEXTS.confirmers) }}<b lang="zh-CN">{{ proposal.confirmers.join('、') }}</b>
      </p>
      <p v-for="line in proposal.advice" :key="line.en">{{ t(line) }}</p>
    </template>
    <FormProblem :problem="problem" />
    <label v-if="proposal.needs_scan && proposal.can_withdraw" class="button main file">
      {{ t(TEXTS.uploadOrder) }}<input type="file" :accept="SCANS" :disabled="sending" @change="uploadOrder" />
    </label>
    <OrderScanButton
      v-if="proposal.order && !proposal.needs_scan"
      :community="community"
      :poll="poll"
      :ruling="proposal"
    />
    <button v-if="proposal.can_confirm" type="button" class="button main" @click="isConfirming = true">
      {{ t(TEXTS.confirm) }}
    </button>
    <button v-if="proposal.can_withdraw" type="button" class="button" :disabled="sending" @click="withdraw">
      {{ t(TEXTS.withdraw) }}
    </button>
  </div>
  <FormDialog
    v-if="isConfirming"
    :heading="t(RULING_NAMES[proposal.kind])"
    :hint="t(TEXTS.confirmHint)"
    :warning="t(EFFECTS[proposal.kind])"
    :button="t(TEXTS.confirm)"
    :close-label="t(DESK_TEXTS.back)"
    :submit="confirm"
    @close="isConfirming = false"
  />
</template>
