<script setup lang="ts">
/** A comment on a draft, and its answer. */
import { say } from '../../base/lang.ts';
import TakenDownNote from '../../base/parts/TakenDownNote.vue';
import type { Comment } from './list.ts';
import { T } from './words.ts';

defineProps<{ comment: Comment }>();
</script>

<template>
  <div class="panel small comment">
    <p class="text" lang="zh-CN">{{ comment.text }}</p>
    <TakenDownNote :mark="comment.taken_down" />
    <p v-if="comment.answer">
      <span class="tag" :class="{ good: comment.answer.adopted }">{{
        say(comment.answer.adopted ? T.commentAdopted : T.commentDeclined)
      }}</span>
      <span class="text" lang="zh-CN">{{ comment.answer.reason }}</span>
    </p>
    <p v-else><span class="tag warn">{{ say(T.commentUnanswered) }}</span></p>
  </div>
</template>
