<script setup lang="ts">
/** Lists the duties recently marked as done, each with an undo button. */
import FormProblem from '../../base/parts/FormProblem.vue';
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import { day } from '../calendar.ts';
import { api } from '../client.ts';
import { labelled } from '../words.ts';
import { loadWork } from '../work.ts';
import { TEXTS } from './words.ts';

const { community } = defineProps<{ community: string; done: readonly Schema<'DoneTask'>[] }>();
const [undo, { sending, problem }] = useAction(async ({ kind: duty, subject }: Schema<'DoneTask'>) => {
  await api.DELETE('/api/v1/communities/{community}/duties/{duty}/{subject}/tick', {
    params: { path: { community, duty, subject } },
  });
  await loadWork();
});
</script>

<template>
  <FormProblem :problem="problem" />
  <ul class="list panel done-tasks">
    <li v-for="task in done" :key="`${task.kind} ${task.subject}`">
      <span class="grow">{{ t(task.title) }} <small>{{ t(labelled(TEXTS.markedOn, day(task.at))) }}</small></span>
      <button
        type="button"
        class="small-button"
        :disabled="sending"
        :aria-label="t(labelled(TEXTS.notDone, task.title))"
        @click="undo(task)"
      >
        {{ t(TEXTS.notDone) }}
      </button>
    </li>
  </ul>
</template>
