<script setup lang="ts">
/**
 * Offers to turn a poll into a recorded vote, which is simpler for a few voters. A recorded vote has only one matter,
 * so there is a button for each.
 */
import { computed } from 'vue';
import { useRouter } from 'vue-router';
import { t } from '../../i18n/index.ts';
import { saveDraft } from '../draft.ts';
import { requiresCommunityVote } from '../scope/scope.ts';
import type { PollText, Question } from '../items/questions.ts';
import { linkTo } from '../link.ts';
import { COLON } from '../words.ts';
import { usePlace } from '../work.ts';
import { fromPoll, draftKey } from './form.ts';
import { TEXTS } from './words.ts';

const FEW_VOTERS = 30;

const { poll } = defineProps<{ poll: PollText; voters: number }>();
const router = useRouter();
const { community: communityWork } = usePlace();
const matters = computed(() =>
  poll.questions.length === 0
    ? [undefined]
    : poll.questions.filter(({ kind, subject }) => kind === 'matter' && !requiresCommunityVote(subject)),
);

function convertToRecordedVote(matter: Question | undefined): void {
  const community = communityWork.value?.community ?? '';
  saveDraft(draftKey(community), fromPoll(poll, matter));
  void router.push(linkTo('lists/new', community));
}
</script>

<template>
  <div v-if="matters.length > 0 && voters > 0 && voters < FEW_VOTERS" class="panel">
    <p>{{ t(TEXTS.toSignedVoteHint) }}</p>
    <button
      v-for="matter in matters"
      :key="matter?.key ?? 0"
      type="button"
      class="button"
      @click="convertToRecordedVote(matter)"
    >
      {{ t(TEXTS.toSignedVote) }}<template v-if="matters.length > 1">
        {{ t(COLON) }}<span lang="zh-CN">{{ matter?.title }}</span>
      </template>
    </button>
  </div>
</template>
