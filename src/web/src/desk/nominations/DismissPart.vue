<script setup lang="ts">
/** Dismisses an unverified form, with a reason that its sender can read. */
import { ref } from 'vue';
import { useForm } from '../../base/form.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import TextField from '../../base/parts/TextField.vue';
import { bilingual, t } from '../../i18n/index.ts';
import { api, read } from '../client.ts';
import { loadWork } from '../work.ts';
import ChangeProblem from './ChangeProblem.vue';
import type { NominationPath } from './requests.ts';

const { path, version } = defineProps<{ path: NominationPath; version: string }>();
const emit = defineEmits<{ done: [] }>();

const TEXTS = {
  title: bilingual('不是本人交的，或者填错了', 'The form is false or has a mistake'),
  reason: bilingual('退回的原因', 'Reason for dismissing it'),
  hint: bilingual(
    '交表的人能看到。他不一定是业主，请不要写名册上有谁、没有谁。',
    'The sender will read this and may be a stranger, so do not say who is or is not on the roll.',
  ),
  dismiss: bilingual('退回报名表', 'Dismiss the form'),
};

const reason = ref<string>('');
const { sending, problem, wrong, send } = useForm();

async function dismiss(): Promise<void> {
  await read(
    api.POST('/api/v1/communities/{community}/polls/{poll}/nominations/{nomination}/dismiss', {
      params: { path, header: { 'If-Match': version } },
      body: { reason: reason.value.trim() },
    }),
  );

  emit('done');
  await loadWork();
}
</script>

<template>
  <FoldPart :title="t(TEXTS.title)">
    <form @submit.prevent="send(dismiss)">
      <TextField v-model="reason" :label="t(TEXTS.reason)" :hint="t(TEXTS.hint)" :wrong="wrong['reason']" />
      <ChangeProblem :problem="problem" @stale="$emit('done')" />
      <button type="submit" class="button danger" :disabled="sending">{{ t(TEXTS.dismiss) }}</button>
    </form>
  </FoldPart>
</template>
