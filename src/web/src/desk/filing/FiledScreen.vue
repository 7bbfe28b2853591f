<script setup lang="ts">
/** Lists finished and cancelled polls. An office or a court may ask for their documents years later. */
import { ask } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { linkTo } from '../link.ts';
import PageActions from '../parts/PageActions.vue';
import { listPolls } from '../polls.ts';
import { nameState } from '../words.ts';
import { isInGroup, usePlace } from '../work.ts';
import { T } from './words.ts';

const { community } = defineProps<{ community: string }>();
const context = usePlace();
const pollsQuery = ask(async () =>
  (await listPolls(community)).filter(({ state }) => ['final', 'filed', 'cancelled'].includes(state)).reverse(),
);
</script>

<template>
  <h1 class="unseen">{{ say(T.filed) }}</h1>
  <AskedPart v-slot="{ value: polls }" :asked="pollsQuery">
    <p v-if="polls.length === 0" class="empty">{{ say(T.noneFiled) }}</p>
    <section v-else class="card">
      <h2>{{ say(T.filed) }}</h2>
      <ul class="list">
        <li v-for="poll in polls" :key="poll.id">
          <span class="grow"
            ><strong lang="zh-CN">{{ poll.title }}</strong
            ><span class="tag apart" :class="{ good: poll.state !== 'cancelled' && !poll.decided_nothing }">{{
              say(nameState(poll))
            }}</span></span
          >
          <template v-if="poll.state !== 'cancelled'">
            <RouterLink class="small-button" :to="linkTo('result', community, poll.id)">{{ say(T.result) }}</RouterLink>
            <RouterLink v-if="poll.decided_nothing" class="small-button" :to="linkTo('', community, poll.id)">{{
              say(T.toProgress)
            }}</RouterLink>
            <RouterLink v-else class="small-button" :to="linkTo('filing', community, poll.id)">{{
              say(T.heading)
            }}</RouterLink>
          </template>
          <RouterLink v-else class="small-button" :to="linkTo('', community, poll.id)">{{
            say(T.toCancelled)
          }}</RouterLink>
        </li>
      </ul>
    </section>
  </AskedPart>
  <PageActions
    ><RouterLink v-if="isInGroup(context.community.value)" class="button" :to="linkTo('polls/new', community)">{{
      say(T.newPoll)
    }}</RouterLink></PageActions
  >
</template>
