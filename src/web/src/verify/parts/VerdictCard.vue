<script setup lang="ts">
/** Shows the outcome and turnout for a valid file, or the failed checks for an invalid one. */
import { Check, CircleHelp, X } from 'lucide';
import { computed, onMounted, useTemplateRef } from 'vue';
import { said, type Said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import { summarize } from '../outcome.ts';
import { W } from '../words.ts';
import type { Audited } from '../work/messages.ts';
import { isSingleFile } from '../work/start.ts';
import MajorityBars from './MajorityBars.vue';

const { opened } = defineProps<{
  opened: Audited;
  holds: boolean;
  isUndecided?: boolean;
  verdict: Said;
  failing: readonly Said[];
}>();

const poll = computed(
  () => (opened.kind === 'record' ? opened.report.archives[0] : opened.report).election?.parameters,
);
const caveat = computed(() =>
  opened.kind === 'record' && opened.report.madeBy === 'service' ? W.couldVote : W.notWhoVoted,
);
const summary = computed(() => summarize(opened));
const turnout = computed(() => (opened.kind === 'record' ? opened.report.participation : undefined));
const extent = computed(() => (opened.kind === 'record' ? opened.report.extent : ''));

// Focus the verdict so that screen readers announce it and keyboard navigation starts there.
const card = useTemplateRef<HTMLElement>('card');
onMounted(() => card.value?.focus({ preventScroll: true }));

const describeScope = (label: string): Said =>
  said(`表决范围：${label}，只算这里的业主。`, `Only the owners of ${label} decide.`);
const COMMA = said('、', ', ');
</script>

<template>
  <p v-if="poll?.name" class="poll" lang="zh-CN">{{ poll.name }}</p>
  <div
    ref="card"
    class="card band verdict"
    :class="isUndecided ? 'open' : holds ? 'passed' : 'failed'"
    tabindex="-1"
    role="status"
  >
    <span class="tile"><AppIcon :icon="isUndecided ? CircleHelp : holds ? Check : X" /></span>
    <h2>{{ say(verdict) }}</h2>
    <template v-if="holds">
      <p><b>{{ say(summary[0]) }}</b></p>
      <p v-if="extent">{{ say(describeScope(extent)) }}</p>
      <p v-if="summary[1]" class="hint">{{ say(summary[1]) }}</p>
      <MajorityBars
        v-if="turnout"
        :label="W.tookPart"
        :part="turnout.tookPart"
        :whole="turnout.entitled"
        :needed="2 / 3"
      />
      <p class="hint caveat">
        {{ say(caveat) }}
        <a
          v-if="poll && opened.kind === 'record' && !isSingleFile"
          :href="`/p/${encodeURIComponent(poll.uuid)}#/participants`"
          >{{
            say(W.toParticipants)
          }}</a
        >
      </p>
    </template>
    <template v-else>
      <p v-if="failing.length > 0">{{ say(W.notPassed) }}{{ failing.map(say).join(say(COMMA)) }}</p>
      <p><a href="#conclusion">{{ say(W.toConclusion) }}</a></p>
    </template>
  </div>
</template>
