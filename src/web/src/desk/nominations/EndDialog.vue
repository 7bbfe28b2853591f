<script setup lang="ts">
/** Asks for confirmation before restarting a nomination's review or recording its withdrawal. */
import { computed } from 'vue';
import { said } from '../../audit/said.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import { api, read } from '../client.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import { W } from '../words.ts';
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
const emit = defineEmits<{ close: []; done: []; stale: [] }>();
const { sending, problem, send } = useForm();
const actionLabel = computed(() => T[act]);

const end = (): Promise<void> =>
  send(async () => {
    const params = { path, header: { 'If-Match': version } };
    if (act === 'reopen')
      await read(api.POST('/api/v1/communities/{community}/polls/{poll}/nominations/{nomination}/reopen', { params }));
    else
      await read(
        api.POST('/api/v1/communities/{community}/polls/{poll}/nominations/{nomination}/withdraw', { params }),
      );
    emit('done');
  });
</script>

<template>
  <DialogFrame :heading="say(said(`${actionLabel.zh}：${name}`, `${actionLabel.en}: ${name}`))" @close="$emit('close')">
    <p>{{ say(act === 'reopen' ? T.reopenMeans : T.withdrawMeans) }}</p>
    <p v-if="state === 'candidates_published'" class="panel warn">{{ say(T.reopenList) }}</p>
    <p v-if="act === 'withdraw' && ['roll_published', 'nominating'].includes(state)" class="panel warn">{{
      say(T.withdrawErases)
    }}</p>
    <p v-if="act === 'withdraw' && (state === 'announced' || state === 'open')" class="panel warn">{{
      say(T.withdrawBallot)
    }}</p>
    <ChangeProblem :problem="problem" @stale="$emit('stale')" />
    <div class="actions">
      <button
        type="button"
        class="button"
        :class="act === 'reopen' ? 'main' : 'danger'"
        :disabled="sending"
        @click="end"
        >{{
          say(actionLabel)
        }}</button
      >
      <button type="button" class="button" @click="$emit('close')">{{ say(W.cancel) }}</button>
    </div>
  </DialogFrame>
</template>
