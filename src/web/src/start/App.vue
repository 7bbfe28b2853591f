<script setup lang="ts">
/** The front page of a service: what it is for, the polls that are public, and the way in for everybody. */
import {
  Check,
  ChevronRight,
  ClipboardList,
  DoorOpen,
  House,
  KeyRound,
  Mail,
  MessageSquareText,
  ScanLine,
  ShieldCheck,
} from 'lucide';
import { ref, watch } from 'vue';
import { wordsOf } from '../base/aloud.ts';
import { lang, say } from '../base/lang.ts';
import ReadingTools from '../base/ReadingTools.vue';
import { service } from '../base/service.ts';
import ServiceBanner from '../base/ServiceBanner.vue';
import AppIcon from '../base/parts/AppIcon.vue';
import BrandMark from '../base/parts/BrandMark.vue';
import { beAuditor, beChair, beOwner, tour } from '../demo/tour.ts';
import houses from './houses.svg?inline';
import PublicLists from './PublicLists.vue';
import TourCard from './TourCard.vue';
import { T } from './words.ts';

/** What is typed, and the words that both lists were last searched for. */
const [typed, words] = [ref(''), ref('')];
const find = (): string => (words.value = typed.value.trim());
const unknown = !/^\/(?:[pe]\/?)?$/.test(location.pathname);
const text = (): string => wordsOf(document.querySelector('main') ?? undefined);
watch(lang, () => (document.title = `${say(T.service)} · ${say(T.subtitle)}`), { immediate: true });

const WAYS = [
  { name: T.owner, hint: T.ownerHint, icon: House, address: '#vote', inDemo: beOwner },
  { name: T.staff, hint: T.staffHint, icon: ClipboardList, address: '/desk', inDemo: beChair },
  { name: T.auditor, hint: T.auditorHint, icon: ShieldCheck, address: '/verify', inDemo: beAuditor },
];

/** The demo has a slip and an account ready. A card never ends its voting, though. */
function enter(event: Event, inDemo: () => Promise<void>): void {
  if (!service.demo || (inDemo === beAuditor && tour.progress?.stage !== 'result')) return;
  event.preventDefault();
  void inDemo();
}
</script>

<template>
  <header>
    <ServiceBanner />
    <div class="wrap row head">
      <BrandMark :subtitle="say(T.subtitle)" />
      <ReadingTools :reads="text"><a class="tool how" href="#vote">{{ say(T.vote) }}</a></ReadingTools>
    </div>
  </header>
  <main>
    <div class="hero">
      <div class="wrap">
        <div class="words">
          <h1>{{ say(T.title) }}</h1>
          <p>{{ say(T.what) }}<br />{{ say(T.how) }}</p>
          <form class="find row" role="search" @submit.prevent="find">
            <input
              v-model="typed"
              type="search"
              maxlength="60"
              :aria-label="say(T.find)"
              :placeholder="say(T.findHint)"
              @search="find"
            />
            <button type="submit" class="button">{{ say(T.search) }}</button>
          </form>
        </div>
        <div class="houses" aria-hidden="true">
          <img :src="houses" alt="" />
          <b class="row"
            ><span class="count solid"><AppIcon :icon="Check" /></span>{{ say(T.voted) }}</b
          >
        </div>
      </div>
    </div>

    <div v-if="words" class="wrap found"><PublicLists :key="words" :words="words" /></div>

    <div class="wrap">
      <p v-if="unknown" class="panel warn unknown" role="alert">{{ say(T.unknown) }}</p>
      <div class="columns ways">
        <a
          v-for="({ name, hint, icon, address, inDemo }, index) in WAYS"
          :key="address"
          class="card row"
          :href="address"
          @click="enter($event, inDemo)"
        >
          <span class="tile" :class="index === 0 ? 'solid' : 'good'"><AppIcon :icon="icon" /></span>
          <span class="grow"><b>{{ say(name) }}</b> <span class="soft">{{ say(hint) }}</span></span>
          <AppIcon :icon="ChevronRight" class="soft" />
        </a>
      </div>

      <TourCard v-if="service.demo" />

      <section id="vote" aria-labelledby="vote-title">
        <h2 id="vote-title">{{ say(T.vote) }}</h2>
        <div class="columns">
          <div class="note"
            ><AppIcon :icon="ScanLine" /><p><b>{{ say(T.hasSlip) }}</b>{{ say(T.slip) }}</p></div
          >
          <div v-if="!service.sms?.codes_only" class="note"
            ><AppIcon :icon="MessageSquareText" /><p
              ><b>{{ say(T.hasSms) }}</b><a class="quiet" href="/r">{{ say(T.sent) }}</a></p
            ></div
          >
          <div class="note"
            ><AppIcon :icon="Mail" /><p><b>{{ say(T.noSlip) }}</b>{{ say(T.lost) }}</p></div
          >
        </div>
      </section>

      <PublicLists v-if="!words" />
    </div>
  </main>
  <footer class="wrap">
    <a class="quiet" href="/doors"><AppIcon :icon="DoorOpen" />{{ say(T.doors) }}</a>
    <p><AppIcon :icon="KeyRound" />{{ say(T.trustee) }}</p>
  </footer>
</template>
