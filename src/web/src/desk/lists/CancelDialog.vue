<script setup lang="ts">
/** Cancels a published list, with a reason that everybody can read. */
import { ref } from 'vue';
import type { Form } from '../../base/form.ts';
import TextField from '../../base/parts/TextField.vue';
import { t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import FormDialog from '../parts/FormDialog.vue';
import { DESK_TEXTS } from '../words.ts';
import type { ListPath } from './list.ts';
import { TEXTS } from './words.ts';

const { path } = defineProps<{ path: ListPath; isOpenVote: boolean }>();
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
    :heading="t(TEXTS.cancelList)"
    :submit="cancel"
    :close-label="t(DESK_TEXTS.back)"
    danger
    problem-below
  >
    <p class="panel warn">{{ t(TEXTS.cancelNote) }} {{ isOpenVote ? t(TEXTS.cancelVoteNote) : '' }}</p>
    <TextField v-model="reason" :label="t(TEXTS.cancelReason)" :wrong="wrong['reason']" />
  </FormDialog>
</template>
