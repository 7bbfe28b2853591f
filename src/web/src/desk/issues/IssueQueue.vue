<script setup lang="ts">
/** Lists the issues that the user handles, or the objections to one consultation. Each opens in a dialog. */
import { ref, shallowRef } from 'vue';
import MoreRows from '../../base/parts/MoreRows.vue';
import type { Schema } from '../../base/query.ts';
import { formatIssueNumber } from '../../community/issues/issue.ts';
import StateTag from '../../community/issues/StateTag.vue';
import { PARTIES, TEXTS as PUBLIC } from '../../community/issues/words.ts';
import { t } from '../../i18n/index.ts';
import { dayNamed } from '../calendar.ts';
import { api } from '../client.ts';
import { TEXTS as OBJECTION } from '../objections/words.ts';
import { tell } from '../told.ts';
import { labelled } from '../words.ts';
import { loadWork } from '../work.ts';
import IssueDialog from './IssueDialog.vue';
import { TEXTS } from './words.ts';
import './issues.css';

type Issue = Schema<'HandledIssue'>;
const { community, list, isCompany } = defineProps<{ community: string; list?: string; isCompany?: boolean }>();
const emit = defineEmits<{ counted: [Schema<'IssueFigures'>] }>();

const showsClosed = ref(false);
async function loadPage(cursor: string | undefined): Promise<Schema<'HandledIssues'>> {
  const query = { ...(list ? { list } : { closed: showsClosed.value }), ...(cursor && { cursor }) };
  const response = await api.GET('/api/v1/communities/{community}/issues', { params: { path: { community }, query } });
  emit('counted', response.count);
  return response;
}

/** Used as a `key`: incrementing it reloads the issues. */
const reloadCount = ref(0);
const selectedIssue = shallowRef<Issue>();
async function close(isChanged: boolean): Promise<void> {
  selectedIssue.value = undefined;
  if (!isChanged) return;
  reloadCount.value += 1;
  await loadWork();
}
async function showDone({ number }: Issue): Promise<void> {
  const outcome = isCompany ? TEXTS.replySent : TEXTS.issuePublished;
  tell(labelled(formatIssueNumber(number), outcome));
  await close(true);
}

/** Whether the reporter has added information since the last reply. */
const hasNewAddition = ({ added_at: addedAt, replies, state }: Issue): boolean =>
  addedAt !== undefined && state !== 'closed' && replies.every(({ at }) => Date.parse(at) <= Date.parse(addedAt));

const describeIssue = ({ number, name, party, due, first_due: firstDue, state }: Issue): string =>
  [
    t(formatIssueNumber(number)),
    name,
    party && !isCompany && t(PARTIES[party]),
    state !== 'closed' && `${t(PUBLIC.answerDue)} ${t(dayNamed(due))}`,
    firstDue && `${t(PUBLIC.firstDue)} ${t(dayNamed(firstDue))}`,
  ]
    .filter(Boolean)
    .join(' · ');
</script>

<template>
  <p v-if="!list">
    <button type="button" class="small-button" :aria-pressed="!showsClosed" @click="showsClosed = false">
      {{ t(TEXTS.inProgress) }}
    </button>
    <button type="button" class="small-button" :aria-pressed="showsClosed" @click="showsClosed = true">
      {{ t(TEXTS.closedIssues) }}
    </button>
  </p>
  <MoreRows :key="`${reloadCount} ${showsClosed}`" :page="loadPage">
    <template #default="{ rows }">
      <ul class="list issue-queue">
        <li v-for="issue in rows" :key="issue.number">
          <div class="grow">
            <strong v-if="issue.summary" lang="zh-CN">{{ issue.summary }}</strong>
            {{ ' ' }}
            <span v-if="issue.list && !list" class="tag">{{ t(TEXTS.objection) }}</span>
            {{ ' ' }}
            <small :class="{ apart: issue.summary }">{{ describeIssue(issue) }}</small>
          </div>
          <span v-if="hasNewAddition(issue)" class="tag warn">{{ t(OBJECTION.addedTo) }}</span>
          <span v-if="issue.replies.some((reply) => reply.awaits_approval)" class="tag warn">
            {{ t(TEXTS.replyAwaitsApproval) }}
          </span>
          <StateTag :issue="issue" />
          <button type="button" class="small-button" @click="selectedIssue = issue">
            {{ t({ new: TEXTS.readAndTakeUp, open: TEXTS.readAndAnswer, closed: TEXTS.viewIssue }[issue.state]) }}
          </button>
        </li>
      </ul>
    </template>
    <template #none>
      <p v-if="!list" class="empty">{{ t(showsClosed ? TEXTS.noneClosed : TEXTS.noOpenIssues) }}</p>
    </template>
  </MoreRows>
  <IssueDialog
    v-if="selectedIssue"
    :key="selectedIssue.number"
    :community="community"
    :issue="selectedIssue"
    :is-company="isCompany"
    @close="close"
    @done="showDone"
  />
</template>
