<script setup lang="ts">
/** Shortcuts for common actions. Each is hidden until it is available. */
import { Megaphone, MessagesSquare, Users, Vote } from 'lucide';
import { computed } from 'vue';
import AppIcon from '../../base/parts/AppIcon.vue';
import type { Schema } from '../../base/query.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { linkTo } from '../link.ts';

const { list } = defineProps<{ community: string; list: Schema<'EstateTasks'> }>();
const actions = computed(() => {
  const hasTask = (kind: string): boolean => list.tasks.some((task) => task.kind === kind);
  const hasRoll = !hasTask('roll_missing');
  // The first poll is started from its own task, and must be filed before another can start.
  const mayStartPoll = hasRoll && !hasTask('poll_missing') && list.polls.every((poll) => !poll.is_first);
  const mayMeet = list.committee?.in_office === true;
  return [
    { path: 'board/new', icon: Megaphone, name: bilingual('发公告', 'Post a notice'), isUsable: true },
    { path: 'lists', icon: MessagesSquare, name: bilingual('问问业主', 'Ask the owners'), isUsable: hasRoll },
    { path: 'meetings/new', icon: Users, name: bilingual('开会', 'Hold a meeting'), isUsable: mayMeet },
    { path: 'polls/new', icon: Vote, name: bilingual('发起表决', 'Start a poll'), isUsable: mayStartPoll },
  ].filter(({ isUsable }) => isUsable);
});
</script>

<template>
  <RouterLink v-for="{ path, icon, name } in actions" :key="path" class="button" :to="linkTo(path, community)">
    <AppIcon :icon="icon" />{{ t(name) }}
  </RouterLink>
</template>
