<script setup lang="ts">
/** The community switcher. Shows the current community, and lists the others with their task counts. */
import { Check, ChevronsUpDown, Plus, Search } from 'lucide';
import { computed } from 'vue';
import { RouterLink, useRouter } from 'vue-router';
import { said } from '../../audit/said.ts';
import type { Schema } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import { linkTo } from '../link.ts';
import { session } from '../session.ts';
import { choosePlace, isDue, tasksOf, work } from '../work.ts';
import DropMenu from './DropMenu.vue';
import { useEstateSize } from './estate-size.ts';
import TaskBadge from './TaskBadge.vue';

const { community } = defineProps<{ community: Schema<'CommunityWork'> }>();
const size = useEstateSize(() => community);
const router = useRouter();

const estates = computed(() =>
  (work.value?.communities ?? []).map((estate) => ({
    ...estate,
    waiting: tasksOf(estate)?.tasks.filter(isDue).length ?? 0,
  })),
);
const othersSummary = computed(() => {
  if (work.value?.next) return said('还有很多小区', 'and many more');
  const others = estates.value.filter((estate) => estate.community !== community.community);
  const waiting = others.reduce((sum, estate) => sum + estate.waiting, 0);
  if (waiting > 0) return said(`别的小区有 ${waiting} 件待办`, `${waiting} to do elsewhere`);
  return others.length > 0 ? said(`另有 ${others.length} 个小区`, `and ${others.length} more`) : undefined;
});

async function choose(id: string): Promise<void> {
  // Navigate away first, because the URL may contain the previous community's id.
  await router.push('/');
  choosePlace(id);
}

const SWITCH = said('切换小区：', 'Switch community: ');
const REHEARSAL = said('彩排', 'rehearsal');
const FIND = said('找别的小区', 'Find another community');
const NEW = said('新建小区', 'New community');
</script>

<template>
  <DropMenu v-if="estates.length > 1 || session.me?.operator" class="estate-switch">
    <template #button>
      <span class="unseen">{{ say(SWITCH) }}</span>
      <span class="grow">
        <b lang="zh-CN">{{ community.name }}</b>
        <small v-if="size">{{ say(size) }}</small>
        <small v-if="othersSummary">{{ say(othersSummary) }}</small>
      </span>
      <AppIcon :icon="ChevronsUpDown" />
    </template>
    <RouterLink v-if="work?.next" :to="linkTo('estates')"><AppIcon :icon="Search" />{{ say(FIND) }}</RouterLink>
    <button
      v-for="estate in estates"
      :key="estate.community"
      type="button"
      :aria-current="estate.community === community.community"
      @click="choose(estate.community)"
    >
      <AppIcon :icon="Check" class="mark" />
      <span class="grow" lang="zh-CN">{{ estate.name }}</span>
      <span v-if="estate.rehearsal_of" class="tag warn">{{ say(REHEARSAL) }}</span>
      <TaskBadge :count="estate.waiting" />
    </button>
    <RouterLink v-if="session.me?.operator" :to="linkTo('new')"><AppIcon :icon="Plus" />{{ say(NEW) }}</RouterLink>
  </DropMenu>
  <div v-else class="estate-switch"
    ><p><b lang="zh-CN">{{ community.name }}</b><small v-if="size">{{ say(size) }}</small></p></div
  >
</template>
