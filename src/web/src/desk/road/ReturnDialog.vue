<script setup lang="ts">
/** Goes back to an earlier state, or cancels the poll: each with a reason that is published. */
import { computed, ref } from 'vue';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import { api, read } from '../client.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import { STATES, W } from '../words.ts';
import { T } from './words.ts';

type Earlier = 'draft' | 'roll_published' | 'nominating';

const { community, poll, version, earlier } = defineProps<{
  community: string;
  poll: string;
  version: string;
  /** The states to which it can return; none to cancel it. */
  earlier: readonly Earlier[];
  answersPetition: boolean;
}>();
const emit = defineEmits<{ close: []; done: [] }>();
const to = ref<Earlier | ''>(earlier.length === 1 ? (earlier[0] ?? '') : '');
const reason = ref('');
const { sending, problem, wrong, send } = useForm();
const cancels = computed(() => earlier.length === 0);
const choices = computed(() => earlier.map((value) => ({ value, name: say(STATES[value]) })));

const change = (): Promise<void> =>
  send(async () => {
    const params = { path: { community, poll }, header: { 'If-Match': version } };
    if (cancels.value)
      await read(
        api.POST('/api/v1/communities/{community}/polls/{poll}/cancel', { params, body: { reason: reason.value } }),
      );
    else if (to.value)
      await read(
        api.POST('/api/v1/communities/{community}/polls/{poll}/go-back', {
          params,
          body: { to: to.value, reason: reason.value },
        }),
      );
    emit('done');
  });
</script>

<template>
  <DialogFrame :heading="say(cancels ? T.cancel : T.back)" @close="$emit('close')">
    <form @submit.prevent="change">
      <FormProblem :problem="problem" />
      <p v-if="cancels" class="panel warn">{{ say(T.cancelNote) }}</p>
      <ChoiceField v-else v-model="to" :label="say(T.backTo)" :choices="choices" />
      <p v-if="cancels && answersPetition">{{ say(T.cancelPetitionNote) }}</p>
      <TextField
        v-model="reason"
        :label="say(cancels ? T.cancelWhy : T.backWhy)"
        :lines="3"
        :most="1000"
        :wrong="wrong['reason'] ?? ''"
      />
      <div class="actions">
        <button type="submit" class="button danger" :disabled="sending">{{ say(cancels ? T.cancel : T.back) }}</button>
        <button type="button" class="button" @click="$emit('close')">{{ say(W.back) }}</button>
      </div>
    </form>
  </DialogFrame>
</template>
