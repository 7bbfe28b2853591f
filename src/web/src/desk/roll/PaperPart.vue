<script setup lang="ts">
/** The paper ballots of a voter, for tellers of the poll. */
import { computed, ref } from 'vue';
import type { Schema } from '../../base/asked.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import { said } from '../../audit/said.ts';
import { api, read } from '../client.ts';
import { tell } from '../told.ts';
import { F, PAPERS } from './words.ts';

const { community, poll, number, papers } = defineProps<{
  community: string;
  poll: string;
  number: number;
  papers: readonly Schema<'PaperListed'>[];
}>();
const emit = defineEmits<{ changed: [] }>();
const path = { community, poll };

const T = {
  replace: said('选票丢了或没寄到，补发一张', 'Lost or not arrived: give another'),
  replaceWarning: said(
    '补发以后，原来那张再交回来也作废。请先向业主核实。',
    'The earlier one will be void if it comes back. Ask the owner first.',
  ),
  replaced: said('已经补发，这一张交回来也作废', 'Replaced: void if it comes back'),
  confirmReplace: said('确定补发', 'Give another'),
};
const isOutstanding = ({ state }: Schema<'PaperListed'>): boolean => state === 'issued' || state === 'handed_over';
/** Only the newest paper counts, which is the last one. */
const isReplaced = (paper: Schema<'PaperListed'>): boolean =>
  isOutstanding(paper) && paper !== papers[papers.length - 1];
const mayReplace = computed(() => papers.slice(-1).some(isOutstanding));
const isReplacing = ref(false);

const { sending, problem, key, send } = useForm();
const issue = (): Promise<void> =>
  send(async () => {
    const body = { voters: [{ number }], handed: true, boxes: true, again: papers.length > 0 };
    const issued = await read(
      api.POST('/api/v1/communities/{community}/polls/{poll}/papers/issue', {
        params: { path, header: key(body) },
        body,
      }),
    );
    const serial = issued.papers[0]?.serial ?? '';
    isReplacing.value = false;
    tell(
      said(
        `请把编号 ${serial} 的信封和选票交给或寄给业主`,
        `Give or post the owner the envelope ${serial} and a ballot`,
      ),
    );
    emit('changed');
  });
const handOver = ({ serial }: Schema<'PaperListed'>): Promise<void> =>
  send(async () => {
    await read(
      api.POST('/api/v1/communities/{community}/polls/{poll}/papers/hand-over', {
        params: { path, header: key(serial) },
        body: { serial },
      }),
    );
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
      {{ say(isReplaced(own) ? T.replaced : (PAPERS[own.state] ?? F.paper)) }}
      <small>{{ say(F.serial) }} {{ own.serial }}</small>
      <button
        v-if="own.state === 'issued' && !isReplaced(own)"
        type="button"
        class="small-button"
        :disabled="sending"
        @click="handOver(own)"
        >{{
          say(F.handOver)
        }}</button
      >
    </li>
  </ul>
  <template v-if="mayReplace">
    <p v-if="isReplacing" class="panel warn" role="alert">{{ say(T.replaceWarning) }}</p>
    <button v-if="isReplacing" type="button" class="button main" :disabled="sending" @click="issue">{{
      say(T.confirmReplace)
    }}</button>
    <button v-else type="button" class="button" @click="isReplacing = true">{{ say(T.replace) }}</button>
  </template>
</template>
