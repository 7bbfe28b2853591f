<script setup lang="ts">
/** Lets a teller view, issue and replace a voter's paper ballots. */
import { computed, ref } from 'vue';
import { useForm } from '../../base/form.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import type { Schema } from '../../base/query.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { api } from '../client.ts';
import OwnerChangeHelp from '../owner-changes/OwnerChangeHelp.vue';
import { issuePapers, readBallots } from '../papers/issue.ts';
import { ONE_SIDE } from '../papers/print-words.ts';
import { useCommunity } from '../parts/place.ts';
import SheetView from '../parts/SheetView.vue';
import { tell } from '../told.ts';
import { FLAT_TEXTS, PAPERS } from './words.ts';

const { poll, number, papers } = defineProps<{
  poll: string;
  number: number;
  papers: readonly Schema<'PaperListed'>[];
}>();
const emit = defineEmits<{ changed: [] }>();
const { community, overview } = useCommunity();

/** A flat's page lists all running polls, so this one need not be the poll in the top bar. */
const isSigned = computed(() => overview.value?.polls.find((one) => one.poll === poll)?.ballot === 'signed');

function describeDelivery(serial: string): Bilingual {
  const envelope = isSigned.value ? bilingual('', '') : bilingual('连信封', ' with an envelope');
  return bilingual(
    `请把编号 ${serial} 的选票打印出来，${envelope.zh}交给或寄给业主`,
    `Print ballot ${serial}, and give or mail it to the owner${envelope.en}`,
  );
}
const path = { community, poll };

const TEXTS = {
  replace: bilingual('选票丢了或没寄到，补发一张', 'Replace a lost ballot'),
  replaceWarning: bilingual(
    '请先向业主核实。一户只算一张；两张都交回来的，计补发的这张，结果里会写明。',
    'Check with the owner first. Only one ballot counts. If both are returned, the replacement wins and the result says so.',
  ),
  disowned: bilingual('业主说不是本人投的，补发一张', 'Replace a ballot that the owner did not cast'),
  disownedWarning: bilingual(
    '请先看业主的证件。这一户“不是本人投的票”的异议已经答复为成立，新的一张才算数。只能换一次，要在截止以前由另一位计票人收回。',
    'Check the owner’s ID first. The new ballot counts only if their “I did not vote” objection has been upheld. This works once, and another teller must receive it before voting ends.',
  ),
  print: bilingual('打印这张票', 'Print this ballot'),
  confirmReplace: bilingual('确定补发', 'Replace the ballot'),
};

const isOutstanding = ({ state }: Schema<'PaperListed'>): boolean => state === 'issued' || state === 'handed_over';
const hasVoted = computed(() => papers.some(({ state }) => state === 'valid'));
const sheet = ref<string>();
const isReplacing = ref(false);

const { sending, problem, key, send } = useForm();
const issue = (): Promise<void> =>
  send(async () => {
    const body = { voters: [{ number }], handed: true, again: papers.length > 0 };
    const [issued] = await issuePapers(path, body, 1, key(body));

    const serial = issued?.serial ?? '';
    isReplacing.value = false;
    tell(describeDelivery(serial));
    emit('changed');
  });

const print = (): Promise<void> =>
  send(async () => {
    sheet.value = await readBallots(path, { number });
  });

const handOver = ({ serial }: Schema<'PaperListed'>): Promise<void> =>
  send(async () => {
    await api.POST('/api/v1/communities/{community}/polls/{poll}/papers/hand-over', {
      params: { path, header: key(serial) },
      body: { serial },
    });
    emit('changed');
  });
</script>

<template>
  <h3>{{ t(FLAT_TEXTS.paper) }}</h3>
  <p class="hint">{{ t(isSigned ? ONE_SIDE.signed : ONE_SIDE.secret) }}</p>
  <FormProblem :problem="problem" />
  <template v-if="papers.length === 0">
    <p>{{ t(FLAT_TEXTS.noPaper) }}</p>
    <button type="button" class="button main" :disabled="sending" @click="issue">{{ t(FLAT_TEXTS.issue) }}</button>
  </template>
  <ul v-else class="lines">
    <li v-for="paper in papers" :key="paper.serial">
      {{ t(PAPERS[paper.state] ?? FLAT_TEXTS.paper) }}
      <small>{{ t(FLAT_TEXTS.serial) }} {{ paper.serial }}</small>
      <button
        v-if="paper.state === 'issued'"
        type="button"
        class="small-button"
        :disabled="sending"
        @click="handOver(paper)"
      >
        {{ t(FLAT_TEXTS.handOver) }}
      </button>
    </li>
  </ul>
  <template v-if="papers.length > 0">
    <p v-if="papers.slice(-1).some(isOutstanding)">
      <button type="button" class="button" :disabled="sending" @click="print">{{ t(TEXTS.print) }}</button>
    </p>
    <p v-if="isReplacing" class="panel warn" role="alert">
      {{ t(hasVoted ? TEXTS.disownedWarning : TEXTS.replaceWarning) }}
    </p>
    <button v-if="isReplacing" type="button" class="button main" :disabled="sending" @click="issue">
      {{ t(TEXTS.confirmReplace) }}
    </button>
    <button v-else type="button" class="button" @click="isReplacing = true">
      {{ t(hasVoted ? TEXTS.disowned : TEXTS.replace) }}
    </button>
  </template>
  <OwnerChangeHelp />
  <SheetView v-if="sheet" :html="sheet" :name="t(FLAT_TEXTS.paper)" prints-at-once @close="sheet = undefined" />
</template>
