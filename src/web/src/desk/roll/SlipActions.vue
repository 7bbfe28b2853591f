<script setup lang="ts">
/** What the chair can do with a slip. An owner at the desk who lost it gets a new one: why, print, handed over. */
import { computed, ref, shallowRef } from 'vue';
import type { Refused } from '../../base/api.ts';
import { asRefused, type Schema } from '../../base/asked.ts';
import { room } from '../../base/figures.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import { sendsNotices, service } from '../../base/service.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import ProblemNote from '../../base/parts/ProblemNote.vue';
import { api, read } from '../client.ts';
import CodesOnlyNote from '../parts/CodesOnlyNote.vue';
import SheetView from '../parts/SheetView.vue';
import { tell } from '../told.ts';
import ReasonDialog from './ReasonDialog.vue';
import { printSlip, takeBack, type PrintedSlip, type Slip } from './slips.ts';
import { F, LOSSES } from './words.ts';

const { community, poll, slip } = defineProps<{
  community: string;
  poll: Schema<'VoterInPoll'>;
  slip: Slip;
  /** The owner has asked for paper, so a new slip is not the main thing to do. */
  wantsPaper?: boolean;
}>();
/** Whether somebody else makes the credentials, and so prints the slips. */
const byAuthority = poll.made_by === 'authority';
const emit = defineEmits<{ changed: [] }>();
const path = { community, poll: poll.poll };
type Because = Schema<'WhyReplaced'>;
type Headers = Readonly<Record<string, string>>;
const voter = { ...path, number: slip.number };

const ACTS = {
  replace: {
    heading: F.replace,
    note: byAuthority ? F.replaceByAuthority : F.replaceNote,
    why: F.whyReplace,
    reasons: LOSSES,
    name: F.replaceDo,
    act: async (because: Because, header: Headers): Promise<void> => {
      await read(
        api.POST('/api/v1/communities/{community}/polls/{poll}/voters/{number}/slip', {
          params: { path: voter, header },
          body: { because },
        }),
      );
      sheet.value = undefined;
      if (!byAuthority) void print();
    },
  },
  send: {
    heading: F.send,
    get note() {
      return service.sms?.slip_has_link === false ? F.sendNoteWithoutLink : F.sendNote;
    },
    reasons: LOSSES,
    name: F.send,
    act: async (_: Because, header: Headers): Promise<void> => {
      await read(
        api.POST('/api/v1/communities/{community}/polls/{poll}/voters/{number}/slip/send', {
          params: { path: voter, header },
        }),
      );
      sheet.value = undefined;
      tell(F.sendTold);
    },
  },
  void: {
    heading: F.void,
    note: F.voidNote,
    why: F.whyVoid,
    reasons: LOSSES,
    name: F.void,
    act: async (because: Because, header: Headers): Promise<void> => {
      await read(
        api.POST('/api/v1/communities/{community}/polls/{poll}/voters/{number}/slip/void', {
          params: { path: voter, header },
          body: { because },
        }),
      );
      sheet.value = undefined;
      tell(F.voidTold);
    },
  },
};
const open = ref<keyof typeof ACTS>();
const act = computed(() => open.value && ACTS[open.value]);
function done(): void {
  open.value = undefined;
  emit('changed');
}

/** The slip that was just made. */
const sheet = shallowRef<PrintedSlip>();
const shown = ref(false);
const printed = ref(false);
const problem = shallowRef<Refused>();
async function print(): Promise<void> {
  problem.value = undefined;
  try {
    sheet.value ??= await printSlip(community, poll.poll, slip.number);
    printed.value = false;
    shown.value = true;
  } catch (reason) {
    problem.value = asRefused(reason);
  }
}

const { sending, problem: notRecorded, key, send } = useForm();
const hand = (serial: string): Promise<void> =>
  send(async () => {
    const body = { serial, how: 'in_person' as const };
    const { id } = await read(
      api.POST('/api/v1/communities/{community}/polls/{poll}/slips/deliveries', {
        params: { path, header: key(body) },
        body,
      }),
    );
    shown.value = false;
    sheet.value = undefined;
    tell(F.handedTold, async () => {
      await takeBack(path, id, 'other');
      emit('changed');
    });
    emit('changed');
  });
</script>

<template>
  <ProblemNote v-if="problem" :problem="problem" @again="print" />
  <div class="actions">
    <button v-if="sheet" type="button" class="button main" @click="print">{{ say(F.print) }}</button>
    <button type="button" class="button" :class="{ main: !sheet && !wantsPaper }" @click="open = 'replace'">{{
      say(F.replace)
    }}</button>
    <button v-if="!byAuthority && sendsNotices()" type="button" class="button" @click="open = 'send'">{{
      say(F.send)
    }}</button>
    <button
      v-if="poll.state === 'open' && slip.state !== 'void'"
      type="button"
      class="button danger"
      @click="open = 'void'"
      >{{
        say(F.void)
      }}</button
    >
  </div>
  <CodesOnlyNote v-if="!byAuthority" :instead="F.postInstead" />
  <ReasonDialog v-if="act" v-bind="act" @close="open = undefined" @done="done" />
  <SheetView
    v-if="shown && sheet"
    :html="sheet.html"
    :name="`${say(F.slip)} ${say(room(slip.address))}`"
    @close="shown = false"
    @printed="printed = true"
  >
    <FormProblem :problem="notRecorded" />
    <button
      v-if="printed && sheet.serial"
      type="button"
      class="button main"
      :disabled="sending"
      @click="hand(sheet.serial)"
      >{{
        say(F.handed)
      }}</button
    >
  </SheetView>
</template>
