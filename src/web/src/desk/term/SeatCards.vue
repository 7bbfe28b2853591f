<script setup lang="ts">
/** Shows a card for each seat with its holder, or with the reason for the vacancy and how to fill it. */
import { Check, CircleAlert, UserRoundPlus } from 'lucide';
import { computed } from 'vue';
import { OFFICES, describeEnded } from '../../base/committee.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import { t, type Bilingual } from '../../i18n/index.ts';
import { dayNamed } from '../calendar.ts';
import { linkTo } from '../link.ts';
import { nameBuilding } from '../words.ts';
import { findMember, listSittingMembers, type Action, type Member, type TermView } from './term.ts';
import { describeDeparture, describeStepIn, TEXTS } from './words.ts';

/** The number of cards that fit in one row on a laptop. */
const SEATS_IN_ROW = 7;

const { term, outlook } = defineProps<TermView>();
defineEmits<{ act: [Action] }>();

const members = computed(() => listSittingMembers(term));
const tiedCount = computed(() => Math.max(0, term.seats - members.value.length - outlook.vacancies));
const election = computed(() => outlook.polls.find(({ purpose }) => purpose !== 'recall'));
/** A by-election fills the oldest vacancies, which are at the end of the list. */
const isUpForElection = (index: number): boolean =>
  election.value !== undefined &&
  (election.value.purpose === 'renewal' || index >= outlook.vacancies - (election.value.seats ?? 0));
const nextAlternate = computed(() => findMember(term, outlook.next_alternate));

/** Explains each vacancy with one of the most recent departures. Seats that were never filled have no explanation. */
const vacancies = computed(() => {
  const causes = [...term.events].reverse().flatMap(({ kind, member: id, day }) => {
    const member = findMember(term, id);
    const isDeparture = kind !== 'stepped_in' && kind !== 'elected';
    return member?.seated_on && isDeparture ? [describeDeparture(member.name, dayNamed(day), kind)] : [];
  });
  return Array.from({ length: outlook.vacancies }, (_, index) => causes[index]);
});
const findRecall = ({ id }: Member): string | undefined => outlook.polls.find(({ bound }) => bound.includes(id))?.id;

function findWarning(member: Member): Bilingual | undefined {
  if (term.has_ended) return describeEnded(term);
  if (member.in_doubt) return TEXTS.sittingInDoubt;
  return findRecall(member) ? TEXTS.underRecall : undefined;
}
</script>

<template>
  <ul class="seats" :class="{ many: term.seats > SEATS_IN_ROW }" :aria-label="t(TEXTS.seats)">
    <li v-for="member in members" :key="member.id" class="card seat" :class="{ doubt: member.in_doubt }">
      <img v-if="member.photo" class="face" :src="member.photo" alt="" />
      <span v-else class="face" lang="zh-CN" aria-hidden="true">{{ [...member.name][0] }}</span>
      <h2 lang="zh-CN">{{ member.name }}</h2>
      <p>
        <b>{{ t(OFFICES[member.office]) }}</b>
        <span class="soft"> · {{ t(member.unit ? nameBuilding(member.unit.building) : TEXTS.notOnRoll) }}</span>
      </p>
      <span class="tag" :class="findWarning(member) ? 'warn' : 'good'">
        <AppIcon :icon="findWarning(member) ? CircleAlert : Check" />{{ t(findWarning(member) ?? TEXTS.sitting) }}
      </span>
      <footer v-if="isAllowed('leave') || findRecall(member)">
        <template v-if="isAllowed('leave')">
          <button type="button" @click="$emit('act', { kind: 'edit', member })">{{ t(TEXTS.editMember) }}</button>
          <button type="button" @click="$emit('act', { kind: 'leave', member })">{{ t(TEXTS.recordDeparture) }}</button>
          <button v-if="!member.account" type="button" @click="$emit('act', { kind: 'invite', member })">
            <b>{{ t(member.invited ? TEXTS.inviteAgain : TEXTS.inviteMember) }}</b>
          </button>
        </template>
        <RouterLink v-if="findRecall(member)" :to="linkTo('', community, findRecall(member))">
          {{ t(TEXTS.seeRecall) }}
        </RouterLink>
      </footer>
    </li>
    <li v-for="(cause, index) in vacancies" :key="index" class="card seat vacant">
      <span class="face"><AppIcon :icon="UserRoundPlus" /></span>
      <h2>{{ t(TEXTS.vacant) }}</h2>
      <p v-if="cause" class="soft">{{ t(cause) }}</p>
      <span class="tag">{{ t(isUpForElection(index) ? TEXTS.electing : TEXTS.unfilled) }}</span>
      <footer v-if="election && isUpForElection(index)">
        <RouterLink :to="linkTo('', community, election.id)">{{ t(TEXTS.seeElection) }}</RouterLink>
      </footer>
      <footer v-else-if="outlook.awaited_draw">
        <RouterLink :to="linkTo('result', community, outlook.awaited_draw)">{{ t(TEXTS.drawFirst) }}</RouterLink>
      </footer>
      <footer v-else-if="nextAlternate && index === 0 && isAllowed('step_in')">
        <button type="button" @click="$emit('act', { kind: 'step_in', member: nextAlternate })">
          {{ t(describeStepIn(nextAlternate.name)) }}
        </button>
      </footer>
      <footer v-else-if="!election && isAllowed('by_election')">
        <button type="button" @click="$emit('act', { kind: 'by_election' })">{{ t(TEXTS.byElection) }}</button>
      </footer>
    </li>
    <li v-for="number in tiedCount" :key="`tied ${number}`" class="card seat vacant">
      <span class="face"><AppIcon :icon="UserRoundPlus" /></span>
      <h2>{{ t(TEXTS.undecided) }}</h2>
      <span class="tag">{{ t(TEXTS.tied) }}</span>
      <footer v-if="outlook.tied_poll">
        <RouterLink :to="linkTo('result', community, outlook.tied_poll)">{{ t(TEXTS.seeResult) }}</RouterLink>
      </footer>
    </li>
  </ul>
</template>
