<script setup lang="ts">
/** Asks for confirmation before restarting a nomination's review or recording its withdrawal. */
import { computed } from 'vue';
import { bilingual, t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import FormDialog from '../parts/FormDialog.vue';
import ChangeProblem from './ChangeProblem.vue';
import { sendReopening, type NominationPath } from './requests.ts';
import { TEXTS } from './words.ts';

const { path, version, act, state, name } = defineProps<{
  path: NominationPath;
  version: string;
  act: 'reopen' | 'withdraw';
  /** The state of the poll. */
  state: string;
  /** The nominee's name. */
  name: string;
}>();
defineEmits<{ close: []; done: []; stale: [] }>();
const actionLabel = computed(() => TEXTS[act]);

async function confirm(): Promise<void> {
  const params = { path, header: { 'If-Match': version } };
  if (act === 'reopen') await sendReopening(path, version);
  else await api.POST('/api/v1/communities/{community}/polls/{poll}/nominations/{nomination}/withdraw', { params });
}
</script>

<template>
  <FormDialog
    v-slot="{ problem }"
    :heading="t(bilingual(`${actionLabel.zh}：${name}`, `${actionLabel.en}: ${name}`))"
    :submit="confirm"
    :button="t(actionLabel)"
    :danger="act === 'withdraw'"
    custom-problem
    @done="$emit('done')"
    @close="$emit('close')"
  >
    <p>{{ t(act === 'reopen' ? TEXTS.reopenMeans : TEXTS.withdrawMeans) }}</p>
    <p v-if="state === 'candidates_published'" class="panel warn">{{ t(TEXTS.reopenList) }}</p>
    <p v-if="act === 'withdraw' && ['roll_published', 'nominating'].includes(state)" class="panel warn">
      {{ t(TEXTS.withdrawErases) }}
    </p>
    <p v-if="act === 'withdraw' && (state === 'announced' || state === 'open')" class="panel warn">
      {{ t(TEXTS.withdrawBallot) }}
    </p>
    <ChangeProblem :problem="problem" @stale="$emit('stale')" />
  </FormDialog>
</template>
