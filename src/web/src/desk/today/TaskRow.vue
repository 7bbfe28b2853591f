<script setup lang="ts">
/** One task, with its title, date and button. The legal basis, and whatever a brief row has no room for, is folded. */
import { ChevronDown } from 'lucide';
import { computed, ref, useTemplateRef } from 'vue';
import AppIcon from '../../base/parts/AppIcon.vue';
import { t } from '../../i18n/index.ts';
import { byDay, citeLaw } from '../law.ts';
import { COLON, labelled } from '../words.ts';
import { usePlace } from '../work.ts';
import { useIsCut } from './cut.ts';
import TaskButton from './TaskButton.vue';
import type { TaskLine } from './tasks.ts';
import TickButton from './TickButton.vue';
import { TEXTS } from './words.ts';

const { line, isLarge, isBrief, poll } = defineProps<{
  line: TaskLine;
  isLarge: boolean;
  isBrief: boolean;
  poll: string | undefined;
}>();
defineSlots<{ /** Replaces the default button. */ default?(): unknown }>();
const task = computed(() => line.task);
const { community } = usePlace();
/** The title of the task's subject, without the current community's name, which most titles start with. */
const subjectTitle = computed(() => {
  const { about: title, poll: taskPoll } = task.value;
  const communityWork = community.value;
  if (poll !== undefined && taskPoll === poll) return undefined;
  return (
    (communityWork?.community === line.community &&
      title?.startsWith(communityWork.name) &&
      title.slice(communityWork.name.length)) ||
    title
  );
});
/** The task has a screen, but may also have been done outside the service. */
const canMarkAsDone = computed(
  () => task.value.mine && task.value.tickable_duty !== undefined && !task.value.only_tick,
);

const isExpanded = ref(false);
/** The highlighted task is the one to do now, so it always has its full explanation. */
const isShortened = computed(() => isBrief && !isLarge);
const isOneLine = computed(() => isShortened.value && !isExpanded.value);
const isCut = useIsCut(useTemplateRef<HTMLElement>('hint'), isOneLine);
const hasMore = computed(() => {
  const hasFoldedDetails = isShortened.value && task.value.details !== undefined;
  return isCut.value || hasFoldedDetails || task.value.law !== undefined || canMarkAsDone.value;
});
</script>

<template>
  <li :class="{ first: isLarge, shortened: isShortened, 'one-line': isOneLine }">
    <span class="tile" :class="line.tone"><AppIcon :icon="line.icon" /></span>
    <div class="grow">
      <component :is="isLarge ? 'h3' : 'b'" class="task-title">{{ t(task.title) }}</component>{{ ' ' }}
      <span class="task-line">
        <span ref="hint" class="task-hint">
          <template v-if="subjectTitle">
            <span lang="zh-CN">{{ subjectTitle }}</span>{{ t(COLON) }}
          </template>{{ t(task.hint) }}
        </span>
        <button
          v-if="hasMore"
          type="button"
          class="task-more"
          :aria-expanded="isExpanded"
          :aria-label="t(labelled(TEXTS.more, task.title))"
          @click="isExpanded = !isExpanded"
        >
          {{ t(TEXTS.more) }}<AppIcon :icon="ChevronDown" />
        </button>
      </span>
      <template v-if="!isOneLine">
        <p v-for="detail in task.details" :key="detail.en">{{ t(detail) }}</p>
      </template>
      <template v-if="isExpanded">
        <p v-if="task.law">
          <template v-if="task.due">{{ t(byDay(task.due)) }} · </template>{{ t(citeLaw(task.law)) }}
        </p>
        <p v-if="canMarkAsDone">{{ t(TEXTS.doneElsewhere) }} <TickButton :line="line" /></p>
      </template>
    </div>
    <span v-if="task.when" class="tag" :class="isLarge && line.tone !== 'bad' ? 'lamp' : line.tone">
      {{ t(task.when) }}
    </span>
    <span v-else-if="task.urgency === 'optional'" class="tag">{{ t(TEXTS.noHurry) }}</span>
    <div class="task-button">
      <slot><TaskButton :line="line" :is-main="isLarge" /></slot>
    </div>
  </li>
</template>
