<script setup lang="ts">
/** The estate's lists, newest first: all of them, or those that run. */
import { ChevronRight } from 'lucide';
import { computed } from 'vue';
import { fetchJson } from '../../base/api.ts';
import { ask } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import ProblemNote from '../../base/parts/ProblemNote.vue';
import { linkTo } from '../../public/place.ts';
import { path } from '../estate.ts';
import { describeAsked, describeState, PURPOSES } from './headline.ts';
import { isRunning, toNamedList } from './list.ts';
import './lists.css';
import { T } from './words.ts';

defineOptions({ inheritAttrs: false });
const { onlyRunning } = defineProps<{ onlyRunning?: boolean }>();
const asked = ask(() => fetchJson(path('lists'), { fresh: true }));
const lists = computed(() => asked.value?.items.map(toNamedList).filter((list) => !onlyRunning || isRunning(list)) ?? []);
</script>

<template>
  <ProblemNote v-if="asked.problem" :problem="asked.problem" @again="asked.again()" />
  <section v-else-if="lists.length > 0" class="card lines list-links">
    <div class="card-head"><h2>{{ say(onlyRunning ? T.running : T.all) }}</h2></div>
    <a v-for="list in lists" :key="list.id" class="go" :href="linkTo('lists', list.id)">
      <span class="grow">
        <b lang="zh-CN">{{ list.title }}</b>
        <span class="soft below"><span class="tag" :class="{ lamp: list.takes_lines }">{{ say(PURPOSES[list.purpose]) }}</span> {{ say(describeState(list)) }}</span>
        <span class="soft below">{{ say(describeAsked(list)) }}</span>
      </span>
      <AppIcon :icon="ChevronRight" />
    </a>
  </section>
</template>
