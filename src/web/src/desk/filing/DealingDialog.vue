<script setup lang="ts">
/** Records the submission of a filing, or the office's response. */
import { computed, ref, useId } from 'vue';
import type { Form } from '../../base/form.ts';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import TextField from '../../base/parts/TextField.vue';
import { t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import { useDraft } from '../draft.ts';
import { findToday, fromLocal, toLocal } from '../local-time.ts';
import FormDialog from '../parts/FormDialog.vue';
import { EVENTS, TEXTS, type OfficeEvent } from './words.ts';

const { community, poll, events, knownOffice, countedAt } = defineProps<{
  community: string;
  poll: string;
  heading: string;
  /** The events to choose from. If there is only one, it is preselected. */
  events: readonly OfficeEvent[];
  knownOffice: string;
  countedAt: string | undefined;
}>();

const id = useId();
const { fields, clear } = useDraft<{ event: OfficeEvent | ''; text: string }>(`dealing/${poll}/${events.join()}`, {
  event: events.length === 1 ? (events[0] ?? '') : '',
  text: '',
});
const office = ref(knownOffice);
const date = ref(findToday());
/** Only a request for a document can be dated before the count. */
const firstDay = computed(() => (countedAt && fields.event !== 'asked' ? toLocal(countedAt).day : undefined));
const choices = computed(() => events.map((value) => ({ value, name: t(EVENTS[value].name) })));

async function record(key: Form['key']): Promise<void> {
  const body = { ...fields, office: office.value, at: fromLocal({ day: date.value, minutes: 0 }) };
  await api.POST('/api/v1/communities/{community}/polls/{poll}/filing/dealings', {
    params: { path: { community, poll }, header: key(body) },
    body,
  });
  clear();
}
</script>

<template>
  <FormDialog v-slot="{ wrong }" :heading="heading" :button="t(TEXTS.record)" :submit="record" problem-below>
    <ChoiceField
      v-if="events.length > 1"
      v-model="fields.event"
      class="inline"
      :label="t(TEXTS.event)"
      :choices="choices"
    />
    <TextField
      v-if="fields.event"
      v-model="fields.text"
      :label="t(EVENTS[fields.event].text)"
      :most="fields.event === 'asked' ? 60 : 1000"
      :optional="['handed_in', 'accepted'].includes(fields.event)"
      :wrong="wrong['text']"
    />
    <TextField v-model="office" :label="t(TEXTS.officeName)" :most="100" :wrong="wrong['office']" />
    <div class="field moment" :class="{ wrong: wrong['at'] }">
      <label :for="id">{{ t(TEXTS.day) }}</label>
      <input :id="id" v-model="date" type="date" :min="firstDay" required />
      <p v-if="wrong['at']" class="complaint">✗ {{ wrong['at'] }}</p>
    </div>
  </FormDialog>
</template>
