<script setup lang="ts">
/** The newest issues, on the community's home screen. */
import { fetchJson } from '../../base/api.ts';
import { useQuery } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import StateTag from './StateTag.vue';
import { TEXTS } from './words.ts';

const { community } = defineProps<{ community: { id: string } }>();
const issuesQuery = useQuery(() => fetchJson(`communities/${community.id}/issues?limit=2`));
</script>

<template>
  <section v-if="issuesQuery.value?.items.length" class="card lines">
    <div class="card-head">
      <h2>{{ t(TEXTS.heading) }}</h2>
      <a class="quiet" href="#/issues">{{ t(TEXTS.allIssues) }}</a>
    </div>
    <a v-for="issue in issuesQuery.value.items" :key="issue.number" class="go" :href="`#/issues/${issue.number}`">
      <span class="grow" lang="zh-CN">{{ issue.summary }}</span>
      <StateTag :issue="issue" />
    </a>
  </section>
</template>
