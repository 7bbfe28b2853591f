<script setup lang="ts">
/** What a list is about, and what came of it. */
import { computed } from 'vue';
import { CONVENERS } from '../../base/conveners.ts';
import { extentSaid } from '../../base/extent.ts';
import { say } from '../../base/lang.ts';
import AnnexList from '../../base/parts/AnnexList.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import { linkTo } from '../../public/place.ts';
import { address, estateId } from '../estate.ts';
import ListObjections from '../issues/ListObjections.vue';
import DraftComments from './DraftComments.vue';
import type { NamedList } from './list.ts';
import ListShares from './ListShares.vue';
import ReadersNote from './ReadersNote.vue';
import TotalsPart from './TotalsPart.vue';
import { ACTS, nameOption, T } from './words.ts';

const { list } = defineProps<{ list: NamedList }>();
const isCancelled = computed(() => list.state === 'cancelled');
const ownLink = computed(() => `${linkTo('lists', list.id)}/own`);
</script>

<template>
  <p class="list-fact soft">{{ say(T.convener) }}{{ say(CONVENERS[list.convener]) }}</p>
  <p v-if="list.extent.length > 0" class="list-fact soft">{{ say(T.extent) }}{{ say(extentSaid(list.extent)) }}</p>
  <p v-if="isCancelled" class="panel warn">{{ say(T.cancelled) }}<span lang="zh-CN">{{ list.cancel_reason }}</span></p>
  <ReadersNote :list="list" />
  <TotalsPart v-if="list.totals && list.questions.length > 0" :list="list" :totals="list.totals" />
  <DraftComments v-if="list.purpose === 'comments'" :list="list" />
  <p v-else-if="list.text" class="card text" lang="zh-CN">{{ list.text }}</p>
  <AnnexList :base="address(`lists/${list.id}/annexes`)" :annexes="list.annexes" />
  <section v-if="!list.totals && !isCancelled && list.questions.length > 0" class="card">
    <h2>{{ say(T.asked) }}</h2>
    <p v-for="({ text, options }, question) in list.questions" :key="question">
      <span lang="zh-CN">{{ text }}</span><br /><span class="small soft">{{ options.map((option) => say(nameOption(option))).join(' / ') }}</span>
    </p>
    <p class="small soft">{{ say(T.totalsLater) }}</p>
  </section>
  <template v-if="list.purpose === 'signed_vote' && !isCancelled">
    <ListShares :id="list.id" />
    <ListObjections :community="estateId" :list="list.id" />
    <p class="small">{{ say(T.apart) }}</p>
  </template>
  <p v-if="list.takes_lines" class="small">{{ say(T.otherWays) }}</p>
  <p class="small soft">{{ say(T.basis) }}</p>
  <FoldPart v-if="list.digest" :title="say(T.digest)">
    <code class="digest">{{ list.digest }}</code>
    <p class="small">{{ say(T.digestHint) }}</p>
  </FoldPart>
  <div v-if="list.takes_lines" class="foot"><a class="button main" :href="ownLink">{{ say(ACTS[list.purpose].begin) }}</a></div>
  <a v-else-if="list.state !== 'published' && !isCancelled" class="button" :href="ownLink">{{ say(T.lookUp) }}</a>
</template>
