<script setup lang="ts">
/** Dismisses an unverified form, with a reason that its sender can read. */
import { ref } from 'vue';
import TextField from '../../base/parts/TextField.vue';
import { t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import FormDialog from '../parts/FormDialog.vue';
import { labelled } from '../words.ts';
import ChangeProblem from './ChangeProblem.vue';
import type { OpenNomination } from './nominations.ts';
import { TEXTS } from './words.ts';

const { path, version } = defineProps<OpenNomination>();

const reason = ref<string>('');

async function dismiss(): Promise<void> {
  await api.POST('/api/v1/communities/{community}/polls/{poll}/nominations/{nomination}/dismiss', {
    params: { path, header: { 'If-Match': version } },
    body: { reason: reason.value.trim() },
  });
}
</script>

<template>
  <FormDialog
    v-slot="{ wrong, problem }"
    :heading="t(labelled(TEXTS.dismiss, nominee.form.name))"
    :hint="t(TEXTS.dismissWhen)"
    :submit="dismiss"
    :button="t(TEXTS.dismiss)"
    danger
    custom-problem
  >
    <TextField v-model="reason" :label="t(TEXTS.dismissReason)" :hint="t(TEXTS.dismissHint)" :wrong="wrong['reason']" />
    <ChangeProblem :problem="problem" @stale="reload" />
  </FormDialog>
</template>
