<script setup lang="ts">
/** Previews a consultation as owners see it, using the components of the community page. */
import { computed, ref } from 'vue';
import AnswerFields from '../../community/lists/AnswerFields.vue';
import { createResponseInput } from '../../community/lists/answers.ts';
import type { NamedList as PublicList } from '../../community/lists/list.ts';
import ListHead from '../../community/lists/ListHead.vue';
import ListWording from '../../community/lists/ListWording.vue';
import { t } from '../../i18n/index.ts';
import AnnexLinks from '../annexes/AnnexLinks.vue';
import type { NamedList } from './list.ts';
import { TEXTS } from './words.ts';

const { list } = defineProps<{ community: string; list: NamedList }>();
/**
 * Shows a draft in the state that it will have once published. The cast is safe, because the staff endpoints for lists
 * never return a petition.
 */
const previewList = computed(() => {
  const hasNoticePeriod = list.purpose === 'signed_vote';
  return (
    list.state === 'draft'
      ? { ...list, state: hasNoticePeriod ? 'published' : 'open', takes_lines: !hasNoticePeriod }
      : list
  ) as PublicList;
});
/** An open survey shows its answer fields on the first screen. */
const showsAnswerFields = computed(() => previewList.value.takes_lines && list.purpose === 'opinion');
const input = ref(createResponseInput(previewList.value));
</script>

<template>
  <div class="list-samples">
    <figure>
      <figcaption>{{ t(TEXTS.firstScreen) }}</figcaption>
      <div>
        <ListHead :list="previewList"><h2 lang="zh-CN">{{ list.title }}</h2></ListHead>
        <ListWording :list="previewList">
          <template #draft>
            <ol class="card" lang="zh-CN">
              <li v-for="(paragraph, index) in list.paragraphs" :key="index">{{ paragraph }}</li>
            </ol>
          </template>
          <template #annexes><AnnexLinks :community="community" :annexes="list.annexes" /></template>
          <template v-if="showsAnswerFields" #answers><AnswerFields v-model="input" :list="previewList" /></template>
        </ListWording>
      </div>
    </figure>
    <figure v-if="!showsAnswerFields">
      <figcaption>{{ t(TEXTS.secondScreen) }}</figcaption>
      <div><AnswerFields v-model="input" :list="previewList" /></div>
    </figure>
  </div>
</template>
