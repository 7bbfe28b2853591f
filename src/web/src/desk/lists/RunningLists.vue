<script setup lang="ts">
/** Shows the announced and open lists on the Today screen (今天). Renders nothing if there are none. */
import { ClipboardList } from 'lucide';
import { computed } from 'vue';
import { ask } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import { api, read } from '../client.ts';
import { linkTo } from '../link.ts';
import TaskLines from '../today/TaskLines.vue';
import type { TaskLine } from '../today/tasks.ts';
import { labelled } from '../words.ts';
import { periodLabel, stateLabel, PURPOSES, T } from './words.ts';

const { community } = defineProps<{ community: string }>();
const listsQuery = ask(() => read(api.GET('/api/v1/communities/{community}/lists', { params: { path: { community } } })));
// A list past its deadline is omitted, because it already appears as a task.
const tasks = computed(() =>
  (listsQuery.value?.items ?? [])
    .filter((list) => list.state === 'published' || list.takes_lines)
    .map(
      (list): TaskLine => ({
        kind: list.purpose,
        icon: ClipboardList,
        name: labelled(PURPOSES[list.purpose], list.title),
        hints: [periodLabel(list)],
        due: stateLabel(list),
        tone: 'good',
        button: { name: T.toProgress, to: linkTo(`lists/${list.id}`, community) },
      }),
    ),
);
</script>

<template>
  <section v-if="tasks.length > 0" class="card task-card">
    <header><h2>{{ say(T.runningLists) }}</h2></header>
    <TaskLines :tasks="tasks" />
  </section>
</template>
