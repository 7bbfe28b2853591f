<script setup lang="ts">
/** The demo's front page: the sample vote, the API and the polls. */
import { computed } from 'vue';
import { DEMO_VERIFIED_KEY, remembered } from '../../base/memory.ts';
import QrCode from '../../base/QrCode.vue';
import CopyButton from '../../desk/parts/CopyButton.vue';
import { t } from '../../i18n/index.ts';
import houses from '../../start/houses.svg?inline';
import PublicLists from '../../start/PublicLists.vue';
import { RESTART, type Action } from '../guidance.ts';
import { actAsAuditor, actAsChair, actAsOwner, openSlip, tour } from '../tour.ts';
import { TEXTS as DEMO } from '../words.ts';
import CurrentVotes from './CurrentVotes.vue';
import './front.css';
import { useSlip } from './slip.ts';
import TourPart from './TourPart.vue';
import { TEXTS, VOTING_STEPS } from './words.ts';

const LOOPBACK = /^(?:localhost|127\.[\d.]+)$/;

const command = `curl ${location.origin.replace('http://', '')}/api/v1/public/polls`;
const port = location.port || '80';
const { slip, hasVoted } = useSlip();
const canScan = computed(() => !LOOPBACK.test(new URL(slip.value?.url ?? location.href).hostname));

const voting = computed((): { done: number; action: Action } => {
  const start = { name: TEXTS.startVoting, take: () => (slip.value ? openSlip(slip.value) : actAsOwner()) };

  const stage = tour.progress?.stage;
  if (stage === 'stopped') return { done: 0, action: RESTART };
  if (stage === 'result') {
    const hasVerified = remembered(DEMO_VERIFIED_KEY) === tour.progress?.poll;
    return { done: hasVerified ? 3 : 2, action: { name: DEMO.toAuditor, take: actAsAuditor } };
  }
  if (stage === 'closed' || hasVoted.value) return { done: 1, action: { name: DEMO.toChair, take: actAsChair } };

  return { done: 0, action: start };
});
</script>

<template>
  <main class="demo-front">
    <div class="hero">
      <div class="wrap">
        <div class="words">
          <h1>{{ t(TEXTS.title) }}</h1>
          <p>{{ t(TEXTS.lead) }}</p>
        </div>
        <div class="houses"><img :src="houses" alt="" /></div>
      </div>
    </div>

    <div v-if="tour.progress?.poll" class="wrap">
      <div class="tour">
        <TourPart
          v-bind="voting"
          :title="TEXTS.vote"
          :steps="[canScan ? TEXTS.scanStep : TEXTS.openStep, ...VOTING_STEPS]"
          :note="tour.progress.stage === 'stopped' ? TEXTS.cancelled : undefined"
        >
          <figure v-if="slip" class="tour-slip">
            <figcaption>
              <b>{{ t(hasVoted ? TEXTS.anotherSlip : TEXTS.slip) }}</b>
              <p class="soft">{{ t(TEXTS.flat(slip.room)) }}</p>
            </figcaption>
            <a :href="slip.url" @click.prevent="openSlip(slip)">
              <QrCode :text="slip.url" :label="t(TEXTS.qrCode)" />
              <b>{{ t(canScan ? TEXTS.scan : TEXTS.click) }}</b>
            </a>
          </figure>
        </TourPart>

        <section class="card tour-api">
          <h2>{{ t(TEXTS.api) }}</h2>
          <p class="soft">{{ t(TEXTS.apiHint) }}</p>
          <code>{{ command }}</code>
          <p class="row">
            <a class="quiet" href="/api/docs">{{ t(TEXTS.apiDocs) }}</a>
            <CopyButton class="quiet" :text="command">{{ t(TEXTS.copy) }}</CopyButton>
          </p>
        </section>
        <CurrentVotes :key="tour.progress.stage" />
      </div>

      <p v-if="slip && !canScan" class="soft">{{ t(TEXTS.phoneHint(port)) }}</p>
      <p class="soft">{{ t(TEXTS.tourHint) }}</p>
      <PublicLists communities-only />
    </div>
  </main>
</template>
