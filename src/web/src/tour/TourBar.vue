<script setup lang="ts">
/** The bar above every page of the tour. It shows the step and the role, and leads back from a detour. */
import { ArrowRight, Check, Ellipsis } from 'lucide';
import { computed, ref, watch } from 'vue';
import AppIcon from '../base/parts/AppIcon.vue';
import { CONTINUE_TOUR, tourPage } from '../base/tour.ts';
import { action } from '../demo/action.ts';
import BarFrame from '../demo/BarFrame.vue';
import { locale, type Bilingual } from '../i18n/index.ts';
import './bar.css';
import { followTour, tour } from './report.ts';
import { MEANINGS, STEPS } from './steps.ts';
import TourMenu from './TourMenu.vue';
import { TEXTS } from './words.ts';

/** Translates the tour's text, which is independent of the community that the staff console shows. */
const t = (words: Bilingual): string => words[locale.value];
const isFrontPage = location.pathname === '/';
/** These pages keep a phone's width in any window. */
const isNarrowPage = /^\/(?:[ver](?:\/|$)|doors)/.test(location.pathname);
const isOpen = ref(false);
void followTour();

const position = computed(() => tour.report?.position);
const meaning = computed(() => position.value && MEANINGS[position.value]);
const isCounting = computed(() => position.value === 'voted' && tour.report?.is_busy === true);
const current = computed(() => (isCounting.value ? STEPS.length - 1 : (meaning.value?.step ?? 0)));
const part = computed(() => meaning.value?.part ?? STEPS[current.value]);

const neighbours = computed(() => {
  const turnout = tour.report?.election?.neighbours;
  return isCounting.value && turnout && turnout.voted < turnout.expected ? turnout : undefined;
});

/** Each new report also re-reads the address, because the console's router changes it without an event. */
const isOnTrack = computed(() => {
  const election = tour.report?.election;
  if (isFrontPage || tourPage.leadsOn) return true;
  if (!election || meaning.value?.work) return false;

  return part.value?.screens(election).test(location.pathname + location.hash) === true;
});

// The console has no receipt whose button could lead on.
watch(position, (now, before) => {
  if (!now || location.pathname !== '/desk') return;

  const hasDecided = before === 'approve' || (before === 'review' && MEANINGS[now].work !== undefined);
  if (hasDecided && !action.waiting) location.assign(CONTINUE_TOUR);
});
</script>

<template>
  <BarFrame
    v-if="!isFrontPage || position !== 'start'"
    v-model="isOpen"
    class="tour-bar"
    :class="{ compact: isNarrowPage }"
    :tag="t(TEXTS.tour)"
    :shows-sms="!tourPage.isGuest"
  >
    <span v-if="tourPage.isGuest" class="grow">{{ t(tourPage.leadsOn ? TEXTS.practice : TEXTS.codeOnComputer) }}</span>
    <span v-else-if="tour.hasEnded" class="grow" role="status">{{ t(TEXTS.ended) }}</span>
    <template v-else-if="meaning && part">
      <ol>
        <li
          v-for="({ name }, index) in STEPS"
          :key="index"
          :class="{ done: index < current }"
          :aria-current="index === current ? 'step' : undefined"
        >
          <span class="tour-count" aria-hidden="true">
            <AppIcon v-if="index < current" :icon="Check" />
            <template v-else>{{ index + 1 }}</template>
          </span>
          <span class="tour-share">{{ `${index + 1}/${STEPS.length} ` }}</span>
          <span :class="{ 'tour-name': !isOnTrack }">{{ t(name) }}</span>
        </li>
      </ol>
      <p v-if="neighbours" class="tour-status">
        <label for="tour-turnout">
          {{ t(TEXTS.neighboursVoting) }}<b>{{ t(TEXTS.share(neighbours.voted, neighbours.expected)) }}</b>
        </label>
        <progress id="tour-turnout" :value="neighbours.voted" :max="neighbours.expected" />
      </p>
      <p v-else-if="isOnTrack" class="tour-status tour-role">
        {{ t(TEXTS.youAre) }}<b>{{ t(part.youAre) }}</b>
      </p>
      <a v-else class="tour-status tour-back" :href="CONTINUE_TOUR">
        <span>
          {{ t(meaning.action) }}<AppIcon :icon="ArrowRight" />
        </span>
      </a>
      <button
        type="button"
        class="tour-more"
        :aria-label="t(TEXTS.more)"
        :aria-expanded="isOpen"
        @click="isOpen = !isOpen"
      >
        <AppIcon :icon="Ellipsis" />
      </button>
    </template>

    <template #menu><TourMenu @close="isOpen = false" /></template>
    <template v-if="!isFrontPage" #below>
      <p v-if="action.problem" class="demo-problem bad" role="alert">{{ action.problem }}</p>
      <div v-if="action.waiting" class="demo-veil" role="status"><div>{{ t(action.waiting) }}</div></div>
    </template>
  </BarFrame>
</template>
