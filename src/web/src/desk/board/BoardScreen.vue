<script setup lang="ts">
/** The notice board (公告栏): the QR poster for the stairwells, and all posted entries. */
import { QrCode } from 'lucide';
import { computed } from 'vue';
import {
  OVER_APPROVED_AMOUNT,
  CORRECTED,
  CORRECTION,
  KINDS,
  getItemTitle,
  pollNoticeUrl,
  tagResult,
  TAKEN_DOWN,
  type BoardItem,
} from '../../base/board.ts';
import MoreRows from '../../base/parts/MoreRows.vue';
import RelayedTag from '../../base/parts/RelayedTag.vue';
import type { Page } from '../../base/query.ts';
import { hasPublicAddress } from '../../base/service.ts';
import { chineseOnly, t } from '../../i18n/index.ts';
import { day } from '../calendar.ts';
import { api } from '../client.ts';
import { linkTo } from '../link.ts';
import { TEXTS as MEETINGS } from '../meetings/words.ts';
import GroupPostButton from '../parts/GroupPostButton.vue';
import PageActions from '../parts/PageActions.vue';
import PrintButton from '../parts/PrintButton.vue';
import VerdictCard from '../term/VerdictCard.vue';
import TaskLines from '../today/TaskLines.vue';
import { listTasks } from '../today/tasks.ts';
import { usePlace } from '../work.ts';
import { TEXTS } from './words.ts';

const { community } = defineProps<{ community: string }>();
const { community: communityWork, isInGroup } = usePlace();
const isRehearsal = computed(() => communityWork.value?.rehearsal_of !== undefined);
const tasks = computed(() => listTasks(communityWork.value, ({ area }) => area === 'board'));
const communityChatMessage = {
  title: chineseOnly('小区主页'),
  lines: [chineseOnly('看公告、参加表决、报修、提问题，都在这里。不用注册，不用下载。')],
  path: `/e/${community}`,
};
const loadPage = (cursor: string | undefined): Promise<Page<BoardItem>> =>
  api.GET('/api/v1/communities/{community}/board', {
    params: { path: { community }, query: cursor ? { cursor } : {} },
  });
</script>

<template>
  <h1 class="unseen">{{ t(TEXTS.board) }}</h1>
  <PageActions v-if="isInGroup">
    <RouterLink class="button main" :to="linkTo('board/new', community)">{{ t(TEXTS.writeNotice) }}</RouterLink>
  </PageActions>
  <p v-if="isRehearsal" class="panel">{{ t(TEXTS.noPage) }}</p>
  <VerdictCard
    v-else-if="hasPublicAddress()"
    :icon="QrCode"
    :heading="t(TEXTS.communityPage)"
    :note="t(TEXTS.pageHint)"
  >
    <div>
      <PrintButton :path="`/api/v1/communities/${community}/board/poster`" :name="t(TEXTS.printPoster)" />
      <a class="button" :href="communityChatMessage.path" target="_blank" rel="noopener">{{ t(TEXTS.openPage) }}</a>
      <GroupPostButton :post="communityChatMessage" />
    </div>
  </VerdictCard>
  <section v-if="tasks.length > 0" class="card">
    <h2>{{ t(MEETINGS.nextSteps) }}</h2>
    <TaskLines :tasks="tasks" />
  </section>
  <section class="card">
    <h2>{{ t(TEXTS.postedEntries) }}</h2>
    <MoreRows :page="loadPage">
      <template #default="{ rows }">
        <ul class="list">
          <li v-for="entry in rows" :key="entry.digest">
            <div class="grow">
              <RouterLink
                v-if="entry.id"
                :to="linkTo(`board/${entry.id}`, community)"
                :lang="entry.title ? 'zh-CN' : undefined"
              >
                {{ entry.title || t(TAKEN_DOWN) }}
              </RouterLink>
              <a v-else :href="pollNoticeUrl(entry)" target="_blank" rel="noopener" lang="zh-CN">
                {{ getItemTitle(entry) }}
              </a>
              <small class="apart">
                {{ t(entry.id ? KINDS[entry.kind] : entry.poll_result ? KINDS.decision : TEXTS.pollNotice) }}
              </small>
              <span v-if="entry.origin === 'result'" class="tag good apart">{{ t(tagResult(entry)) }}</span>
              <span v-if="entry.relayed_by" class="apart"><RelayedTag :by="entry.relayed_by" /></span>
              <span v-if="entry.state === 'taken_down' && entry.title" class="tag apart">{{ t(TAKEN_DOWN) }}</span>
              <span v-if="entry.state === 'files_taken_down'" class="tag apart">{{ t(TEXTS.filesTakenDown) }}</span>
              <span v-if="entry.above_vote" class="tag warn apart">{{ t(OVER_APPROVED_AMOUNT) }}</span>
              <span v-if="entry.correction" class="tag apart">{{ t(CORRECTION) }}</span>
              <span v-if="entry.corrected" class="tag warn apart">{{ t(CORRECTED) }}</span>
            </div>
            <small class="apart keep">{{ t(day(entry.posted_at)) }}</small>
          </li>
        </ul>
      </template>
      <template #none><p class="soft">{{ t(TEXTS.noEntries) }}</p></template>
    </MoreRows>
  </section>
</template>
