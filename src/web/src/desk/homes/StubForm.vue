<script setup lang="ts">
/** Records deliveries from the serials on the slips' stubs. */
import { reactive, ref } from 'vue';
import CodeField from '../../base/CodeField.vue';
import { room } from '../../base/figures.ts';
import { randomKey } from '../../base/form.ts';
import { asRefused, type Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import type { PollPath } from '../parts/place.ts';
import { retractDelivery } from '../roll/slips.ts';
import { quiet, tell } from '../told.ts';
import { DESK_TEXTS, labelled } from '../words.ts';
import MethodField from './MethodField.vue';
import { DELIVERY } from './words.ts';

const { path, refresh } = defineProps<{
  path: PollPath;
  /** A callback, because an undo can come after the form has closed. */
  refresh: () => unknown;
}>();
defineEmits<{ close: [] }>();

const serial = ref('');
const how = ref<Schema<'HandedHow'>>('in_person');
/** The error message for each rejected serial. It is removed once the serial has been recorded. */
const errorsBySerial = reactive(new Map<string, string>());

async function send(body: { serial: string; how: Schema<'HandedHow'> }): Promise<void> {
  try {
    const params = { path, header: { 'Idempotency-Key': randomKey() } };
    const { id, address, name } = await api.POST('/api/v1/communities/{community}/polls/{poll}/slips/deliveries', {
      params,
      body,
    });

    errorsBySerial.delete(body.serial);
    tell(labelled(DELIVERY.recorded, `${t(room(address))} ${name}`), async () => {
      await retractDelivery(path, id, 'other');
      refresh();
    });
  } catch (reason) {
    const { fields, message } = asRefused(reason);
    quiet();
    errorsBySerial.set(body.serial, fields[0]?.detail ?? message);
  }
}

/** A scanner is faster than the network, so the field is cleared immediately and the serials are queued. */
let queue = Promise.resolve();
async function record(): Promise<void> {
  const body = { serial: serial.value.trim(), how: how.value };
  serial.value = '';
  const turn = queue.then(() => send(body));
  queue = turn;

  // The counts read the whole poll, so they wait for the last serial.
  await turn;
  if (queue === turn) refresh();
}
</script>

<template>
  <form class="card" @submit.prevent="record">
    <h2>{{ t(DELIVERY.scan) }}</h2>
    <p>{{ t(DELIVERY.endsChecks) }}</p>
    <CodeField v-model="serial" :label="t(DELIVERY.serial)" :hint="t(DELIVERY.neverScan)" />
    <MethodField v-model="how" />
    <div v-if="errorsBySerial.size > 0" class="panel bad" role="alert">
      <p>✗ {{ t(DELIVERY.missed) }}</p>
      <p v-for="[ rejectedSerial, error ] in errorsBySerial" :key="rejectedSerial">
        <strong>{{ rejectedSerial }}</strong>
        {{ error }}
      </p>
      <button type="button" class="small-button" @click="errorsBySerial.clear()">{{ t(DELIVERY.dismiss) }}</button>
    </div>
    <button type="submit" class="button main">{{ t(DELIVERY.record) }}</button>
    <button type="button" class="button" @click="$emit('close')">{{ t(DESK_TEXTS.close) }}</button>
  </form>
</template>
