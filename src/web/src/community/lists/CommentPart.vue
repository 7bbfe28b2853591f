<script setup lang="ts">
/** A comment on a draft, and its answer. */
import TakenDownNote from '../../base/parts/TakenDownNote.vue';
import { t } from '../../i18n/index.ts';
import type { Comment } from './list.ts';
import { TEXTS } from './words.ts';

defineProps<{ comment: Comment }>();
</script>

<template>
  <div class="panel small comment">
    <p class="text" lang="zh-CN">{{ comment.text }}</p>
    <TakenDownNote :mark="comment.taken_down" />
    <p v-if="comment.answer">
      <span class="tag" :class="{ good: comment.answer.adopted }">
        {{ t(comment.answer.adopted ? TEXTS.commentAdopted : TEXTS.commentDeclined) }}
      </span>
      <span class="text" lang="zh-CN">{{ comment.answer.reason }}</span>
    </p>
    <p v-else><span class="tag warn">{{ t(TEXTS.commentUnanswered) }}</span></p>
  </div>
</template>
