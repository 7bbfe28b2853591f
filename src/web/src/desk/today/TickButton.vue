<script setup lang="ts">
/** Marks a duty as done after the user confirms it. Used for duties that are done outside this service. */
import { Check } from 'lucide';
import { computed, defineAsyncComponent, ref } from 'vue';
import AppIcon from '../../base/parts/AppIcon.vue';
import { bilingual, t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import { tell } from '../told.ts';
import { labelled } from '../words.ts';
import { loadWork } from '../work.ts';
import type { TaskLine } from './tasks.ts';

const FormDialog = defineAsyncComponent(() => import('../parts/FormDialog.vue'));

const { line } = defineProps<{ line: TaskLine; isMain?: boolean }>();
const ROUTE = '/api/v1/communities/{community}/duties/{duty}/{subject}/tick';
const TEXTS = {
  tick: bilingual('标为已办', 'Mark as done'),
  ticked: bilingual('已标为已办', 'Marked as done'),
  confirm: bilingual('确实办完了', 'Yes, it is done'),
  note: bilingual(
    '标为已办只是不再提醒，不能代替办理。',
    'Marking this as done only stops the reminder. The work itself must still be done.',
  ),
  petitionNote: bilingual(
    '发出了业主大会的会议通知，才算办完。标为已办只是不再提醒，业主仍然看得到这份联名和期限。',
    'This task is complete once the meeting notice has been issued. Marking it as done only stops the reminder, and owners will still see the petition and its deadline.',
  ),
};
const note = computed(() => (line.task.tickable_duty === 'answer_petition' ? TEXTS.petitionNote : TEXTS.note));
const showsConfirmation = ref(false);

async function markAsDone(): Promise<void> {
  const { tickable_duty: duty = '', subject = '', title } = line.task;
  const params = { path: { community: line.community, duty, subject } };
  await api.PUT(ROUTE, { params });

  showsConfirmation.value = false;
  tell(labelled(TEXTS.ticked, title), () => api.DELETE(ROUTE, { params }).then(loadWork));
  await loadWork();
}
</script>

<template>
  <button
    type="button"
    :class="isMain ? 'button main' : 'small-button'"
    :aria-label="t(labelled(TEXTS.tick, line.task.title))"
    @click="showsConfirmation = true"
  >
    <AppIcon :icon="Check" />{{ t(TEXTS.tick) }}
  </button>
  <!-- Rendered outside the highlighted row, so that it does not inherit the row's styles. -->
  <Teleport v-if="showsConfirmation" to="#content">
    <FormDialog
      :heading="t(line.task.title)"
      :warning="t(note)"
      :button="t(TEXTS.confirm)"
      :submit="markAsDone"
      @close="showsConfirmation = false"
    />
  </Teleport>
</template>
