<script setup lang="ts">
/** A poll's next step with its button. */
import { computed, watch } from 'vue';
import { ask } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import { serviceNow } from '../../base/service.ts';
import { api, read } from '../client.ts';
import { linkTo } from '../link.ts';
import TellerNames from '../papers/TellerNames.vue';
import { readServing } from '../people/staff.ts';
import { rolesIn, usePlace } from '../work.ts';
import { mayOpen } from './access.ts';
import { findNextStep, type Circumstances } from './next-step.ts';
import NextFrame from './NextFrame.vue';
import type { Progress } from './progress.ts';
import StepButton from './StepButton.vue';

const { progress } = defineProps<{ progress: Progress }>();
defineEmits<{ done: [] }>();
defineSlots<{ /** Further lines. */ default?(): unknown; buttons?(): unknown; beside?(): unknown }>();
const place = usePlace();
const roles = computed(() => rolesIn(place.community.value));
const circumstances = ask(async (): Promise<Circumstances> => {
  const { state } = progress.road;
  const path = { community: progress.poll.community, poll: progress.poll.id };
  if ((state === 'announced' || state === 'open') && roles.value.includes('chair')) {
    const serving = await readServing(path.community, path.poll);
    return { lacksTellers: serving.filter(({ role }) => role === 'teller').length < 2 };
  }
  if (state !== 'final' || !mayOpen('filing', roles.value)) return {};
  const { dealings } = await read(api.GET('/api/v1/communities/{community}/polls/{poll}/filing', { params: { path } }));
  return { isAccepted: dealings[dealings.length - 1]?.event === 'accepted' };
});
watch(
  () => progress.road.state,
  () => circumstances.again(),
);
const awaitsRunOff = computed(() => place.poll.value?.tasks.some(({ kind }) => kind === 'run_off') === true);
const next = computed(() => findNextStep(progress, roles.value, serviceNow(), { ...circumstances.value, awaitsRunOff: awaitsRunOff.value }));
const ways = computed(() => next.value.ways.filter((way) => 'href' in way || mayOpen(way.path, roles.value)));
const classOf = (index: number): string => (index === 0 && next.value.step !== 'main' && !next.value.isWait ? 'button main' : 'button');
</script>

<template>
  <NextFrame :heading="say(next.heading)" :when="next.when && say(next.when)" :is-wait="next.isWait">
    <p v-for="line in next.lines" :key="line.en">{{ say(line) }}</p>
    <TellerNames
      v-if="(progress.road.counting?.papers_open || progress.road.counting?.entries_until) && mayOpen('staff', roles)"
      :community="progress.poll.community"
      :poll="progress.poll.id"
    />
    <slot />
    <template #buttons>
      <StepButton v-if="next.step === 'main'" :progress="progress" main @done="$emit('done')" />
      <template v-for="(way, index) in ways" :key="way.name.en">
        <a v-if="'href' in way" :class="classOf(index)" :href="way.href">{{ say(way.name) }}</a>
        <RouterLink v-else :class="classOf(index)" :to="linkTo(way.path, progress.poll.community, way.of === 'community' ? '' : progress.poll.id)">{{
          say(way.name)
        }}</RouterLink>
      </template>
      <StepButton v-if="next.step === 'aside'" :progress="progress" :main="false" :label="next.stepName" @done="$emit('done')" />
      <slot name="buttons" />
    </template>
    <template #beside><slot name="beside" /></template>
  </NextFrame>
</template>
