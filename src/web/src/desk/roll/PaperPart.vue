<script setup lang="ts">
/** The paper ballots of a voter, for tellers of the poll. */
import type { Schema } from '../../base/asked.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import { said } from '../../audit/said.ts';
import { api, read } from '../client.ts';
import { tell } from '../told.ts';
import { F, PAPERS } from './words.ts';

const { community, poll, number, papers } = defineProps<{ community: string; poll: string; number: number; papers: readonly Schema<'PaperListed'>[] }>();
const emit = defineEmits<{ changed: [] }>();
const path = { community, poll };

const { sending, problem, key, send } = useForm();
const issue = (): Promise<void> =>
  send(async () => {
    const body = { voters: [{ number }], handed: true, boxes: true };
    const issued = await read(api.POST('/api/v1/communities/{community}/polls/{poll}/papers/issue', { params: { path, header: key(body) }, body }));
    const serial = issued.papers[0]?.serial ?? '';
    tell(said(`请把编号 ${serial} 的信封和选票交给或寄给业主`, `Give or post the owner the envelope ${serial} and a ballot`));
    emit('changed');
  });
const handOver = ({ serial }: Schema<'PaperListed'>): Promise<void> =>
  send(async () => {
    await read(api.POST('/api/v1/communities/{community}/polls/{poll}/papers/hand-over', { params: { path, header: key(serial) }, body: { serial } }));
    emit('changed');
  });
</script>

<template>
  <h3>{{ say(F.paper) }}</h3>
  <FormProblem :problem="problem" />
  <template v-if="papers.length === 0">
    <p>{{ say(F.noPaper) }}</p>
    <button type="button" class="button main" :disabled="sending" @click="issue">{{ say(F.issue) }}</button>
  </template>
  <ul v-else class="lines">
    <li v-for="own in papers" :key="own.serial">
      {{ say(PAPERS[own.state] ?? F.paper) }} <small>{{ say(F.serial) }} {{ own.serial }}</small>
      <button v-if="own.state === 'issued'" type="button" class="small-button" :disabled="sending" @click="handOver(own)">{{ say(F.handOver) }}</button>
    </li>
  </ul>
</template>
