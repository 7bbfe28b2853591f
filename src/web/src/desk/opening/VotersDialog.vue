<script setup lang="ts">
/** Locks the voter list, if that did not happen with the announcement. */
import { computed, ref } from 'vue';
import type { Form } from '../../base/form.ts';
import { useQuery } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import FormDialog from '../parts/FormDialog.vue';
import StepChecks from '../timeline/StepChecks.vue';
import WarningsTick from '../timeline/WarningsTick.vue';
import { readTimeline } from '../timeline/progress.ts';
import { listMakerWarnings, lockVoters, type Maker } from './locks.ts';
import MakerChoice from './MakerChoice.vue';
import { PAPER_ONLY, STEPS, TEXTS } from './words.ts';

const { community, poll, isPaperOnly } = defineProps<{ community: string; poll: string; isPaperOnly: boolean }>();
const emit = defineEmits<{ close: []; done: [] }>();
const maker = ref<Maker>('service');

const timeline = useQuery(() => readTimeline({ community, poll }));
const warnings = computed(() => (timeline.value ? listMakerWarnings(timeline.value, maker.value) : []));
const areWarningsAccepted = ref(false);

async function submit(key: Form['key']): Promise<void> {
  await lockVoters({ community, poll }, maker.value, key);
  emit('done');
}
</script>

<template>
  <FormDialog
    :heading="t(STEPS.voters.name)"
    :button="t(STEPS.voters.act)"
    :disabled="timeline.waiting || !areWarningsAccepted"
    :submit="submit"
    @close="$emit('close')"
  >
    <p class="panel warn">{{ t(isPaperOnly ? PAPER_ONLY.votersFix : TEXTS.votersFix) }}</p>
    <MakerChoice v-if="!isPaperOnly" v-model="maker" />
    <StepChecks v-if="warnings.length > 0" :warnings="warnings" :against="warnings" />
    <template #actions><WarningsTick :against="warnings" @settled="areWarningsAccepted = $event" /></template>
  </FormDialog>
</template>
