<script setup lang="ts">
/** The page for a poll that is not public yet. It lists any published notices, and otherwise shows "not found". */
import { fetchJson } from '../../base/api.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { orNone, useQuery } from '../../base/query.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { place } from '../place.ts';
import { path } from '../poll.ts';
import { W as PUBLIC_TEXTS } from '../words.ts';
import NoticesScreen from './NoticesScreen.vue';

const query = useQuery(async () => (await orNone(fetchJson(path('notices')))) !== null);
const EARLY = bilingual(
  '业主名册还没有公布。已经发布的公告在下面。',
  'The roll of owners is not published yet. The notices so far are below.',
);
</script>

<template>
  <AskedPart v-slot="{ value: hasNotices }" :asked="query">
    <template v-if="hasNotices">
      <p v-if="!place.more" class="card">{{ t(EARLY) }}</p>
      <NoticesScreen :key="place.more" :more="place.part === 'notices' ? place.more : ''" />
    </template>
    <div v-else class="card">
      <h2>{{ t(PUBLIC_TEXTS.unknown) }}</h2>
      <p>{{ t(PUBLIC_TEXTS.unknownNext) }}</p>
    </div>
  </AskedPart>
</template>
