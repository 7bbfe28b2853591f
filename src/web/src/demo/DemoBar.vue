<script setup lang="ts">
/**
 * The bar above every demo page, with the tour's next step and the role menu. In English it also loads the subtitles.
 */
import { ArrowRight, ChevronDown } from 'lucide';
import { computed, ref, watch } from 'vue';
import { moment, short } from '../base/figures.ts';
import AppIcon from '../base/parts/AppIcon.vue';
import { service, serviceNow } from '../base/service.ts';
import { locale, type Bilingual } from '../i18n/index.ts';
import { action } from './action.ts';
import BarFrame from './BarFrame.vue';
import { findNextAction, RESTART } from './guidance.ts';
import RoleMenu from './RoleMenu.vue';
import { dismissSimulatedSms } from './sms.ts';
import { refreshProgress, restart, tour } from './tour.ts';
import { TEXTS } from './words.ts';

/** Translates the tour's text, which is independent of the community that the staff console shows. */
const t = (words: Bilingual): string => words[locale.value];
const page = location.pathname.split('/')[1] ?? '';
const isOpen = ref(false);
dismissSimulatedSms().catch(() => undefined);

function refresh(): void {
  // If this fails, the bar offers no step. The page itself reports that the server is unreachable.
  refreshProgress().catch(() => undefined);
}
// Actions on these pages can advance the tour. Every API response updates the clock, which triggers a refresh.
watch(() => (['desk', 'e', 'p'].includes(page) ? service.clock : ''), refresh, { immediate: true });

function loadSubtitles(): void {
  // If loading fails, the Chinese text is shown without subtitles.
  if (locale.value === 'en')
    import('./subtitles.ts').then(({ showSubtitles }) => showSubtitles()).catch(() => undefined);
}
watch(locale, loadSubtitles, { immediate: true });

const step = computed(() => tour.progress && findNextAction(tour.progress));
/** Restart is styled differently, so that visitors do not mistake it for the next step. */
const isNextStep = computed(() => step.value !== RESTART);
</script>

<template>
  <BarFrame v-model="isOpen" :class="{ front: page === '' }" :tag="t(TEXTS.demo)" shows-sms>
    <span class="grow" :class="{ crowded: step }">
      {{ t(page === '' && tour.progress ? TEXTS.welcome : TEXTS.notReal) }}<span v-if="service.clock" class="demo-clock">{{ t(TEXTS.clock) }} {{ t(short(moment(serviceNow()))) }}</span>
    </span>
    <button v-if="step" type="button" class="demo-button" :class="{ lit: isNextStep }" @click="step.take">
      <span>
        {{ t(step.name) }}<AppIcon v-if="isNextStep" :icon="ArrowRight" />
      </span>
    </button>
    <button v-if="tour.progress" type="button" class="demo-button" :aria-expanded="isOpen" @click="isOpen = !isOpen">
      <span>
        {{ t(TEXTS.roles) }}<AppIcon :icon="ChevronDown" />
      </span>
    </button>

    <template #menu><RoleMenu @click="isOpen = false" /></template>
    <template #below>
      <div v-if="action.problem" class="demo-problem bad row" role="alert">
        <span class="grow">{{ action.problem }}</span>
        <button type="button" class="demo-button" @click="action.problem = ''">
          <span>{{ t(TEXTS.dismiss) }}</span>
        </button>
        <button type="button" class="demo-button" @click="restart"><span>{{ t(TEXTS.restart) }}</span></button>
      </div>
      <div v-if="action.waiting" class="demo-veil" role="status"><div>{{ t(action.waiting) }}</div></div>
    </template>
  </BarFrame>
</template>
