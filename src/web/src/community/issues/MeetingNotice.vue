<script setup lang="ts">
/** Shows the published resolutions of the meeting that discussed an issue. */
import { fetchJson } from '../../base/api.ts';
import { useQuery } from '../../base/query.ts';
import { path } from '../community.ts';

const { entry } = defineProps<{ entry: string }>();
const noticeQuery = useQuery(() => fetchJson(path(`board/${entry}`)));
</script>

<template>
  <!-- A corrected notice is hidden here. The issue still links to it, and it links to its correction. -->
  <section v-if="noticeQuery.value?.content && !noticeQuery.value.corrected_by" class="card" lang="zh-CN">
    <h2>{{ noticeQuery.value.content.title }}</h2>
    <p class="text">{{ noticeQuery.value.content.text }}</p>
  </section>
</template>
