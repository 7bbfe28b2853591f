<script setup lang="ts">
/** The newest issues, on the community's home screen. */
import { fetchJson } from '../../base/api.ts';
import { ask } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import StateTag from './StateTag.vue';
import { T } from './words.ts';

const { estate } = defineProps<{ estate: { id: string } }>();
const issuesQuery = ask(() => fetchJson(`communities/${estate.id}/issues?limit=2`));
</script>

<template>
  <section v-if="issuesQuery.value?.items.length" class="card lines">
    <div class="card-head"
      ><h2>{{ say(T.heading) }}</h2><a class="quiet" href="#/issues">{{ say(T.allIssues) }}</a></div
    >
    <a v-for="issue in issuesQuery.value.items" :key="issue.number" class="go" :href="`#/issues/${issue.number}`">
      <span class="grow" lang="zh-CN">{{ issue.summary }}</span><StateTag :issue="issue" />
    </a>
  </section>
</template>
