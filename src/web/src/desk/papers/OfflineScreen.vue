<script setup lang="ts">
/** Lets two tellers independently enter the envelopes that they logged on paper during a network failure. */
import { ref, shallowRef, useId, useTemplateRef } from 'vue';
import { ask, type Schema } from '../../base/asked.ts';
import { room } from '../../base/figures.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import { api, read } from '../client.ts';
import FolderPart from '../parts/FolderPart.vue';
import MinuteField from '../parts/MinuteField.vue';
import BalancePart from './BalancePart.vue';
import OfflineForm from './OfflineForm.vue';
import { usePapers } from './papers.ts';
import type { Verdict } from './scans.ts';
import { playVerdict } from './sound.ts';
import VerdictLine from './VerdictLine.vue';
import { ENVELOPES, OFFLINE, STATES, T } from './words.ts';

const { community, poll } = defineProps<{ community: string; poll: string }>();
const { params, asked, isTeller } = usePapers(community, poll);
const entries = ask(() => read(api.GET('/api/v1/communities/{community}/polls/{poll}/papers/offline', { params })));
const refresh = (): Promise<unknown> => Promise.all([asked.again(), entries.again()]);

const id = useId();
const input = useTemplateRef<HTMLInputElement>('input');
const serial = ref('');
const received = ref('');
const envelope = ref<Schema<'EnvelopeSeen'>>('sound');
const lastVerdict = shallowRef<Verdict & { serial: string }>();
const { sending, problem, wrong, key, send } = useForm();

function toVerdict(entered: Schema<'EnvelopeEntered'>): Verdict {
  if (entered.state !== 'decided') return { good: entered.state === 'waiting', word: OFFLINE[entered.state] };
  const { fate, address, said: advice } = entered.received;
  return { good: fate === 'valid', word: STATES[fate], flat: room(address), advice };
}

async function enter(): Promise<void> {
  await send(async () => {
    lastVerdict.value = undefined;
    const body = { serial: serial.value, envelope: envelope.value, received_at: received.value };
    const entry = await read(
      api.POST('/api/v1/communities/{community}/polls/{poll}/papers/offline/entries', {
        params: { ...params, header: key(body) },
        body,
      }),
    );
    lastVerdict.value = { serial: body.serial, ...toVerdict(entry) };

    serial.value = '';
    envelope.value = 'sound';
    input.value?.focus();
  });

  playVerdict(lastVerdict.value?.good ?? false);
  await refresh();
}

const discard = (wrongSerial: string): Promise<void> =>
  send(() =>
    api
      .POST('/api/v1/communities/{community}/polls/{poll}/papers/offline/discard', {
        params,
        body: { serial: wrongSerial },
      })
      .then(() => entries.again()),
  );
</script>

<template>
  <h1 class="unseen">{{ say(OFFLINE.heading) }}</h1>
  <p v-if="!isTeller" class="empty">{{ say(T.forTellers) }}</p>
  <AskedPart v-else v-slot="{ value: { details, papers } }" :asked="asked">
    <OfflineForm
      v-if="['announced', 'open', 'closed'].includes(details.state)"
      v-bind="params.path"
      :ended="details.state === 'closed'"
    />
    <p v-else class="empty">{{ say(T.deskWhen) }}</p>
    <AskedPart v-slot="{ value: { until, waiting } }" :asked="entries">
      <section v-if="details.state === 'open' || until" class="card">
        <h2>{{ say(OFFLINE.upload) }}</h2>
        <FolderPart v-bind="params.path" folder="offline" :name="say(OFFLINE.form)" />
        <h2>{{ say(OFFLINE.enter) }}</h2>
        <form @submit.prevent="enter">
          <div class="side-by-side">
            <MinuteField v-model="received" :label="say(OFFLINE.received)" :wrong="wrong['received_at']" />
            <div class="field">
              <label :for="`${id}-envelope`">{{ say(T.envelope) }}</label>
              <select :id="`${id}-envelope`" v-model="envelope">
                <option v-for="(name, value) in ENVELOPES" :key="value" :value="value">{{ say(name) }}</option>
              </select>
            </div>
          </div>
          <div class="field">
            <label :for="id">{{ say(T.scan) }}</label>
            <input
              :id="id"
              ref="input"
              v-model="serial"
              type="text"
              required
              maxlength="16"
              autocomplete="off"
              autocapitalize="characters"
              spellcheck="false"
            />
          </div>
          <FormProblem :problem="problem" />
          <button type="submit" class="button main" :disabled="sending">{{ say(T.record) }}</button>
        </form>
        <VerdictLine :verdict="lastVerdict" />
      </section>
      <section v-if="waiting.length > 0" class="card">
        <h2
          >{{ say(OFFLINE.open) }}
          <button type="button" class="small-button" @click="refresh">{{ say(T.look) }}</button></h2
        >
        <ul class="lines">
          <li v-for="pending in waiting" :key="pending.serial">
            {{ pending.serial }} · {{ say(pending.tellers.length > 1 ? OFFLINE.differing : OFFLINE.waiting) }}
            <small lang="zh-CN">{{ pending.tellers.join('、') }}</small>
            <button type="button" class="small-button apart" :disabled="sending" @click="discard(pending.serial)">{{
              say(OFFLINE.discard)
            }}</button>
          </li>
        </ul>
      </section>
    </AskedPart>
    <BalancePart :balance="papers.balance" />
  </AskedPart>
</template>
