<script setup lang="ts">
/** Locks the voter list, if that did not happen with the announcement. */
import { computed, ref } from 'vue';
import type { Form } from '../../base/form.ts';
import { useQuery, type Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import FormDialog from '../parts/FormDialog.vue';
import StepChecks from '../timeline/StepChecks.vue';
import WarningsTick from '../timeline/WarningsTick.vue';
import { readTimeline } from '../timeline/progress.ts';
import { listMakerWarnings, lockVoters, type Maker } from './locks.ts';
import MakerChoice from './MakerChoice.vue';
import { PAPER_ONLY, STEPS, TEXTS } from './words.ts';

const { poll } = defineProps<{ poll: Schema<'Poll'> }>();

const path = { community: poll.community, poll: poll.id };
const maker = ref<Maker>('service');

const timeline = useQuery(() => readTimeline(path));
const warnings = computed(() => (timeline.value ? listMakerWarnings(timeline.value, maker.value) : []));
const areWarningsAccepted = ref(false);

const submit = (key: Form['key']): Promise<void> => lockVoters(path, maker.value, key);
</script>

<template>
  <FormDialog
    :heading="t(STEPS.voters.name)"
    :button="t(STEPS.voters.act)"
    :disabled="timeline.waiting || !areWarningsAccepted"
    :submit="submit"
  >
    <p class="panel warn">{{ t(poll.paper_only ? PAPER_ONLY.votersFix : TEXTS.votersFix) }}</p>
    <MakerChoice v-if="!poll.paper_only" v-model="maker" />
    <StepChecks v-if="warnings.length > 0" :warnings="warnings" :against="warnings" />
    <template #actions><WarningsTick :against="warnings" @settled="areWarningsAccepted = $event" /></template>
  </FormDialog>
</template>
