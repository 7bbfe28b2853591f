<script setup lang="ts">
/**
 * The line above every page of the demo: the tour's next step, and the switch of roles. In English it also loads the
 * subtitles.
 */
import { ArrowRight, ChevronDown } from 'lucide';
import { computed, ref, watch } from 'vue';
import type { Said } from '../audit/said.ts';
import { moment, short } from '../base/figures.ts';
import { lang } from '../base/lang.ts';
import AppIcon from '../base/parts/AppIcon.vue';
import { service, serviceNow } from '../base/service.ts';
import './demo.css';
import RoleMenu from './RoleMenu.vue';
import { forgetSmsOfOthers } from './sms.ts';
import SmsCard from './SmsCard.vue';
import { beAuditor, beChair, beOwner, closeVoting, countVotes, refreshProgress, restart, tour } from './tour.ts';
import { T } from './words.ts';

interface Step {
  readonly name: Said;
  readonly take: () => Promise<void>;
}

/** The tour is in its own estate, so it does not take the titles of the one that the desk shows. */
const say = (words: Said): string => words[lang.value];
const page = location.pathname.split('/')[1];
const isOpen = ref(false);
document.documentElement.classList.add('with-demo-bar');

// Without an answer the bar offers no step; the page itself says that the service is away.
const refresh = (): void => void refreshProgress().catch(() => undefined);
// The visitor can also end the voting or publish the result by hand. Each answer to the page brings a new time.
watch(() => (page === 'desk' ? service.clock : ''), refresh, { immediate: true });
forgetSmsOfOthers().catch(() => undefined);

function loadSubtitles(): void {
  // Without a network the Chinese texts stand alone.
  if (lang.value === 'en') import('./subtitles.ts').then(({ showSubtitles }) => showSubtitles()).catch(() => undefined);
}
watch(lang, loadSubtitles, { immediate: true });

const step = computed((): Step | undefined => {
  const stage = tour.progress?.stage;
  // The front page shows the whole tour.
  if (!stage || page === '' || tour.progress?.busy) return undefined;
  // On another estate's screens, the step would be taken for one of its own.
  if (service.community && service.community !== tour.progress?.community) return undefined;
  if (stage === 'stopped' || (stage === 'result' && page === 'verify')) return { name: T.restart, take: restart };
  if (stage === 'result') return { name: T.toAuditor, take: beAuditor };
  if (page === 'desk')
    return stage === 'voting' ? { name: T.close, take: closeVoting } : { name: T.count, take: countVotes };
  if (stage === 'closed' || service.ballot) return { name: T.toChair, take: beChair };
  return page === 'v' && location.pathname.length > '/v/'.length ? undefined : { name: T.toOwner, take: beOwner };
});
/** Beginning again must not look like the button that the visitor has pressed all along. */
const leadsOn = computed(() => step.value?.take !== restart);
</script>

<template>
  <div class="demo-bar" @keydown.esc="isOpen = false">
    <div class="banner demo" role="note">
      <span class="demo-tag">{{ say(T.demo) }}</span>
      <span class="grow" :class="{ crowded: step }"
        >{{ say(T.noVoteCounts)
        }}<span v-if="service.clock" class="demo-clock"
          >{{ say(T.clock) }} {{ say(short(moment(serviceNow()))) }}</span
        ></span
      >
      <button v-if="step" type="button" class="demo-button" :class="{ lit: leadsOn }" @click="step.take"
        ><span>{{ say(step.name) }}<AppIcon v-if="leadsOn" :icon="ArrowRight" /></span></button
      >
      <button type="button" class="demo-button" :aria-expanded="isOpen" @click="isOpen = !isOpen"
        ><span>{{ say(T.roles) }}<AppIcon :icon="ChevronDown" /></span></button
      >
    </div>
    <template v-if="isOpen">
      <div class="demo-veil clear" @click="isOpen = false" />
      <RoleMenu @click="isOpen = false" />
    </template>
    <SmsCard />
    <div v-if="tour.problem" class="demo-problem bad row" role="alert">
      <span class="grow">{{ tour.problem }}</span>
      <button type="button" class="demo-button" @click="restart"><span>{{ say(T.restart) }}</span></button>
    </div>
    <div v-if="tour.waiting" class="demo-veil" role="status"><div>{{ say(tour.waiting) }}</div></div>
  </div>
</template>
