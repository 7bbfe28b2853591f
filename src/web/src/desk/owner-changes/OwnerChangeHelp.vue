<script setup lang="ts">
/** Tells a teller what to do if the person in front of them is an heir, buyer or co-owner who is not on the roll. */
import { computed } from 'vue';
import { RouterLink } from 'vue-router';
import { say } from '../../base/lang.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import { linkTo } from '../link.ts';
import { rolesIn, usePlace } from '../work.ts';
import { T } from './words.ts';

const { community, poll } = usePlace();
const isRollFrozen = computed<boolean>(() => ['announced', 'open'].includes(poll.value?.state ?? ''));
const hasVotingEnded = computed<boolean>(() => poll.value?.state === 'closed');
const mayEnter = computed<boolean>(() => rolesIn(community.value).some((role) => ['chair', 'member'].includes(role)));
const target = computed<string>(() => {
  const id = community.value?.community;
  return isRollFrozen.value ? linkTo('heirs', id, poll.value?.poll) : linkTo('roll', id);
});
</script>

<template>
  <FoldPart :title="say(T.helpTitle)">
    <p v-if="hasVotingEnded">{{ say(T.tooLate) }}</p>
    <template v-else>
      <ol>
        <li>{{ say(T.seeDocuments) }}</li>
        <li>{{ say(mayEnter ? T.correctRoll : T.askToCorrect) }}</li>
        <li v-if="isRollFrozen">{{ say(T.getApproval) }}</li>
      </ol>
      <RouterLink v-if="mayEnter" class="button" :to="target">{{ say(T.enter) }}</RouterLink>
    </template>
  </FoldPart>
</template>
