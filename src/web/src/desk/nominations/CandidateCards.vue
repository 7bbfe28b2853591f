<script setup lang="ts">
/**
 * Previews the candidates as the public page (`public/candidates`) will show them. Until publication, only staff can
 * load the photos.
 */
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { aboutCandidate } from '../../public/candidates/about.ts';
import { W as CANDIDATE_TEXTS } from '../../public/candidates/words.ts';
import PhotoView from './PhotoView.vue';

const { candidates } = defineProps<{
  /** In this list, `photo` holds the URL path of the candidate's photo. */
  candidates: readonly Schema<'Candidate'>[];
}>();
</script>

<template>
  <ol class="candidates">
    <li v-for="(candidate, index) in candidates" :key="index" class="person">
      <PhotoView v-if="candidate.photo" :path="candidate.photo" :alt="t(CANDIDATE_TEXTS.photoOf) + candidate.name" />
      <div v-else class="portrait none">{{ t(CANDIDATE_TEXTS.noPhoto) }}</div>
      <div>
        <p class="who">
          <strong>{{ index + 1 }} <span lang="zh-CN">{{ candidate.name }}</span></strong>
        </p>
        <p>{{ aboutCandidate(candidate) }}</p>
        <details v-if="candidate.resume || candidate.plans" open>
          <summary>{{ t(CANDIDATE_TEXTS.details) }}</summary>
          <template v-if="candidate.resume">
            <h4>{{ t(CANDIDATE_TEXTS.resume) }}</h4>
            <p class="text" lang="zh-CN">{{ candidate.resume }}</p>
          </template>
          <template v-if="candidate.plans">
            <h4>{{ t(CANDIDATE_TEXTS.plans) }}</h4>
            <p class="text" lang="zh-CN">{{ candidate.plans }}</p>
          </template>
        </details>
      </div>
    </li>
  </ol>
</template>
