<script setup lang="ts">
/** The polls and lists that are under way. What an owner can do now comes first. */
import { computed } from 'vue';
import { said } from '../../audit/said.ts';
import { fetchJson } from '../../base/api.ts';
import { ask } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import ProblemNote from '../../base/parts/ProblemNote.vue';
import { listOpenPolls, path, type Estate } from '../estate.ts';
import { isRunning, toNamedList, type NamedList } from '../lists/list.ts';
import { findHome } from '../me/home.ts';
import type { Thing } from '../me/thing.ts';
import ThingRow from '../me/ThingRow.vue';
import { loadRequestsOfPhone } from '../ways/running.ts';
import { toRequestThings } from '../ways/thing.ts';
import { toListThing } from './list-things.ts';
import { toPollThings } from './states.ts';

/** The first screen has the first open poll in its cover, and leaves out the lists that have ended. */
const { estate, isFirstScreen } = defineProps<{ estate: Estate; isFirstScreen?: boolean }>();
const listsQuery = ask(async () => (await fetchJson(path('lists'), { fresh: true })).items.map(toNamedList));
// Without an answer the rows only lack what the owner has chosen.
const homeQuery = ask(findHome);
const requestsQuery = ask(() => loadRequestsOfPhone(estate));

function listThings(isWanted: (list: NamedList) => boolean): Thing[] {
  const ownLists = new Map(homeQuery.value?.lists.map((own) => [own.id, own]));
  return (listsQuery.value ?? []).filter(isWanted).map((list) => toListThing(list, ownLists.get(list.id)));
}

const running = computed(() => [
  ...toRequestThings(isFirstScreen ? [...(requestsQuery.value ?? []), ...(homeQuery.value?.requests ?? [])] : []),
  ...toPollThings(listOpenPolls(estate).slice(isFirstScreen ? 1 : 0)),
  ...listThings((list) => list.takes_lines),
  ...toPollThings(estate.polls.filter(({ state }) => state !== 'open')),
  ...listThings((list) => isRunning(list) && !list.takes_lines),
]);
const ended = computed(() => (isFirstScreen ? [] : listThings((list) => !isRunning(list))));

const T = {
  running: said('正在进行的表决和调查', 'Votes and surveys under way'),
  ended: said('已结束的调查和记名表决', 'Surveys and recorded votes that have ended'),
};
</script>

<template>
  <ProblemNote v-if="listsQuery.problem" :problem="listsQuery.problem" @again="listsQuery.again()" />
  <section v-if="running.length > 0" class="card things" :aria-label="say(T.running)">
    <ThingRow v-for="thing in running" :key="thing.href ?? ''" :thing="thing" />
  </section>
  <template v-if="ended.length > 0">
    <h2 class="part">{{ say(T.ended) }}</h2>
    <div class="card things"><ThingRow v-for="thing in ended" :key="thing.href ?? ''" :thing="thing" /></div>
  </template>
</template>
