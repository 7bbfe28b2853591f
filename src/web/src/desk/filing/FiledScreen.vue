<script setup lang="ts">
/** Votes that are decided or cancelled. An office or a court may ask for their papers years later. */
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
const place = usePlace();
const asked = ask(async () =>
  (await listPolls(community)).filter(({ state }) => ['final', 'filed', 'cancelled'].includes(state)).reverse(),
);
</script>

<template>
  <h1 class="unseen">{{ say(T.filed) }}</h1>
  <AskedPart v-slot="{ value: polls }" :asked="asked">
    <p v-if="polls.length === 0" class="empty">{{ say(T.noneFiled) }}</p>
    <section v-else class="card">
      <h2>{{ say(T.filed) }}</h2>
      <ul class="list">
        <li v-for="own in polls" :key="own.id">
          <span class="grow"
            ><strong lang="zh-CN">{{ own.title }}</strong
            ><span class="tag apart" :class="{ good: own.state !== 'cancelled' && !own.decided_nothing }">{{
              say(nameState(own))
            }}</span></span
          >
          <template v-if="own.state !== 'cancelled'">
            <RouterLink class="small-button" :to="linkTo('result', community, own.id)">{{ say(T.result) }}</RouterLink>
            <RouterLink v-if="own.decided_nothing" class="small-button" :to="linkTo('', community, own.id)">{{
              say(T.toProgress)
            }}</RouterLink>
            <RouterLink v-else class="small-button" :to="linkTo('filing', community, own.id)">{{
              say(T.heading)
            }}</RouterLink>
          </template>
          <RouterLink v-else class="small-button" :to="linkTo('', community, own.id)">{{
            say(T.toCancelled)
          }}</RouterLink>
        </li>
      </ul>
    </section>
  </AskedPart>
  <PageActions
    ><RouterLink v-if="isInGroup(place.community.value)" class="button" :to="linkTo('polls/new', community)">{{
      say(T.newPoll)
    }}</RouterLink></PageActions
  >
</template>
