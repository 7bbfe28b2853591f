<script setup lang="ts">
/** The front page of a service: what it is for, the polls that are public, and the way in for everybody. */
import { reactive, watch } from 'vue';
import { json } from '../base/api.ts';
import { wordsOf } from '../base/aloud.ts';
import { lang, say } from '../base/lang.ts';
import ReadingTools from '../base/ReadingTools.vue';
import { service } from '../base/service.ts';
import ServiceBanner from '../base/ServiceBanner.vue';
import type { Answer } from '../base/asked.ts';
import MoreRows from '../base/parts/MoreRows.vue';
import { STATES } from '../public/words.ts';
import ContactPart from './ContactPart.vue';
import DemoPeople from './DemoPeople.vue';
import { T } from './words.ts';

const page = (cursor: string | undefined): Promise<Answer<'/api/v1/public/polls'>> => json(`polls?limit=20${cursor ? `&cursor=${cursor}` : ''}`);
/** Polls whose helper somebody asked for. */
const opened = reactive(new Set<string>());
const unknown = !/^\/(?:p\/?)?$/.test(location.pathname);
const text = (): string => wordsOf(document.querySelector('main') ?? undefined);
watch(lang, () => (document.title = `${say(T.title)} · ${say(T.service)}`), { immediate: true });
</script>

<template>
  <header>
    <ServiceBanner />
    <div class="top"><ReadingTools :reads="text" /></div>
  </header>
  <main>
    <h1>{{ say(T.title) }}</h1>
    <p v-if="unknown" class="panel" role="alert">{{ say(T.unknown) }}</p>
    <p>{{ say(T.what) }}</p>

    <DemoPeople v-if="service.demo" />

    <section>
      <h2>{{ say(T.polls) }}</h2>
      <MoreRows :page="page">
        <template #default="{ rows }">
          <ul class="ways">
            <li v-for="poll in rows" :key="poll.id">
              <a :href="`/p/${poll.id}`"><strong lang="zh-CN">{{ poll.title }}</strong><small><span lang="zh-CN">{{ poll.community_name }}</span> · {{ say(STATES[poll.state] ?? T.polls) }}</small></a>
              <details @toggle="opened.add(poll.id)">
                <summary>{{ say(T.contact) }}</summary>
                <ContactPart v-if="opened.has(poll.id)" :poll="poll.id" />
              </details>
            </li>
          </ul>
        </template>
        <template #none><p class="panel">{{ say(T.none) }}</p></template>
      </MoreRows>
    </section>

    <section>
      <h2>{{ say(T.vote) }}</h2>
      <p>{{ say(T.slip) }}</p>
      <p><a class="button" href="/r">{{ say(T.sent) }}</a></p>
      <p class="soft">{{ say(T.lost) }}</p>
    </section>

    <section>
      <h2>{{ say(T.others) }}</h2>
      <ul class="ways">
        <li><a href="/desk">{{ say(T.staff) }}</a></li>
        <li><a href="/doors">{{ say(T.doors) }}</a></li>
        <li><a href="/verify">{{ say(T.auditor) }}</a></li>
        <li><span>{{ say(T.trustee) }}</span></li>
      </ul>
    </section>
  </main>
</template>
