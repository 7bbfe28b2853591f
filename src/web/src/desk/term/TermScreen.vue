<script setup lang="ts">
/** Shows the committee's status, seats and tasks, with its history and rules in collapsed sections. */
import { computed, shallowRef } from 'vue';
import { useRouter } from 'vue-router';
import { ABOUT_ELECTION, COMMITTEE } from '../../base/committee.ts';
import type { Form } from '../../base/form.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery, type Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import { limitToReachableMethod } from '../items/place-method.ts';
import { linkTo } from '../link.ts';
import PrintButton from '../parts/PrintButton.vue';
import { session } from '../session.ts';
import { tell } from '../told.ts';
import { loadWork, usePlace } from '../work.ts';
import DoubtDialog from './DoubtDialog.vue';
import EnterDialog from './EnterDialog.vue';
import { PROPOSALS } from './proposal-words.ts';
import ProposalsCard from './ProposalsCard.vue';
import SeatCards from './SeatCards.vue';
import StepsCard from './StepsCard.vue';
import './term.css';
import type { Action, TermView } from './term.ts';
import TermDialogs from './TermDialogs.vue';
import TermFolds from './TermFolds.vue';
import TermVerdict from './TermVerdict.vue';
import { TEXTS } from './words.ts';

const { community } = defineProps<{ community: string }>();
const { community: communityWork, hasRole } = usePlace();
const router = useRouter();
/** An operator with no role in the community can confirm changes but cannot view the term. */
const isOnlyOperator = computed(() => session.me?.operator === true && !hasRole('chair', 'member', 'supervisor'));

const communityParams = { params: { path: { community } } };
const termsQuery = useQuery(async () =>
  isOnlyOperator.value ? [] : (await api.GET('/api/v1/communities/{community}/terms', communityParams)).items,
);
const proposalsQuery = useQuery(
  async () => (await api.GET('/api/v1/communities/{community}/term-proposals', communityParams)).proposals,
);

const currentTerm = computed(() => termsQuery.value?.[0]);
const view = computed((): TermView | undefined => {
  const term = currentTerm.value;
  return term?.outlook && { community, term, outlook: term.outlook, isAllowed };
});
const action = shallowRef<Action>();
/** The id of the notice that the last dialog posted. */
const postedNotice = shallowRef<string>();
const printUrl = (notice: string): string => `/api/v1/communities/${community}/board/${notice}/print`;
const listNotices = (): (string | undefined)[] => [
  currentTerm.value?.notice,
  ...(currentTerm.value?.events ?? []).map(({ notice }) => notice),
];

function isAllowed(kind: Action['kind']): boolean {
  if (kind === 'caretaker') return hasRole('supervisor');
  if (kind === 'offices' && currentTerm.value?.annulled) return false;

  if (kind === 'recall' || kind === 'by_election' || kind === 'renewal') {
    const isAlreadyStarted =
      kind !== 'recall' && currentTerm.value?.outlook?.polls.some(({ purpose }) => purpose === kind);
    return hasRole('chair', 'member') && !isAlreadyStarted && (kind === 'renewal' || !currentTerm.value?.has_ended);
  }

  if (currentTerm.value?.has_ended && kind !== 'hand_over') {
    if (currentTerm.value.outlook?.may_correct && (kind === 'offices' || kind === 'enter')) return true;
    // A chair who is not on the committee may be the caretaker. Only the service knows, so offer the action.
    const isOutsider = currentTerm.value.members.every(({ account }) => account !== session.me?.id);
    if (kind === 'enter' && hasRole('chair') && isOutsider) return true;
    return (kind === 'offices' || kind === 'enter') && hasRole('supervisor');
  }

  return hasRole('chair', 'supervisor');
}

async function createPoll(request: Schema<'NewTermPoll'>, idempotencyHeader: Form['key']): Promise<void> {
  const body = { ...request, ...limitToReachableMethod() };
  const params = { path: { community, term: currentTerm.value?.id ?? '' }, header: idempotencyHeader(body) };
  const poll = await api.POST('/api/v1/communities/{community}/terms/{term}/polls', { params, body });
  await loadWork();
  await router.push(linkTo('items', community, poll.id));
}

const openDialog = (chosenAction: Action): void => void (action.value = chosenAction);

/** Redirects to the Today screen if the user has lost access, for example after resigning or handing over. */
async function closeAndReload(): Promise<void> {
  action.value = undefined;
  await loadWork();

  const mayStay = communityWork.value?.community === community && hasRole('chair', 'member', 'supervisor', 'operator');
  if (mayStay) await Promise.all([termsQuery.again(), proposalsQuery.again()]);
  else await router.push(linkTo(''));
}

async function showPostedNotice(): Promise<void> {
  const earlierNotices = listNotices();
  const kind = action.value?.kind;
  const earlierProposals = (proposalsQuery.value ?? []).map(({ id }) => id);
  await closeAndReload();

  const isWaiting = (proposalsQuery.value ?? []).some(
    ({ id, until }) => until !== undefined && !earlierProposals.includes(id),
  );
  postedNotice.value = listNotices().find((notice) => notice && !earlierNotices.includes(notice));

  if (isWaiting) tell(PROPOSALS.submitted);
  else if (kind === 'withdraw') tell(TEXTS.eventWithdrawn);
  // If the user has no community left, the Today screen shows its own thank-you message.
  else if (kind === 'hand_over' && communityWork.value) tell(TEXTS.handedOver);
  if (postedNotice.value || isWaiting || kind === 'withdraw') window.scrollTo(0, 0);
}
</script>

<template>
  <h1 class="unseen">{{ t(COMMITTEE) }}</h1>
  <AskedPart v-slot="{ value: proposals }" :asked="proposalsQuery">
    <ProposalsCard
      v-if="proposals.length > 0"
      :community="community"
      :proposals="proposals"
      @decided="showPostedNotice"
    />
    <p v-else-if="isOnlyOperator" class="empty">{{ t(PROPOSALS.nothingWaits) }}</p>
  </AskedPart>
  <AskedPart v-if="!isOnlyOperator" v-slot="{ value }" :asked="termsQuery">
    <div v-if="postedNotice" class="panel good" role="status">
      <p>✓ {{ t(TEXTS.printNotices) }}</p>
      <PrintButton :path="printUrl(postedNotice)" :name="t(TEXTS.printNotice)" main />
    </div>
    <template v-if="view">
      <p v-if="view.term.election_warning" class="panel warn">
        {{ t(ABOUT_ELECTION) }}{{ t(view.term.election_warning) }}
      </p>
      <TermVerdict v-bind="view" @act="openDialog" />
      <SeatCards v-bind="view" @act="openDialog" />
      <StepsCard v-bind="view" @act="openDialog" />
      <TermFolds v-bind="view" :earlier="value.slice(1)" @act="openDialog" />
    </template>
    <section v-else class="card">
      <h2>{{ t(TEXTS.noCommittee) }}</h2>
      <p>{{ t(TEXTS.noCommitteeHint) }}</p>
      <button v-if="isAllowed('enter')" type="button" class="button main" @click="openDialog({ kind: 'enter' })">
        {{ t(TEXTS.enterCommittee) }}
      </button>
    </section>
  </AskedPart>
  <EnterDialog
    v-if="action?.kind === 'enter'"
    :community="community"
    :replaces="currentTerm !== undefined"
    @close="action = undefined"
    @done="showPostedNotice"
  />
  <DoubtDialog
    v-else-if="action?.kind === 'doubt'"
    :member="action.member"
    @close="action = undefined"
    @act="openDialog"
  />
  <TermDialogs
    v-else-if="action && view"
    v-bind="view"
    :action="action"
    :create-poll="createPoll"
    @close="closeAndReload"
    @done="showPostedNotice"
  />
</template>
