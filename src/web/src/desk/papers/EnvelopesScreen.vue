<script setup lang="ts">
/** 收票台: a scanner types a serial and Enter; the answer is a word and a sound. */
import { computed, ref, useId, useTemplateRef, watch } from 'vue';
import { ask, type Schema } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { deadline } from '../calendar.ts';
import { api, isClockDoubted, read } from '../client.ts';
import { linkTo } from '../link.ts';
import { closeOf } from '../road/dates.ts';
import BalancePart from './BalancePart.vue';
import OfflineForm from './OfflineForm.vue';
import { usePapers } from './papers.ts';
import { useScans } from './scans.ts';
import SealsPart from './SealsPart.vue';
import VerdictLine from './VerdictLine.vue';
import { ENVELOPES, SEALS, T } from './words.ts';

const { community, poll } = defineProps<{ community: string; poll: string }>();
const { params, asked, isTeller } = usePapers(community, poll);
const boxes = ask(() => read(api.GET('/api/v1/communities/{community}/polls/{poll}/papers/boxes', { params })));
const confirmed = computed(() =>
  boxes.value?.takes_entries ? boxes.value.seals.filter(({ tellers }) => tellers.length > 1) : [],
);
const awaitsSeal = computed(() => boxes.value?.takes_entries === true && confirmed.value.length === 0);
async function readAgain(): Promise<void> {
  await Promise.all([
    asked.again(),
    (boxes.value?.takes_entries === true || !boxes.value?.emptied_afterwards) && boxes.again(),
  ]);
}
async function findOnlyBox(): Promise<string | undefined> {
  await boxes.again();
  return confirmed.value.length === 1 ? confirmed.value[0]?.box : undefined;
}
const { verdicts, stuck, sendWaiting, add } = useScans(params.path, readAgain, findOnlyBox);

const id = useId();
const input = useTemplateRef<HTMLInputElement>('input');
const [handing, serial, envelope] = [ref(false), ref(''), ref<Schema<'EnvelopeSeen'>>('sound')];
const box = ref('');
// The box that is being emptied stays chosen until all its envelopes count.
watch(confirmed, (all) => {
  const left = all.filter(({ valid, envelopes }) => valid < envelopes).map((seal) => seal.box);
  if (!left.includes(box.value)) box.value = left[0] ?? all[0]?.box ?? '';
});
// The scanner types wherever the cursor is. Scrolling there would hide the boxes, which have to be recorded first.
watch([input, handing, envelope, box], () => input.value?.focus({ preventScroll: true }), { flush: 'post' });
watch(
  () => asked.value?.own.state,
  (state, before) => {
    // No envelope can come back before a paper is allotted.
    handing.value ||= state === 'announced' || (state === 'open' && asked.value?.papers.balance.issued === 0);
    if (state !== 'closed') return;
    handing.value = false;
    if (before) void boxes.again();
  },
);

function record(): void {
  // Some scanners send Enter twice.
  if (serial.value.trim() === '') return;
  add({ serial: serial.value.trim(), ...(!handing.value && { envelope: envelope.value, box: box.value }) });
  // A fault holds for one envelope only, or it would void the whole pile.
  [serial.value, envelope.value] = ['', 'sound'];
  input.value?.focus();
}
</script>

<template>
  <h1 class="unseen">{{ say(T.desk) }}</h1>
  <p v-if="!isTeller" class="empty">{{ say(T.forTellers) }}</p>
  <AskedPart v-else v-slot="{ value: { own, papers } }" :asked="asked">
    <SealsPart v-if="boxes.value?.takes_entries" :poll="own" :seals="boxes.value.seals" @changed="boxes.again()" />
    <p v-if="!['announced', 'open', 'closed'].includes(own.state)" class="empty">{{ say(T.deskWhen) }}</p>
    <form v-else class="card" @submit.prevent="record">
      <OfflineForm v-if="own.state === 'closed'" v-bind="params.path" ended />
      <p v-else-if="papers.balance.issued === 0" class="panel">
        {{ say(T.nonePrinted) }} <RouterLink :to="linkTo('papers', community, poll)">{{ say(T.print) }}</RouterLink>
      </p>
      <p v-if="awaitsSeal"><b>{{ say(SEALS.unconfirmed) }}</b></p>
      <p v-if="own.state === 'open'"
        >{{
          say(
            papers.balance.issued > 0 && boxes.value?.emptied_afterwards === false ? T.recordBefore : SEALS.sealBefore,
          )
        }}<strong>{{ say(deadline(closeOf(own) ?? '')) }}</strong></p
      >
      <div class="side-by-side">
        <div v-if="own.state !== 'closed'" class="field">
          <label :for="`${id}-job`">{{ say(T.job) }}</label>
          <select :id="`${id}-job`" v-model="handing">
            <option :value="false">{{ say(T.taking) }}</option>
            <option :value="true">{{ say(T.handing) }}</option>
          </select>
        </div>
        <div v-if="!handing && confirmed.length > 0" class="field">
          <label :for="`${id}-box`">{{ say(SEALS.from) }}</label>
          <select :id="`${id}-box`" v-model="box" lang="zh-CN">
            <option v-for="seal in confirmed" :key="seal.box" :value="seal.box">{{ seal.box }}</option>
          </select>
        </div>
        <div v-if="!handing" class="field">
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
          maxlength="16"
          autocomplete="off"
          autocapitalize="characters"
          spellcheck="false"
        />
      </div>
      <button type="submit" class="button" :class="{ main: !awaitsSeal }">{{ say(T.record) }}</button>
    </form>
    <p v-if="stuck.length > 0" class="panel bad" role="alert">
      {{ say(isClockDoubted ? T.awaitsClock : T.unsent) }}{{ stuck.join(', ') }}
      <button type="button" class="small-button" @click="sendWaiting().then(() => input?.focus())">{{
        say(T.retry)
      }}</button>
    </p>
    <VerdictLine :verdict="stuck.length === 0 ? verdicts[0] : undefined" />
    <OfflineForm
      v-if="['announced', 'open'].includes(own.state)"
      v-bind="params.path"
      :ended="false"
      @closed="input?.focus()"
    />
    <p v-if="boxes.value?.takes_entries"
      ><RouterLink :to="linkTo('count', community, poll)">{{ say(SEALS.toCount) }}</RouterLink></p
    >
    <section v-if="verdicts.length > 1" class="card">
      <h2>{{ say(T.before) }}</h2>
      <ul class="lines">
        <li v-for="one in verdicts.slice(1)" :key="one.key" :class="{ complaint: !one.good }">
          {{ one.serial }} {{ one.flat && say(one.flat) }} {{ say((!one.good && one.advice) || one.word) }}
        </li>
      </ul>
    </section>
    <BalancePart :balance="papers.balance" />
  </AskedPart>
</template>
