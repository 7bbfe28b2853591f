<script setup lang="ts">
/** Tells a teller what to do if the person in front of them is an heir, buyer or co-owner who is not on the roll. */
import { computed } from 'vue';
import { RouterLink } from 'vue-router';
import FoldPart from '../../base/parts/FoldPart.vue';
import { t } from '../../i18n/index.ts';
import { linkTo } from '../link.ts';
import { usePlace } from '../work.ts';
import { TEXTS } from './words.ts';

const { community, poll, isInGroup: mayEnter } = usePlace();
const isRollFrozen = computed<boolean>(() => ['announced', 'open'].includes(poll.value?.state ?? ''));
const hasVotingEnded = computed<boolean>(() => poll.value?.state === 'closed');
const target = computed<string>(() => {
  const id = community.value?.community;
  return isRollFrozen.value ? linkTo('heirs', id, poll.value?.poll) : linkTo('roll', id);
});
</script>

<template>
  <FoldPart :title="t(TEXTS.helpTitle)">
    <p v-if="hasVotingEnded">{{ t(TEXTS.tooLate) }}</p>
    <template v-else>
      <ol>
        <li>{{ t(TEXTS.seeDocuments) }}</li>
        <li>{{ t(mayEnter ? TEXTS.correctRoll : TEXTS.askToCorrect) }}</li>
        <li v-if="isRollFrozen">{{ t(TEXTS.getApproval) }}</li>
      </ol>
      <RouterLink v-if="mayEnter" class="button" :to="target">{{ t(TEXTS.enter) }}</RouterLink>
    </template>
  </FoldPart>
</template>
