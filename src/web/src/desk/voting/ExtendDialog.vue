<script setup lang="ts">
/** Extends the voting period. */
import { CalendarPlus, TriangleAlert } from 'lucide';
import { computed, ref } from 'vue';
import AppIcon from '../../base/parts/AppIcon.vue';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { deadline } from '../calendar.ts';
import { api } from '../client.ts';
import FormDialog from '../parts/FormDialog.vue';
import TimeField from '../parts/TimeField.vue';
import { closeOf } from '../timeline/dates.ts';
import type { Progress } from '../timeline/progress.ts';
import { tell } from '../told.ts';
import { TEXTS } from './words.ts';

const { progress } = defineProps<{ progress: Progress }>();
const end = closeOf(progress.poll);
const latest = progress.timeline.voting?.extend_until;
// Voting can be extended only once, so default to the latest possible time.
const until = ref(latest ?? '');
const isLater = computed(() => Date.parse(until.value) > Date.parse(end ?? ''));
const describeEnds = (present: Bilingual, last: Bilingual): Bilingual =>
  bilingual(
    `现在定在 ${present.zh} 截止。最晚可以延长到 ${last.zh}。`,
    `Voting currently ends on ${present.en}. You can extend it until ${last.en}.`,
  );

async function extend(): Promise<void> {
  const params = {
    path: { community: progress.poll.community, poll: progress.poll.id },
    header: { 'If-Match': progress.version },
  };
  await api.POST('/api/v1/communities/{community}/polls/{poll}/extend', { params, body: { until: until.value } });
  tell(TEXTS.extended);
}
</script>

<template>
  <FormDialog
    v-slot="{ wrong }"
    :heading="t(TEXTS.extend)"
    :icon="CalendarPlus"
    problem-below
    :disabled="!isLater"
    :submit="extend"
  >
    <p v-if="end && latest">{{ t(describeEnds(deadline(end), deadline(latest))) }}</p>
    <TimeField v-model="until" ends :label="t(TEXTS.newEnd)" :wrong="wrong['until']" />
    <p class="note warn">
      <AppIcon :icon="TriangleAlert" />{{ t(TEXTS.extendNote) }}
    </p>
  </FormDialog>
</template>
