<script setup lang="ts">
/** Issues and prints paper ballots by stairwell, and reprints damaged ones. */
import { shallowRef } from 'vue';
import { ask, asRefused, type Schema } from '../../base/asked.ts';
import { room } from '../../base/figures.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import { api, read } from '../client.ts';
import { countPaperSlips } from '../opening/steps.ts';
import type { ListQuery } from '../pages.ts';
import ListFrame from '../parts/ListFrame.vue';
import SheetView from '../parts/SheetView.vue';
import TestPage from '../parts/TestPage.vue';
import { readSlips } from '../voting/stairs.ts';
import { nameStair } from '../words.ts';
import { loadWork } from '../work.ts';
import BalancePart from './BalancePart.vue';
import { usePapers } from './papers.ts';
import { STATES, T } from './words.ts';

const { community, poll } = defineProps<{ community: string; poll: string }>();
const { params, asked, isTeller } = usePapers(community, poll);
const stairs = ask(async () => {
  const slips = await readSlips(community, poll);
  if (slips.length === 0) return [];

  // A flat whose owner is unknown gets no ballot, so it must not add a serial to the stock.
  const { doors } = await read(api.GET('/api/v1/communities/{community}/polls/{poll}/doors', { params }));
  const unknown = doors.filter((door) => door.is_owner_unknown);
  return slips.map((stair) => {
    const skipped = unknown.filter((door) => door.building === stair.building && door.stair === stair.stair);
    return { ...stair, voters: countPaperSlips(stair) + stair.sent + stair.not_sent + stair.without - skipped.length };
  });
});
const sheet = shallowRef<string>();
const { sending, problem, send } = useForm();

/** The maximum number of serials that the service creates per request. */
const MAX_BATCH_SIZE = 500;
const SPARE_COUNT = 20;

async function addStock(count: number): Promise<void> {
  for (let remaining = count; remaining > 0; remaining -= MAX_BATCH_SIZE) {
    await read(
      api.POST('/api/v1/communities/{community}/polls/{poll}/papers', {
        params,
        body: { count: Math.min(remaining, MAX_BATCH_SIZE) },
      }),
    );
  }
  await asked.again();
}

/** Returns false if the stock is too small. */
async function issue(body: Schema<'NewIssue'>): Promise<boolean> {
  try {
    await read(api.POST('/api/v1/communities/{community}/polls/{poll}/papers/issue', { params, body }));
  } catch (reason) {
    const { code } = asRefused(reason);
    if (code === 'papers_out') return false;
    if (code !== 'papers_complete') throw reason;
  }
  return true;
}

async function showBallots(body: Schema<'VotersAsked'>): Promise<void> {
  sheet.value = await read(
    api.POST('/api/v1/communities/{community}/polls/{poll}/papers/forms', { params, body, parseAs: 'text' }),
  );
  await Promise.all([asked.again(), loadWork()]);
}

const printStair = ({ building, stair, voters }: Schema<'SlipsOfStair'> & { voters: number }): Promise<void> =>
  send(async () => {
    // Another teller may use the new stock first.
    while (!(await issue({ building, stair, boxes: true })))
      await addStock(Math.max(1, voters - (asked.value?.papers.balance.unused ?? 0)));
    await showBallots({ building, stair });
  });

const loadPage = ({ q, cursor }: ListQuery) =>
  read(
    api.GET('/api/v1/communities/{community}/polls/{poll}/papers/list', {
      params: { ...params, query: { ...(q && { q }), ...(cursor && { cursor }), count: true } },
    }),
  );
</script>

<template>
  <h1 class="unseen">{{ say(T.print) }}</h1>
  <p v-if="!isTeller" class="empty">{{ say(T.forTellers) }}</p>
  <AskedPart v-else v-slot="{ value: { details, papers } }" :asked="asked">
    <FormProblem :problem="problem" />
    <AskedPart v-slot="{ value }" :asked="stairs">
      <p v-if="value.length === 0 || !['announced', 'open'].includes(details.state)" class="empty">{{
        say(T.printWhen)
      }}</p>
      <section v-else class="card">
        <p>{{ say(T.printHow) }}</p>
        <TestPage :poll="poll" />
        <table class="list">
          <thead>
            <tr
              ><th scope="col">{{ say(T.stair) }}</th><th scope="col" class="number">{{ say(T.voters) }}</th
              ><td></td></tr
            >
          </thead>
          <tbody>
            <tr v-for="stair in value" :key="nameStair(stair).zh">
              <th scope="row">{{ say(nameStair(stair)) }}</th>
              <td class="number">{{ stair.voters }}</td>
              <td>
                <button
                  type="button"
                  class="small-button"
                  :disabled="sending"
                  :aria-label="`${say(T.printStair)} ${say(nameStair(stair))}`"
                  @click="printStair(stair)"
                  >{{
                    say(T.printStair)
                  }}</button
                >
              </td>
            </tr>
          </tbody>
        </table>
        <p class="actions"
          ><button type="button" class="button" :disabled="sending" @click="send(() => addStock(SPARE_COUNT))">{{
            say(T.spare)
          }}</button></p
        >
      </section>
    </AskedPart>
    <template v-if="papers.balance.printed > 0">
      <BalancePart :balance="papers.balance" />
      <h2>{{ say(T.all) }}</h2>
      <ListFrame
        :key="JSON.stringify(papers.balance)"
        v-slot="{ rows }"
        :page="loadPage"
        :search="say(T.search)"
        :sheet="{ path: `/api/v1/communities/${community}/polls/${poll}/papers/list`, name: say(T.ballots) }"
      >
        <div class="scroll" tabindex="0" role="region" :aria-label="say(T.all)">
          <table class="list">
            <thead>
              <tr
                ><th scope="col">{{ say(T.serial) }}</th><th scope="col">{{ say(T.room) }}</th
                ><th scope="col">{{ say(T.state) }}</th><td></td></tr
              >
            </thead>
            <tbody>
              <tr v-for="{ serial, address, state, number } in rows" :key="serial">
                <th scope="row">{{ serial }}</th>
                <td>{{ address && say(room(address)) }}</td>
                <td>{{ say(STATES[state]) }}</td>
                <td>
                  <button
                    v-if="number && ['issued', 'handed_over'].includes(state)"
                    type="button"
                    class="small-button"
                    :disabled="sending"
                    @click="send(() => showBallots({ number }))"
                    >{{
                      say(T.again)
                    }}</button
                  >
                </td>
              </tr>
            </tbody>
          </table>
        </div>
      </ListFrame>
    </template>
  </AskedPart>
  <SheetView v-if="sheet" :html="sheet" :name="say(T.ballots)" @close="sheet = undefined" />
</template>
