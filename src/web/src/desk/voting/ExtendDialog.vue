<script setup lang="ts">
/** Moves the end of the voting. */
import { CalendarPlus, TriangleAlert } from 'lucide';
import { ref } from 'vue';
import { said, type Said } from '../../audit/said.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import { deadline } from '../calendar.ts';
import { api, read } from '../client.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import TimeField from '../parts/TimeField.vue';
import { closeOf } from '../road/dates.ts';
import type { Progress } from '../road/progress.ts';
import { tell } from '../told.ts';
import { W } from '../words.ts';
import { T } from './words.ts';

const { progress } = defineProps<{ progress: Progress }>();
const emit = defineEmits<{ close: []; done: [] }>();
const end = closeOf(progress.poll);
const until = ref(end ?? '');
const describeEnd = ({ zh, en }: Said): Said => said(`现在定在 ${zh} 截止，请选一个更晚的时间。`, `It now ends on ${en}. Choose a later time.`);
const { sending, problem, wrong, send } = useForm();
const extend = (): Promise<void> =>
  send(async () => {
    const params = { path: { community: progress.poll.community, poll: progress.poll.id }, header: { 'If-Match': progress.version } };
    await read(api.POST('/api/v1/communities/{community}/polls/{poll}/extend', { params, body: { until: until.value } }));
    tell(T.extended);
    emit('done');
  });
</script>

<template>
  <DialogFrame :heading="say(T.extend)" :icon="CalendarPlus" @close="$emit('close')">
    <form @submit.prevent="extend">
      <p v-if="end">{{ say(describeEnd(deadline(end))) }}</p>
      <TimeField v-model="until" ends :label="say(T.newEnd)" :wrong="wrong['until']" />
      <p class="note warn"><AppIcon :icon="TriangleAlert" />{{ say(T.extendNote) }}</p>
      <FormProblem :problem="problem" />
      <div class="actions">
        <button type="submit" class="button main" :disabled="sending">{{ say(T.extend) }}</button>
        <button type="button" class="button" @click="$emit('close')">{{ say(W.cancel) }}</button>
      </div>
    </form>
  </DialogFrame>
</template>
