<script setup lang="ts">
/** The visitor's slip. If she scans it with another phone, this page stands in for that phone's SMS. */
import { ArrowRight, FastForward, MessageSquareText, Wifi } from 'lucide';
import { onBeforeUnmount, shallowRef } from 'vue';
import { translateFlat } from '../../base/flat-label.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import QrCode from '../../base/QrCode.vue';
import { loadSms, type Sms } from '../../demo/sms.ts';
import { t } from '../../i18n/index.ts';
import type { Slip } from '../report.ts';
import { MEANINGS } from '../steps.ts';
import { TEXTS as TOUR } from '../words.ts';
import { TEXTS } from './words.ts';

defineProps<{ slip: Slip; canScan: boolean }>();

const POLL_INTERVAL_MS = 700;

const sms = shallowRef<Sms>();
async function refreshSms(): Promise<void> {
  sms.value = await loadSms().catch(() => sms.value);
}
const timer = setInterval(() => void refreshSms(), POLL_INTERVAL_MS);
onBeforeUnmount(() => clearInterval(timer));
</script>

<template>
  <div class="tour-scene">
    <div class="grow">
      <p v-if="slip.days_later > 0" class="soft">
        <AppIcon :icon="FastForward" />
        {{ t(TEXTS.daysLater(slip.days_later)) }}
      </p>
      <h1>{{ t(MEANINGS.vote.heading) }}</h1>
      <p class="tour-lead">{{ t(canScan ? TEXTS.scanOrVote : TEXTS.voteHereOnly) }}</p>
      <div role="status">
        <p v-if="sms" class="panel good tour-sms">
          <AppIcon :icon="MessageSquareText" />
          {{ t(TEXTS.smsCode) }}
          <b>{{ sms.code }}</b>
        </p>
      </div>
      <a class="button main" :href="slip.url">
        {{ t(TEXTS.voteHere) }}<AppIcon :icon="ArrowRight" class="after" />
      </a>
      <p class="soft tour-note"><AppIcon :icon="Wifi" /> {{ t(canScan ? TEXTS.unencrypted : TEXTS.howToScan) }}</p>
    </div>

    <section class="tour-ticket tour-slip">
      <div>
        <h2>{{ t(translateFlat(slip.room)) }}</h2>
        <p class="soft">{{ t(TOUR.practice) }}</p>
      </div>
      <a :href="slip.url">
        <QrCode :text="slip.url" :label="t(TEXTS.qrCode)" />
        <b>{{ t(canScan ? TEXTS.scan : TEXTS.click) }}</b>
      </a>
    </section>
  </div>
</template>
