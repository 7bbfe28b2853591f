<script setup lang="ts">
/** The public page of a poll. The first screen shows how far the poll is; every other part has a screen of its own. */
import { ChevronLeft } from 'lucide';
import { computed, defineAsyncComponent, nextTick, ref, watch, type Component } from 'vue';
import { wordsOf } from '../base/aloud.ts';
import { head } from '../base/frame.ts';
import { lang, say } from '../base/lang.ts';
import AppIcon from '../base/parts/AppIcon.vue';
import BrandMark from '../base/parts/BrandMark.vue';
import PhoneFrame from '../base/parts/PhoneFrame.vue';
import TabBar from '../base/parts/TabBar.vue';
import { fullTitleOf, titleOf } from '../base/poll-title.ts';
import HomeScreen from './home/HomeScreen.vue';
import ProblemNote from '../base/parts/ProblemNote.vue';
import { namePart } from './part-name.ts';
import PartLinks from './parts/PartLinks.vue';
import { linkTo, place } from './place.ts';
import { keepFresh, load, now, poll, problem } from './poll.ts';
import { has, opens, PARTS, type Part } from './states.ts';
import { W as SHARED } from '../base/words.ts';
import { isWide } from './wide.ts';
import { W } from './words.ts';

/** Only the first screen comes with the page; every other one when it is opened. */
const SCREENS: Readonly<Record<Part, Component>> = {
  items: defineAsyncComponent(() => import('./items/ItemsScreen.vue')),
  result: defineAsyncComponent(() => import('./result/ResultScreen.vue')),
  picture: defineAsyncComponent(() => import('./picture/PictureScreen.vue')),
  vote: defineAsyncComponent(() => import('./vote/VoteScreen.vue')),
  request: defineAsyncComponent(() => import('./request/RequestScreen.vue')),
  participants: defineAsyncComponent(() => import('./participants/ParticipantsScreen.vue')),
  turnout: defineAsyncComponent(() => import('./turnout/TurnoutScreen.vue')),
  check: defineAsyncComponent(() => import('./check/CheckScreen.vue')),
  roll: defineAsyncComponent(() => import('./roll/RollScreen.vue')),
  claims: defineAsyncComponent(() => import('./claims/ClaimsScreen.vue')),
  nominate: defineAsyncComponent(() => import('./nominations/NominateScreen.vue')),
  candidates: defineAsyncComponent(() => import('./candidates/CandidatesScreen.vue')),
  notices: defineAsyncComponent(() => import('./notices/NoticesScreen.vue')),
  objections: defineAsyncComponent(() => import('./objections/ObjectionsScreen.vue')),
  calendar: defineAsyncComponent(() => import('./calendar/CalendarScreen.vue')),
  log: defineAsyncComponent(() => import('./log/LogScreen.vue')),
  files: defineAsyncComponent(() => import('./files/FilesScreen.vue')),
};

const EarlyScreen = defineAsyncComponent(() => import('./notices/EarlyScreen.vue'));

/** Those that read what stands behind their name in the address. */
const reading: readonly Part[] = ['check', 'claims', 'nominate', 'notices', 'objections'];

const part = computed(() => PARTS.find((own) => own === place.value.part));
const shown = computed(() => poll.value !== undefined && part.value !== undefined && opens(poll.value, part.value, now.value));

/** Whether the user's clock is not on Beijing time. */
const isElsewhere = new Date().getTimezoneOffset() !== -480;
const content = ref<HTMLElement>();

watch(place, async (_, before) => {
  await nextTick();
  window.scrollTo(0, 0);
  // The keyboard and the screen reader begin at the top of what is new; on the first load they begin at the page's own top.
  if (before) content.value?.querySelector('h1')?.focus();
});

const title = computed(() => say(part.value ? namePart(part.value, poll.value) : poll.value ? W.noPart : W.untitled));
// WeChat puts the title on the card of a shared link.
watch(
  () => [head.value?.title ? say(head.value.title) : part.value && title.value, poll.value ? fullTitleOf(poll.value) : say(W.untitled)].filter(Boolean).join(' · '),
  (text) => (document.title = text),
  { immediate: true },
);

const isHome = computed(() => poll.value !== undefined && !place.value.part);
const hasBack = computed(() => place.value.part !== '' && !head.value?.isEnd);
/** One notice leads back to all of them. */
const back = computed(() => linkTo(part.value === 'notices' && place.value.more ? 'notices' : ''));
/** A rehearsal's estate has no page that the tabs could lead to. */
const showsTabs = computed(() => isHome.value && !poll.value?.rehearsal);

function goBack(event: Event): void {
  if (!head.value?.back) return;
  event.preventDefault();
  head.value.back();
}

keepFresh();
</script>

<template>
  <PhoneFrame class="board" :class="{ 'with-tabs': showsTabs }" :reads="() => wordsOf(content)">
    <template #head>
      <a v-if="hasBack" class="tool back" :href="back" @click="goBack"><AppIcon :icon="ChevronLeft" />{{ say(W.back) }}</a>
      <b v-if="hasBack && head?.title">{{ say(head.title) }}</b>
      <b v-else-if="hasBack" lang="zh-CN">{{ poll?.community_name }}</b>
      <BrandMark v-else :name="poll?.community_name" />
    </template>

    <main ref="content" :class="{ home: isHome, tinted: !head || head.isEnd }">
      <HomeScreen v-if="poll && isHome" :poll="poll" />
      <template v-else>
        <p v-if="poll && !head" class="where small" lang="zh-CN">{{ titleOf(poll) }}</p>
        <h1 v-if="!head" tabindex="-1">{{ title }}</h1>
        <p v-if="poll?.state === 'cancelled'" class="panel bad cancelled"><b>{{ say(W.cancelled) }}</b></p>
        <component :is="SCREENS[part]" v-if="poll && part && shown" :key="`${part}/${place.more}`" :poll="poll" v-bind="reading.includes(part) ? { more: place.more } : {}" />
        <template v-else-if="poll">
          <p class="card">{{ say(W.noPartNext) }}</p>
          <div class="foot"><a class="button main" href="#/">{{ say(W.toFirst) }}</a></div>
        </template>
        <EarlyScreen v-else-if="problem?.status === 404" />
        <ProblemNote v-else-if="problem" :problem="problem" @again="load" />
        <p v-else role="status">{{ say(SHARED.waiting) }}</p>
      </template>
    </main>

    <nav v-if="poll && isWide && !isHome" class="beside" :aria-label="say(W.parts)">
      <div class="card lines"><PartLinks :poll="poll" :parts="PARTS.filter((other) => poll && has(poll, other, now))" /></div>
    </nav>
    <footer v-if="poll && (isElsewhere || lang === 'en')" class="remarks">
      <p v-if="isElsewhere">{{ say(W.allBeijing) }}</p>
      <p v-if="lang === 'en'">{{ say(W.original) }}</p>
    </footer>
    <TabBar v-if="poll && showsTabs" current="votes" :page="`/e/${poll.community}`" />
  </PhoneFrame>
</template>
