<script setup lang="ts">
/** The latest results on this service, so that a reader can verify one without finding its file first. */
import { ChevronRight } from 'lucide';
import { onMounted, shallowRef } from 'vue';
import AppIcon from '../../base/parts/AppIcon.vue';
import { bilingual, t } from '../../i18n/index.ts';
import { fetchPublishedPolls, type ListedPoll } from '../service.ts';

const MAX_SHOWN = 5;
const TEXTS = {
  title: bilingual('或者直接核对已公布的结果', 'Or verify a published result'),
  others: bilingual('查找其他表决', 'Find another poll'),
};

const polls = shallowRef<readonly ListedPoll[]>([]);
onMounted(async () => {
  polls.value = await fetchPublishedPolls();
});
</script>

<template>
  <div v-if="polls.length > 0" class="published">
    <h3>{{ t(TEXTS.title) }}</h3>
    <a v-for="poll in polls.slice(0, MAX_SHOWN)" :key="poll.id" class="go" :href="`/verify?poll=${poll.id}`">
      <AppIcon :icon="ChevronRight" />
      <span lang="zh-CN">{{ poll.community_name }} · {{ poll.title }}</span>
    </a>
    <a v-if="polls.length > MAX_SHOWN" class="go" href="/">{{ t(TEXTS.others) }}</a>
  </div>
</template>
