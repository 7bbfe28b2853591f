<script setup lang="ts">
/** The issues that the reader handles, or the objections to one list. Each opens in a dialog. */
import { ref, shallowRef } from 'vue';
import { said } from '../../audit/said.ts';
import type { Schema } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import MoreRows from '../../base/parts/MoreRows.vue';
import { nameNumber } from '../../estate/issues/issue.ts';
import StateTag from '../../estate/issues/StateTag.vue';
import { PARTIES, T as PUBLIC } from '../../estate/issues/words.ts';
import { dayNamed } from '../calendar.ts';
import { api, read } from '../client.ts';
import { tell } from '../told.ts';
import { loadWork } from '../work.ts';
import IssueDialog from './IssueDialog.vue';
import { T } from './words.ts';
import './issues.css';

type Issue = Schema<'HandledIssue'>;
const { community, list = '', isCompany = false } = defineProps<{ community: string; list?: string; isCompany?: boolean }>();
const emit = defineEmits<{ counted: [Schema<'IssueFigures'>] }>();

const showsClosed = ref(false);
async function page(cursor: string | undefined): Promise<Schema<'HandledIssues'>> {
  const query = { ...(list ? { list } : { closed: showsClosed.value }), ...(cursor && { cursor }) };
  const got = await read(api.GET('/api/v1/communities/{community}/issues', { params: { path: { community }, query } }));
  emit('counted', got.count);
  return got;
}

/** Counts the lists shown: a new one is read from the service. */
const turn = ref(0);
const open = shallowRef<Issue>();
async function close(isChanged: boolean): Promise<void> {
  open.value = undefined;
  if (!isChanged) return;
  turn.value += 1;
  await loadWork();
}
async function showDone({ number }: Issue): Promise<void> {
  tell(said(`${nameNumber(number).zh}：${T.done.zh}`, `${nameNumber(number).en}: ${T.done.en}`));
  await close(true);
}

const listFacts = ({ number, name, party, due, state }: Issue): string =>
  [say(nameNumber(number)), name, party && !isCompany && say(PARTIES[party]), state !== 'closed' && `${say(PUBLIC.due)} ${say(dayNamed(due))}`]
    .filter(Boolean)
    .join(' · ');
</script>

<template>
  <p v-if="!list">
    <button type="button" class="small-button" :aria-pressed="!showsClosed" @click="showsClosed = false">{{ say(T.inHand) }}</button>
    <button type="button" class="small-button" :aria-pressed="showsClosed" @click="showsClosed = true">{{ say(T.closed) }}</button>
  </p>
  <MoreRows :key="`${turn} ${showsClosed}`" :page="page">
    <template #default="{ rows }">
      <ul class="list issue-queue">
        <li v-for="issue in rows" :key="issue.number">
          <div class="grow">
            <strong v-if="issue.summary" lang="zh-CN">{{ issue.summary }}</strong> <span v-if="issue.list && !list" class="tag">{{ say(T.objection) }}</span> <StateTag :issue="issue" />
            <p>{{ listFacts(issue) }}</p>
          </div>
          <button type="button" class="small-button" @click="open = issue">{{ say({ new: T.takeUp, open: T.open, closed: T.read }[issue.state]) }}</button>
        </li>
      </ul>
    </template>
    <template #none><p v-if="!list" class="empty">{{ say(showsClosed ? T.noneClosed : T.none) }}</p></template>
  </MoreRows>
  <IssueDialog v-if="open" :key="open.number" :community="community" :issue="open" :is-company="isCompany" @close="close" @done="showDone" />
</template>
