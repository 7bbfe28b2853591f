<script setup lang="ts">
/** The next-step card of a poll. It shows the user's most urgent task, or what the poll is waiting for. */
import { computed } from 'vue';
import { t } from '../../i18n/index.ts';
import { deadline } from '../calendar.ts';
import { citeDeadline } from '../law.ts';
import { linkTo } from '../link.ts';
import TellerNames from '../papers/TellerNames.vue';
import { mayOpen } from '../screens.ts';
import TaskButton from '../today/TaskButton.vue';
import type { TaskLine } from '../today/tasks.ts';
import TickButton from '../today/TickButton.vue';
import { usePlace } from '../work.ts';
import { closeOf } from './dates.ts';
import { findNextStep } from './next-step.ts';
import NextFrame from './NextFrame.vue';
import type { Progress } from './progress.ts';
import StepButton from './StepButton.vue';
import { votingEnds } from './words.ts';

const { progress, line } = defineProps<{
  progress: Progress;
  line: TaskLine | undefined;
  /** Whether the chair is offered the step before it is due. */
  offersEarlyStep?: boolean;
}>();
defineEmits<{ done: [] }>();
defineSlots<{ /** Additional text. */ default?(): unknown; buttons?(): unknown; beside?(): unknown }>();

const { taskList: communityTasks, roles } = usePlace();
const next = computed(() =>
  findNextStep(
    progress,
    roles.value,
    line?.task,
    communityTasks.value?.tasks.filter(({ poll }) => poll === progress.poll.id) ?? [],
  ),
);

const when = computed(() => {
  const closes = progress.timeline.state === 'open' ? closeOf(progress.poll) : undefined;
  // Tasks have only a due date, but the exact closing time matters for voting.
  if (closes && (!line || ['remind_voters', 'enter_ticks'].includes(line.task.kind)))
    return votingEnds(deadline(closes));
  return line ? line.task.when : communityTasks.value?.polls.find(({ id }) => id === progress.poll.id)?.note;
});

/** Staff can work on several polls, so a task from elsewhere is labelled with its subject. */
const about = computed(() => (line?.task.poll === progress.poll.id ? undefined : line?.task.about));
const isAboutTellers = computed(() => {
  const { papers_open: hasPapers, entries_until: entriesUntil } = progress.timeline.counting ?? {};
  return (hasPapers === true || entriesUntil !== undefined) && (!line || line.task.kind === 'finish_count');
});

const links = computed(() => next.value.links.filter((link) => 'href' in link || mayOpen(link.path, roles.value)));
const buttonClass = (index: number): string =>
  index === 0 && !line && next.value.step !== 'main' && !next.value.isWait ? 'button main' : 'button';
</script>

<template>
  <NextFrame :heading="t(next.heading)" :when="when && t(when)" :is-wait="next.isWait">
    <p v-if="about" lang="zh-CN">{{ about }}</p>
    <p v-for="words in next.lines" :key="words.en">{{ t(words) }}</p>
    <p v-if="line?.task.law" class="law">{{ t(citeDeadline(line.task.law)) }}</p>
    <TellerNames
      v-if="isAboutTellers && mayOpen('staff', roles)"
      :community="progress.poll.community"
      :poll="progress.poll.id"
    />
    <slot />
    <template #buttons>
      <StepButton v-if="next.step === 'main'" :progress="progress" main @done="$emit('done')" />
      <TaskButton v-else-if="line" :line="line" is-main />
      <TickButton v-if="line?.task.tickable_duty && !line.task.only_tick" :line="line" />
      <template v-for="(link, index) in links" :key="link.name.en">
        <a v-if="'href' in link" :class="buttonClass(index)" :href="link.href">{{ t(link.name) }}</a>
        <RouterLink
          v-else
          :class="buttonClass(index)"
          :to="linkTo(link.path, progress.poll.community, link.of === 'community' ? '' : progress.poll.id)"
        >
          {{ t(link.name) }}
        </RouterLink>
      </template>
      <StepButton
        v-if="next.step === 'aside' && offersEarlyStep"
        :progress="progress"
        :label="next.stepName"
        @done="$emit('done')"
      />
      <slot name="buttons" />
    </template>
    <template #beside><slot name="beside" /></template>
  </NextFrame>
</template>
