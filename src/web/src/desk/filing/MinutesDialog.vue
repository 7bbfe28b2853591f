<script setup lang="ts">
/** Asks for the parts of the minutes that cannot be filled in automatically. */
import type { Schema } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import TextField from '../../base/parts/TextField.vue';
import { api } from '../client.ts';
import { useDraft } from '../draft.ts';
import FormDialog from '../parts/FormDialog.vue';
import { tell } from '../told.ts';
import { W } from '../words.ts';
import { T } from './words.ts';

const { community, poll, minutes } = defineProps<{ community: string; poll: string; minutes: Schema<'Minutes'> }>();
const emit = defineEmits<{ close: []; changed: [] }>();
const { fields, clear } = useDraft(`minutes/${poll}`, minutes);

async function save(): Promise<void> {
  await api.PUT('/api/v1/communities/{community}/polls/{poll}/filing/minutes', {
    params: { path: { community, poll } },
    body: fields,
  });

  clear();
  tell(T.saved);
  emit('changed');
  emit('close');
}
</script>

<template>
  <FormDialog
    v-slot="{ wrong }"
    :heading="say(T.minutes)"
    :button="say(W.save)"
    :submit="save"
    problem-below
    @close="$emit('close')"
  >
    <p>{{ say(T.minutesHint) }}</p>
    <TextField v-model="fields.host" :label="say(T.host)" :most="40" :wrong="wrong['host']" />
    <TextField v-model="fields.recorder" :label="say(T.recorder)" :most="40" :wrong="wrong['recorder']" />
    <TextField v-model="fields.guests" :label="say(T.guests)" :most="500" optional :wrong="wrong['guests']" />
    <TextField
      v-model="fields.remarks"
      :label="say(T.remarks)"
      :lines="4"
      :most="4000"
      optional
      :wrong="wrong['remarks']"
    />
  </FormDialog>
</template>
