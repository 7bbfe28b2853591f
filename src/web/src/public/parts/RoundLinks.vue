<script setup lang="ts">
/** Links from a poll to its run-off or repeat vote, and from a run-off back to the first round. */
import { ChevronRight, Repeat } from 'lucide';
import AppIcon from '../../base/parts/AppIcon.vue';
import { bilingual, t } from '../../i18n/index.ts';
import type { Poll } from '../poll.ts';

defineProps<{ poll: Poll }>();
const TEXTS = {
  forward: bilingual('去第二轮表决', 'See the run-off'),
  repeat: bilingual('已经重新发起：去看新的表决', 'See the new poll'),
  back: bilingual('这是第二轮，看第一轮的结果', 'This is a run-off: see the first round'),
};
</script>

<template>
  <div class="card lines">
    <a v-if="poll.run_off" class="go" :href="`/p/${poll.run_off}`">
      <AppIcon :icon="Repeat" />
      <b class="grow">{{ t(TEXTS.forward) }}</b>
      <AppIcon :icon="ChevronRight" />
    </a>
    <a v-if="poll.repeated_by" class="go" :href="`/p/${poll.repeated_by}`">
      <AppIcon :icon="Repeat" />
      <b class="grow">{{ t(TEXTS.repeat) }}</b>
      <AppIcon :icon="ChevronRight" />
    </a>
    <a v-if="poll.follows" class="go" :href="`/p/${poll.follows}#/result`">
      <AppIcon :icon="Repeat" />
      <span class="grow">{{ t(TEXTS.back) }}</span>
      <AppIcon :icon="ChevronRight" />
    </a>
  </div>
</template>
