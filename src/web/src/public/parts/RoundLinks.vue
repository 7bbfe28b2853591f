<script setup lang="ts">
/** Links from a poll to its run-off or repeat vote, and from a run-off back to the first round. */
import { Repeat } from 'lucide';
import GoRow from '../../base/parts/GoRow.vue';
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
    <GoRow v-if="poll.run_off" :icon="Repeat" :href="`/p/${poll.run_off}`">
      <b class="grow">{{ t(TEXTS.forward) }}</b>
    </GoRow>
    <GoRow v-if="poll.repeated_by" :icon="Repeat" :href="`/p/${poll.repeated_by}`">
      <b class="grow">{{ t(TEXTS.repeat) }}</b>
    </GoRow>
    <GoRow v-if="poll.follows" :icon="Repeat" :label="TEXTS.back" :href="`/p/${poll.follows}#/result`" />
  </div>
</template>
