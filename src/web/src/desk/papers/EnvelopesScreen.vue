<script setup lang="ts">
/** The envelope desk. A scanner types each serial followed by Enter, and the result is shown and played as a tone. */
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
const confirmedSeals = computed(() =>
  boxes.value?.takes_entries ? boxes.value.seals.filter(({ tellers }) => tellers.length > 1) : [],
);
const awaitsSeal = computed(() => boxes.value?.takes_entries === true && confirmedSeals.value.length === 0);

async function reload(): Promise<void> {
  await Promise.all([
    asked.again(),
    (boxes.value?.takes_entries === true || !boxes.value?.emptied_afterwards) && boxes.again(),
  ]);
}

async function findOnlyBox(): Promise<string | undefined> {
  await boxes.again();
  return confirmedSeals.value.length === 1 ? confirmedSeals.value[0]?.box : undefined;
}

const { verdicts, unsent, sendQueuedScans, add } = useScans(params.path, reload, findOnlyBox);

const id = useId();
const input = useTemplateRef<HTMLInputElement>('input');
const isHandingOut = ref(false);
const serial = ref('');
const envelope = ref<Schema<'EnvelopeSeen'>>('sound');
const box = ref('');

// Keep the current box selected until all its envelopes have been accepted.
watch(confirmedSeals, (all) => {
  const unfinished = all.filter(({ valid, envelopes }) => valid < envelopes).map((seal) => seal.box);
  if (!unfinished.includes(box.value)) box.value = unfinished[0] ?? all[0]?.box ?? '';
});

// The scanner needs the input to be focused. Do not scroll, as that would hide the box form that comes first.
watch([input, isHandingOut, envelope, box], () => input.value?.focus({ preventScroll: true }), { flush: 'post' });

watch(
  () => asked.value?.details.state,
  (state, previousState) => {
    // Default to recording hand-overs while no envelope can have been returned yet.
    isHandingOut.value ||= state === 'announced' || (state === 'open' && asked.value?.papers.balance.issued === 0);
    if (state !== 'closed') return;

    isHandingOut.value = false;
    if (previousState) void boxes.again();
  },
);

function record(): void {
  // Some scanners send Enter twice.
  if (serial.value.trim() === '') return;

  add({ serial: serial.value.trim(), ...(!isHandingOut.value && { envelope: envelope.value, box: box.value }) });

  // Reset the condition, or one damaged envelope would void all those scanned after it.
  serial.value = '';
  envelope.value = 'sound';
  input.value?.focus();
}
</script>

<template>
  <h1 class="unseen">{{ say(T.desk) }}</h1>
  <p v-if="!isTeller" class="empty">{{ say(T.forTellers) }}</p>
  <AskedPart v-else v-slot="{ value: { details, papers } }" :asked="asked">
    <SealsPart v-if="boxes.value?.takes_entries" :poll="details" :seals="boxes.value.seals" @changed="boxes.again()" />
    <p v-if="!['announced', 'open', 'closed'].includes(details.state)" class="empty">{{ say(T.deskWhen) }}</p>
    <form v-else class="card" @submit.prevent="record">
      <OfflineForm v-if="details.state === 'closed'" v-bind="params.path" ended />
      <p v-else-if="papers.balance.issued === 0" class="panel">
        {{ say(T.nonePrinted) }} <RouterLink :to="linkTo('papers', community, poll)">{{ say(T.print) }}</RouterLink>
      </p>
      <p v-if="details.state === 'announced' && !isHandingOut" class="panel warn">{{ say(T.tooEarly) }}</p>
      <p v-if="awaitsSeal"><b>{{ say(SEALS.unconfirmed) }}</b></p>
      <p v-if="details.state === 'open'"
        >{{
          say(
            papers.balance.issued > 0 && boxes.value?.emptied_afterwards === false ? T.recordBefore : SEALS.sealBefore,
          )
        }}<strong>{{ say(deadline(closeOf(details) ?? '')) }}</strong></p
      >
      <div class="side-by-side">
        <div v-if="details.state !== 'closed'" class="field">
          <label :for="`${id}-job`">{{ say(T.job) }}</label>
          <select :id="`${id}-job`" v-model="isHandingOut">
            <option :value="false">{{ say(T.taking) }}</option>
            <option :value="true">{{ say(T.handing) }}</option>
          </select>
        </div>
        <div v-if="!isHandingOut && confirmedSeals.length > 0" class="field">
          <label :for="`${id}-box`">{{ say(SEALS.from) }}</label>
          <select :id="`${id}-box`" v-model="box" lang="zh-CN">
            <option v-for="seal in confirmedSeals" :key="seal.box" :value="seal.box">{{ seal.box }}</option>
          </select>
        </div>
        <div v-if="!isHandingOut" class="field">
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
    <p v-if="unsent.length > 0" class="panel bad" role="alert">
      {{ say(isClockDoubted ? T.awaitsClock : T.unsent) }}{{ unsent.join(', ') }}
      <button type="button" class="small-button" @click="sendQueuedScans().then(() => input?.focus())">{{
        say(T.retry)
      }}</button>
    </p>
    <VerdictLine :verdict="unsent.length === 0 ? verdicts[0] : undefined" />
    <OfflineForm
      v-if="['announced', 'open'].includes(details.state)"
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
        <li v-for="scan in verdicts.slice(1)" :key="scan.key" :class="{ complaint: !scan.good }">
          {{ scan.serial }} {{ scan.flat && say(scan.flat) }} {{ say((!scan.good && scan.advice) || scan.word) }}
        </li>
      </ul>
    </section>
    <BalancePart :balance="papers.balance" />
  </AskedPart>
</template>
