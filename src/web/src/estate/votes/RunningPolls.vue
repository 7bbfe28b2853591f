<script setup lang="ts">
/** Lists the running polls. Each links to its public page. */
import { ChevronRight } from 'lucide';
import { computed } from 'vue';
import { said, type Said } from '../../audit/said.ts';
import { deadline, short } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import { NEVER_BEGAN } from '../../base/lapse.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import type { Estate } from '../estate.ts';
import { RUNNING_STATE_LABELS } from './states.ts';

const { estate } = defineProps<{ estate: Estate }>();
const runningPolls = computed(() =>
  estate.polls.flatMap((poll) => {
    const tag = poll.never_began ? NEVER_BEGAN : RUNNING_STATE_LABELS[poll.state];
    return tag ? [{ ...poll, tag }] : [];
  }),
);
const T = {
  title: said('正在进行的表决', 'Votes under way'),
  endsAt: ({ zh, en }: Said): Said => said(`${zh} 截止`, `ends ${en}`),
};
</script>

<template>
  <section v-if="runningPolls.length > 0" class="card lines">
    <div class="card-head"><h2>{{ say(T.title) }}</h2></div>
    <a v-for="{ id, title, state, closes, tag } in runningPolls" :key="id" class="go" :href="`/p/${id}`">
      <span class="grow">
        <span lang="zh-CN">{{ title }}</span>
        <span class="soft below">
          <span class="tag" :class="state === 'open' ? 'lamp' : 'good'">{{ say(tag) }}</span>{{ ' ' }}
          <span v-if="state === 'open' && closes" class="keep">{{ say(T.endsAt(short(deadline(closes)))) }}</span>
        </span>
      </span>
      <AppIcon :icon="ChevronRight" />
    </a>
  </section>
</template>
