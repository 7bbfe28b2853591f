<script setup lang="ts">
/** 进度: where the poll is, the next step with one button, all that blocks it, and all days that are known. */
import { CircleAlert, Clock, Undo2 } from 'lucide';
import { computed, ref } from 'vue';
import { useRouter } from 'vue-router';
import type { Said } from '../../audit/said.ts';
import { ask, type Schema } from '../../base/asked.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import StruckNote from '../../public/parts/StruckNote.vue';
import { api, read } from '../client.ts';
import { O } from '../items/offer-words.ts';
import { lacksOffers } from '../items/offers.ts';
import { linkTo } from '../link.ts';
import GroupPostButton from '../parts/GroupPostButton.vue';
import PageActions from '../parts/PageActions.vue';
import RoundLink from '../result/RoundLink.vue';
import { listTasks } from '../today/tasks.ts';
import TaskLines from '../today/TaskLines.vue';
import { tell } from '../told.ts';
import { labelled } from '../words.ts';
import { hasLapsedIn, isDue, loadTasks, loadWork, rolesIn, tasksOf, usePlace } from '../work.ts';
import { mayOpen } from './access.ts';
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
import RoadStrip from './RoadStrip.vue';
import StepButton from './StepButton.vue';
import { T } from './words.ts';

const { community, poll } = defineProps<{ community: string; poll: string }>();
const asked = ask(async () => (await Promise.all([readProgress(community, poll), loadTasks(community)]))[0]);
const place = usePlace();
const roles = computed(() => rolesIn(place.community.value));
const leads = computed(() => roles.value.includes('chair'));
const state = computed(() => asked.value?.road.state ?? '');

const tasks = computed(() => listTasks(place.community.value, (task) => task.poll === poll));
const first = computed(() => tasks.value.find(({ task }) => isDue(task)));
const further = computed(() => tasks.value.filter((line) => line !== first.value));
const hasLapsed = computed(() => hasLapsedIn(place.community.value, poll));
const awaitsNotice = computed(() => first.value?.task.kind === 'post_cancellation');
/** Without those that a task on this screen is about. */
const blockers = computed(() => {
  const road = asked.value?.road;
  if (!road?.next || hasLapsed.value || (asked.value?.poll.decided_nothing && road.state !== 'counted')) return [];
  // The new election does not wait for this result to be final.
  if (first.value?.task.kind === 'elect_again') return [];
  const shown = tasks.value.map(({ task }) => findRemovedBlocker(task, road.state));
  return road.next.blockers.filter(({ code }) => !shown.includes(code));
});
/**
 * Until the photos are in, the service counts a period from the publication online, but nobody should rely on that day.
 */
const awaitsPhotos = (period: string | undefined): boolean =>
  asked.value?.poll.periods.some((own) => own.period === period && own.lacks_photos) ?? false;

function describeBlocker({ code, period, words }: Schema<'NextStep'>['blockers'][number]): Said {
  if (code === 'too_early' && asked.value?.road.next?.action === 'open') return T.notOpenYet;
  return code === 'period_runs' && awaitsPhotos(period) ? T.periodAwaitsNotice : withShortDays(words);
}
/** The card of a task that is no part of the poll's road leaves the early step to the card of the blockers. */
const earlyStep = computed(() => {
  if (!asked.value || !first.value || first.value.task.area === 'poll' || blockers.value.length === 0) return undefined;
  const own = tasks.value.map(({ task }) => task);
  const next = findNextStep(asked.value, roles.value, first.value.task, own);
  return next.step === 'aside' ? next : undefined;
});
const milestones = computed(() => {
  const own = tasks.value.map(({ task }) => task);
  return asked.value
    ? listDates(asked.value.poll, asked.value.road, own, place.community.value?.group_until).milestones
    : [];
});

/** The proposed days may be too late for the petition that the poll answers. */
const petitionWarning = computed(() => asked.value?.road.warnings.find(({ code }) => code === 'petition_limit'));

const answersPetition = computed(
  () => tasksOf(place.community.value)?.polls.find(({ id }) => id === poll)?.petition !== undefined,
);

const EARLIER = ['draft', 'roll_published', 'nominating'] as const;
const earlier = computed(() => {
  const stops: string[] = asked.value?.road.stops.map((stop) => stop.state) ?? [];
  const here = stops.indexOf(state.value);
  const announced = stops.indexOf('announced');
  return here >= announced ? [] : EARLIER.filter((own) => stops.includes(own) && stops.indexOf(own) < here);
});
const cancellable = computed(() => isCancellable(state.value));
/** Said early: missing offers block no step before the announcement. */
const needsOffers = computed(() => {
  const { poll: own, road } = asked.value ?? {};
  return (
    own !== undefined &&
    road?.next?.blockers.every(({ code }) => code !== 'too_few_offers') === true &&
    lacksOffers(own)
  );
});

function remedy(code: string): string | undefined {
  const own = REMEDIES[code];
  return own && mayOpen(own.path, roles.value) ? linkTo(own.path, community, own.of === 'poll' ? poll : '') : undefined;
}

/** When time alone changes something: the nominations close, the voting begins or ends. */
const soon = computed(() => {
  const own = asked.value?.poll;
  if (state.value === 'nominating') return place.poll.value?.until;
  return state.value === 'announced' ? own?.meeting?.opens : own && state.value === 'open' ? closeOf(own) : undefined;
});
const refresh = (): Promise<unknown> => Promise.all([asked.again(), loadWork()]);

const { sending, problem, key, send } = useForm();
const router = useRouter();
/** A new poll with what this one had, if it was cancelled, or with what it left undecided. */
const beginAgain = (): Promise<void> =>
  send(async () => {
    const made = await read(
      api.POST('/api/v1/communities/{community}/polls/{poll}/begin-again', {
        params: { path: { community, poll }, query: { new_title: true }, header: key('') },
      }),
    );
    const news = state.value === 'cancelled' ? T.begunAgain : T.repeatBegun;
    await loadWork();
    await router.push(`/c/${community}/p/${made.id}/items`);
    tell(news);
  });

const open = ref<'back' | 'cancel'>();
async function done(): Promise<void> {
  tell(labelled(T.done, open.value === 'back' ? T.back : T.cancel));
  open.value = undefined;
  await refresh();
}
</script>

<template>
  <AskedPart v-slot="{ value: progress }" :asked="asked">
    <h1 class="unseen" lang="zh-CN">{{ progress.poll.title }}</h1>
    <PageActions
      ><GroupPostButton
        :post="writePollPost(progress, { tasks: tasksOf(place.community.value)?.tasks })"
      /></PageActions
    >
    <div class="card road-card"><RoadStrip :progress="progress" /></div>
    <RoundLink :poll="progress.poll" />
    <StruckNote :struck="progress.poll.struck" />
    <FormProblem :problem="problem" />
    <div class="grid dashboard uneven">
      <div>
        <NextCard :progress="progress" :line="first" :offers-early-step="!earlyStep" @done="refresh">
          <template #buttons>
            <button
              v-if="leads && state === 'cancelled'"
              type="button"
              class="button"
              :class="{ main: !awaitsNotice }"
              :disabled="sending"
              @click="beginAgain"
              >{{
                say(T.beginAgain)
              }}</button
            >
            <button
              v-else-if="leads && progress.road.can_repeat && further.every(({ task }) => task.kind !== 'elect_again')"
              type="button"
              class="button"
              :class="{ main: first?.task.kind === 'elect_again' }"
              :disabled="sending"
              @click="beginAgain"
              >{{
                say(
                  first?.task.kind === 'elect_again'
                    ? T.electAgain
                    : progress.poll.decided_nothing
                      ? T.repeat
                      : T.repeatOpen,
                )
              }}</button
            >
            <RouterLink
              v-else-if="progress.road.repeated_by"
              class="button"
              :to="linkTo('', community, progress.road.repeated_by)"
              >{{
                say(T.toRepeat)
              }}</RouterLink
            >
          </template>
        </NextCard>
        <section v-if="blockers.length > 0 || needsOffers" class="card">
          <header><h2>{{ say(T.missing) }}</h2></header>
          <ul class="list">
            <li v-for="(blocker, index) in blockers" :key="index">
              <span class="tile" :class="{ warn: !blocker.until }"
                ><AppIcon :icon="blocker.until ? Clock : CircleAlert" /></span
              >
              <div class="grow"
                >{{ say(describeBlocker(blocker))
                }}<p v-if="blocker.can_be_set_aside && !blocker.until">{{ say(T.asideFirst) }}</p
                ><p v-else-if="blocker.code === 'trustees_missing'">{{ say(T.whoTrusteesAre) }}</p></div
              >
              <RouterLink v-if="remedy(blocker.code)" :to="remedy(blocker.code)!" class="small-button">{{
                say(T.handle)
              }}</RouterLink>
            </li>
            <li v-if="needsOffers">
              <span class="tile warn"><AppIcon :icon="CircleAlert" /></span>
              <div class="grow">{{ say(O.tooFew) }}</div>
              <RouterLink
                v-if="mayOpen('items/edit', roles)"
                :to="linkTo('items/edit', community, poll)"
                class="small-button"
                >{{
                  say(T.handle)
                }}</RouterLink
              >
            </li>
          </ul>
          <StepButton v-if="earlyStep" :progress="progress" :main="false" :label="earlyStep.stepName" @done="refresh" />
        </section>
        <section v-if="further.length > 0" class="card">
          <header><h2>{{ say(T.beside) }}</h2></header>
          <TaskLines :tasks="further" :poll="poll">
            <template #button="{ line }">
              <StepButton v-if="line.task.mine && line.task.step" :progress="progress" :main="false" @done="refresh" />
              <button
                v-else-if="line.task.mine && line.task.kind === 'elect_again'"
                type="button"
                class="small-button"
                :disabled="sending"
                @click="beginAgain"
                >{{
                  say(T.electAgain)
                }}</button
              >
            </template>
          </TaskLines>
        </section>
        <LossPart v-if="['open', 'closed', 'counted', 'published'].includes(state)" :key="state" :poll="poll" />
      </div>
      <div>
        <ClockPart :until="state === 'nominating' ? soon : (progress.road.next?.earliest ?? soon)" @jumped="refresh" />
        <p v-if="petitionWarning" class="panel warn">{{ say(withShortDays(petitionWarning.words)) }}</p>
        <DatesCard v-if="milestones.length > 0 || state === 'draft'" :milestones="milestones" />
        <FoldPart
          v-if="leads && (earlier.length > 0 || cancellable)"
          :icon="Undo2"
          :title="say(T.otherSteps)"
          :open="hasLapsed || undefined"
        >
          <button v-if="earlier.length > 0" type="button" class="button" @click="open = 'back'">{{
            say(T.back)
          }}</button>
          <button v-if="cancellable" type="button" class="button danger" @click="open = 'cancel'">{{
            say(T.cancel)
          }}</button>
        </FoldPart>
      </div>
    </div>
    <ReturnDialog
      v-if="open"
      :community="community"
      :poll="poll"
      :version="progress.version"
      :earlier="open === 'back' ? earlier : []"
      :answers-petition="answersPetition"
      @close="open = undefined"
      @done="done"
    />
  </AskedPart>
</template>
