<script setup lang="ts">
/**
 * Lets the chair replace, send or void a slip, and void a stolen ballot. A replacement can be printed and handed over
 * on the spot.
 */
import { computed, ref, shallowRef } from 'vue';
import type { Refused } from '../../base/api.ts';
import { room } from '../../base/figures.ts';
import { useForm } from '../../base/form.ts';
import { asRefused, type Schema } from '../../base/query.ts';
import { sendsNotices, service } from '../../base/service.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import ProblemNote from '../../base/parts/ProblemNote.vue';
import { t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import CodesOnlyNote from '../parts/CodesOnlyNote.vue';
import SheetView from '../parts/SheetView.vue';
import { tell } from '../told.ts';
import ReasonDialog from './ReasonDialog.vue';
import { printSlip, retractDelivery, type PrintedSlip, type Slip } from './slips.ts';
import VoidBallotDialog from './VoidBallotDialog.vue';
import { FLAT_TEXTS, LOSSES } from './words.ts';

const { community, poll, slip } = defineProps<{
  community: string;
  poll: Schema<'VoterInPoll'>;
  slip: Slip;
}>();
/** Whether an independent authority generates the credentials and prints the slips. */
const byAuthority = poll.made_by === 'authority';
const emit = defineEmits<{ changed: [] }>();
const path = { community, poll: poll.poll };
type ReplacementReason = Schema<'WhyReplaced'>;
type Headers = Readonly<Record<string, string>>;
const ROUTE = '/api/v1/communities/{community}/polls/{poll}/voters/{number}/slip';
const voter = { ...path, number: slip.number };

const ACTIONS = {
  replace: {
    heading: FLAT_TEXTS.replace,
    note: byAuthority ? FLAT_TEXTS.replaceByAuthority : FLAT_TEXTS.replaceNote,
    why: FLAT_TEXTS.whyReplace,
    reasons: LOSSES,
    name: FLAT_TEXTS.replaceDo,
    act: async (because: ReplacementReason, header: Headers): Promise<void> => {
      await api.POST(ROUTE, { params: { path: voter, header }, body: { because } });
      sheet.value = undefined;
      if (!byAuthority) void print();
    },
  },
  send: {
    heading: FLAT_TEXTS.send,
    get note() {
      return service.sms?.slip_has_link === false ? FLAT_TEXTS.sendNoteWithoutLink : FLAT_TEXTS.sendNote;
    },
    reasons: LOSSES,
    name: FLAT_TEXTS.send,
    act: async (_: ReplacementReason, header: Headers): Promise<void> => {
      await api.POST(`${ROUTE}/send`, { params: { path: voter, header } });
      sheet.value = undefined;
      tell(FLAT_TEXTS.sendTold);
    },
  },
  void: {
    heading: FLAT_TEXTS.void,
    note: FLAT_TEXTS.voidNote,
    why: FLAT_TEXTS.whyVoid,
    reasons: LOSSES,
    name: FLAT_TEXTS.void,
    act: async (because: ReplacementReason, header: Headers): Promise<void> => {
      await api.POST(`${ROUTE}/void`, { params: { path: voter, header }, body: { because } });
      sheet.value = undefined;
      tell(FLAT_TEXTS.voidTold);
    },
  },
};

const openAction = ref<keyof typeof ACTIONS>();
const act = computed(() => openAction.value && ACTIONS[openAction.value]);

const isVoidingBallot = ref(false);

function finishVoidingBallot(): void {
  isVoidingBallot.value = false;
  tell(FLAT_TEXTS.voidBallotTold);
  emit('changed');
}

function finishAction(): void {
  openAction.value = undefined;
  emit('changed');
}

/** The replacement slip that was just issued. */
const sheet = shallowRef<PrintedSlip>();
const isSheetOpen = ref(false);
const isPrinted = ref(false);
const problem = shallowRef<Refused>();

async function print(): Promise<void> {
  problem.value = undefined;
  try {
    sheet.value ??= await printSlip(community, poll.poll, slip.number);
    isPrinted.value = false;
    isSheetOpen.value = true;
  } catch (reason) {
    problem.value = asRefused(reason);
  }
}

const { sending, problem: handOverProblem, key, send } = useForm();
const recordHandOver = (serial: string): Promise<void> =>
  send(async () => {
    const body = { serial, how: 'in_person' as const };
    const { id } = await api.POST('/api/v1/communities/{community}/polls/{poll}/slips/deliveries', {
      params: { path, header: key(body) },
      body,
    });

    isSheetOpen.value = false;
    sheet.value = undefined;
    tell(FLAT_TEXTS.handedTold, async () => {
      await retractDelivery(path, id, 'other');
      emit('changed');
    });
    emit('changed');
  });
</script>

<template>
  <ProblemNote v-if="problem" :problem="problem" @again="print" />
  <div class="actions">
    <button v-if="sheet" type="button" class="button main" @click="print">{{ t(FLAT_TEXTS.print) }}</button>
    <button type="button" class="button" :class="{ main: !sheet }" @click="openAction = 'replace'">
      {{ t(FLAT_TEXTS.replace) }}
    </button>
    <button v-if="!byAuthority && sendsNotices()" type="button" class="button" @click="openAction = 'send'">
      {{ t(FLAT_TEXTS.send) }}
    </button>
    <button
      v-if="poll.state === 'open' && slip.state !== 'void'"
      type="button"
      class="button danger"
      @click="openAction = 'void'"
    >
      {{ t(FLAT_TEXTS.void) }}
    </button>
    <button v-if="poll.state === 'open'" type="button" class="button danger" @click="isVoidingBallot = true">
      {{ t(FLAT_TEXTS.voidBallot) }}
    </button>
  </div>
  <CodesOnlyNote v-if="!byAuthority" :instead="FLAT_TEXTS.postInstead" />
  <ReasonDialog v-if="act" v-bind="act" @close="openAction = undefined" @done="finishAction" />
  <VoidBallotDialog
    v-if="isVoidingBallot"
    :voter="voter"
    :by-authority="byAuthority"
    :replace-slip="(header) => ACTIONS.replace.act('misdelivered', header)"
    @close="isVoidingBallot = false"
    @done="finishVoidingBallot"
  />
  <SheetView
    v-if="isSheetOpen && sheet"
    :html="sheet.html"
    :name="`${t(FLAT_TEXTS.slip)} ${t(room(slip.address))}`"
    @close="isSheetOpen = false"
    @printed="isPrinted = true"
  >
    <FormProblem :problem="handOverProblem" />
    <button
      v-if="isPrinted && sheet.serial"
      type="button"
      class="button main"
      :disabled="sending"
      @click="recordHandOver(sheet.serial)"
    >
      {{ t(FLAT_TEXTS.handed) }}
    </button>
  </SheetView>
</template>
