<script setup lang="ts">
/** Moves the end of the voting. */
import { CalendarPlus, TriangleAlert } from 'lucide';
import { computed, ref } from 'vue';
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
const latest = progress.road.voting?.extend_until;
// There is only one extension, so the proposal leaves no day unused.
const until = ref(latest ?? '');
const isLater = computed(() => Date.parse(until.value) > Date.parse(end ?? ''));
const describeEnds = (present: Said, last: Said): Said =>
  said(
    `现在定在 ${present.zh} 截止。最晚可以延长到 ${last.zh}。`,
    `It now ends on ${present.en}. It can be extended up to ${last.en}.`,
  );
const { sending, problem, wrong, send } = useForm();
const extend = (): Promise<void> =>
  send(async () => {
    const params = {
      path: { community: progress.poll.community, poll: progress.poll.id },
      header: { 'If-Match': progress.version },
    };
    await read(
      api.POST('/api/v1/communities/{community}/polls/{poll}/extend', { params, body: { until: until.value } }),
    );
    tell(T.extended);
    emit('done');
  });
</script>

<template>
  <DialogFrame :heading="say(T.extend)" :icon="CalendarPlus" @close="$emit('close')">
    <form @submit.prevent="extend">
      <p v-if="end && latest">{{ say(describeEnds(deadline(end), deadline(latest))) }}</p>
      <TimeField v-model="until" ends :label="say(T.newEnd)" :wrong="wrong['until']" />
      <p class="note warn"><AppIcon :icon="TriangleAlert" />{{ say(T.extendNote) }}</p>
      <FormProblem :problem="problem" />
      <div class="actions">
        <button type="submit" class="button main" :disabled="sending || !isLater">{{ say(T.extend) }}</button>
        <button type="button" class="button" @click="$emit('close')">{{ say(W.cancel) }}</button>
      </div>
    </form>
  </DialogFrame>
</template>
