<script setup lang="ts">
/** Shows a draft as numbered paragraphs, each followed by its answered comments. */
import { fetchJson } from '../../base/api.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { path } from '../community.ts';
import CommentPart from './CommentPart.vue';
import type { Comment, NamedList } from './list.ts';
import { describeCommentCounts, TEXTS } from './words.ts';

const { list } = defineProps<{ list: NamedList }>();
const commentsQuery = useQuery(() => fetchJson(path(`lists/${list.id}/comments`), { fresh: true }));
const findComments = (number?: number): Comment[] =>
  commentsQuery.value?.items.filter(({ paragraph }) => paragraph === number) ?? [];
</script>

<template>
  <AskedPart v-slot="{ value }" :asked="commentsQuery">
    <p>{{ t(describeCommentCounts(value.received, value.items.length)) }}</p>
  </AskedPart>
  <ol class="cards">
    <li v-for="(text, index) in list.paragraphs" :key="index">
      <p>
        <span class="ordinal">{{ index + 1 }}</span>
        <span lang="zh-CN">{{ text }}</span>
      </p>
      <CommentPart v-for="comment in findComments(index + 1)" :key="comment.number" :comment="comment" />
    </li>
  </ol>
  <section v-if="findComments().length > 0" class="card">
    <h2>{{ t(TEXTS.wholeDraft) }}</h2>
    <CommentPart v-for="comment in findComments()" :key="comment.number" :comment="comment" />
  </section>
</template>
