<script setup lang="ts">
/** Shows a draft as numbered paragraphs, each followed by its answered comments. */
import { fetchJson } from '../../base/api.ts';
import { ask } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { path } from '../estate.ts';
import CommentPart from './CommentPart.vue';
import type { Comment, NamedList } from './list.ts';
import { describeCommentCounts, T } from './words.ts';

const { list } = defineProps<{ list: NamedList }>();
const commentsQuery = ask(() => fetchJson(path(`lists/${list.id}/comments`), { fresh: true }));
const findComments = (number?: number): Comment[] =>
  commentsQuery.value?.items.filter(({ paragraph }) => paragraph === number) ?? [];
</script>

<template>
  <AskedPart v-slot="{ value }" :asked="commentsQuery"
    ><p>{{ say(describeCommentCounts(value.received, value.items.length)) }}</p></AskedPart
  >
  <ol class="cards">
    <li v-for="(text, index) in list.paragraphs" :key="index">
      <p><span class="ordinal">{{ index + 1 }}</span><span lang="zh-CN">{{ text }}</span></p>
      <CommentPart v-for="comment in findComments(index + 1)" :key="comment.number" :comment="comment" />
    </li>
  </ol>
  <section v-if="findComments().length > 0" class="card">
    <h2>{{ say(T.wholeDraft) }}</h2>
    <CommentPart v-for="comment in findComments()" :key="comment.number" :comment="comment" />
  </section>
</template>
