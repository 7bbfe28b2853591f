<script setup lang="ts">
/** Lists current polls and consultations, starting with those that an owner can act on now. */
import { computed } from 'vue';
import { fetchJson } from '../../base/api.ts';
import ProblemNote from '../../base/parts/ProblemNote.vue';
import { useQuery } from '../../base/query.ts';
import { loadSavedRequests } from '../../base/requests/tickets.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { listOpenPolls, path, type Community } from '../community.ts';
import { isRunning, toNamedList, type NamedList } from '../lists/list.ts';
import { findHome } from '../me/home.ts';
import type { CardRow } from '../me/thing.ts';
import ThingRow from '../me/ThingRow.vue';
import { toRequestRows } from '../ways/thing.ts';
import { toConsultationRow } from './list-things.ts';
import { toPollRows } from './states.ts';

/** The home screen omits the first open poll, which is in its header, and any closed consultations. */
const { community, isFirstScreen } = defineProps<{ community: Community; isFirstScreen?: boolean }>();
const listsQuery = useQuery(async () => (await fetchJson(path('lists'), { fresh: true })).items.map(toNamedList));
// If this request fails, the rows are shown without the owner's responses.
const homeQuery = useQuery(findHome);
/** The requests that this phone has made in the running polls, oldest first. */
const requestsQuery = useQuery(async () => {
  const polls = community.polls.filter(({ state }) => state === 'announced' || state === 'open');
  const saved = (await Promise.all(polls.map(({ id }) => loadSavedRequests(id)))).flat();
  return saved.map(({ request }) => request).reverse();
});

function listRows(isWanted: (list: NamedList) => boolean): CardRow[] {
  const ownLists = new Map(homeQuery.value?.lists.map((own) => [own.id, own]));
  return (listsQuery.value ?? []).filter(isWanted).map((list) => toConsultationRow(list, ownLists.get(list.id)));
}

const running = computed(() => [
  ...toRequestRows(isFirstScreen ? [...(requestsQuery.value ?? []), ...(homeQuery.value?.requests ?? [])] : []),
  ...toPollRows(listOpenPolls(community).slice(isFirstScreen ? 1 : 0)),
  ...listRows((list) => list.takes_lines),
  ...toPollRows(community.polls.filter(({ state }) => state !== 'open')),
  ...listRows((list) => isRunning(list) && !list.takes_lines),
]);
const ended = computed(() => (isFirstScreen ? [] : listRows((list) => !isRunning(list))));

const TEXTS = {
  running: bilingual('正在进行的表决和调查', 'Polls and surveys under way'),
  ended: bilingual('已结束的调查和记名表决', 'Surveys and recorded votes that have ended'),
};
</script>

<template>
  <ProblemNote v-if="listsQuery.problem" :problem="listsQuery.problem" @again="listsQuery.again()" />
  <section v-if="running.length > 0" class="card things" :aria-label="t(TEXTS.running)">
    <ThingRow v-for="thing in running" :key="thing.href ?? ''" :thing="thing" />
  </section>
  <template v-if="ended.length > 0">
    <h2 class="part">{{ t(TEXTS.ended) }}</h2>
    <div class="card things"><ThingRow v-for="thing in ended" :key="thing.href ?? ''" :thing="thing" /></div>
  </template>
</template>
