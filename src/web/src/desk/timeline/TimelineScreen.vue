<script setup lang="ts">
/** Shows a poll's timeline, its next step, anything that blocks that step, and all known dates. */
import { CircleAlert, Clock, Undo2 } from 'lucide';
import { computed, ref } from 'vue';
import { useRouter } from 'vue-router';
import AppIcon from '../../base/parts/AppIcon.vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import { useQuery, type Schema } from '../../base/query.ts';
import { t, type Bilingual } from '../../i18n/index.ts';
import StruckNote from '../../public/parts/StruckNote.vue';
import { useAction } from '../action.ts';
import { api } from '../client.ts';
import { OFFER_TEXTS } from '../items/offer-words.ts';
import { lacksOffers } from '../items/offers.ts';
import { linkTo } from '../link.ts';
import { loadReasons } from '../news/load.ts';
import NewsButton from '../news/NewsButton.vue';
import { TEXTS as NEWS_TEXTS } from '../news/words.ts';
import GroupPostButton from '../parts/GroupPostButton.vue';
import PageActions from '../parts/PageActions.vue';
import { useRepeat } from '../repeat.ts';
import RoundLink from '../result/RoundLink.vue';
import { mayOpen } from '../screens.ts';
import { listTasks } from '../today/tasks.ts';
import TaskLines from '../today/TaskLines.vue';
import { tell } from '../told.ts';
import { labelled } from '../words.ts';
import { hasLapsedIn, isDue, loadTasks, loadWork, usePlace } from '../work.ts';
import { isCancellable } from './cancel.ts';
import ClockPart from './ClockPart.vue';
import { closeOf, listDates, withShortDays } from './dates.ts';
import DatesCard from './DatesCard.vue';
import LossPart from './LossPart.vue';
import { findNextStep } from './next-step.ts';
import NextCard from './NextCard.vue';
import { writePollPost } from './post.ts';
import { readProgress } from './progress.ts';
import { findRemovedBlocker, REMEDIES } from './remedies.ts';
import ReturnDialog from './ReturnDialog.vue';
import TimelineStrip from './TimelineStrip.vue';
import StepButton from './StepButton.vue';
import { TEXTS } from './words.ts';

const { community, poll } = defineProps<{ community: string; poll: string }>();
const progressQuery = useQuery(
  async () => (await Promise.all([readProgress(community, poll), loadTasks(community)]))[0],
);
const { community: communityWork, poll: pollWork, taskList, roles, isChair } = usePlace();
const state = computed(() => progressQuery.value?.timeline.state ?? '');

const tasks = computed(() => listTasks(communityWork.value, (task) => task.poll === poll));
const pollTasks = computed(() => tasks.value.map(({ task }) => task));
const topTask = computed(() => tasks.value.find(({ task }) => isDue(task)));
const otherTasks = computed(() => tasks.value.filter((line) => line !== topTask.value));
const hasLapsed = computed(() => hasLapsedIn(communityWork.value, poll));
const awaitsNotice = computed(() => topTask.value?.task.kind === 'post_cancellation');

/** The next step's blockers, except those already covered by a task on this screen. */
const blockers = computed(() => {
  const timeline = progressQuery.value?.timeline;
  if (!timeline?.next || hasLapsed.value || (progressQuery.value?.poll.decided_nothing && timeline.state !== 'counted'))
    return [];
  // The new election does not wait for this result to be final.
  if (topTask.value?.task.kind === 'elect_again') return [];

  const coveredByTasks = tasks.value.map(({ task }) => findRemovedBlocker(task, timeline.state));
  return timeline.next.blockers.filter(({ code }) => !coveredByTasks.includes(code));
});

/**
 * Until photos of the posted notice are uploaded, the period is counted from online publication, so its end date is
 * unreliable.
 */
const awaitsPhotos = (period: string | undefined): boolean =>
  progressQuery.value?.poll.periods.some((entry) => entry.period === period && entry.lacks_photos) ?? false;

function describeBlocker({ code, period, words }: Schema<'NextStep'>['blockers'][number]): Bilingual {
  if (code === 'too_early' && progressQuery.value?.timeline.next?.action === 'open') return TEXTS.notOpenYet;
  return code === 'period_runs' && awaitsPhotos(period) ? TEXTS.periodAwaitsNotice : withShortDays(words);
}

/** If the top task is unrelated to the poll's timeline, the button to proceed early moves to the blockers card. */
const earlyStep = computed(() => {
  if (!progressQuery.value || !topTask.value || topTask.value.task.area === 'poll' || blockers.value.length === 0)
    return undefined;
  const next = findNextStep(progressQuery.value, roles.value, topTask.value.task, pollTasks.value);
  return next.step === 'aside' ? next : undefined;
});

const milestones = computed(() => {
  const progress = progressQuery.value;
  return progress ? listDates(progress.poll, progress.timeline, pollTasks.value, communityWork.value?.group_until) : [];
});

/** Warns if the planned dates would miss the deadline of the petition that requested this poll. */
const petitionWarning = computed(() =>
  progressQuery.value?.timeline.warnings.find(({ code }) => code === 'petition_limit'),
);

const answersPetition = computed(() => taskList.value?.polls.find(({ id }) => id === poll)?.petition !== undefined);

const REVERTIBLE_STATES = ['draft', 'roll_published', 'nominating'] as const;
const earlier = computed(() => {
  const stops: string[] = progressQuery.value?.timeline.stops.map((stop) => stop.state) ?? [];
  const currentIndex = stops.indexOf(state.value);
  const announced = stops.indexOf('announced');
  return currentIndex >= announced
    ? []
    : REVERTIBLE_STATES.filter((stage) => stops.includes(stage) && stops.indexOf(stage) < currentIndex);
});
const cancellable = computed(() => isCancellable(state.value));

/** Warns about missing options in advance, because they do not become a blocker until the announcement. */
const needsOffers = computed(() => {
  const { poll: details, timeline } = progressQuery.value ?? {};
  return (
    details !== undefined &&
    timeline?.next?.blockers.every(({ code }) => code !== 'too_few_offers') === true &&
    lacksOffers(details)
  );
});

function findRemedyLink(code: string): string | undefined {
  const screen = REMEDIES[code];
  return screen && mayOpen(screen.path, roles.value)
    ? linkTo(screen.path, community, screen.of === 'poll' ? poll : '')
    : undefined;
}

/** The time of the next scheduled event: nominations closing, or voting opening or closing. */
const nextEventAt = computed(() => {
  const details = progressQuery.value?.poll;
  if (state.value === 'nominating') return pollWork.value?.until;
  if (state.value === 'announced') return details?.meeting?.opens;
  return details && state.value === 'open' ? closeOf(details) : undefined;
});
const refresh = (): Promise<unknown> => Promise.all([progressQuery.again(), loadWork()]);
useRepeat(() => state.value === 'closed', refresh);

const router = useRouter();
/** Creates a new poll from a cancelled one, or from the items that this poll left undecided. */
const [beginAgain, { sending, problem, key }] = useAction(async () => {
  const created = await api.POST('/api/v1/communities/{community}/polls/{poll}/begin-again', {
    params: { path: { community, poll }, header: key('') },
  });

  const message = state.value === 'cancelled' ? TEXTS.begunAgain : TEXTS.repeatBegun;
  await loadWork();
  await router.push(`/c/${community}/p/${created.id}/items`);
  tell(message);
});

/** The button that calls `beginAgain`, unless the poll cannot be repeated or a task's row has its own. */
const restart = computed(() => {
  const progress = progressQuery.value;
  if (state.value === 'cancelled') return { label: TEXTS.beginAgain, isMain: !awaitsNotice.value };
  if (!progress?.timeline.can_repeat || otherTasks.value.some(({ task }) => task.kind === 'elect_again'))
    return undefined;

  if (topTask.value?.task.kind === 'elect_again') return { label: TEXTS.electAgain, isMain: true };
  return { label: progress.poll.decided_nothing ? TEXTS.repeat : TEXTS.repeatOpen, isMain: false };
});

const openDialog = ref<'back' | 'cancel'>();
const hasJustGoneBack = ref(false);
async function finishDialog(): Promise<void> {
  hasJustGoneBack.value = openDialog.value === 'back';
  tell(labelled(TEXTS.done, openDialog.value === 'back' ? TEXTS.back : TEXTS.cancel));
  openDialog.value = undefined;
  await refresh();
}
</script>

<template>
  <AskedPart v-slot="{ value: progress }" :asked="progressQuery">
    <h1 class="unseen" lang="zh-CN">{{ progress.poll.title }}</h1>
    <PageActions>
      <NewsButton
        v-if="progress.poll.overrides.length > 0 || hasJustGoneBack"
        :write="() => loadReasons(progress.poll)"
        :poll="poll"
        :label="NEWS_TEXTS.postReasons"
      />
      <GroupPostButton :post="writePollPost(progress, { tasks: taskList?.tasks })" />
    </PageActions>
    <div class="card road-card"><TimelineStrip :progress="progress" /></div>
    <RoundLink :poll="progress.poll" />
    <StruckNote :struck="progress.poll.struck" />
    <FormProblem :problem="problem" />
    <div class="grid dashboard uneven">
      <div>
        <NextCard :progress="progress" :line="topTask" :offers-early-step="!earlyStep" @done="refresh">
          <template #buttons>
            <button
              v-if="isChair && restart"
              type="button"
              class="button"
              :class="{ main: restart.isMain }"
              :disabled="sending"
              @click="beginAgain"
            >
              {{ t(restart.label) }}
            </button>
            <RouterLink
              v-else-if="progress.timeline.repeated_by"
              class="button"
              :to="linkTo('', community, progress.timeline.repeated_by)"
            >
              {{ t(TEXTS.toRepeat) }}
            </RouterLink>
          </template>
        </NextCard>
        <section v-if="blockers.length > 0 || needsOffers" class="card">
          <header><h2>{{ t(TEXTS.missing) }}</h2></header>
          <ul class="list">
            <li v-for="(blocker, index) in blockers" :key="index">
              <span class="tile" :class="{ warn: !blocker.until }">
                <AppIcon :icon="blocker.until ? Clock : CircleAlert" />
              </span>
              <div class="grow">
                {{ t(describeBlocker(blocker)) }}<p v-if="blocker.can_be_set_aside && !blocker.until">{{ t(TEXTS.asideFirst) }}</p>
                <p v-else-if="blocker.code === 'trustees_missing'">{{ t(TEXTS.whoTrusteesAre) }}</p>
              </div>
              <RouterLink v-if="findRemedyLink(blocker.code)" :to="findRemedyLink(blocker.code)!" class="small-button">
                {{ t(TEXTS.handle) }}
              </RouterLink>
            </li>
            <li v-if="needsOffers">
              <span class="tile warn"><AppIcon :icon="CircleAlert" /></span>
              <div class="grow">{{ t(OFFER_TEXTS.tooFew) }}</div>
              <RouterLink
                v-if="mayOpen('items/edit', roles)"
                :to="linkTo('items/edit', community, poll)"
                class="small-button"
              >
                {{ t(TEXTS.handle) }}
              </RouterLink>
            </li>
          </ul>
          <StepButton v-if="earlyStep" :progress="progress" :label="earlyStep.stepName" @done="refresh" />
        </section>
        <section v-if="otherTasks.length > 0" class="card">
          <header><h2>{{ t(TEXTS.beside) }}</h2></header>
          <TaskLines :tasks="otherTasks" :poll="poll">
            <template #button="{ line }">
              <StepButton v-if="line.task.mine && line.task.step" :progress="progress" @done="refresh" />
              <button
                v-else-if="line.task.mine && line.task.kind === 'elect_again'"
                type="button"
                class="small-button"
                :disabled="sending"
                @click="beginAgain"
              >
                {{ t(TEXTS.electAgain) }}
              </button>
            </template>
          </TaskLines>
        </section>
        <LossPart v-if="['open', 'closed', 'counted', 'published'].includes(state)" :key="state" :poll="poll" />
      </div>
      <div>
        <ClockPart
          :until="state === 'nominating' ? nextEventAt : (progress.timeline.next?.earliest ?? nextEventAt)"
          @jumped="refresh"
        />
        <p v-if="petitionWarning" class="panel warn">{{ t(withShortDays(petitionWarning.words)) }}</p>
        <DatesCard v-if="milestones.length > 0 || state === 'draft'" :milestones="milestones" />
        <FoldPart
          v-if="isChair && (earlier.length > 0 || cancellable)"
          :icon="Undo2"
          :title="t(TEXTS.otherSteps)"
          :open="hasLapsed || undefined"
        >
          <button v-if="earlier.length > 0" type="button" class="button" @click="openDialog = 'back'">
            {{ t(TEXTS.back) }}
          </button>
          <button v-if="cancellable" type="button" class="button danger" @click="openDialog = 'cancel'">
            {{ t(TEXTS.cancel) }}
          </button>
        </FoldPart>
      </div>
    </div>
    <ReturnDialog
      v-if="openDialog"
      :progress="progress"
      :earlier="openDialog === 'back' ? earlier : []"
      :answers-petition="answersPetition"
      @close="openDialog = undefined"
      @done="finishDialog"
    />
  </AskedPart>
</template>
