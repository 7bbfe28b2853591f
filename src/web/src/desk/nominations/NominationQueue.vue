<script setup lang="ts">
/** Lists all nominations and forms by what they wait for. It shows no portraits, because viewing one is logged. */
import { ChevronDown, Circle, CircleCheck, CircleMinus, Clock, type IconNode } from 'lucide';
import { computed } from 'vue';
import { groupedSerial } from '../../base/figures.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import { t } from '../../i18n/index.ts';
import FormRows from './FormRows.vue';
import { listAccepted, type Election, type Nomination, type Place } from './nominations.ts';
import { findGroup, type QueueGroup } from './queue.ts';
import QueueRow from './QueueRow.vue';
import { formatNominationStatus, ORIGINS, QUEUE_GROUPS, TEXTS } from './words.ts';

const { place, election, isReviewer, selected } = defineProps<{
  place: Place;
  election: Election;
  isReviewer: boolean;
  selected: string | undefined;
}>();

const rowProps = computed(() => ({ place, selected }));

const OPEN_GROUPS = ['mine', 'colleagues', 'undecided', 'consent', 'forms', 'accepted'] as const;
const ICONS: Readonly<Record<QueueGroup, IconNode>> = {
  mine: Circle,
  colleagues: Clock,
  undecided: Clock,
  consent: Clock,
  accepted: CircleCheck,
  closed: CircleMinus,
};

const listGroup = (group: QueueGroup): Nomination[] =>
  election.nominations.filter((nomination) => findGroup(nomination, election, isReviewer) === group);
const countGroup = (group: QueueGroup | 'forms'): number =>
  group === 'forms' ? (election.uncheckedForms.count ?? 0) : listGroup(group).length;

const groups = computed(() => OPEN_GROUPS.filter((group) => countGroup(group) > 0));
const closedCount = computed<number>(() => countGroup('closed') + (election.dismissedForms.count ?? 0));

/** The API lists names only for reviewers, but everyone on the staff may read those of accepted candidates. */
function nameOf({ name, number }: Nomination): string {
  return name ?? listAccepted(election).find((one) => one.number === number)?.name ?? groupedSerial(number);
}
</script>

<template>
  <nav class="card review-queue nomination-queue" :aria-label="t(TEXTS.all)">
    <section v-for="group in groups" :key="group">
      <h2>{{ t(QUEUE_GROUPS[group]) }} {{ countGroup(group) }}</h2>
      <FormRows v-if="group === 'forms'" v-bind="rowProps" state="open" :first-page="election.uncheckedForms" />
      <ul v-else :class="{ accepted: group === 'accepted' }">
        <QueueRow
          v-for="nomination in listGroup(group)"
          :id="nomination.id"
          :key="nomination.id"
          v-bind="rowProps"
          :name="nameOf(nomination)"
          :icon="ICONS[group]"
        >
          <small>{{ t(ORIGINS[nomination.origin]) }}</small>
        </QueueRow>
      </ul>
    </section>

    <details v-if="closedCount > 0">
      <summary>
        <span class="grow">{{ t(QUEUE_GROUPS.closed) }} {{ closedCount }}</span>
        <AppIcon :icon="ChevronDown" />
      </summary>
      <ul v-if="countGroup('closed') > 0">
        <QueueRow
          v-for="nomination in listGroup('closed')"
          :id="nomination.id"
          :key="nomination.id"
          v-bind="rowProps"
          :name="nameOf(nomination)"
          :icon="ICONS.closed"
        >
          <small>{{ t(formatNominationStatus(nomination)) }}</small>
        </QueueRow>
      </ul>
      <FormRows
        v-if="election.dismissedForms.count"
        v-bind="rowProps"
        state="dismissed"
        :first-page="election.dismissedForms"
      />
    </details>

    <p v-if="groups.length === 0 && closedCount === 0" class="soft">{{ t(TEXTS.emptyQueue) }}</p>
  </nav>
</template>
