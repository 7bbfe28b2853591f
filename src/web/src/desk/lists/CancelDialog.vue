<script setup lang="ts">
/** Cancels a published list, with a reason that everybody can read. */
import { ref } from 'vue';
import type { Form } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import TextField from '../../base/parts/TextField.vue';
import { api } from '../client.ts';
import FormDialog from '../parts/FormDialog.vue';
import { W } from '../words.ts';
import type { ListPath } from './list.ts';
import { T } from './words.ts';

const { path } = defineProps<{ path: ListPath; isOpenVote: boolean }>();
defineEmits<{ close: []; done: [] }>();
const reason = ref('');

async function cancel(key: Form['key']): Promise<void> {
  const body = { reason: reason.value.trim() };
  await api.POST('/api/v1/communities/{community}/lists/{list}/cancel', {
    params: { path },
    headers: key(body),
    body,
  });
}
</script>

<template>
  <FormDialog
    v-slot="{ wrong }"
    :heading="say(T.cancelList)"
    :submit="cancel"
    :button="say(T.cancelList)"
    :close-label="say(W.back)"
    danger
    problem-below
    @done="$emit('done')"
    @close="$emit('close')"
  >
    <p class="panel warn">{{ say(T.cancelNote) }} {{ isOpenVote ? say(T.cancelVoteNote) : '' }}</p>
    <TextField v-model="reason" :label="say(T.cancelReason)" :wrong="wrong['reason']" />
  </FormDialog>
</template>
