<script setup lang="ts">
/** Sends an SMS reminder to the owners in one stairwell who have not voted. */
import { MessageSquareText } from 'lucide';
import { ref } from 'vue';
import { people } from '../../base/figures.ts';
import SelectField from '../../base/parts/SelectField.vue';
import { sendsNotices } from '../../base/service.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import { t } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import { api } from '../client.ts';
import CodesOnlyNote from '../parts/CodesOnlyNote.vue';
import DialogFrame from '../parts/DialogFrame.vue';
import FormActions from '../parts/FormActions.vue';
import { usePollPath } from '../parts/place.ts';
import { tell } from '../told.ts';
import { labelled, nameStair } from '../words.ts';
import type { OpenStair } from './gap.ts';
import { TEXTS } from './words.ts';

const { stairs, suggested } = defineProps<{ stairs: readonly OpenStair[]; suggested: OpenStair }>();
const emit = defineEmits<{ close: []; done: [] }>();

const params = { path: usePollPath() };
const selectedIndex = ref(
  stairs.findIndex(({ building, stair }) => building === suggested.building && stair === suggested.stair),
);

const [remind, { sending, problem }] = useAction(async () => {
  const { building, stair } = stairs[selectedIndex.value] ?? suggested;
  await api.POST('/api/v1/communities/{community}/polls/{poll}/reminders', { params, body: { building, stair } });
  tell(TEXTS.reminded);
  emit('done');
});
</script>

<template>
  <DialogFrame :heading="t(TEXTS.remind)" :icon="MessageSquareText" @close="$emit('close')">
    <CodesOnlyNote :instead="TEXTS.remindInstead" />
    <form v-if="sendsNotices()" @submit.prevent="remind">
      <SelectField v-model="selectedIndex" :label="t(TEXTS.whichStair)">
        <option v-for="(stair, index) in stairs" :key="index" :value="index">
          {{ t(labelled(nameStair(stair), TEXTS.notVoted(people(stair.open.people)))) }}
        </option>
      </SelectField>
      <p>{{ t(TEXTS.remindNote) }}</p>
      <FormProblem :problem="problem" />
      <FormActions :label="t(TEXTS.remindNow)" :disabled="sending" @cancel="$emit('close')" />
    </form>
  </DialogFrame>
</template>
