<script setup lang="ts">
/** Links from a poll to its run-off or repeat vote, and from a run-off back to the first round. */
import { ChevronRight, Repeat } from 'lucide';
import { said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import type { Poll } from '../poll.ts';

defineProps<{ poll: Poll }>();
const T = {
  forward: said('去第二轮表决', 'See the run-off'),
  repeat: said('已经重新发起：去看新的表决', 'See the new poll'),
  back: said('这是第二轮，看第一轮的结果', 'This is a run-off: see the first round'),
};
</script>

<template>
  <div class="card lines">
    <a v-if="poll.run_off" class="go" :href="`/p/${poll.run_off}`"
      ><AppIcon :icon="Repeat" /><b class="grow">{{ say(T.forward) }}</b><AppIcon :icon="ChevronRight" /></a
    >
    <a v-if="poll.repeated_by" class="go" :href="`/p/${poll.repeated_by}`"
      ><AppIcon :icon="Repeat" /><b class="grow">{{ say(T.repeat) }}</b><AppIcon :icon="ChevronRight" /></a
    >
    <a v-if="poll.follows" class="go" :href="`/p/${poll.follows}#/result`"
      ><AppIcon :icon="Repeat" /><span class="grow">{{ say(T.back) }}</span><AppIcon :icon="ChevronRight" /></a
    >
  </div>
</template>
