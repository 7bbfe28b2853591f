<script setup lang="ts">
/** Cancels a published list, with a reason that everybody can read. */
import { ref } from 'vue';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import { api } from '../client.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import { W } from '../words.ts';
import type { ListPath } from './list.ts';
import { T } from './words.ts';

const { path } = defineProps<{ path: ListPath; isOpenVote: boolean }>();
const emit = defineEmits<{ close: []; done: [] }>();
const reason = ref('');
const { sending, problem, wrong, key, send } = useForm();
const cancel = (): Promise<void> =>
  send(async () => {
    const body = { reason: reason.value.trim() };
    await api.POST('/api/v1/communities/{community}/lists/{list}/cancel', {
      params: { path },
      headers: key(body),
      body,
    });
    emit('done');
  });
</script>

<template>
  <DialogFrame :heading="say(T.cancelList)" @close="$emit('close')">
    <form @submit.prevent="cancel">
      <p class="panel warn">{{ say(T.cancelNote) }} {{ isOpenVote ? say(T.cancelVoteNote) : '' }}</p>
      <TextField v-model="reason" :label="say(T.cancelReason)" :wrong="wrong['reason']" />
      <FormProblem :problem="problem" />
      <div class="actions">
        <button type="submit" class="button danger" :disabled="sending">{{ say(T.cancelList) }}</button>
        <button type="button" class="button" @click="$emit('close')">{{ say(W.back) }}</button>
      </div>
    </form>
  </DialogFrame>
</template>
