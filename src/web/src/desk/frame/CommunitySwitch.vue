<script setup lang="ts">
/** The community switcher. Shows the current community, and lists the others with their task counts. */
import { Check, ChevronsUpDown, Plus, Search } from 'lucide';
import { computed } from 'vue';
import { RouterLink, useRouter } from 'vue-router';
import AppIcon from '../../base/parts/AppIcon.vue';
import type { Schema } from '../../base/query.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { linkTo } from '../link.ts';
import { session } from '../session.ts';
import { choosePlace, isDue, tasksOf, work } from '../work.ts';
import DropMenu from './DropMenu.vue';
import { useCommunitySize } from './community-size.ts';
import TaskBadge from './TaskBadge.vue';

const { community } = defineProps<{ community: Schema<'CommunityWork'> }>();
const size = useCommunitySize(() => community);
const router = useRouter();

const communities = computed(() =>
  (work.value?.communities ?? []).map((communityWork) => ({
    ...communityWork,
    waiting: tasksOf(communityWork)?.tasks.filter(isDue).length ?? 0,
  })),
);
const othersSummary = computed(() => {
  if (work.value?.next) return bilingual('还有很多小区', 'and many more');
  const others = communities.value.filter((communityWork) => communityWork.community !== community.community);
  const waiting = others.reduce((sum, communityWork) => sum + communityWork.waiting, 0);
  if (waiting > 0) return bilingual(`别的小区有 ${waiting} 件待办`, `${waiting} to do elsewhere`);
  return others.length > 0 ? bilingual(`另有 ${others.length} 个小区`, `and ${others.length} more`) : undefined;
});

async function choose(id: string): Promise<void> {
  // Navigate away first, because the URL may contain the previous community's id.
  await router.push('/');
  choosePlace(id);
}

const SWITCH = bilingual('切换小区：', 'Switch community: ');
const REHEARSAL = bilingual('彩排', 'rehearsal');
const FIND = bilingual('找别的小区', 'Find another community');
const NEW = bilingual('新建小区', 'New community');
</script>

<template>
  <DropMenu v-if="communities.length > 1 || session.me?.operator" class="estate-switch">
    <template #button>
      <span class="unseen">{{ t(SWITCH) }}</span>
      <span class="grow">
        <b lang="zh-CN">{{ community.name }}</b>
        <small v-if="size">{{ t(size) }}</small>
        <small v-if="othersSummary">{{ t(othersSummary) }}</small>
      </span>
      <AppIcon :icon="ChevronsUpDown" />
    </template>
    <RouterLink v-if="work?.next" :to="linkTo('estates')">
      <AppIcon :icon="Search" />{{ t(FIND) }}
    </RouterLink>
    <button
      v-for="communityWork in communities"
      :key="communityWork.community"
      type="button"
      :aria-current="communityWork.community === community.community"
      @click="choose(communityWork.community)"
    >
      <AppIcon :icon="Check" class="mark" />
      <span class="grow" lang="zh-CN">{{ communityWork.name }}</span>
      <span v-if="communityWork.rehearsal_of" class="tag warn">{{ t(REHEARSAL) }}</span>
      <TaskBadge :count="communityWork.waiting" />
    </button>
    <RouterLink v-if="session.me?.operator" :to="linkTo('new')">
      <AppIcon :icon="Plus" />{{ t(NEW) }}
    </RouterLink>
  </DropMenu>
  <div v-else class="estate-switch">
    <p>
      <b lang="zh-CN">{{ community.name }}</b>
      <small v-if="size">{{ t(size) }}</small>
    </p>
  </div>
</template>
