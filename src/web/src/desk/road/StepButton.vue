<script setup lang="ts">
/** The button that takes a poll's next step, with the dialog that asks first. */
import { computed, ref } from 'vue';
import type { Said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import { describeModels } from '../items/models.ts';
import { tell } from '../told.ts';
import { labelled } from '../words.ts';
import { usePlace } from '../work.ts';
import type { Progress } from './progress.ts';
import { STEP_ICONS } from './steps.ts';
import StepDialog from './StepDialog.vue';
import { findStepWords, T } from './words.ts';

const { progress } = defineProps<{
  progress: Progress;
  main: boolean /** Instead of the step's own name. */;
  label?: Said | undefined;
}>();
const emit = defineEmits<{ done: [] }>();
const next = computed(() => progress.road.next);
const name = computed(() => (next.value && findStepWords(next.value)?.name) ?? T.next);
const icon = computed(() => STEP_ICONS[next.value?.action ?? '']);
const isOpen = ref(false);
const place = usePlace();
/**
 * Without the day on which the group was formed, the service cannot warn of its limit, so the check must not read as
 * passed.
 */
const reminder = computed(() => {
  const isUnchecked =
    progress.poll.convener === 'preparatory_group' && place.community.value?.group_until === undefined;
  const all = [describeModels(progress.poll.items), isUnchecked ? T.groupLimitUnchecked : undefined].flatMap(
    (words) => words ?? [],
  );
  return all.length > 0 ? { zh: all.map(({ zh }) => zh).join(''), en: all.map(({ en }) => en).join(' ') } : undefined;
});

function finish(): void {
  isOpen.value = false;
  tell(next.value?.action === 'announce' ? T.announced : labelled(T.done, name.value));
  emit('done');
}
</script>

<template>
  <button type="button" class="button" :class="{ main }" @click="isOpen = true"
    ><AppIcon v-if="icon" :icon="icon" />{{ say(label ?? name) }}</button
  >
  <!-- Outside of the filled card and the page's head, whose styles it would take. -->
  <Teleport v-if="isOpen && next" to="#content">
    <!-- Made anew if the step has changed meanwhile: its times and its reason would be those of before. -->
    <StepDialog
      :key="JSON.stringify(next)"
      :community="progress.poll.community"
      :poll="progress.poll.id"
      :version="progress.version"
      :next="next"
      :road="progress.road"
      :is-paper-only="progress.poll.paper_only === true"
      :has-offers="progress.poll.items.some(({ type }) => type === 'choice')"
      :reminder="next.action === 'announce' ? reminder : undefined"
      @close="isOpen = false"
      @done="finish"
    />
  </Teleport>
</template>
