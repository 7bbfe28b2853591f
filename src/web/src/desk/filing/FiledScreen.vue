<script setup lang="ts">
/** Lists finished and cancelled polls. An office or a court may ask for their documents years later. */
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { linkTo } from '../link.ts';
import PageActions from '../parts/PageActions.vue';
import { listPolls } from '../polls.ts';
import { nameState } from '../words.ts';
import { usePlace } from '../work.ts';
import { TEXTS } from './words.ts';

const { community } = defineProps<{ community: string }>();
const { isInGroup } = usePlace();
const pollsQuery = useQuery(async () =>
  (await listPolls(community)).filter(({ state }) => ['final', 'filed', 'cancelled'].includes(state)).reverse(),
);
</script>

<template>
  <h1 class="unseen">{{ t(TEXTS.filed) }}</h1>
  <AskedPart v-slot="{ value: polls }" :asked="pollsQuery">
    <p v-if="polls.length === 0" class="empty">{{ t(TEXTS.noneFiled) }}</p>
    <section v-else class="card">
      <h2>{{ t(TEXTS.filed) }}</h2>
      <ul class="list">
        <li v-for="poll in polls" :key="poll.id">
          <span class="grow">
            <strong lang="zh-CN">{{ poll.title }}</strong>
            <span class="tag apart" :class="{ good: poll.state !== 'cancelled' && !poll.decided_nothing }">
              {{ t(nameState(poll)) }}
            </span>
          </span>
          <template v-if="poll.state !== 'cancelled'">
            <RouterLink class="small-button" :to="linkTo('result', community, poll.id)">
              {{ t(TEXTS.result) }}
            </RouterLink>
            <RouterLink v-if="poll.decided_nothing" class="small-button" :to="linkTo('', community, poll.id)">
              {{ t(TEXTS.toProgress) }}
            </RouterLink>
            <RouterLink v-else class="small-button" :to="linkTo('filing', community, poll.id)">
              {{ t(TEXTS.heading) }}
            </RouterLink>
          </template>
          <RouterLink v-else class="small-button" :to="linkTo('', community, poll.id)">
            {{ t(TEXTS.toCancelled) }}
          </RouterLink>
        </li>
      </ul>
    </section>
  </AskedPart>
  <PageActions>
    <RouterLink v-if="isInGroup" class="button" :to="linkTo('polls/new', community)">
      {{ t(TEXTS.newPoll) }}
    </RouterLink>
  </PageActions>
</template>
