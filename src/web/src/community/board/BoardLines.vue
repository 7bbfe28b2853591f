<script setup lang="ts">
/** Lists the board's items. Each links to its entry, or to a poll's notice. */
import {
  OVER_APPROVED_AMOUNT,
  CORRECTED,
  CORRECTION,
  KINDS,
  getItemTitle,
  pollNoticeUrl,
  tagResult,
  TAKEN_DOWN,
  MANUAL_RESULT,
  type BoardItem,
} from '../../base/board.ts';
import { day } from '../../base/figures.ts';
import GoRow from '../../base/parts/GoRow.vue';
import RelayedTag from '../../base/parts/RelayedTag.vue';
import { bilingual, t } from '../../i18n/index.ts';
import { linkTo } from '../../public/place.ts';
import type { Community } from '../community.ts';

const { community } = defineProps<{ lines: readonly BoardItem[]; community: Community }>();
const CANCELLED = bilingual('表决已取消', 'Poll cancelled');
const isOfCancelledPoll = ({ poll }: BoardItem): boolean =>
  community.polls.some(({ id, state }) => id === poll && state === 'cancelled');
</script>

<template>
  <GoRow v-for="line in lines" :key="line.digest" :href="line.id ? linkTo('board', line.id) : pollNoticeUrl(line)">
    <span class="grow">
      <span v-if="!line.title" class="soft">{{ t(TAKEN_DOWN) }}</span>
      <span v-else lang="zh-CN">{{ getItemTitle(line) }}</span>
      <span class="soft below">
        {{ t(KINDS[line.poll_result ? 'decision' : line.kind]) }} ·
        <span class="keep">{{ t(day(line.posted_at)) }}</span>{{ ' ' }}
        <span v-if="line.origin === 'result'" class="tag good">{{ t(tagResult(line)) }}</span>
        <span v-else-if="line.typed_result" class="tag">{{ t(MANUAL_RESULT) }}</span>{{ ' ' }}
        <span v-if="line.signer" lang="zh-CN">{{ line.signer }}</span>{{ ' ' }}
        <RelayedTag :by="line.relayed_by" />{{ ' ' }}
        <span v-if="line.above_vote" class="tag warn">{{ t(OVER_APPROVED_AMOUNT) }}</span>{{ ' ' }}
        <span v-if="isOfCancelledPoll(line)" class="tag warn">{{ t(CANCELLED) }}</span>{{ ' ' }}
        <span v-if="line.correction" class="tag">{{ t(CORRECTION) }}</span>{{ ' ' }}
        <span v-if="line.corrected" class="tag warn">{{ t(CORRECTED) }}</span>
      </span>
    </span>
  </GoRow>
</template>
