<script setup lang="ts">
/** Shows daily turnout, the shortfall and the stairwells to visit. The chair can send reminders or extend voting. */
import { CalendarPlus, DoorOpen, Download, RefreshCw, Table2 } from 'lucide';
import { computed, ref, shallowRef, watch } from 'vue';
import { useRoute, useRouter } from 'vue-router';
import { area } from '../../base/figures.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import { useQuery } from '../../base/query.ts';
import { hasSms, serviceNow } from '../../base/service.ts';
import { t } from '../../i18n/index.ts';
import ShareBars from '../../public/parts/ShareBars.vue';
import { useAction } from '../action.ts';
import { deadline, moment } from '../calendar.ts';
import { api } from '../client.ts';
import { saveSheet } from '../file.ts';
import { linkTo } from '../link.ts';
import GroupPostButton from '../parts/GroupPostButton.vue';
import PageActions from '../parts/PageActions.vue';
import { useCommunity } from '../parts/place.ts';
import { closeOf, dayAt, lastDayBefore } from '../timeline/dates.ts';
import { writePollPost } from '../timeline/post.ts';
import { readProgress } from '../timeline/progress.ts';
import { DESK_TEXTS, nameStair } from '../words.ts';
import { loadWork } from '../work.ts';
import DayChart from './DayChart.vue';
import { listDays } from './days.ts';
import { includeBoxes, listStaffSides } from './estimate.ts';
import ExtendDialog from './ExtendDialog.vue';
import { rankStairs, subtract, withOutstandingVotes, type OpenStair } from './gap.ts';
import RemindDialog from './RemindDialog.vue';
import StairMap from './StairMap.vue';
import { readTurnout } from './stairs.ts';
import './voting.css';
import { describeBoxes, endsAt, ESTIMATE, requestedReminders, TEXTS } from './words.ts';

const { community, poll } = defineProps<{ community: string; poll: string }>();
const params = { path: { community, poll } };
const turnoutQuery = useQuery(async () => {
  const [progress, { stairs, estimate }] = await Promise.all([
    readProgress(community, poll),
    readTurnout(community, poll),
  ]);
  if (stairs.length === 0) return null;

  const [reminders, byDay] = await Promise.all([
    api.GET('/api/v1/communities/{community}/polls/{poll}/reminders', { params }),
    api.GET('/api/v1/communities/{community}/polls/{poll}/turnout/days', { params }),
  ]);

  const { voting } = progress.timeline;
  const gap = voting ? subtract(voting.needed, includeBoxes(voting).took_part) : { people: 0, area: 0 };
  const closes = closeOf(progress.poll);
  const days = listDays(byDay.days, voting && closes ? lastDayBefore(closes) : undefined);
  const latest = byDay.days[byDay.days.length - 1];
  const turnout = voting ?? {
    entitled: byDay.entitled,
    took_part: latest?.took_part ?? { people: 0, area: 0 },
    estimate,
  };

  return {
    progress,
    turnout,
    estimate,
    closes,
    days,
    entitled: byDay.entitled,
    reminders,
    stairs: stairs.map(withOutstandingVotes),
    ...rankStairs(stairs, gap),
  };
});

// The list of homes shows the total to those who may not see the stairwells.
const router = useRouter();
watch(
  () => turnoutQuery.problem?.code,
  (code) => code === 'participation_hidden' && router.replace(linkTo('homes', community, poll)),
);

const { hasRole, isChair } = useCommunity();
const isOpen = computed(() => turnoutQuery.value?.progress.timeline.state === 'open');
/** Canvassers see figures only for their own buildings. */
const seesOnlyOwnBuildings = computed(() => !hasRole('chair', 'member', 'supervisor', 'teller'));

const [save, { sending, problem }] = useAction(() =>
  saveSheet(`/api/v1/communities/${community}/polls/${poll}/turnout`, t(TEXTS.turnout)),
);

// A task can link here with `?extend` to open the dialog.
const isExtending = ref('extend' in useRoute().query);
/** The stairwell whose reminder dialog is open. */
const stairToRemind = shallowRef<OpenStair>();

function lastReminder({ building, stair }: OpenStair): string {
  const last = turnoutQuery.value?.reminders.stairs
    .filter((reminder) => reminder.building === building && reminder.stair === stair)
    .pop();
  return last ? t(moment(last.at)) : '';
}

async function refresh(): Promise<void> {
  isExtending.value = false;
  stairToRemind.value = undefined;
  await Promise.all([turnoutQuery.again(), loadWork()]);
}
</script>

<template>
  <h1 class="unseen">{{ t(TEXTS.turnout) }}</h1>
  <AskedPart v-slot="{ value }" :asked="turnoutQuery">
    <p v-if="!value" class="empty">{{ t(TEXTS.when) }}</p>
    <template v-else>
      <PageActions>
        <GroupPostButton v-if="isOpen" :post="writePollPost(value.progress)" />
        <button
          v-if="isChair && value.progress.timeline.voting?.extend_until"
          type="button"
          class="button"
          @click="isExtending = true"
        >
          <AppIcon :icon="CalendarPlus" />{{ t(TEXTS.extend) }}
        </button>
        <button v-if="isOpen" type="button" class="button" @click="refresh">
          <AppIcon :icon="RefreshCw" />{{ t(DESK_TEXTS.refresh) }}
        </button>
        <button type="button" class="button" :disabled="sending" @click="save">
          <AppIcon :icon="Download" />{{ t(DESK_TEXTS.saveSheet) }}
        </button>
      </PageActions>
      <FormProblem :problem="problem" />
      <p v-if="seesOnlyOwnBuildings" class="panel">{{ t(isOpen ? TEXTS.ownBuildingsButGap : TEXTS.ownBuildings) }}</p>
      <div class="grid turnout">
        <DayChart
          :days="value.days"
          :entitled="value.entitled.people"
          :today="isOpen ? dayAt(serviceNow()) : undefined"
          :has-ticks="Boolean(value.estimate?.ticked)"
        />
        <section class="card gap-card">
          <header>
            <h2>{{ t(isOpen ? TEXTS.gap : TEXTS.tookPart) }}</h2>
            <span v-if="value.estimate?.ticked" class="tag">{{ t(ESTIMATE.label) }}</span>
            <p v-if="value.closes" class="end">{{ t(endsAt(deadline(value.closes))) }}</p>
          </header>
          <ShareBars :sides="listStaffSides(value.turnout)" />
          <p v-if="value.estimate" class="soft small">{{ t(describeBoxes(value.estimate)) }}</p>
          <p v-if="isOpen">
            <RouterLink class="button main" :to="linkTo('homes?state=open', community, poll)">
              <AppIcon :icon="DoorOpen" />{{ t(TEXTS.visit) }}
            </RouterLink>
          </p>
        </section>
        <StairMap :stairs="value.stairs" :first="value.ranked.slice(0, value.enough)" />
      </div>
      <FoldPart
        :icon="Table2"
        :title="t(TEXTS.byStair)"
        :hint="value.reminders.requested > 0 ? t(requestedReminders(value.reminders.requested)) : undefined"
      >
        <div class="scroll" tabindex="0" role="region" :aria-label="t(TEXTS.byStair)">
          <table class="list">
            <thead>
              <tr>
                <th scope="col">{{ t(TEXTS.stair) }}</th>
                <th scope="col" class="number">{{ t(TEXTS.openPeople) }}</th>
                <th scope="col" class="number">{{ t(TEXTS.openArea) }}</th>
                <th scope="col" class="number minor">{{ t(TEXTS.voted) }}</th>
                <th v-if="!value.progress.poll.paper_only" scope="col" class="number minor">{{ t(TEXTS.handed) }}</th>
                <th scope="col">{{ t(TEXTS.reminder) }}</th>
              </tr>
            </thead>
            <tbody>
              <tr v-for="(stair, index) in value.ranked" :key="nameStair(stair).zh">
                <th scope="row">
                  {{ t(nameStair(stair)) }}
                  <span v-if="index < value.enough" class="tag lamp">{{ t(TEXTS.first) }}</span>
                </th>
                <td class="number">{{ stair.open.people }}</td>
                <td class="number">{{ t(area(stair.open.area)) }}</td>
                <td class="number minor">
                  {{ (stair.estimated ?? stair.turnout.took_part).people }} / {{ stair.turnout.entitled.people }}
                </td>
                <td v-if="!value.progress.poll.paper_only" class="number minor">{{ stair.handed_over }}</td>
                <td>
                  <button
                    v-if="isChair && hasSms() && isOpen && stair.open.people > 0"
                    type="button"
                    class="small-button"
                    @click="stairToRemind = stair"
                  >
                    {{ t(TEXTS.remind) }}
                  </button>
                  {{ lastReminder(stair) }}
                </td>
              </tr>
            </tbody>
          </table>
        </div>
        <p v-if="isChair"><RouterLink :to="linkTo('messages', community)">{{ t(TEXTS.messages) }}</RouterLink></p>
      </FoldPart>
      <ExtendDialog
        v-if="isExtending && isChair && value.progress.timeline.voting?.extend_until"
        :progress="value.progress"
        @close="isExtending = false"
        @done="refresh"
      />
      <RemindDialog
        v-if="stairToRemind"
        :stairs="value.ranked.filter(({ open }) => open.people > 0)"
        :suggested="stairToRemind"
        @close="stairToRemind = undefined"
        @done="refresh"
      />
    </template>
  </AskedPart>
</template>
