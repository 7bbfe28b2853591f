<script setup lang="ts">
/** 我的楼栋: the page for the work at doors. It shows what the phone has, and never waits for the service. */
import { computed, ref, shallowRef, useTemplateRef, watch } from 'vue';
import { room } from '../base/figures.ts';
import { randomKey } from '../base/form.ts';
import { say } from '../base/lang.ts';
import ProblemNote from '../base/parts/ProblemNote.vue';
import ServiceBanner from '../base/ServiceBanner.vue';
import { W } from '../base/words.ts';
import SignInForm from '../desk/entry/SignInForm.vue';
import { session } from '../desk/session.ts';
import { isSameTap } from '../vote/taps.ts';
import { applyDeeds, groupByStair, type Door, type Note, type Outcome } from './doors.ts';
import DoorScreen from './DoorScreen.vue';
import HomeScreen from './HomeScreen.vue';
import { keepTap, now, phone, refresh, startPhone, waitingTaps } from './phone.ts';
import { goBack, place } from './place.ts';
import QueuePart from './QueuePart.vue';
import ScanScreen from './ScanScreen.vue';
import StairScreen from './StairScreen.vue';
import type { Round } from './storage.ts';
import { OUTCOMES, T } from './words.ts';

const storageFails = ref(false);
startPhone().catch(() => (storageFails.value = true));
watch(() => session.state === 'in', refresh);

const rounds = computed((): Round[] => {
  const { snapshot } = phone;
  // Somebody else has signed in, whose doors are on their way.
  if (!snapshot || (session.me && session.me.id !== snapshot.account)) return [];
  return snapshot.rounds.map((own) => ({ ...own, doors: applyDeeds(own.doors, waitingTaps.value.filter(({ poll }) => poll === own.poll), snapshot.account, snapshot.name) }));
});
const round = computed(() => rounds.value.find(({ poll }) => poll === place.value.poll));
const stair = computed(() => groupByStair(round.value?.doors ?? []).find(([first]) => first.number === place.value.stair));
const door = computed(() => round.value?.doors.find(({ number }) => number === place.value.door));
const main = useTemplateRef<HTMLElement>('main');
watch(place, () => main.value?.focus({ preventScroll: true }), { flush: 'post' });

/** The visit that was noted last, to be undone. */
const last = shallowRef<{ round: Round; door: Door; id: string; outcome: Outcome }>();
let storing = false;
async function store(act: () => Promise<void>): Promise<void> {
  if (storing) return;
  storing = true;
  storageFails.value = await act().then(() => false, () => true);
  storing = false;
}
const record = (round: Round, door: Door, { photo, ...note }: Note): Promise<void> =>
  store(async () => {
    const id = randomKey();
    await keepTap(round, door, { visit: { ...note, id, number: door.number, at: new Date(now()).toISOString() } }, photo);
    last.value = { round, door, id, outcome: note.outcome };
    await goBack();
  });
const withdraw = (round: Round, door: Door, id: string): Promise<void> =>
  store(async () => {
    await keepTap(round, door, { withdraws: id });
    last.value = undefined;
  });

/** The second half of a double tap would press whatever the next screen has there. */
function dropSecondTap(event: MouseEvent): void {
  if (isSameTap(event)) event.stopPropagation();
}
</script>

<template>
  <header>
    <ServiceBanner />
    <QueuePart v-if="phone.snapshot" />
  </header>
  <main ref="main" tabindex="-1" @click.capture="dropSecondTap">
    <template v-if="!phone.snapshot">
      <h1>{{ say(T.heading) }}</h1>
      <SignInForm v-if="session.state === 'out' || session.interrupted" />
      <ProblemNote v-else-if="phone.problem" :problem="phone.problem" @again="refresh" />
      <p v-else-if="!storageFails">{{ say(W.waiting) }}</p>
    </template>
    <template v-else-if="round && (door || stair || place.scans)">
      <button type="button" class="button small back" @click="goBack">{{ say(T.back) }}</button>
      <DoorScreen v-if="door" :key="door.number" :door="door" :photo-rule="round.photoRule" @note="record(round, door, $event)" @withdraw="withdraw(round, door, $event)" />
      <ScanScreen v-else-if="place.scans" :doors="round.doors" />
      <StairScreen v-else-if="stair" :doors="stair" />
    </template>
    <HomeScreen v-else :rounds="rounds" />
    <p v-if="storageFails" class="foot bad" role="alert">{{ say(T.noStorage) }}</p>
    <p v-else-if="last && !door" class="foot" role="status">
      <span>✓ {{ say(room(last.door)) }} {{ say(OUTCOMES[last.outcome]) }}</span>
      <button type="button" class="button small" @click="withdraw(last.round, last.door, last.id)">{{ say(T.undo) }}</button>
    </p>
  </main>
</template>
