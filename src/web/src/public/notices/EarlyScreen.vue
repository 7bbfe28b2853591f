<script setup lang="ts">
/** The page for a poll that is not public yet. It lists any published notices, and otherwise shows "not found". */
import { said } from '../../audit/said.ts';
import { fetchJson } from '../../base/api.ts';
import { ask, orNone } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { place } from '../place.ts';
import { path } from '../poll.ts';
import { W } from '../words.ts';
import NoticesScreen from './NoticesScreen.vue';

const asked = ask(async () => (await orNone(fetchJson(path('notices')))) !== null);
const EARLY = said(
  '业主名册还没有公布。已经发布的公告在下面。',
  'The roll of owners is not published yet. The notices so far are below.',
);
</script>

<template>
  <AskedPart v-slot="{ value: hasNotices }" :asked="asked">
    <template v-if="hasNotices">
      <p v-if="!place.more" class="card">{{ say(EARLY) }}</p>
      <NoticesScreen :key="place.more" :more="place.part === 'notices' ? place.more : ''" />
    </template>
    <div v-else class="card">
      <h2>{{ say(W.unknown) }}</h2>
      <p>{{ say(W.unknownNext) }}</p>
    </div>
  </AskedPart>
</template>
