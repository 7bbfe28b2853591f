<script setup lang="ts">
/** Issues as cards: the summary, the latest word on it, and by when. Each leads to its own screen. */
import { said } from '../../audit/said.ts';
import { day, dayNamed, short } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import { nameNumber, nameSpeaker, type Issue } from './issue.ts';
import StateTag from './StateTag.vue';
import { PARTIES } from './words.ts';
import './issues.css';

defineProps<{ issues: readonly Issue[] }>();

function describeLatest({ replies, party }: Issue): string {
  const last = replies.filter(({ text }) => text).pop();
  if (last) return say(said(`${nameSpeaker(last).zh}：${last.text}`, `${nameSpeaker(last).en}: ${last.text}`));
  return party ? say(said(`由${PARTIES[party].zh}办理`, `Responsible: ${PARTIES[party].en}`)) : '';
}

function describeDay({ state, list, replies, due }: Issue): string {
  const last = replies[replies.length - 1];
  if (last && (state === 'closed' || list)) return say(short(day(last.at)));
  const { zh, en } = short(dayNamed(due));
  return say(said(`${zh}前`, `by ${en}`));
}
</script>

<template>
  <ul class="cards">
    <li v-for="issue in issues" :key="issue.number">
      <a class="issue-card" :href="`#/issues/${issue.number}`">
        <b v-if="issue.summary" lang="zh-CN">{{ issue.summary }}</b>
        <b v-else>{{ say(nameNumber(issue.number)) }}</b>
        <p class="latest">{{ describeLatest(issue) }}</p>
        <div class="row"><StateTag :issue="issue" /><span class="soft small">{{ describeDay(issue) }}</span></div>
      </a>
    </li>
  </ul>
</template>
