<script setup lang="ts">
/** 报名与审查: what is to be done next, and all nominations as a queue. */
import { computed, ref } from 'vue';
import { useRouter } from 'vue-router';
import { said } from '../../audit/said.ts';
import { ask } from '../../base/asked.ts';
import { groupedSerial } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { hasPublicAddress } from '../../base/service.ts';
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
  addressOf,
  loadNominations,
  lookAt,
  nextToReview,
  seen,
  waitsForOthers,
  type Nomination,
} from './nominations.ts';
import { loadForms, selectReady } from './unchecked.ts';
import UncheckedForms from './UncheckedForms.vue';
import { ORIGINS, standingOf, T } from './words.ts';

const place = defineProps<{ community: string; poll: string }>();
const params = { path: { community: place.community, poll: place.poll } };
const asked = ask(async () => {
  const [poll, proposal, all, forms] = await Promise.all([
    read(api.GET('/api/v1/communities/{community}/polls/{poll}', { params })),
    read(api.GET('/api/v1/communities/{community}/polls/{poll}/candidates', { params })),
    loadNominations(place, { names: true }),
    loadForms(place),
  ]);
  return { poll, proposal, all, forms };
});
const here = usePlace();
const works = computed(() => isInGroup(here.community.value));
const all = computed(() => asked.value?.all ?? []);
const state = computed(() => asked.value?.poll.state ?? '');
const elects = computed(() => asked.value?.poll.items.some(({ type }) => type === 'committee') ?? true);
const before = computed(() => state.value === 'draft' || state.value === 'roll_published');
/** While the ballot is fixed and nothing is counted. */
const strikes = computed(() => ['announced', 'open', 'closed'].includes(state.value));
const conducts = computed(() => rolesIn(here.community.value).includes('chair'));
const changes = computed(() => state.value === 'nominating' || state.value === 'candidates_published');
/** A vote between tied candidates takes no others. */
const takes = computed(
  () =>
    works.value && ['roll_published', 'nominating'].includes(state.value) && asked.value?.poll.revote_of === undefined,
);

const accepted = computed(() => (asked.value?.proposal.groups ?? []).flatMap(({ members }) => members));
const readyForms = computed<Nomination[]>(() =>
  asked.value && state.value === 'nominating' ? selectReady(asked.value.forms) : [],
);
const toReview = computed(() => (works.value ? nextToReview([...all.value, ...readyForms.value]) : undefined));
const isEmpty = computed<boolean>(() => all.value.length === 0 && !asked.value?.forms.count);
const waiting = computed(() => all.value.filter(({ standing }) => standing === 'in_review').length);
const published = computed(() => state.value === 'candidates_published' && asked.value?.proposal.differs === false);
const WAITING = computed(() =>
  said(
    `${waiting.value} 份报名在审查。每份要两位同事审查。`,
    `${waiting.value} under review. Each needs two colleagues.`,
  ),
);
const ACCEPTED = computed(() => said(`${accepted.value.length} 人通过了审查。`, `${accepted.value.length} accepted.`));

/**
 * The service gives the names to those who review. Others know those that will be public, and those whose form they
 * have seen.
 */
const nameOf = ({ id, number, name }: Nomination): string =>
  name ?? accepted.value.find((own) => own.number === number)?.name ?? seen.get(id)?.name ?? '';

const router = useRouter();
const chosen = ref(0);
const move = (by: number): void => {
  chosen.value = Math.min(Math.max(chosen.value + by, 0), all.value.length - 1);
};
useKeys({
  j: () => move(1),
  k: () => move(-1),
  enter() {
    const row = all.value[chosen.value];
    if (row) return router.push(lookAt(place, row.id));
    return undefined;
  },
});
</script>

<template>
  <h1 class="unseen">{{ say(T.heading) }}</h1>
  <AskedPart v-slot="{ value }" :asked="asked">
    <p v-if="!elects" class="empty">{{ say(T.noElection) }}</p>
    <template v-else>
      <DoubtList :community="community" :poll="poll" :doubts="value.proposal.doubts" />
      <section class="card">
        <template v-if="before">
          <p>{{ say(T.notYet) }}</p>
          <RouterLink class="button" :to="linkTo('', community, poll)">{{ say(T.toRoad) }}</RouterLink>
        </template>
        <template v-else-if="changes">
          <p v-if="isEmpty">{{ say(hasPublicAddress() ? T.nobody : T.nobodyOnPaper) }}</p>
          <h2 v-if="waiting > 0">{{ say(WAITING) }}</h2>
          <component :is="waiting > 0 ? 'p' : 'h2'" v-if="accepted.length > 0"
            >{{ say(ACCEPTED) }} {{ published ? say(T.published) : '' }}</component
          >
          <p v-if="value.proposal.differs" class="panel warn">{{ say(T.differs) }}</p>
          <RouterLink v-if="toReview" class="button main" :to="lookAt(place, toReview.id)">{{
            say(T.review)
          }}</RouterLink>
          <RouterLink
            v-if="accepted.length > 0"
            class="button"
            :class="{ main: waiting === 0 && !toReview && !published }"
            :to="addressOf(place, 'list')"
            >{{
              say(published ? T.seeList : T.toList)
            }}</RouterLink
          >
        </template>
        <p v-else>{{ say(state === 'cancelled' ? T.cancelled : T.fixed) }}</p>
        <template v-if="takes">
          <RouterLink class="button" :class="{ main: isEmpty }" :to="addressOf(place, 'new')">{{
            say(T.paper)
          }}</RouterLink>
          <SheetButton :community="community" :poll="poll" sheet="nomination_form" :name="say(T.blankForm)" />
        </template>
      </section>

      <section v-if="all.length > 0" class="card">
        <header
          ><h2>{{ say(T.all) }}</h2><p>{{ say(T.listLooks) }}</p></header
        >
        <div class="scroll">
          <table class="list">
            <thead>
              <tr>
                <th scope="col">{{ say(T.number) }}</th>
                <th scope="col">{{ say(T.name) }}</th>
                <th scope="col">{{ say(T.standing) }}</th>
                <th scope="col" class="minor">{{ say(T.origin) }}</th>
                <th scope="col" class="minor">{{ say(T.since) }}</th>
                <td></td>
              </tr>
            </thead>
            <tbody>
              <tr v-for="(row, index) in all" :key="row.id" :class="{ chosen: usesKeyboard && index === chosen }">
                <td>{{ groupedSerial(row.number) }}</td>
                <td v-if="nameOf(row)" lang="zh-CN">{{ nameOf(row) }}</td>
                <td v-else class="soft">{{ say(T.unseen) }}</td>
                <td>
                  <span
                    class="tag"
                    :class="{ good: row.standing === 'accepted', warn: row.standing === 'in_review' }"
                    >{{
                      say(standingOf(row))
                    }}</span
                  >
                  <small v-if="row.standing === 'in_review' && waitsForOthers(row)"
                    >{{ ' ' }}{{ say(T.mineDone) }}</small
                  >
                </td>
                <td class="minor">{{ say(ORIGINS[row.origin]) }}</td>
                <td class="minor">{{ say(day(row.created_at)) }}</td>
                <td><RouterLink class="small-button" :to="lookAt(place, row.id)">{{ say(T.look) }}</RouterLink></td>
              </tr>
            </tbody>
          </table>
        </div>
        <p v-if="usesKeyboard && all.length > 1" class="hint minor">{{ say(T.keys) }}</p>
      </section>
      <UncheckedForms v-if="value.forms.count" :place="place" :first-page="value.forms" />
      <StrikePart v-if="strikes" :community="community" :poll="value.poll" :acts="conducts" @done="asked.again" />
    </template>
  </AskedPart>
</template>
