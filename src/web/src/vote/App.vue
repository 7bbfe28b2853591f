<script setup lang="ts">
/** The owner's page: one thing a screen, the way back at the top left, paper and help always in reach. */
import { ChevronLeft, Eye, Mail, Phone } from 'lucide';
import { computed, onMounted, ref, shallowRef, watch, type Component } from 'vue';
import { wordsOf } from '../base/aloud.ts';
import { say } from '../base/lang.ts';
import AppIcon from '../base/parts/AppIcon.vue';
import GoRow from '../base/parts/GoRow.vue';
import PhoneFrame from '../base/parts/PhoneFrame.vue';
import { quiet } from '../base/speech.ts';
import { AsideScreen, ballotScreens, CheckScreen, DenialScreen, loadAhead, loadBallotScreens, ReminderPart } from './later.ts';
import FactorScreen from './parts/FactorScreen.vue';
import TitleLine from './parts/TitleLine.vue';
import TroubleScreen from './parts/TroubleScreen.vue';
import WhoseScreen from './parts/WhoseScreen.vue';
import { isRemote } from './slip.ts';
import { dropSecondTap } from './taps.ts';
import { clearChoices } from './choosing.ts';
import { back, keepPlace, startRemote, state } from './voting.ts';
import { W } from './words.ts';

const main = ref<HTMLElement>();
/** Only owners far away need it. */
const remote = shallowRef<Component>();

const BALLOT_SCREENS = { item: 'ItemScreen', review: 'ReviewScreen', casting: 'CastingScreen', done: 'DoneScreen' } as const;
const wanted = computed(() => (state.screen in BALLOT_SCREENS ? BALLOT_SCREENS[state.screen as keyof typeof BALLOT_SCREENS] : undefined));
const ballotScreen = computed(() => wanted.value && ballotScreens.value?.[wanted.value]);
watch(wanted, (name) => {
  // If this fails, `first.js` offers a reload, over which the tab keeps the slip and the choices.
  if (name) loadBallotScreens().catch(() => undefined);
}, { immediate: true });

const canGoBack = computed(() => state.aside !== undefined || ['factor', 'item', 'review', 'check'].includes(state.screen));
/** How many questions the voter has got to. */
const reached = computed(() => (state.screen === 'review' ? state.asks.length : state.screen === 'item' ? state.item + 1 : 0));
const chosen = computed(() => ['item', 'review'].includes(state.screen) && state.choices.some((choice) => choice !== null));
/** Who has voted, perhaps without being told the truth, or comes too late is not sent for a paper ballot. */
const paper = computed(() => !['voted_already', 'voted_on_paper', 'voting_ended', 'poll_cancelled', 'receipt_false'].includes(state.trouble?.code ?? ''));
/** The help is about how to vote. */
const isOver = computed(() => ['voting_ended', 'poll_cancelled'].includes(state.trouble?.code ?? ''));
const asides = computed(() => state.aside === undefined && !['loading', 'casting', 'done', 'check'].includes(state.screen));

/**
 * The browser's own way back leads one screen back too. One entry of the history stands for the whole page: it is put there again
 * whenever somebody went back within it.
 */
const guard = (): void => history.pushState({ yepiao: 'within' }, '', location.pathname);
let guarded = false;
watch([() => state.screen, () => state.aside, () => state.item], () => {
  quiet();
  keepPlace();
  if (canGoBack.value && !guarded) {
    guarded = true;
    guard();
  }
  if (state.screen === 'whose') setTimeout(loadAhead);
}, { immediate: true });
function wentBack(): void {
  // Opening another slip also fires `popstate`. Its fragment must stay in the address until the page has reloaded.
  if (!guarded || location.hash !== '') return;
  if (back()) guard();
  else guarded = false;
}
onMounted(() => {
  window.addEventListener('popstate', wentBack);
  if (isRemote(location.pathname)) openRemote().catch(() => undefined);
});
async function openRemote(): Promise<void> {
  remote.value = (await import('./parts/RemoteScreen.vue')).default;
  startRemote();
}
</script>

<template>
  <PhoneFrame :name="state.poll?.community_name" :reads="() => wordsOf(main)" @click.capture="dropSecondTap">
    <template v-if="canGoBack" #head>
      <button type="button" class="tool back" @click="back()"><AppIcon :icon="ChevronLeft" />{{ say(W.back) }}</button>
      <b v-if="ballotScreen && state.screen === 'item' && !state.aside" class="step">{{ say(W.step(state.item + 1, state.asks.length)) }}</b>
      <b v-else-if="state.screen === 'review' && !state.aside">{{ say(W.lastStep) }}</b>
    </template>
    <template v-if="reached > 0" #below>
      <div class="steps" aria-hidden="true"><b v-for="number in state.asks.length" :key="number" :class="{ solid: number <= reached }" /></div>
    </template>
    <main ref="main">
      <DenialScreen v-if="state.aside === 'denial' || state.aside === 'notMe'" :is-about-approval="state.aside === 'notMe'" />
      <AsideScreen v-else-if="state.aside" :aside="state.aside" />
      <component :is="remote" v-else-if="state.screen === 'remote'" />
      <WhoseScreen v-else-if="state.screen === 'whose'" />
      <FactorScreen v-else-if="state.screen === 'factor'" />
      <component :is="ballotScreen" v-else-if="ballotScreen" :key="`${state.screen} ${state.item}`" />
      <CheckScreen v-else-if="state.screen === 'check'" />
      <TroubleScreen v-else-if="state.screen === 'trouble'" />
      <template v-else>
        <TitleLine>{{ say(W.loading) }}</TitleLine>
        <p role="status"><span class="wheel" aria-hidden="true"></span></p>
      </template>
      <div v-if="asides" class="ways">
        <GoRow v-if="paper" :icon="Mail" :label="W.paper" @click="state.aside = 'paper'" />
        <GoRow v-if="!isOver" :icon="Phone" :label="W.help" @click="state.aside = 'help'" />
        <ReminderPart v-if="state.screen === 'whose' && !state.session?.counts" />
        <GoRow v-if="['whose', 'review'].includes(state.screen)" :icon="Eye" :label="W.secrecy" @click="state.aside = 'secrecy'" />
        <button v-if="chosen" type="button" class="quiet" @click="clearChoices">{{ say(W.clear) }}</button>
        <button v-if="state.session && state.screen !== 'whose'" type="button" class="quiet" @click="state.aside = 'leaving'">{{ say(W.leave) }}</button>
      </div>
    </main>
  </PhoneFrame>
</template>
