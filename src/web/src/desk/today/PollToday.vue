<script setup lang="ts">
/** The Today screen for a community with a single poll: its timeline, next step, figures, tasks and calendar. */
import { computed } from 'vue';
import { ask, type Schema } from '../../base/asked.ts';
import { people } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { serviceNow } from '../../base/service.ts';
import { summarizeResult } from '../../public/result/current.ts';
import { linkTo } from '../link.ts';
import { useRepeat } from '../repeat.ts';
import { readResult } from '../result/result.ts';
import { mayOpen } from '../road/access.ts';
import { dayAt, listDates } from '../road/dates.ts';
import NextCard from '../road/NextCard.vue';
import { isCounted, readProgress } from '../road/progress.ts';
import RoadStrip from '../road/RoadStrip.vue';
import { rankStairs, subtract } from '../voting/gap.ts';
import { readTurnout } from '../voting/stairs.ts';
import { nameStair } from '../words.ts';
import { isDue, loadWork, rolesIn } from '../work.ts';
import MonthCard from './MonthCard.vue';
import StateCard from './StateCard.vue';
import TaskCard from './TaskCard.vue';
import { listTasks } from './tasks.ts';
import { describePriorityStairwells, T } from './words.ts';

const { estate, poll } = defineProps<{ estate: Schema<'CommunityWork'>; poll: Schema<'PollWork'> }>();
const pollQuery = ask(async () => {
  const progress = await readProgress(estate.community, poll.poll);
  const { voting, state } = progress.road;
  const stairs = voting && mayOpen('turnout', rolesIn(estate)) ? await readTurnout(estate.community, poll.poll) : [];
  return { progress, stairs, counted: isCounted(state) ? await readResult(poll.poll) : undefined };
});
const refresh = (): Promise<unknown> => Promise.all([pollQuery.again(), loadWork()]);
// The count advances on other people's computers, and the service finishes it by itself.
useRepeat(() => poll.state === 'closed', refresh);

const tasks = computed(() => listTasks(estate));
const nextTask = computed(() => tasks.value.find(({ task }) => isDue(task)));

const MAX_STAIRWELLS = 6;
/** The stairwells to visit first while turnout is below two thirds. */
const priorityStairwells = computed(() => {
  const voting = pollQuery.value?.progress.road.voting;
  const gap = voting && subtract(voting.needed, voting.took_part);
  if (!gap || gap.people + gap.area === 0 || (nextTask.value && nextTask.value.task.kind !== 'remind_voters'))
    return [];

  const { ranked, enough } = rankStairs(pollQuery.value?.stairs ?? [], gap);
  return ranked.filter(({ open }) => open.people > 0).slice(0, Math.min(enough || MAX_STAIRWELLS, MAX_STAIRWELLS));
});
const outstandingVoters = computed(() => priorityStairwells.value.reduce((sum, { open }) => sum + open.people, 0));

const verdict = computed(() => {
  const counted = pollQuery.value?.counted;
  return counted && summarizeResult(counted.result, counted.lot);
});
</script>

<template>
  <AskedPart v-slot="{ value: { progress, counted } }" :asked="pollQuery">
    <div class="card road-card minor"><RoadStrip :progress="progress" brief /></div>
    <div class="grid dashboard">
      <NextCard :progress="progress" :line="nextTask" @done="refresh">
        <p v-if="priorityStairwells.length > 0">{{
          say(describePriorityStairwells(priorityStairwells.length, outstandingVoters))
        }}</p>
        <p v-if="verdict"><b>{{ say(verdict.headline) }}</b></p>
        <template #beside>
          <table v-if="priorityStairwells.length > 0" class="first-stairs minor">
            <thead
              ><tr
                ><th scope="col">{{ say(T.goHere) }}</th><th scope="col">{{ say(T.notVoted) }}</th></tr
              ></thead
            >
            <tbody>
              <tr v-for="stair in priorityStairwells" :key="nameStair(stair).zh"
                ><th scope="row">{{ say(nameStair(stair)) }}</th><td>{{ say(people(stair.open.people)) }}</td></tr
              >
            </tbody>
          </table>
        </template>
      </NextCard>
      <StateCard :progress="progress" :turnout="progress.road.voting ?? counted?.result.certified.participation" />
      <TaskCard :estate="estate" :tasks="tasks.filter((line) => line !== nextTask)" :poll="poll.poll" />
      <MonthCard
        :dates="
          listDates(
            progress.poll,
            progress.road,
            tasks.map(({ task }) => task),
            estate.group_until,
          )
        "
        :today="dayAt(serviceNow())"
        :to="linkTo('', estate.community, poll.poll)"
      />
    </div>
  </AskedPart>
</template>
