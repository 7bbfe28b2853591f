<script setup lang="ts">
/** Lists the committee's tasks. Those handled on this screen open a dialog when clicked or linked as `?task=KEY`. */
import { computed, ref, watch } from 'vue';
import { useRoute, useRouter } from 'vue-router';
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import TaskLines from '../today/TaskLines.vue';
import { listTasks } from '../today/tasks.ts';
import { usePlace } from '../work.ts';
import { findTaskAction, isTermTask, type Action, type TermView } from './term.ts';
import { describeMoreSteps, TEXTS } from './words.ts';

const INITIAL_TASK_COUNT = 3;

const { term, isAllowed } = defineProps<TermView>();
const emit = defineEmits<{ act: [Action] }>();
const { community: communityWork } = usePlace();
const route = useRoute();
const router = useRouter();
const lines = computed(() => listTasks(communityWork.value, (task) => isTermTask(task, term)));
const showsAll = ref(false);

function findAction(task: Schema<'EstateTask'>): Action | undefined {
  const action = task.mine && task.screen === 'term' ? findTaskAction(task, term) : undefined;
  return action && isAllowed(action.kind) ? action : undefined;
}

function openTask(task: Schema<'EstateTask'>): void {
  const action = findAction(task);
  if (action) emit('act', action);
}

watch(
  () => lines.value.find(({ task }) => task.key === route.query['task'])?.task,
  (task) => {
    if (!task) return;
    openTask(task);
    void router.replace({ query: {} });
  },
  { immediate: true },
);
</script>

<template>
  <section class="card task-card">
    <header><h2>{{ t(TEXTS.nextSteps) }}</h2></header>
    <TaskLines v-if="lines.length > 0" :tasks="showsAll ? lines : lines.slice(0, INITIAL_TASK_COUNT)">
      <template #button="{ line: { task } }">
        <button v-if="findAction(task)" type="button" class="small-button" @click="openTask(task)">
          {{ t(task.button) }}
        </button>
      </template>
    </TaskLines>
    <p v-else class="soft">{{ t(TEXTS.nothingToDo) }}</p>
    <button
      v-if="!showsAll && lines.length > INITIAL_TASK_COUNT"
      type="button"
      class="small-button"
      @click="showsAll = true"
    >
      {{ t(describeMoreSteps(lines.length - INITIAL_TASK_COUNT)) }}
    </button>
  </section>
</template>
