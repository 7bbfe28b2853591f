<script setup lang="ts">
/** 投票情况: what is missing in people and area, where to go tonight, reminders, and the extension. */
import { computed, ref } from 'vue';
import { ask, type Schema } from '../../base/asked.ts';
import { area, deadline, moment, people } from '../../base/figures.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import { api, read, readVersion } from '../client.ts';
import { linkTo } from '../link.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import TimeField from '../parts/TimeField.vue';
import UnderwayPart from '../road/UnderwayPart.vue';
import { tell } from '../told.ts';
import { labelled, listed, nameStair } from '../words.ts';
import { loadWork, rolesIn, usePlace } from '../work.ts';
import { rankStairs, subtract } from './gap.ts';
import { readTurnout } from './stairs.ts';
import { enoughStairs, requestedReminders, stillMissing, T } from './words.ts';

const { community, poll } = defineProps<{ community: string; poll: string }>();
const params = { path: { community, poll } };
const asked = ask(async () => {
  const [{ value: own, version }, { voting }, stairs, reminders] = await Promise.all([
    readVersion(api.GET('/api/v1/communities/{community}/polls/{poll}', { params })),
    read(api.GET('/api/v1/communities/{community}/polls/{poll}/road', { params })),
    readTurnout(community, poll),
    read(api.GET('/api/v1/communities/{community}/polls/{poll}/reminders', { params })),
  ]);
  const gap = voting ? subtract(voting.needed, voting.took_part) : { people: 0, area: 0 };
  const missing = [...(gap.people > 0 ? [people(gap.people)] : []), ...(gap.area > 0 ? [area(gap.area)] : [])];
  const ends = own.periods.find(({ period }) => period === 'vote_window')?.ends;
  return { version, voting, missing, ends, reminders, isOpen: own.state === 'open', ...rankStairs(stairs, gap) };
});
const place = usePlace();
const leads = computed(() => rolesIn(place.community.value).includes('chair'));

/** The new end, while its dialog is open. */
const until = ref<string>();
const { sending, problem, wrong, send } = useForm();
const extend = (version: string, end: string): Promise<void> =>
  send(async () => {
    await read(api.POST('/api/v1/communities/{community}/polls/{poll}/extend', { params: { ...params, header: { 'If-Match': version } }, body: { until: end } }));
    until.value = undefined;
    tell(T.extended);
    await Promise.all([asked.again(), loadWork()]);
  });

type Stair = Schema<'NewStairReminder'>;
/** The stair to be reminded, while its dialog is open. */
const toRemind = ref<Stair>();
function lastReminder({ building, stair }: Stair): string {
  const last = asked.value?.reminders.stairs.filter((own) => own.building === building && own.stair === stair).pop();
  return last ? say(moment(last.at)) : '';
}
function closeDialog(): void {
  [until.value, toRemind.value, problem.value] = [undefined, undefined, undefined];
}
const remind = ({ building, stair }: Stair): Promise<void> =>
  send(async () => {
    await api.POST('/api/v1/communities/{community}/polls/{poll}/reminders', { params, body: { building, stair } });
    closeDialog();
    tell(T.reminded);
    await asked.again();
  });
</script>

<template>
  <h1>{{ say(T.turnout) }}</h1>
  <AskedPart v-slot="{ value: { version, voting, missing, ends, isOpen, reminders, ranked, enough } }" :asked="asked">
    <p v-if="ranked.length === 0" class="panel">{{ say(T.when) }}</p>
    <template v-else>
      <h2 v-if="voting">{{ say(missing.length > 0 ? stillMissing(listed(missing)) : T.reached) }}</h2>
      <p v-if="ends">{{ say(T.ends) }}{{ say(deadline(ends)) }}</p>
      <UnderwayPart :voting="voting" />
      <p class="actions">
        <button type="button" class="button" @click="asked.again()">{{ say(T.refresh) }}</button>
        <button v-if="leads && isOpen" type="button" class="button" @click="until = ends ?? ''">{{ say(T.extend) }}</button>
        <RouterLink v-if="leads" :to="linkTo('messages', community)">{{ say(T.messages) }}</RouterLink>
      </p>
      <h2>{{ say(T.byStair) }}</h2>
      <p>{{ enough > 0 ? say(enoughStairs(enough)) : '' }} {{ say(T.onlyStairs) }} {{ reminders.requested > 0 ? say(requestedReminders(reminders.requested)) : '' }}</p>
      <div class="scroll" tabindex="0" role="region" :aria-label="say(T.byStair)">
        <table class="list">
          <thead>
            <tr>
              <th scope="col">{{ say(T.stair) }}</th>
              <th scope="col" class="number">{{ say(T.openPeople) }}</th>
              <th scope="col" class="number">{{ say(T.openArea) }}</th>
              <th scope="col" class="number minor">{{ say(T.voted) }}</th>
              <th scope="col" class="number minor">{{ say(T.handed) }}</th>
              <th scope="col">{{ say(T.reminder) }}</th>
            </tr>
          </thead>
          <tbody>
            <tr v-for="(stair, index) in ranked" :key="nameStair(stair).zh">
              <th scope="row">{{ say(nameStair(stair)) }} <span v-if="index < enough" class="badge">{{ say(T.first) }}</span></th>
              <td class="number">{{ stair.open.people }}</td>
              <td class="number">{{ say(area(stair.open.area)) }}</td>
              <td class="number minor">{{ stair.turnout.took_part.people }} / {{ stair.turnout.entitled.people }}</td>
              <td class="number minor">{{ stair.handed_over }}</td>
              <td>
                <button v-if="leads && isOpen && stair.open.people > 0" type="button" class="small-button" @click="toRemind = stair">{{ say(T.remind) }}</button>
                {{ lastReminder(stair) }}
              </td>
            </tr>
          </tbody>
        </table>
      </div>
    </template>
    <DialogFrame v-if="until !== undefined" :heading="say(T.extend)" @close="closeDialog">
      <form @submit.prevent="extend(version, until)">
        <p class="panel warn">{{ say(T.extendNote) }}</p>
        <TimeField v-model="until" ends :label="say(T.newEnd)" :wrong="wrong['until']" />
        <FormProblem :problem="problem" />
        <button type="submit" class="button main" :disabled="sending">{{ say(T.extend) }}</button>
      </form>
    </DialogFrame>
    <DialogFrame v-if="toRemind" :heading="say(labelled(T.remind, nameStair(toRemind)))" @close="closeDialog">
      <p>{{ say(T.remindNote) }}</p>
      <FormProblem :problem="problem" />
      <button type="button" class="button main" :disabled="sending" @click="remind(toRemind)">{{ say(T.remindNow) }}</button>
    </DialogFrame>
  </AskedPart>
</template>
