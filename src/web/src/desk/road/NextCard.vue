<script setup lang="ts">
/** The filled card of a poll: the reader's first task with its button, or else what the poll waits for. */
import { computed } from 'vue';
import { say } from '../../base/lang.ts';
import { deadline } from '../calendar.ts';
import { citeDeadline } from '../law.ts';
import { linkTo } from '../link.ts';
import TellerNames from '../papers/TellerNames.vue';
import TaskButton from '../today/TaskButton.vue';
import type { TaskLine } from '../today/tasks.ts';
import TickButton from '../today/TickButton.vue';
import { rolesIn, tasksOf, usePlace } from '../work.ts';
import { mayOpen } from './access.ts';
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
defineSlots<{ /** Further lines. */ default?(): unknown; buttons?(): unknown; beside?(): unknown }>();
const place = usePlace();
const roles = computed(() => rolesIn(place.community.value));
const list = computed(() => tasksOf(place.community.value));
const next = computed(() =>
  findNextStep(
    progress,
    roles.value,
    line?.task,
    list.value?.tasks.filter(({ poll }) => poll === progress.poll.id) ?? [],
  ),
);
const when = computed(() => {
  const closes = progress.road.state === 'open' ? closeOf(progress.poll) : undefined;
  // A task has only a day, but the voting ends at an hour.
  if (closes && (!line || line.task.kind === 'remind_voters')) return votingEnds(deadline(closes));
  return line ? line.task.when : list.value?.polls.find(({ id }) => id === progress.poll.id)?.note;
});
/** A helper may serve in several polls, so a task that is not this poll's says what it is about. */
const about = computed(() => (line?.task.poll === progress.poll.id ? undefined : line?.task.about));
const isAboutTellers = computed(() => {
  const { papers_open: hasPapers, entries_until: entriesUntil } = progress.road.counting ?? {};
  return (hasPapers === true || entriesUntil !== undefined) && (!line || line.task.kind === 'finish_count');
});
const ways = computed(() => next.value.ways.filter((way) => 'href' in way || mayOpen(way.path, roles.value)));
const classOf = (index: number): string =>
  index === 0 && !line && next.value.step !== 'main' && !next.value.isWait ? 'button main' : 'button';
</script>

<template>
  <NextFrame :heading="say(next.heading)" :when="when && say(when)" :is-wait="next.isWait">
    <p v-if="about" lang="zh-CN">{{ about }}</p>
    <p v-for="words in next.lines" :key="words.en">{{ say(words) }}</p>
    <p v-if="line?.task.law" class="law">{{ say(citeDeadline(line.task.law)) }}</p>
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
      <template v-for="(way, index) in ways" :key="way.name.en">
        <a v-if="'href' in way" :class="classOf(index)" :href="way.href">{{ say(way.name) }}</a>
        <RouterLink
          v-else
          :class="classOf(index)"
          :to="linkTo(way.path, progress.poll.community, way.of === 'community' ? '' : progress.poll.id)"
          >{{
            say(way.name)
          }}</RouterLink
        >
      </template>
      <StepButton
        v-if="next.step === 'aside' && offersEarlyStep"
        :progress="progress"
        :main="false"
        :label="next.stepName"
        @done="$emit('done')"
      />
      <slot name="buttons" />
    </template>
    <template #beside><slot name="beside" /></template>
  </NextFrame>
</template>
