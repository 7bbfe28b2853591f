<script setup lang="ts">
/** The list of homes (各户), with the turnout and each home's state and next action. */
import { computed } from 'vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import { unlessRefused } from '../parts/unless-refused.ts';
import { readProgress } from '../timeline/progress.ts';
import { loadWork, rolesIn, usePlace } from '../work.ts';
import HomeList from './HomeList.vue';
import './homes.css';
import type { ListContext } from './homes.ts';
import TurnoutStrip from './TurnoutStrip.vue';
import { TEXTS } from './words.ts';

const { community, poll } = defineProps<{ community: string; poll: string }>();
const path = { community, poll };
const place = usePlace();

const overview = useQuery(async () => {
  const [progress, summary] = await Promise.all([
    readProgress(community, poll),
    unlessRefused(
      api.GET('/api/v1/communities/{community}/polls/{poll}/homes/summary', { params: { path } }),
      'voters_not_frozen',
    ),
  ]);
  return { progress, summary };
});

const state = computed(() => overview.value?.progress.timeline.state ?? '');
const hasEnded = computed(() => ['counted', 'published', 'final', 'filed'].includes(state.value));
const context = computed<ListContext | undefined>(() => {
  const summary = overview.value?.summary;
  if (!summary?.stairs.length) return undefined;

  const roles = rolesIn(place.community.value);
  const isWorker = roles.some((role) => ['chair', 'member', 'teller', 'canvasser'].includes(role));
  const isImpartial = summary.participation !== 'conflict';
  const mayRecord = isWorker && isImpartial && ['announced', 'open', 'closed'].includes(state.value);
  const mayTick = mayRecord && summary.participation !== 'not_appointed' && summary.tick_stage === 'entering';
  const mayPrint = isImpartial && roles.includes('teller') && ['announced', 'open'].includes(state.value);
  return { path, summary, roles, mayRecord, mayTick, mayPrint };
});

const refresh = (): Promise<unknown> => Promise.all([overview.again(), loadWork()]);
</script>

<template>
  <h1 class="unseen">{{ t(TEXTS.heading) }}</h1>
  <AskedPart v-slot="{ value: { progress } }" :asked="overview">
    <p v-if="!context" class="empty">{{ t(TEXTS.when) }}</p>
    <template v-else>
      <TurnoutStrip :progress="progress" />
      <p v-if="hasEnded && !context.summary.paper_only && context.summary.marks['undelivered']" class="panel">
        {{ t(TEXTS.ended) }}
      </p>
      <HomeList :context="context" :details="progress.poll" @changed="refresh" />
    </template>
  </AskedPart>
</template>
