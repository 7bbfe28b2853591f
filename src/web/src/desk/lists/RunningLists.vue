<script setup lang="ts">
/** The lists that are on notice or open, for 今天. Shows nothing if there are none. */
import { ClipboardList } from 'lucide';
import { computed } from 'vue';
import { ask } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import { api, read } from '../client.ts';
import { linkTo } from '../link.ts';
import TaskLines from '../today/TaskLines.vue';
import type { TaskLine } from '../today/tasks.ts';
import { labelled } from '../words.ts';
import { namePeriod, nameState, PURPOSES, T } from './words.ts';

const { community } = defineProps<{ community: string }>();
const asked = ask(() => read(api.GET('/api/v1/communities/{community}/lists', { params: { path: { community } } })));
// One whose time is up is among the tasks.
const lines = computed(() =>
  (asked.value?.items ?? [])
    .filter((list) => list.state === 'published' || list.takes_lines)
    .map(
      (list): TaskLine => ({
        kind: list.purpose,
        icon: ClipboardList,
        name: labelled(PURPOSES[list.purpose], list.title),
        hints: [namePeriod(list)],
        due: nameState(list),
        tone: 'good',
        button: { name: T.toProgress, to: linkTo(`lists/${list.id}`, community) },
      }),
    ),
);
</script>

<template>
  <section v-if="lines.length > 0" class="card task-card">
    <header><h2>{{ say(T.running) }}</h2></header>
    <TaskLines :tasks="lines" />
  </section>
</template>
