<script setup lang="ts">
/** One task, with its title, date and button. The legal basis for the date is collapsed. */
import { ChevronDown } from 'lucide';
import { computed, ref } from 'vue';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import { byDay, citeLaw } from '../law.ts';
import { COLON, labelled } from '../words.ts';
import { usePlace } from '../work.ts';
import TaskButton from './TaskButton.vue';
import type { TaskLine } from './tasks.ts';
import TickButton from './TickButton.vue';
import { T } from './words.ts';

const { line, poll } = defineProps<{ line: TaskLine; isLarge: boolean; poll: string | undefined }>();
defineSlots<{ /** Replaces the default button. */ default?(): unknown }>();
const task = computed(() => line.task);
const context = usePlace();
/** The title of the task's subject, without the current community's name, which most titles start with. */
const subjectTitle = computed(() => {
  const { about: title, poll: taskPoll } = task.value;
  const estate = context.community.value;
  if (poll !== undefined && taskPoll === poll) return undefined;
  return (
    (estate?.community === line.community && title?.startsWith(estate.name) && title.slice(estate.name.length)) || title
  );
});
/** The task has a screen, but may also have been done outside the service. */
const canMarkAsDone = computed(
  () => task.value.mine && task.value.tickable_duty !== undefined && !task.value.only_tick,
);
const isExpanded = ref(false);
</script>

<template>
  <li :class="{ first: isLarge }">
    <span class="tile" :class="line.tone"><AppIcon :icon="line.icon" /></span>
    <div class="grow">
      <component :is="isLarge ? 'h3' : 'b'" class="task-title">{{ say(task.title) }}</component>{{ ' ' }}
      <span class="task-hint"
        ><template v-if="subjectTitle"><span lang="zh-CN">{{ subjectTitle }}</span>{{ say(COLON) }}</template>{{
          say(task.hint)
        }}</span
      >
      <button
        v-if="task.law || canMarkAsDone"
        type="button"
        class="task-more"
        :aria-expanded="isExpanded"
        :aria-label="say(labelled(T.more, task.title))"
        @click="isExpanded = !isExpanded"
        >{{ say(T.more) }}<AppIcon :icon="ChevronDown" /></button
      >
      <p v-for="detail in task.details" :key="detail.en">{{ say(detail) }}</p>
      <template v-if="isExpanded">
        <p v-if="task.law"
          ><template v-if="task.due">{{ say(byDay(task.due)) }} · </template>{{ say(citeLaw(task.law)) }}</p
        >
        <p v-if="canMarkAsDone">{{ say(T.doneElsewhere) }} <TickButton :line="line" /></p>
      </template>
    </div>
    <span v-if="task.when" class="tag" :class="isLarge && line.tone !== 'bad' ? 'lamp' : line.tone">{{
      say(task.when)
    }}</span>
    <span v-else-if="task.urgency === 'optional'" class="tag">{{ say(T.noHurry) }}</span>
    <div class="task-button"
      ><slot><TaskButton :line="line" :is-main="isLarge" /></slot></div
    >
  </li>
</template>
