<script setup lang="ts">
/** Shows the estate's lists, newest first: either all, or only the running ones. */
import { ChevronRight } from 'lucide';
import { computed } from 'vue';
import { fetchJson } from '../../base/api.ts';
import { ask } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import ProblemNote from '../../base/parts/ProblemNote.vue';
import { linkTo } from '../../public/place.ts';
import { path } from '../estate.ts';
import { describeAudience, describeState, PURPOSES } from './headline.ts';
import { isRunning, toNamedList } from './list.ts';
import './lists.css';
import { T } from './words.ts';

defineOptions({ inheritAttrs: false });
const { onlyRunning } = defineProps<{ onlyRunning?: boolean }>();
const listsQuery = ask(() => fetchJson(path('lists'), { fresh: true }));
const lists = computed(() => listsQuery.value?.items.map(toNamedList).filter((list) => !onlyRunning || isRunning(list)) ?? []);
</script>

<template>
  <ProblemNote v-if="listsQuery.problem" :problem="listsQuery.problem" @again="listsQuery.again()" />
  <section v-else-if="lists.length > 0" class="card lines list-links">
    <div class="card-head"><h2>{{ say(onlyRunning ? T.runningLists : T.allLists) }}</h2></div>
    <a v-for="list in lists" :key="list.id" class="go" :href="linkTo('lists', list.id)">
      <span class="grow">
        <b lang="zh-CN">{{ list.title }}</b>
        <span class="soft below"
          ><span class="tag" :class="{ lamp: list.takes_lines }">{{ say(PURPOSES[list.purpose]) }}</span> {{ say(describeState(list)) }}</span
        >
        <span class="soft below">{{ say(describeAudience(list)) }}</span>
      </span>
      <AppIcon :icon="ChevronRight" />
    </a>
  </section>
</template>
