<script setup lang="ts">
/**
 * The Today screen during an election, or with a single poll: its timeline, next step and figures. The task
 * list covers the whole community, and anything else that is in progress follows below.
 */
import { ChevronRight } from 'lucide';
import { computed, defineAsyncComponent } from 'vue';
import { people } from '../../base/figures.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery, type Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { summarizeResult } from '../../public/result/current.ts';
import { linkTo } from '../link.ts';
import TableHead from '../parts/TableHead.vue';
import { unlessRefused } from '../parts/unless-refused.ts';
import { useRepeat } from '../repeat.ts';
import { readResult } from '../result/result.ts';
import { mayOpen } from '../screens.ts';
import NextCard from '../timeline/NextCard.vue';
import { isCounted, readProgress } from '../timeline/progress.ts';
import TimelineStrip from '../timeline/TimelineStrip.vue';
import { TEXTS as TIMELINE } from '../timeline/words.ts';
import { includeBoxes } from '../voting/estimate.ts';
import { rankStairs, subtract } from '../voting/gap.ts';
import { readTurnout } from '../voting/stairs.ts';
import { nameStair } from '../words.ts';
import { choosePlace, isAboutOnePoll, isDue, loadWork, rolesIn, tasksOf, type Task } from '../work.ts';
import StateCard from './StateCard.vue';
import TaskCard from './TaskCard.vue';
import { listTasks } from './tasks.ts';
import { describePriorityStairwells, TEXTS } from './words.ts';

const RunningCards = defineAsyncComponent(() => import('./RunningCards.vue'));

const { communityWork, poll } = defineProps<{ communityWork: Schema<'CommunityWork'>; poll: Schema<'PollWork'> }>();

// The other screens must continue with the poll that the top bar names here.
if (communityWork.polls.length > 1) choosePlace(communityWork.community, poll.poll);

async function readVisibleStairs(): Promise<Schema<'OfStair'>[]> {
  const request = readTurnout(communityWork.community, poll.poll);
  return (await unlessRefused(request, 'participation_hidden', 'not_serving'))?.stairs ?? [];
}

const pollQuery = useQuery(async () => {
  const progress = await readProgress(communityWork.community, poll.poll);
  const { voting, state } = progress.timeline;
  const showsStairs = voting && mayOpen('turnout', rolesIn(communityWork));
  const stairs = showsStairs ? await readVisibleStairs() : [];
  return { progress, stairs, counted: isCounted(state) ? await readResult(poll.poll) : undefined };
});
const refresh = (): Promise<unknown> => Promise.all([pollQuery.again(), loadWork()]);
// The count advances on other people's computers, and the service finishes it by itself.
useRepeat(() => poll.state === 'closed', refresh);

const tasks = computed(() => listTasks(communityWork));
const nextTask = computed(() => tasks.value.find(({ task }) => isDue(task) && canBeNextStep(task)));

/** Beside other business, the next step is the election's own, or concerns the roll or setup that it relies on. */
function canBeNextStep(task: Task): boolean {
  if (isAboutOnePoll(communityWork)) return true;
  return task.poll ? task.poll === poll.poll : task.area === 'roll' || task.area === 'estate';
}

const otherBusiness = computed(() => {
  const list = tasksOf(communityWork);
  if (!list || isAboutOnePoll(communityWork)) return undefined;

  const { lists, meetings } = list;
  const polls = list.polls.filter(({ id }) => id !== poll.poll);
  return polls.length + lists.length + meetings.length > 0 ? { polls, lists, meetings } : undefined;
});

const MAX_STAIRWELLS = 6;
/** The stairwells to visit first while turnout is below two thirds. */
const priorityStairwells = computed(() => {
  const voting = pollQuery.value?.progress.timeline.voting;
  const gap = voting && subtract(voting.needed, includeBoxes(voting).took_part);
  if (!gap || gap.people + gap.area === 0) return [];
  if (nextTask.value && nextTask.value.task.kind !== 'remind_voters') return [];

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
    <RouterLink class="card road-card minor" :to="linkTo('', communityWork.community, poll.poll)">
      <TimelineStrip :progress="progress" brief />
      <span class="all-dates">
        {{ t(TIMELINE.allDates) }}<AppIcon :icon="ChevronRight" />
      </span>
    </RouterLink>
    <div class="grid dashboard">
      <NextCard :progress="progress" :line="nextTask" @done="refresh">
        <p v-if="priorityStairwells.length > 0">
          {{ t(describePriorityStairwells(priorityStairwells.length, outstandingVoters)) }}
        </p>
        <p v-if="verdict"><b>{{ t(verdict.headline) }}</b></p>
        <template #beside>
          <table v-if="priorityStairwells.length > 0" class="first-stairs minor">
            <TableHead :headings="[TEXTS.goHere, TEXTS.notVoted]" />
            <tbody>
              <tr v-for="stair in priorityStairwells" :key="nameStair(stair).zh">
                <th scope="row">{{ t(nameStair(stair)) }}</th>
                <td>{{ t(people(stair.open.people)) }}</td>
              </tr>
            </tbody>
          </table>
        </template>
      </NextCard>
      <StateCard :progress="progress" :turnout="progress.timeline.voting ?? counted?.result.certified.participation" />
    </div>
    <TaskCard :community-work="communityWork" :tasks="tasks.filter((line) => line !== nextTask)" :poll="poll.poll" />
    <RunningCards
      v-if="otherBusiness"
      :heading="TEXTS.alsoRunning"
      :community="communityWork.community"
      v-bind="otherBusiness"
    />
  </AskedPart>
</template>
