<script setup lang="ts">
/** One task: what, one date, one button. The article behind the date is folded. */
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
defineSlots<{ /** In place of the usual button. */ default?(): unknown }>();
const task = computed(() => line.task);
const place = usePlace();
/** Without the name of the estate that is open, with which most titles begin. */
const about = computed(() => {
  const [{ about: title, poll: own }, estate] = [task.value, place.community.value];
  if (poll !== undefined && own === poll) return undefined;
  return (
    (estate?.community === line.community && title?.startsWith(estate.name) && title.slice(estate.name.length)) || title
  );
});
/** The task has a screen, but may also have been done outside the service. */
const hasSecondWay = computed(() => task.value.mine && task.value.tickable_duty !== undefined && !task.value.only_tick);
const isUnfolded = ref(false);
</script>

<template>
  <li :class="{ first: isLarge }">
    <span class="tile" :class="line.tone"><AppIcon :icon="line.icon" /></span>
    <div class="grow">
      <component :is="isLarge ? 'h3' : 'b'" class="task-title">{{ say(task.title) }}</component>{{ ' ' }}
      <span class="task-hint"
        ><template v-if="about"><span lang="zh-CN">{{ about }}</span>{{ say(COLON) }}</template>{{
          say(task.hint)
        }}</span
      >
      <button
        v-if="task.law || hasSecondWay"
        type="button"
        class="task-more"
        :aria-expanded="isUnfolded"
        :aria-label="say(labelled(T.more, task.title))"
        @click="isUnfolded = !isUnfolded"
        >{{ say(T.more) }}<AppIcon :icon="ChevronDown" /></button
      >
      <p v-for="detail in task.details" :key="detail.en">{{ say(detail) }}</p>
      <template v-if="isUnfolded">
        <p v-if="task.law"
          ><template v-if="task.due">{{ say(byDay(task.due)) }} · </template>{{ say(citeLaw(task.law)) }}</p
        >
        <p v-if="hasSecondWay">{{ say(T.doneElsewhere) }} <TickButton :line="line" /></p>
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
