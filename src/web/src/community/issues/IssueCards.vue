<script setup lang="ts">
/** Shows issues as cards with summary, latest reply and due date. Each card links to the issue's screen. */
import { day, dayNamed, short } from '../../base/figures.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { formatIssueNumber, formatReplyAuthor, type Issue } from './issue.ts';
import StateTag from './StateTag.vue';
import { PARTIES } from './words.ts';
import './issues.css';

defineProps<{ issues: readonly Issue[] }>();

function describeLatestReply({ replies, party }: Issue): string {
  const lastReply = replies.filter(({ text }) => text).pop();
  if (lastReply) {
    const { zh, en } = formatReplyAuthor(lastReply);
    return t(bilingual(`${zh}：${lastReply.text}`, `${en}: ${lastReply.text}`));
  }
  return party ? t(bilingual(`由${PARTIES[party].zh}办理`, `Responsible: ${PARTIES[party].en}`)) : '';
}

function describeDay({ state, list, replies, due, first_due: firstDue, withdrawn_at: withdrawnAt }: Issue): string {
  if (withdrawnAt) return t(short(day(withdrawnAt)));

  const lastReply = replies[replies.length - 1];
  if (lastReply && (state === 'closed' || list)) return t(short(day(lastReply.at)));

  // Include the year, so that a deadline postponed by a year or more does not look close.
  if (firstDue) {
    const first = dayNamed(firstDue);
    const moved = dayNamed(due);
    return t(bilingual(`原定${first.zh}，改为${moved.zh}`, `first due ${first.en}, moved to ${moved.en}`));
  }

  const { zh, en } = short(dayNamed(due));
  return t(bilingual(`${zh}前答复`, `answer by ${en}`));
}
</script>

<template>
  <ul class="cards">
    <li v-for="issue in issues" :key="issue.number">
      <a class="issue-card" :href="`#/issues/${issue.number}`">
        <b v-if="issue.summary" lang="zh-CN">{{ issue.summary }}</b>
        <b v-else>{{ t(formatIssueNumber(issue.number)) }}</b>
        <p class="latest">{{ describeLatestReply(issue) }}</p>
        <div class="row">
          <StateTag :issue="issue" />
          <span class="soft small">{{ describeDay(issue) }}</span>
        </div>
      </a>
    </li>
  </ul>
</template>
