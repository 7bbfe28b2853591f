<script setup lang="ts">
/** The tour's front page. Every step leads back through it, and it shows the steps that have no screen of their own. */
import { ArrowRight } from 'lucide';
import { computed } from 'vue';
import { wordsOf } from '../../base/aloud.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import BrandMark from '../../base/parts/BrandMark.vue';
import ReadingTools from '../../base/ReadingTools.vue';
import ServiceBanner from '../../base/ServiceBanner.vue';
import { CONTINUE_TOUR } from '../../base/tour.ts';
import { action } from '../../demo/action.ts';
import { t, type Bilingual } from '../../i18n/index.ts';
import { restart } from '../actions.ts';
import { tour } from '../report.ts';
import { MEANINGS } from '../steps.ts';
import { TEXTS as TOUR } from '../words.ts';
import FlatScene from './FlatScene.vue';
import './front.css';
import { goOn } from './onward.ts';
import SlipScene from './SlipScene.vue';
import WelcomeScene from './WelcomeScene.vue';
import { TEXTS } from './words.ts';

const PLEASE_WAIT: Bilingual = { zh: '请稍等……', en: 'Please wait…' };

// The Back button must not return to this address, which would send the visitor forward again.
if (location.pathname + location.hash === CONTINUE_TOUR) {
  history.replaceState(null, '', '/');
  void goOn(true);
}

const readAloud = (): string => wordsOf(document.querySelector('main') ?? undefined);

/** Another tab, or this page before a reload, may have started the work. */
const waiting = computed((): Bilingual | undefined => {
  const { report } = tour;
  if (!report?.is_busy || action.waiting === TOUR.restarting) return action.waiting;

  return MEANINGS[report.position].work ?? action.waiting ?? PLEASE_WAIT;
});
const problem = computed((): string => action.problem || (tour.report?.failure ?? ''));
</script>

<template>
  <header class="tour-head">
    <ServiceBanner />
    <div class="wrap row head">
      <BrandMark />
      <span v-if="tour.report?.position === 'start'" class="tag lamp">{{ t(TOUR.tour) }}</span>
      <ReadingTools :reads="readAloud"><a class="tool how" href="/api/docs">{{ t(TOUR.api) }}</a></ReadingTools>
    </div>
  </header>

  <main class="tour-front">
    <div v-if="tour.hasEnded" class="tour-scene">
      <div>
        <h1>{{ t(TOUR.ended) }}</h1>
        <p class="tour-lead">{{ t(TEXTS.endedHint) }}</p>
      </div>
    </div>
    <div v-else-if="waiting || !tour.report" class="tour-scene">
      <div class="grow" role="status">
        <h1>{{ t(waiting ?? PLEASE_WAIT) }}</h1>
        <progress :aria-label="t(PLEASE_WAIT)" />
      </div>
    </div>
    <WelcomeScene v-else-if="tour.report.position === 'start'" :can-upload="tour.report.can_upload" />
    <FlatScene v-else-if="tour.report.position === 'choose_flat'" />
    <SlipScene
      v-else-if="tour.report.position === 'vote' && tour.report.election?.slip && !problem"
      :slip="tour.report.election.slip"
      :can-scan="tour.report.is_shared"
    />
    <div v-else class="tour-scene">
      <div class="grow">
        <h1>{{ t(MEANINGS[tour.report.position].heading) }}</h1>
        <p v-if="problem" class="panel bad" role="alert">{{ problem }}</p>
        <div class="tour-choice">
          <button v-if="tour.report.position === 'stopped'" type="button" class="button main" @click="restart">
            {{ t(TOUR.restart) }}
          </button>
          <button v-else type="button" class="button main" @click="goOn()">
            {{ t(MEANINGS[tour.report.position].action) }}<AppIcon :icon="ArrowRight" class="after" />
          </button>
        </div>
      </div>
    </div>
  </main>
</template>
