<script setup lang="ts">
/** An estate with no poll under way: the way to the next vote, and to the one that it filed last. */
import { computed } from 'vue';
import { ask } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import { linkTo } from '../link.ts';
import { listPolls } from '../polls.ts';
import { mayOpen } from '../road/access.ts';
import NextFrame from '../road/NextFrame.vue';
import { NEXT } from '../road/words.ts';
import type { Role } from '../screen.ts';
import { T } from './words.ts';

const { community, roles } = defineProps<{ community: string; roles: readonly Role[] }>();
const mayBegin = computed(() => mayOpen('polls/new', roles));
const filed = ask(async () => (mayOpen('filed', roles) ? (await listPolls(community)).filter(({ state }) => state === 'filed').pop() : undefined));
</script>

<template>
  <NextFrame v-if="filed.value" :heading="say(NEXT.filed)" is-wait>
    <p lang="zh-CN">{{ filed.value.title }}</p>
    <p>{{ say(T.filedHint) }}</p>
    <p v-if="mayBegin">{{ say(T.nextVoteHint) }}</p>
    <template #buttons>
      <RouterLink v-if="mayBegin" class="button main" :to="linkTo('polls/new', community)">{{ say(T.nextVote) }}</RouterLink>
      <RouterLink class="button" :to="linkTo('filed', community)">{{ say(T.toFiled) }}</RouterLink>
    </template>
  </NextFrame>
  <p v-else class="empty"
    >{{ say(T.noPoll) }}
    <RouterLink v-if="mayBegin && !filed.waiting" class="small-button" :to="linkTo('polls/new', community)">{{ say(T.nextVote) }}</RouterLink></p
  >
</template>
