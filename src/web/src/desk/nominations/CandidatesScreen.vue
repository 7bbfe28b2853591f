<script setup lang="ts">
/** The Candidates screen (候选人): the queue of nominations and forms, the selected one's review, and publication. */
import { Plus } from 'lucide';
import { computed, ref, watch } from 'vue';
import { useRoute, useRouter } from 'vue-router';
import AppIcon from '../../base/parts/AppIcon.vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { dayNamed } from '../calendar.ts';
import { useKeys } from '../keys.ts';
import { openDueNotices } from '../notices/open-due.ts';
import PageActions from '../parts/PageActions.vue';
import SheetButton from '../parts/SheetButton.vue';
import { loadWork, usePlace } from '../work.ts';
import '../parts/review.css';
import './candidates.css';
import DoubtList from './DoubtList.vue';
import { TEXTS as LIST_TEXTS } from './list-words.ts';
import NominationQueue from './NominationQueue.vue';
import './nominations.css';
import { candidatesPath, findCommitteeItem, isPublished, isReviewPeriod, loadElection } from './nominations.ts';
import OverviewCard from './OverviewCard.vue';
import PublishDialog from './PublishDialog.vue';
import { findNext } from './queue.ts';
import ReviewCard from './ReviewCard.vue';
import StatusBar from './StatusBar.vue';
import { describeDeadline, TEXTS } from './words.ts';

const { community, poll, nomination } = defineProps<{ community: string; poll: string; nomination?: string }>();
const place = { community, poll };
const route = useRoute();
const router = useRouter();
const electionQuery = useQuery(() => loadElection(place));

const { isChair, isInGroup: isReviewer } = usePlace();
const isPublishing = computed<boolean>(() => route.path === candidatesPath(place, 'publish'));

const takesNominations = computed<boolean>(() => {
  const details = electionQuery.value?.poll;
  // A run-off between tied candidates does not accept new nominations.
  if (!details || !findCommitteeItem(details) || details.revote_of !== undefined) return false;
  return details.state === 'roll_published' || details.state === 'nominating';
});
const lastDay = computed(() => electionQuery.value?.timeline.plan.find(({ state }) => state === 'nominating')?.until);

const findNextAfter = (id?: string): string | undefined =>
  electionQuery.value && findNext(electionQuery.value, isReviewer.value, id);

// Reloading the queue must not change the selection, or a form could be replaced while the user reads it.
const selected = ref<string>();
watch(
  [() => nomination, isPublishing, () => electionQuery.value !== undefined],
  () => {
    if (!isPublishing.value) selected.value = nomination ?? findNextAfter();
  },
  { immediate: true },
);
const next = computed<string | undefined>(() => findNextAfter(selected.value));

async function openNext(): Promise<void> {
  if (next.value) await router.push(candidatesPath(place, next.value));
}
useKeys({ j: openNext });

async function reload(): Promise<void> {
  await Promise.all([electionQuery.again(), loadWork()]);
}

/** Reloads first, because a colleague may have decided the next nomination in the meantime. */
async function advance(): Promise<boolean> {
  const startingPath = route.path;
  await reload();
  if (route.path !== startingPath || !next.value) return false;

  await openNext();
  return true;
}

/** Counts undone reviews, so that the open nomination is loaded again after each. */
const undoCount = ref<number>(0);
async function returnTo(id: string): Promise<void> {
  await reload();
  await router.push(candidatesPath(place, id));
  undoCount.value += 1;
}

const closeDialog = (): Promise<unknown> => router.replace(candidatesPath(place, selected.value));

async function finishPublishing(): Promise<void> {
  await router.replace(candidatesPath(place));
  await Promise.all([reload(), openDueNotices(router, place, 'candidates', LIST_TEXTS.done)]);
}
</script>

<template>
  <h1 class="unseen">{{ t(TEXTS.heading) }}</h1>
  <PageActions v-if="takesNominations">
    <span v-if="lastDay" class="soft nomination-deadline">{{ t(describeDeadline(dayNamed(lastDay))) }}</span>
    <template v-if="isReviewer">
      <SheetButton :community="community" :poll="poll" sheet="nomination_form" :name="t(TEXTS.blankForm)" />
      <RouterLink class="button" :to="candidatesPath(place, 'new')">
        <AppIcon :icon="Plus" />{{ t(TEXTS.paper) }}
      </RouterLink>
    </template>
  </PageActions>

  <AskedPart v-slot="{ value: election }" :asked="electionQuery">
    <p v-if="!findCommitteeItem(election.poll)" class="empty">{{ t(TEXTS.noElection) }}</p>
    <template v-else>
      <DoubtList :place="place" :doubts="election.proposal.doubts.filter((doubt) => doubt.nomination !== selected)" />
      <StatusBar :place="place" :election="election" :is-chair="isChair" :has-work="findNextAfter() !== undefined" />

      <div class="grid candidates-work">
        <NominationQueue :place="place" :election="election" :is-reviewer="isReviewer" :selected="selected" />
        <ReviewCard
          v-if="selected"
          :key="`${selected}/${undoCount}`"
          :path="{ ...place, nomination: selected }"
          :election="election"
          :is-reviewer="isReviewer"
          :is-chair="isChair"
          :next="next"
          :advance="advance"
          :return-to="returnTo"
          @changed="reload"
        />
        <OverviewCard v-else :place="place" :election="election" :is-chair="isChair" @changed="reload" />
      </div>

      <PublishDialog
        v-if="isPublishing && isReviewPeriod(election.poll) && !isPublished(election)"
        :place="place"
        :election="election"
        :is-chair="isChair"
        @changed="electionQuery.again()"
        @close="closeDialog"
        @done="finishPublishing"
      />
    </template>
  </AskedPart>
</template>
