<script setup lang="ts">
/** Lets a teller view, issue and replace a voter's paper ballots. */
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
  replace: said('选票丢了或没寄到，补发一张', 'Replace a lost ballot'),
  replaceWarning: said(
    '补发以后，原来那张再交回来也作废。请先向业主核实。',
    'The previous ballot will be void if it is returned. Check with the owner first.',
  ),
  disowned: said('业主说不是本人投的，补发一张', 'Replace a ballot that the owner did not cast'),
  disownedWarning: said(
    '请先看业主的证件。这一户“不是本人投的票”的异议已经答复为成立，新的一张才算数。只能换一次，要在截止以前由另一位计票人收回。',
    'Check the owner’s ID first. The new ballot counts only if their “I did not vote” objection has been upheld. This works once, and another teller must receive it before voting ends.',
  ),
  replaced: said('已经补发，这一张交回来也作废', 'Replaced (void if returned)'),
  confirmReplace: said('确定补发', 'Replace the ballot'),
};

const isOutstanding = ({ state }: Schema<'PaperListed'>): boolean => state === 'issued' || state === 'handed_over';
/** Only the most recently issued ballot counts. It is the last one in the list. */
const isReplaced = (paper: Schema<'PaperListed'>): boolean =>
  isOutstanding(paper) && paper !== papers[papers.length - 1];
const hasVoted = computed(() => papers.some(({ state }) => state === 'valid'));
const mayReplace = computed(() => hasVoted.value || papers.slice(-1).some(isOutstanding));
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
        `Give or mail envelope ${serial} and a ballot to the owner`,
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
    <li v-for="paper in papers" :key="paper.serial">
      {{ say(isReplaced(paper) ? T.replaced : (PAPERS[paper.state] ?? F.paper)) }}
      <small>{{ say(F.serial) }} {{ paper.serial }}</small>
      <button
        v-if="paper.state === 'issued' && !isReplaced(paper)"
        type="button"
        class="small-button"
        :disabled="sending"
        @click="handOver(paper)"
        >{{
          say(F.handOver)
        }}</button
      >
    </li>
  </ul>
  <template v-if="mayReplace">
    <p v-if="isReplacing" class="panel warn" role="alert">{{ say(hasVoted ? T.disownedWarning : T.replaceWarning) }}</p>
    <button v-if="isReplacing" type="button" class="button main" :disabled="sending" @click="issue">{{
      say(T.confirmReplace)
    }}</button>
    <button v-else type="button" class="button" @click="isReplacing = true">{{
      say(hasVoted ? T.disowned : T.replace)
    }}</button>
  </template>
</template>
