<script setup lang="ts">
/** Marks a duty as done after the user confirms it. Used for duties that are done outside this service. */
import { Check } from 'lucide';
import { computed, defineAsyncComponent, ref } from 'vue';
import { said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import { api } from '../client.ts';
import { tell } from '../told.ts';
import { labelled } from '../words.ts';
import { loadWork } from '../work.ts';
import type { TaskLine } from './tasks.ts';

const ReasonDialog = defineAsyncComponent(() => import('../roll/ReasonDialog.vue'));

const { line } = defineProps<{ line: TaskLine; isMain?: boolean }>();
const ROUTE = '/api/v1/communities/{community}/duties/{duty}/{subject}/tick';
const T = {
  tick: said('标为已办', 'Mark as done'),
  ticked: said('已标为已办', 'Marked as done'),
  confirm: said('确实办完了', 'Yes, it is done'),
  note: said(
    '标为已办只是不再提醒，不能代替办理。',
    'Marking this as done only stops the reminder. The work itself must still be done.',
  ),
  petitionNote: said(
    '发出了业主大会的会议通知，才算办完。标为已办只是不再提醒，业主仍然看得到这份联名和期限。',
    'This task is complete once the meeting notice has been issued. Marking it as done only stops the reminder, and owners will still see the petition and its deadline.',
  ),
};
const note = computed(() => (line.task.tickable_duty === 'answer_petition' ? T.petitionNote : T.note));
const showsConfirmation = ref(false);

async function markAsDone(): Promise<void> {
  const { tickable_duty: duty = '', subject = '', title } = line.task;
  const params = { path: { community: line.community, duty, subject } };
  await api.PUT(ROUTE, { params });

  showsConfirmation.value = false;
  tell(labelled(T.ticked, title), () => api.DELETE(ROUTE, { params }).then(loadWork));
  await loadWork();
}
</script>

<template>
  <button
    type="button"
    :class="isMain ? 'button main' : 'small-button'"
    :aria-label="say(labelled(T.tick, line.task.title))"
    @click="showsConfirmation = true"
    ><AppIcon :icon="Check" />{{ say(T.tick) }}</button
  >
  <!-- Rendered outside the highlighted row, so that it does not inherit the row's styles. -->
  <Teleport v-if="showsConfirmation" to="#content">
    <ReasonDialog
      :heading="line.task.title"
      :note="note"
      :reasons="[{ value: 'done', name: T.confirm }]"
      :name="T.confirm"
      :act="markAsDone"
      @close="showsConfirmation = false"
    />
  </Teleport>
</template>
