<script setup lang="ts">
/**
 * Candidates in the words and the order of the public page (`public/candidates`), with photos that only the staff can
 * load yet.
 */
import type { Schema } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import { aboutCandidate } from '../../public/candidates/about.ts';
import { W } from '../../public/candidates/words.ts';
import PhotoView from './PhotoView.vue';

const { candidates } = defineProps<{
  /** Their `photo` is its path. */
  candidates: readonly Schema<'Candidate'>[];
}>();
</script>

<template>
  <ol class="candidates">
    <li v-for="(own, index) in candidates" :key="index" class="person">
      <PhotoView v-if="own.photo" :path="own.photo" :alt="say(W.photoOf) + own.name" />
      <div v-else class="portrait none">{{ say(W.noPhoto) }}</div>
      <div>
        <p class="who"
          ><strong>{{ index + 1 }} <span lang="zh-CN">{{ own.name }}</span></strong></p
        >
        <p>{{ aboutCandidate(own) }}</p>
        <details v-if="own.resume || own.plans" open>
          <summary>{{ say(W.details) }}</summary>
          <template v-if="own.resume"
            ><h4>{{ say(W.resume) }}</h4><p class="text" lang="zh-CN">{{ own.resume }}</p></template
          >
          <template v-if="own.plans"
            ><h4>{{ say(W.plans) }}</h4><p class="text" lang="zh-CN">{{ own.plans }}</p></template
          >
        </details>
      </div>
    </li>
  </ol>
</template>
