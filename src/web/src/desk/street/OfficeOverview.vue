<script setup lang="ts">
/** Shows an office's most urgent task, four totals and a searchable list of its communities. */
import { Building2, CircleAlert, Clock, Download, Vote, type IconNode } from 'lucide';
import { computed, ref, shallowRef } from 'vue';
import { useRoute, useRouter } from 'vue-router';
import { count } from '../../base/figures.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import MoreRows from '../../base/parts/MoreRows.vue';
import { toQueryString, useQuery } from '../../base/query.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import { api } from '../client.ts';
import { saveSheet } from '../file.ts';
import PageActions from '../parts/PageActions.vue';
import NextFrame from '../timeline/NextFrame.vue';
import { COLON, DESK_TEXTS } from '../words.ts';
import CommunityTable from './CommunityTable.vue';
import FindForm from './FindForm.vue';
import type { Office } from './offices.ts';
import { describeStatus, type CommunityRow } from './status.ts';
import { TEXTS } from './words.ts';

const { office } = defineProps<{ office: Office }>();
const path = { office: office.id };
const route = useRoute();
const router = useRouter();
const readQueryParam = (name: string): string => String(route.query[name] ?? '');
const linkWithQueryParam = (name: string, value: string) => ({ query: { ...route.query, [name]: value || undefined } });

const wantsFullSummary = ref(false);
const summary = useQuery(() =>
  api.GET('/api/v1/offices/{office}/summary', { params: { path, query: { complete: wantsFullSummary.value } } }),
);
const figures = computed(() => summary.value?.figures);

function loadFullSummary(): Promise<void> {
  wantsFullSummary.value = true;
  return summary.again();
}

/** Sorting by urgency loads every community, so it is requested only when the summary has already done so. */
const filters = computed(() => {
  const q = readQueryParam('q');
  const state = readQueryParam('state');
  return { ...(q && { q }), ...(state && { state }), ...(figures.value && { order: 'urgency' }) };
});

const mostUrgent = shallowRef<CommunityRow>();
const nextStep = computed(() => {
  const status = mostUrgent.value && describeStatus(mostUrgent.value);
  return status?.tone === 'good' ? undefined : status?.line;
});

async function loadPage(cursor: string | undefined) {
  const { q, state, order } = filters.value;
  const response = await api.GET('/api/v1/offices/{office}/overview', {
    params: { path, query: { ...filters.value, limit: 20, ...(cursor && { cursor }) } },
  });
  if (order && !q && !state && !cursor) mostUrgent.value = response.items[0];
  return response;
}

const tiles = computed(() => {
  if (!summary.value || !figures.value) return [];
  const { owners, polls, voting, waiting, overdue } = figures.value;
  const toAlert = (state: 'waiting' | 'overdue', icon: IconNode, tone: string, total: number) => ({
    state,
    name: TEXTS[state],
    icon,
    tone: total > 0 ? tone : '',
    total,
    caption: total === 1 ? bilingual('个小区', 'community') : bilingual('个小区', 'communities'),
  });
  return [
    {
      state: '',
      name: TEXTS.ownCommunities,
      icon: Building2,
      tone: 'good',
      total: summary.value.estates,
      caption: bilingual(`个，${count(owners)} 位业主`, `with ${count(owners)} owners`),
    },
    {
      state: 'voting',
      name: TEXTS.polls,
      icon: Vote,
      tone: 'good',
      total: polls,
      caption: bilingual(`场，${voting} 个小区正在投票`, `(communities voting: ${voting})`),
    },
    toAlert('waiting', Clock, 'warn', waiting),
    toAlert('overdue', CircleAlert, 'bad', overdue),
  ];
});

/** The filters `waiting` and `overdue` get a tab only while they are selected. */
const tabs = computed(() => [
  { state: '', name: TEXTS.allCommunities, communityCount: summary.value?.estates },
  ...(['attention', 'voting', 'waiting', 'overdue'] as const)
    .filter((state) => ['attention', 'voting', readQueryParam('state')].includes(state))
    .map((state) => ({ state, name: TEXTS[state], communityCount: figures.value?.[state] })),
]);

const sheetPath = computed(() => `/api/v1/offices/${office.id}/overview${toQueryString(filters.value)}`);
const [saveSpreadsheet, { sending, problem }] = useAction(() =>
  saveSheet(sheetPath.value, `${office.name} ${t(TEXTS.overview)}`),
);
</script>

<template>
  <PageActions>
    <button type="button" class="button" :disabled="sending" @click="saveSpreadsheet">
      <AppIcon :icon="Download" />{{ t(DESK_TEXTS.saveSheet) }}
    </button>
  </PageActions>
  <FormProblem :problem="problem" />
  <AskedPart :asked="summary">
    <NextFrame
      v-if="mostUrgent && nextStep"
      class="office-step"
      :community-name="mostUrgent.name"
      :heading="t(nextStep.task.title)"
    >
      <p>
        <b v-if="nextStep.task.when">{{ t(nextStep.task.when) }} · </b>
        <template v-if="nextStep.task.about">
          <span lang="zh-CN">{{ nextStep.task.about }}</span>{{ t(COLON) }}
        </template>{{ t(nextStep.task.hint) }}
      </p>
      <template #buttons>
        <RouterLink class="button main" :to="nextStep.to">
          {{ t(nextStep.task.mine && !nextStep.task.only_tick ? nextStep.task.button : TEXTS.takeALook) }}
        </RouterLink>
      </template>
    </NextFrame>
    <div v-if="figures" class="grid office-figures">
      <RouterLink
        v-for="{ state, name, icon, tone, total, caption } in tiles"
        :key="state"
        class="card row"
        :to="linkWithQueryParam('state', state)"
        replace
        :aria-current="undefined"
      >
        <span class="tile" :class="tone"><AppIcon :icon="icon" /></span>
        <span class="grow">
          <small>{{ t(name) }}</small>
          <br />
          <strong>{{ count(total) }}</strong>{{ ' ' }}<small>{{ t(caption) }}</small>
        </span>
      </RouterLink>
    </div>
    <p v-else class="panel">
      {{ t(TEXTS.tooManyToSumUp) }}
      <button type="button" class="small-button" :disabled="summary.waiting" @click="loadFullSummary">
        {{ t(TEXTS.sumUp) }}
      </button>
    </p>
    <section class="card office-estates">
      <header>
        <h2>{{ t(TEXTS.communities) }}</h2>
        <nav class="tabs" :aria-label="t(TEXTS.communities)">
          <RouterLink
            v-for="{ state, name, communityCount } in tabs"
            :key="state"
            :to="linkWithQueryParam('state', state)"
            replace
            :aria-current="state === readQueryParam('state') ? 'page' : undefined"
          >
            {{ t(name) }}
            {{ communityCount }}
          </RouterLink>
        </nav>
        <FindForm
          :model-value="readQueryParam('q')"
          @update:model-value="router.replace(linkWithQueryParam('q', $event))"
        />
      </header>
      <MoreRows :key="JSON.stringify(filters)" :page="loadPage">
        <template #default="{ rows }">
          <CommunityTable :rows="rows" :with-street="office.kind === 'district'" />
        </template>
        <template #none>
          <p class="empty">{{ t(summary.value?.estates ? TEXTS.noMatch : TEXTS.noCommunity) }}</p>
        </template>
      </MoreRows>
      <p v-if="summary.value?.estates" class="small soft">{{ t(TEXTS.leftOut) }}</p>
    </section>
  </AskedPart>
</template>
