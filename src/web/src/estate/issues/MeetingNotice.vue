<script setup lang="ts">
/** The notice of what the meeting to which an issue was brought has resolved. */
import { fetchJson } from '../../base/api.ts';
import { ask } from '../../base/asked.ts';
import { path } from '../estate.ts';

const { entry } = defineProps<{ entry: string }>();
const asked = ask(() => fetchJson(path(`board/${entry}`)));
</script>

<template>
  <!-- The link to a corrected notice leads on to the correction. -->
  <section v-if="asked.value?.content && !asked.value.corrected_by" class="card" lang="zh-CN">
    <h2>{{ asked.value.content.title }}</h2>
    <p class="text">{{ asked.value.content.text }}</p>
  </section>
</template>
