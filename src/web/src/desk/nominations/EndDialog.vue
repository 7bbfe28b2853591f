<script setup lang="ts">
/** Asks for confirmation before restarting a nomination's review or recording its withdrawal. */
import { t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import FormDialog from '../parts/FormDialog.vue';
import { labelled } from '../words.ts';
import ChangeProblem from './ChangeProblem.vue';
import { isStrikePeriod, type OpenNomination } from './nominations.ts';
import { sendReopening } from './requests.ts';
import { TEXTS } from './words.ts';

const { path, version, act } = defineProps<OpenNomination & { act: 'reopen' | 'withdraw' }>();

async function confirm(): Promise<void> {
  const params = { path, header: { 'If-Match': version } };
  if (act === 'reopen') await sendReopening(path, version);
  else await api.POST('/api/v1/communities/{community}/polls/{poll}/nominations/{nomination}/withdraw', { params });
}
</script>

<template>
  <FormDialog
    v-slot="{ problem }"
    :heading="t(labelled(TEXTS[act], nominee.form.name))"
    :submit="confirm"
    :button="t(TEXTS[act])"
    :danger="act === 'withdraw'"
    custom-problem
  >
    <p>{{ t(act === 'reopen' ? TEXTS.reopenMeans : TEXTS.withdrawMeans) }}</p>
    <p v-if="poll.state === 'candidates_published'" class="panel warn">{{ t(TEXTS.reopenList) }}</p>
    <p v-if="act === 'withdraw' && ['roll_published', 'nominating'].includes(poll.state)" class="panel warn">
      {{ t(TEXTS.withdrawErases) }}
    </p>
    <p v-if="act === 'withdraw' && isStrikePeriod(poll)" class="panel warn">{{ t(TEXTS.withdrawBallot) }}</p>
    <ChangeProblem :problem="problem" @stale="reload" />
  </FormDialog>
</template>
