<script setup lang="ts">
/** Asks the chair for confirmation before removing a nominee. After the announcement, they are struck off instead. */
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import FormDialog from '../parts/FormDialog.vue';
import { tell } from '../told.ts';
import { labelled } from '../words.ts';
import ChangeProblem from './ChangeProblem.vue';
import type { OpenNomination } from './nominations.ts';
import { REMOVAL_ACTIONS, TEXTS } from './ruling-words.ts';

const { path, version, cause } = defineProps<OpenNomination & { cause: Schema<'NewNomineeRemoval'>['cause'] }>();

async function remove(): Promise<void> {
  await api.POST('/api/v1/communities/{community}/polls/{poll}/nominations/{nomination}/remove', {
    params: { path, header: { 'If-Match': version } },
    body: { cause },
  });

  tell(TEXTS.removed);
}
</script>

<template>
  <FormDialog
    v-slot="{ problem }"
    :heading="t(labelled(REMOVAL_ACTIONS[cause], nominee.form.name))"
    :submit="remove"
    :button="t(REMOVAL_ACTIONS[cause])"
    danger
    custom-problem
  >
    <p>{{ t(TEXTS.removalEffect) }}</p>
    <p v-if="poll.state === 'candidates_published'" class="panel warn">{{ t(TEXTS.republish) }}</p>
    <ChangeProblem :problem="problem" @stale="reload" />
  </FormDialog>
</template>
