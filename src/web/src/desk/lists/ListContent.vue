<script setup lang="ts">
/** A list as owners get it, drawn by the parts of their own page. */
import { computed, ref } from 'vue';
import { say } from '../../base/lang.ts';
import AnswerFields from '../../estate/lists/AnswerFields.vue';
import { createEntry } from '../../estate/lists/answers.ts';
import type { NamedList as PublicList } from '../../estate/lists/list.ts';
import ListHead from '../../estate/lists/ListHead.vue';
import ListWording from '../../estate/lists/ListWording.vue';
import AnnexLinks from '../annexes/AnnexLinks.vue';
import type { NamedList } from './list.ts';
import { T } from './words.ts';

const { list } = defineProps<{ community: string; list: NamedList }>();
/** A draft is shown as it will be once it is published. No route of the desk has a petition. */
const shown = computed(() => {
  const waits = list.purpose === 'signed_vote';
  return (list.state === 'draft' ? { ...list, state: waits ? 'published' : 'open', takes_lines: !waits } : list) as PublicList;
});
const entry = ref(createEntry(shown.value));
</script>

<template>
  <div class="list-preview">
    <figure>
      <figcaption>{{ say(T.firstScreen) }}</figcaption>
      <div>
        <ListHead :list="shown"><h2 lang="zh-CN">{{ list.title }}</h2></ListHead>
        <ListWording :list="shown">
          <template #draft><ol class="card" lang="zh-CN"><li v-for="(paragraph, index) in list.paragraphs" :key="index">{{ paragraph }}</li></ol></template>
          <template #annexes><AnnexLinks :community="community" :annexes="list.annexes" /></template>
        </ListWording>
      </div>
    </figure>
    <figure>
      <figcaption>{{ say(T.secondScreen) }}</figcaption>
      <div><AnswerFields v-model="entry" :list="shown" /></div>
    </figure>
  </div>
</template>
