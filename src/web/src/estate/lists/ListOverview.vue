<script setup lang="ts">
/** Shows a list's content and its result. */
import { computed, shallowRef } from 'vue';
import { fetchJson } from '../../base/api.ts';
import { ask, type Schema } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import AnnexList from '../../base/parts/AnnexList.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import { linkTo } from '../../public/place.ts';
import { apiUrl, estateId, path } from '../estate.ts';
import ListObjections from '../issues/ListObjections.vue';
import DisclosurePart from './DisclosurePart.vue';
import DraftComments from './DraftComments.vue';
import EvidencePart from './EvidencePart.vue';
import { takesPhoneAnswers, type NamedList } from './list.ts';
import ListShares from './ListShares.vue';
import ListWording from './ListWording.vue';
import { loadOwner } from './owner.ts';
import TotalsPart from './TotalsPart.vue';
import { ACTION_LABELS, T } from './words.ts';

const { list } = defineProps<{ list: NamedList }>();
const isCancelled = computed(() => list.state === 'cancelled');
const objections = shallowRef<Schema<'IssueFigures'>>();
const myResponseLink = computed(() => `${linkTo('lists', list.id)}/own`);
/** Whether the owner has responded. It is false if this tab has no owner's pass. */
const hasTakenPart = ask(async () => {
  const { pass } = loadOwner();
  if (!pass || !list.takes_lines) return false;
  const { line, comments } = await fetchJson(path(`lists/${list.id}/own`), { headers: { 'Yepiao-Secret': pass }, fresh: true });
  return line ? !line.withdrawn : comments.length > 0;
});
</script>

<template>
  <ListWording :list="list">
    <template #result>
      <TotalsPart v-if="list.totals && list.questions.length > 0" :list="list" :totals="list.totals" :objections="objections" />
      <DisclosurePart :list="list" />
    </template>
    <template #draft><DraftComments :list="list" /></template>
    <template #annexes><AnnexList :base="apiUrl(`lists/${list.id}/annexes`)" :annexes="list.annexes" /></template>
  </ListWording>
  <template v-if="list.purpose === 'signed_vote' && !isCancelled">
    <ListShares :id="list.id" />
    <ListObjections v-model:count="objections" :community="estateId" :list="list.id" />
    <p class="small">{{ say(T.objectionsNote) }}</p>
  </template>
  <p v-if="takesPhoneAnswers(list)" class="small">{{ say(T.alternativesToPhone) }}</p>
  <EvidencePart :list="list" />
  <FoldPart v-if="list.digest" :title="say(T.digest)">
    <code class="digest">{{ list.digest }}</code>
    <p class="small">{{ say(T.digestHint) }}</p>
  </FoldPart>
  <div v-if="takesPhoneAnswers(list)" class="foot"
    ><a class="button" :class="{ main: !hasTakenPart.value }" :href="myResponseLink">{{
      say(ACTION_LABELS[list.purpose][hasTakenPart.value ? 'again' : 'begin'])
    }}</a></div
  >
  <a v-else-if="list.state !== 'published' && (!isCancelled || list.signed_end)" class="button" :href="myResponseLink">{{ say(T.viewMyResponse) }}</a>
</template>
