<script setup lang="ts">
/** Shows the committee's status, the progress of its term and a menu of less common actions. */
import { ChevronDown, Users } from 'lucide';
import { computed } from 'vue';
import { BELOW_MINIMUM, TERM_ANNULLED, TERM_ENDED, UNCONFIRMED } from '../../base/committee.ts';
import { dayNamed } from '../../base/figures.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import '../../base/styles/figures.css';
import { t, type Bilingual } from '../../i18n/index.ts';
import DropMenu from '../frame/DropMenu.vue';
import { linkTo } from '../link.ts';
import { listSittingMembers, type Action, type TermView } from './term.ts';
import VerdictCard from './VerdictCard.vue';
import { describeEnd, describeSitting, describeTimeLeft, TEXTS, VERDICTS } from './words.ts';

const { term, outlook, isAllowed } = defineProps<TermView>();
defineEmits<{ act: [Action] }>();

const note = computed((): Bilingual => {
  if (term.annulled) return TERM_ANNULLED;
  if (term.has_ended) return VERDICTS.ended;
  if (outlook.below_minimum) return BELOW_MINIMUM;
  if (outlook.has_too_few) return VERDICTS.tooFew;
  if (outlook.polls.some(({ purpose }) => purpose === 'renewal')) return VERDICTS.renewing;

  const byElection = outlook.polls.find(({ purpose }) => purpose === 'by_election');
  if (byElection) return (byElection.seats ?? 0) < outlook.vacancies ? VERDICTS.fillingSome : VERDICTS.filling;
  if (outlook.tied_poll) return VERDICTS.tied;
  return outlook.vacancies > 0 ? VERDICTS.vacant : VERDICTS.complete;
});

const elapsed = computed(() => {
  const start = Date.parse(term.starts_on);
  const today = Date.parse(outlook.today);
  const end = Date.parse(term.ends_on);
  return `${Math.min(100, Math.max(0, (100 * (today - start)) / Math.max(1, end - start)))}%`;
});

const choices = computed(() =>
  (
    [
      ['offices', TEXTS.setOffices, true],
      ['hand_over', TEXTS.handOver, Boolean(outlook.leaving?.length)],
      ['recall', TEXTS.beginRecall, true],
      ['by_election', TEXTS.byElection, outlook.vacancies > 0],
      ['renewal', TEXTS.beginRenewal, true],
      ['caretaker', TEXTS.inviteCaretaker, outlook.needs_caretaker],
      ['add', TEXTS.addMember, outlook.vacancies > 0],
      ['enter', TEXTS.enterNextCommittee, true],
    ] as const
  ).filter(([kind, , applies]) => applies && isAllowed(kind)),
);
</script>

<template>
  <VerdictCard
    :icon="Users"
    :heading="t(describeSitting(term.seats, listSittingMembers(term).length, term.has_ended))"
    :note="t(note)"
    :is-warning="term.has_ended || outlook.has_too_few"
  >
    <div v-if="!term.annulled" class="term-span">
      <p>
        <span>{{ t(describeEnd(dayNamed(term.ends_on))) }}</span>
        <b>{{ t(term.has_ended ? TERM_ENDED : describeTimeLeft(outlook.today, term.ends_on)) }}</b>
      </p>
      <div class="meter"><b :style="{ width: elapsed }"></b></div>
      <span v-if="term.unconfirmed" class="tag warn">{{ t(UNCONFIRMED) }}</span>
    </div>
    <DropMenu v-if="choices.length > 0 || outlook.polls.length > 0" class="term-menu">
      <template #button>
        {{ t(TEXTS.menu) }}<AppIcon :icon="ChevronDown" />
      </template>
      <button v-for="[ kind, name ] in choices" :key="kind" type="button" @click="$emit('act', { kind })">
        {{ t(name) }}
      </button>
      <RouterLink v-for="poll in outlook.polls" :key="poll.id" :to="linkTo('', community, poll.id)" lang="zh-CN">
        {{ poll.title }}
      </RouterLink>
    </DropMenu>
  </VerdictCard>
</template>
