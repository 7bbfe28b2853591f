<script setup lang="ts">
/** The nominations screen (报名与审查), with the next step and the review queue. */
import { computed, ref } from 'vue';
import { useRouter } from 'vue-router';
import { groupedSerial } from '../../base/figures.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery } from '../../base/query.ts';
import { hasPublicAddress } from '../../base/service.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { day } from '../calendar.ts';
import { api, read } from '../client.ts';
import { useKeys } from '../keys.ts';
import { linkTo } from '../link.ts';
import { usesKeyboard } from '../parts/keyboard.ts';
import SheetButton from '../parts/SheetButton.vue';
import { isInGroup, rolesIn, usePlace } from '../work.ts';
import DoubtList from './DoubtList.vue';
import StrikePart from './StrikePart.vue';
import {
  nominationsPath,
  loadNominations,
  linkToNomination,
  nextToReview,
  openedNominations,
  isReviewedByMe,
  type Nomination,
} from './nominations.ts';
import { loadForms, selectReady } from './unchecked.ts';
import UncheckedForms from './UncheckedForms.vue';
import { formatNominationStatus, ORIGINS, TEXTS } from './words.ts';

const props = defineProps<{ community: string; poll: string }>();
const params = { path: { community: props.community, poll: props.poll } };
const screenQuery = useQuery(async () => {
  const [poll, proposal, all, forms] = await Promise.all([
    read(api.GET('/api/v1/communities/{community}/polls/{poll}', { params })),
    read(api.GET('/api/v1/communities/{community}/polls/{poll}/candidates', { params })),
    loadNominations(props, { names: true }),
    loadForms(props),
  ]);
  return { poll, proposal, all, forms };
});

const context = usePlace();
const canReview = computed(() => isInGroup(context.community.value));
const nominations = computed(() => screenQuery.value?.all ?? []);
const state = computed(() => screenQuery.value?.poll.state ?? '');
const hasElection = computed(() => screenQuery.value?.poll.items.some(({ type }) => type === 'committee') ?? true);
const isBeforeReviews = computed(() => state.value === 'draft' || state.value === 'roll_published');
/** Candidates can be struck off after the ballot is fixed and before the votes are counted. */
const canStrikeCandidates = computed(() => ['announced', 'open'].includes(state.value));
const isChair = computed(() => rolesIn(context.community.value).includes('chair'));
const isReviewPeriod = computed(() => state.value === 'nominating' || state.value === 'candidates_published');
/** A run-off between tied candidates does not accept new nominations. */
const canEnterForms = computed(
  () =>
    canReview.value &&
    ['roll_published', 'nominating'].includes(state.value) &&
    screenQuery.value?.poll.revote_of === undefined,
);

const accepted = computed(() => (screenQuery.value?.proposal.groups ?? []).flatMap(({ members }) => members));
const readyForms = computed<Nomination[]>(() =>
  screenQuery.value && state.value === 'nominating' ? selectReady(screenQuery.value.forms) : [],
);
const toReview = computed(() =>
  canReview.value ? nextToReview([...nominations.value, ...readyForms.value]) : undefined,
);
const isEmpty = computed<boolean>(() => nominations.value.length === 0 && !screenQuery.value?.forms.count);
const inReviewCount = computed(() => nominations.value.filter(({ standing }) => standing === 'in_review').length);
const isPublished = computed(
  () => state.value === 'candidates_published' && screenQuery.value?.proposal.differs === false,
);

const inReviewSummary = computed(() =>
  bilingual(
    `${inReviewCount.value} 份报名在审查。每份要两位同事审查。`,
    `${inReviewCount.value} under review. Each needs two reviewers.`,
  ),
);
const acceptedSummary = computed(() =>
  bilingual(`${accepted.value.length} 人通过了审查。`, `${accepted.value.length} accepted.`),
);

/**
 * The API returns names only to reviewers. Other users see the names of accepted candidates and of the nominations they
 * have opened.
 */
const nameOf = ({ id, number, name }: Nomination): string =>
  name ??
  accepted.value.find((candidate) => candidate.number === number)?.name ??
  openedNominations.get(id)?.name ??
  '';

const router = useRouter();
const selectedIndex = ref(0);
const moveSelection = (offset: number): void => {
  selectedIndex.value = Math.min(Math.max(selectedIndex.value + offset, 0), nominations.value.length - 1);
};
useKeys({
  j: () => moveSelection(1),
  k: () => moveSelection(-1),
  enter() {
    const row = nominations.value[selectedIndex.value];
    if (row) return router.push(linkToNomination(props, row.id));
    return undefined;
  },
});
</script>

<template>
  <h1 class="unseen">{{ t(TEXTS.heading) }}</h1>
  <AskedPart v-slot="{ value }" :asked="screenQuery">
    <p v-if="!hasElection" class="empty">{{ t(TEXTS.noElection) }}</p>
    <template v-else>
      <DoubtList :community="community" :poll="poll" :doubts="value.proposal.doubts" />
      <section class="card">
        <template v-if="isBeforeReviews">
          <p>{{ t(TEXTS.notYet) }}</p>
          <RouterLink class="button" :to="linkTo('', community, poll)">{{ t(TEXTS.toTimeline) }}</RouterLink>
        </template>
        <template v-else-if="isReviewPeriod">
          <p v-if="isEmpty">{{ t(hasPublicAddress() ? TEXTS.nobody : TEXTS.nobodyOnPaper) }}</p>
          <h2 v-if="inReviewCount > 0">{{ t(inReviewSummary) }}</h2>
          <component :is="inReviewCount > 0 ? 'p' : 'h2'" v-if="accepted.length > 0">
            {{ t(acceptedSummary) }}
            {{ isPublished ? t(TEXTS.published) : '' }}
          </component>
          <p v-if="value.proposal.differs" class="panel warn">{{ t(TEXTS.differs) }}</p>
          <RouterLink v-if="toReview" class="button main" :to="linkToNomination(props, toReview.id)">
            {{ t(TEXTS.review) }}
          </RouterLink>
          <RouterLink
            v-if="accepted.length > 0"
            class="button"
            :class="{ main: inReviewCount === 0 && !toReview && !isPublished }"
            :to="nominationsPath(props, 'list')"
          >
            {{ t(isPublished ? TEXTS.seeList : TEXTS.toList) }}
          </RouterLink>
        </template>
        <p v-else>{{ t(state === 'cancelled' ? TEXTS.cancelled : TEXTS.fixed) }}</p>
        <template v-if="canEnterForms">
          <RouterLink class="button" :class="{ main: isEmpty }" :to="nominationsPath(props, 'new')">
            {{ t(TEXTS.paper) }}
          </RouterLink>
          <SheetButton :community="community" :poll="poll" sheet="nomination_form" :name="t(TEXTS.blankForm)" />
        </template>
      </section>

      <section v-if="nominations.length > 0" class="card">
        <header>
          <h2>{{ t(TEXTS.all) }}</h2>
          <p>{{ t(TEXTS.listLooks) }}</p>
        </header>
        <div class="scroll">
          <table class="list">
            <thead>
              <tr>
                <th scope="col">{{ t(TEXTS.number) }}</th>
                <th scope="col">{{ t(TEXTS.name) }}</th>
                <th scope="col">{{ t(TEXTS.standing) }}</th>
                <th scope="col" class="minor">{{ t(TEXTS.origin) }}</th>
                <th scope="col" class="minor">{{ t(TEXTS.since) }}</th>
                <td></td>
              </tr>
            </thead>
            <tbody>
              <tr
                v-for="(row, index) in nominations"
                :key="row.id"
                :class="{ chosen: usesKeyboard && index === selectedIndex }"
              >
                <td>{{ groupedSerial(row.number) }}</td>
                <td v-if="nameOf(row)" lang="zh-CN">{{ nameOf(row) }}</td>
                <td v-else class="soft">{{ t(TEXTS.unseen) }}</td>
                <td>
                  <span class="tag" :class="{ good: row.standing === 'accepted', warn: row.standing === 'in_review' }">
                    {{ t(formatNominationStatus(row)) }}
                  </span>
                  <small v-if="row.standing === 'in_review' && isReviewedByMe(row)">
                    {{ ' ' }}{{ t(TEXTS.mineDone) }}
                  </small>
                </td>
                <td class="minor">{{ t(ORIGINS[row.origin]) }}</td>
                <td class="minor">{{ t(day(row.created_at)) }}</td>
                <td>
                  <RouterLink class="small-button" :to="linkToNomination(props, row.id)">
                    {{ t(TEXTS.look) }}
                  </RouterLink>
                </td>
              </tr>
            </tbody>
          </table>
        </div>
        <p v-if="usesKeyboard && nominations.length > 1" class="hint minor">{{ t(TEXTS.keys) }}</p>
      </section>
      <UncheckedForms v-if="value.forms.count" :place="props" :first-page="value.forms" />
      <StrikePart
        v-if="canStrikeCandidates"
        :community="community"
        :poll="value.poll"
        :is-chair="isChair"
        @done="screenQuery.again"
      />
      <p v-else-if="['closed', 'counted', 'published'].includes(state)" class="hint">{{ t(TEXTS.tooLateToStrike) }}</p>
    </template>
  </AskedPart>
</template>
