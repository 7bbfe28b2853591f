<script setup lang="ts">
/** What a list is about, and what came of it. */
import { computed, shallowRef } from 'vue';
import { fetchJson } from '../../base/api.ts';
import { ask, type Schema } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import AnnexList from '../../base/parts/AnnexList.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import { linkTo } from '../../public/place.ts';
import { address, estateId, path } from '../estate.ts';
import ListObjections from '../issues/ListObjections.vue';
import DraftComments from './DraftComments.vue';
import type { NamedList } from './list.ts';
import ListShares from './ListShares.vue';
import ListWording from './ListWording.vue';
import { recallOwner } from './owner.ts';
import TotalsPart from './TotalsPart.vue';
import { ACTS, T } from './words.ts';

const { list } = defineProps<{ list: NamedList }>();
const isCancelled = computed(() => list.state === 'cancelled');
const objections = shallowRef<Schema<'IssueFigures'>>();
const ownLink = computed(() => `${linkTo('lists', list.id)}/own`);
/** Known only while the tab has an owner's pass. */
const hasTakenPart = ask(async () => {
  const { pass } = recallOwner();
  if (!pass || !list.takes_lines) return false;
  const { line, comments } = await fetchJson(path(`lists/${list.id}/own`), { headers: { 'Yepiao-Secret': pass }, fresh: true });
  return line ? !line.withdrawn : comments.length > 0;
});
</script>

<template>
  <ListWording :list="list">
    <template #result><TotalsPart v-if="list.totals && list.questions.length > 0" :list="list" :totals="list.totals" :objections="objections" /></template>
    <template #draft><DraftComments :list="list" /></template>
    <template #annexes><AnnexList :base="address(`lists/${list.id}/annexes`)" :annexes="list.annexes" /></template>
  </ListWording>
  <template v-if="list.purpose === 'signed_vote' && !isCancelled">
    <ListShares :id="list.id" />
    <ListObjections v-model:count="objections" :community="estateId" :list="list.id" />
    <p class="small">{{ say(T.apart) }}</p>
  </template>
  <p v-if="list.takes_lines" class="small">{{ say(T.otherWays) }}</p>
  <p class="small soft">{{ say(T.basis) }}</p>
  <FoldPart v-if="list.digest" :title="say(T.digest)">
    <code class="digest">{{ list.digest }}</code>
    <p class="small">{{ say(T.digestHint) }}</p>
  </FoldPart>
  <div v-if="list.takes_lines" class="foot"><a class="button" :class="{ main: !hasTakenPart.value }" :href="ownLink">{{ say(ACTS[list.purpose][hasTakenPart.value ? 'again' : 'begin']) }}</a></div>
  <a v-else-if="list.state !== 'published' && !isCancelled" class="button" :href="ownLink">{{ say(T.lookUp) }}</a>
</template>
