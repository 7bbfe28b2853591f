<script setup lang="ts">
/** What the minutes say besides what the service knows. */
import type { Schema } from '../../base/asked.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import { api } from '../client.ts';
import { useDraft } from '../draft.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import { tell } from '../told.ts';
import { W } from '../words.ts';
import { T } from './words.ts';

const { community, poll, minutes } = defineProps<{ community: string; poll: string; minutes: Schema<'Minutes'> }>();
const emit = defineEmits<{ close: []; changed: [] }>();
const { fields, clear } = useDraft(`minutes/${poll}`, minutes);
const { sending, problem, wrong, send } = useForm();
const save = (): Promise<void> =>
  send(async () => {
    await api.PUT('/api/v1/communities/{community}/polls/{poll}/filing/minutes', {
      params: { path: { community, poll } },
      body: fields,
    });
    clear();
    tell(T.saved);
    emit('changed');
    emit('close');
  });
</script>

<template>
  <DialogFrame :heading="say(T.minutes)" @close="$emit('close')">
    <form @submit.prevent="save">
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
      <FormProblem :problem="problem" />
      <div class="actions">
        <button type="submit" class="button main" :disabled="sending">{{ say(W.save) }}</button>
        <button type="button" class="button" @click="$emit('close')">{{ say(W.cancel) }}</button>
      </div>
    </form>
  </DialogFrame>
</template>
