<script setup lang="ts">
/** Asks for confirmation before restarting a nomination's review or recording its withdrawal. */
import { computed } from 'vue';
import { said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import { api, read } from '../client.ts';
import FormDialog from '../parts/FormDialog.vue';
import ChangeProblem from './ChangeProblem.vue';
import type { NominationPath } from './requests.ts';
import { T } from './words.ts';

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
const actionLabel = computed(() => T[act]);

async function confirm(): Promise<void> {
  const params = { path, header: { 'If-Match': version } };
  if (act === 'reopen')
    await read(api.POST('/api/v1/communities/{community}/polls/{poll}/nominations/{nomination}/reopen', { params }));
  else
    await read(api.POST('/api/v1/communities/{community}/polls/{poll}/nominations/{nomination}/withdraw', { params }));
}
</script>

<template>
  <FormDialog
    v-slot="{ problem }"
    :heading="say(said(`${actionLabel.zh}：${name}`, `${actionLabel.en}: ${name}`))"
    :submit="confirm"
    :button="say(actionLabel)"
    :danger="act === 'withdraw'"
    custom-problem
    @done="$emit('done')"
    @close="$emit('close')"
  >
    <p>{{ say(act === 'reopen' ? T.reopenMeans : T.withdrawMeans) }}</p>
    <p v-if="state === 'candidates_published'" class="panel warn">{{ say(T.reopenList) }}</p>
    <p v-if="act === 'withdraw' && ['roll_published', 'nominating'].includes(state)" class="panel warn">{{
      say(T.withdrawErases)
    }}</p>
    <p v-if="act === 'withdraw' && (state === 'announced' || state === 'open')" class="panel warn">{{
      say(T.withdrawBallot)
    }}</p>
    <ChangeProblem :problem="problem" @stale="$emit('stale')" />
  </FormDialog>
</template>
