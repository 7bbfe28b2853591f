<script setup lang="ts">
/** Asks for the parts of the minutes that cannot be filled in automatically. */
import TextField from '../../base/parts/TextField.vue';
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import { useDraft } from '../draft.ts';
import FormDialog from '../parts/FormDialog.vue';
import { tell } from '../told.ts';
import { DESK_TEXTS } from '../words.ts';
import { TEXTS } from './words.ts';

const { community, poll, minutes, version } = defineProps<{
  community: string;
  poll: string;
  minutes: Schema<'Minutes'>;
  version: number;
}>();
const { fields, clear } = useDraft(`minutes/${poll}`, minutes);

async function save(): Promise<void> {
  await api.PUT('/api/v1/communities/{community}/polls/{poll}/filing/minutes', {
    params: { path: { community, poll }, header: { 'If-Match': `"${version}"` } },
    body: fields,
  });

  clear();
  tell(TEXTS.saved);
}
</script>

<template>
  <FormDialog v-slot="{ wrong }" :heading="t(TEXTS.minutes)" :button="t(DESK_TEXTS.save)" :submit="save" problem-below>
    <p>{{ t(TEXTS.minutesHint) }}</p>
    <TextField v-model="fields.host" :label="t(TEXTS.host)" :most="40" :wrong="wrong['host']" />
    <TextField v-model="fields.recorder" :label="t(TEXTS.recorder)" :most="40" :wrong="wrong['recorder']" />
    <TextField v-model="fields.guests" :label="t(TEXTS.guests)" :most="500" optional :wrong="wrong['guests']" />
    <TextField
      v-model="fields.remarks"
      :label="t(TEXTS.remarks)"
      :lines="4"
      :most="4000"
      optional
      :wrong="wrong['remarks']"
    />
  </FormDialog>
</template>
