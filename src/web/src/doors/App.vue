<script setup lang="ts">
/** The canvassers' app (我的楼栋). It shows locally stored data and never waits for the server. */
import { Check, ChevronLeft, ScanLine } from 'lucide';
import { computed, ref, shallowRef, useTemplateRef, watch } from 'vue';
import { room } from '../base/figures.ts';
import { randomKey } from '../base/form.ts';
import AppIcon from '../base/parts/AppIcon.vue';
import BrandMark from '../base/parts/BrandMark.vue';
import PhoneFrame from '../base/parts/PhoneFrame.vue';
import ProblemNote from '../base/parts/ProblemNote.vue';
import { COMMON_TEXTS } from '../base/words.ts';
import SignInForm from '../desk/entry/SignInForm.vue';
import { session } from '../desk/session.ts';
import { nameStair } from '../desk/words.ts';
import { t } from '../i18n/index.ts';
import { dropSecondTap } from '../vote/taps.ts';
import CallScreen from './CallScreen.vue';
import DoorScreen from './DoorScreen.vue';
import { applyVisitChanges, type Home, type Note, type Outcome } from './homes.ts';
import HomeScreen from './HomeScreen.vue';
import { applyResponses, countUnanswered, type DoorResponse, type Household } from './households.ts';
import {
  enqueueEntry,
  isSignedOut,
  isSignInPostponed,
  now,
  phone,
  refresh,
  startSync,
  pendingEntries,
} from './phone.ts';
import { goBack, goTo, place } from './place.ts';
import QueuePart from './QueuePart.vue';
import { findTodo, listCells } from './rounds.ts';
import ScanScreen from './ScanScreen.vue';
import { groupByStair } from './stairs.ts';
import StairScreen from './StairScreen.vue';
import type { ListRound, Round } from './storage.ts';
import { describeHousehold, nameScanner, OUTCOMES, TEXTS, toAsk } from './words.ts';

const hasStartFailed = ref(false);
function start(): void {
  hasStartFailed.value = false;
  startSync().catch(() => (hasStartFailed.value = true));
}
start();
watch(() => session.state === 'in', refresh);

/** The stored data. Unset if a different user has signed in and their data is still loading. */
const snapshot = computed(() => (session.me && session.me.id !== phone.snapshot?.account ? undefined : phone.snapshot));
const rounds = computed((): Round[] => {
  if (!snapshot.value) return [];
  const visitor = snapshot.value;
  return snapshot.value.rounds.map((stored) => {
    const changes = pendingEntries.value.flatMap((tap) => ('poll' in tap && tap.poll === stored.poll ? [tap] : []));
    return { ...stored, doors: applyVisitChanges(stored.doors, changes, visitor) };
  });
});
const lists = computed((): ListRound[] =>
  (snapshot.value?.lists ?? []).map((stored) => {
    const lines = pendingEntries.value.flatMap((tap) =>
      'list' in tap && tap.list === stored.list.id ? [tap.line] : [],
    );
    return { ...stored, households: applyResponses(stored.households, lines) };
  }),
);

const round = computed(() => rounds.value.find(({ poll }) => poll === place.value.poll));
const stair = computed(() =>
  groupByStair(round.value?.doors ?? []).find(([first]) => first.number === place.value.stair),
);
const door = computed(() => round.value?.doors.find(({ number }) => number === place.value.door));

const listRound = computed(() => lists.value.find(({ list }) => list.id === place.value.list));
const listStair = computed(() =>
  groupByStair(listRound.value?.households ?? []).find(([first]) => first.voter === place.value.stair),
);
const household = computed(() => listRound.value?.households.find(({ voter }) => voter === place.value.door));

/** Preloaded as soon as there is a consultation, because without a service worker it could not be loaded offline. */
const listDoorScreen = shallowRef<typeof import('./ListDoorScreen.vue').default>();
watch(lists, async ({ length }) => {
  if (length > 0) listDoorScreen.value ??= (await import('./ListDoorScreen.vue')).default;
});

const isHome = computed(
  () =>
    !(door.value || stair.value || (round.value && place.value.step === 'scan') || listStair.value || household.value),
);
/** The only poll on the home screen. If there are several, each has its own scan button. */
const onlyRound = computed(() => {
  const [first, ...others] = rounds.value.filter(({ doors }) => doors.length > 0);
  return isHome.value && others.length === 0 ? first : undefined;
});

/** The round whose scanner the footer opens. A flat's screen has its own footer. */
const roundToScan = computed(() => {
  if (isHome.value) return onlyRound.value?.isPaperOnly ? undefined : onlyRound.value;
  return stair.value && !door.value && !place.value.step && !round.value?.isPaperOnly ? round.value : undefined;
});

/** A list that cannot be refreshed must not look current, so signing in comes first. */
const asksToSignIn = computed(() => isSignedOut.value && !isSignInPostponed.value && !hasStartFailed.value);

const signInMain = useTemplateRef<HTMLElement>('signInMain');
const main = useTemplateRef<HTMLElement>('main');
watch(place, () => main.value?.focus({ preventScroll: true }), { flush: 'post' });

/** The most recently recorded visit, which can be undone. */
const last = shallowRef<{ round: Round; door: Home; id: string; outcome: Outcome }>();
/** The approval screen has its own footer. */
const isApproving = ref(false);
watch(place, () => (isApproving.value = false));
const undoable = computed(() => {
  // Elsewhere, the button could be taken for an undo of what is on the screen.
  const isElsewhere = stair.value?.every(({ number }) => number !== last.value?.door.number) ?? false;
  return door.value || listRound.value || isApproving.value || isElsewhere ? undefined : last.value;
});
const hasStorageFailed = ref(false);
let isStoring = false;

async function store(act: () => Promise<void>): Promise<void> {
  if (isStoring) return;
  isStoring = true;
  hasStorageFailed.value = await act().then(
    () => false,
    () => true,
  );
  isStoring = false;
}

const record = (round: Round, door: Home, { photo, ...note }: Note): Promise<void> =>
  store(async () => {
    const id = randomKey();
    await enqueueEntry(
      round.community,
      door,
      { poll: round.poll, visit: { ...note, id, number: door.number, at: new Date(now()).toISOString() } },
      photo,
    );
    last.value = { round, door, id, outcome: note.outcome };
    await goBack();
  });

const withdraw = (round: Round, door: Home, id: string): Promise<void> =>
  store(async () => {
    await enqueueEntry(round.community, door, { poll: round.poll, withdraws: id });
    last.value = undefined;
  });

/** Records a signed response. It cannot be undone, but the owner can sign a new one. */
const recordResponse = (
  { community, list }: ListRound,
  household: Household,
  line: Omit<DoorResponse, 'id' | 'voter' | 'way'>,
): Promise<void> =>
  store(async () => {
    const at = new Date(now()).toISOString();
    await enqueueEntry(community, household, {
      list: list.id,
      line: { ...line, id: randomKey(), voter: household.voter, way: 'door', at },
    });
    last.value = undefined;
    await goBack();
  });
</script>

<template>
  <PhoneFrame :reads="() => (signInMain ?? main)?.innerText ?? ''" @click.capture="dropSecondTap">
    <template #head>
      <BrandMark v-if="isHome || asksToSignIn" />
      <template v-else>
        <button type="button" class="tool back" @click="goBack">
          <AppIcon :icon="ChevronLeft" />
          <span>{{ t(TEXTS.back) }}</span>
        </button>
        <b lang="zh-CN">{{ phone.snapshot?.name }}</b>
      </template>
    </template>
    <template #below><QueuePart v-if="phone.snapshot" /></template>
    <main v-if="asksToSignIn" ref="signInMain">
      <h1>{{ t(phone.snapshot ? TEXTS.signInAgain : TEXTS.heading) }}</h1>
      <SignInForm :known="phone.snapshot?.login ?? ''" />
      <p v-if="phone.snapshot">
        <button type="button" class="quiet" @click="isSignInPostponed = true">{{ t(TEXTS.postpone) }}</button>
      </p>
    </main>
    <!-- This is only hidden, so that a signature survives a session that expires. -->
    <main v-show="!asksToSignIn" ref="main" tabindex="-1" :class="{ tinted: phone.snapshot && isHome }">
      <template v-if="!phone.snapshot">
        <h1>{{ t(TEXTS.heading) }}</h1>
        <template v-if="hasStartFailed">
          <p class="panel bad" role="alert">{{ t(TEXTS.noDatabase) }}</p>
          <button type="button" class="button main" @click="start">{{ t(COMMON_TEXTS.again) }}</button>
        </template>
        <ProblemNote v-else-if="phone.problem" :problem="phone.problem" @again="refresh" />
        <p v-else>{{ t(COMMON_TEXTS.waiting) }}</p>
      </template>
      <template v-else-if="round && !isHome">
        <p v-if="rounds.length > 1" class="panel" lang="zh-CN">{{ round.title }}</p>
        <ScanScreen v-if="place.step === 'scan'" :round="round" @found="isApproving = true" />
        <CallScreen v-else-if="door && place.step === 'call'" :home="door" :round="round" />
        <DoorScreen
          v-else-if="door"
          :key="door.number"
          :home="door"
          :round="round"
          @note="record(round, door, $event)"
          @withdraw="withdraw(round, door, $event)"
        />
        <StairScreen
          v-else-if="stair"
          :name="nameStair(stair[0])"
          :count="findTodo(round, stair).text"
          :cells="listCells(round, stair)"
        />
      </template>
      <template v-else-if="listRound && !isHome">
        <component
          :is="listDoorScreen"
          v-if="household && listDoorScreen"
          :key="household.voter"
          :list="listRound.list"
          :household="household"
          @signed="recordResponse(listRound, household, $event)"
        />
        <template v-else-if="listStair">
          <p class="hint" lang="zh-CN">{{ listRound.list.title }}</p>
          <StairScreen
            :name="nameStair(listStair[0])"
            :count="toAsk(countUnanswered(listStair))"
            :cells="listStair.map(describeHousehold)"
          />
        </template>
      </template>
      <HomeScreen v-else :rounds="rounds" :lists="lists" :scans="!onlyRound" />
      <div v-if="hasStorageFailed || undoable || roundToScan" class="foot">
        <p v-if="hasStorageFailed" class="panel bad" role="alert">{{ t(TEXTS.noStorage) }}</p>
        <p v-else-if="undoable" class="undo" role="status">
          <span>
            <AppIcon class="is-good" :icon="Check" />
            {{ t(room(undoable.door)) }}
            {{ t(OUTCOMES[undoable.outcome]) }}
          </span>
          <button type="button" class="button" @click="withdraw(undoable.round, undoable.door, undoable.id)">
            {{ t(TEXTS.undo) }}
          </button>
        </p>
        <button
          v-if="roundToScan"
          type="button"
          class="button main"
          @click="goTo({ poll: roundToScan.poll, step: 'scan' })"
        >
          <AppIcon :icon="ScanLine" />{{ t(nameScanner(roundToScan)) }}
        </button>
      </div>
    </main>
  </PhoneFrame>
</template>
