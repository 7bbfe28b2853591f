<script setup lang="ts">
/** The committee's meetings (会议): the next one first, then what is due, all meetings, and each member's absences. */
import { CalendarDays } from 'lucide';
import { computed } from 'vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import MoreRows from '../../base/parts/MoreRows.vue';
import { useQuery, type Page, type Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { dayNamed } from '../calendar.ts';
import { api } from '../client.ts';
import { citeLaw } from '../law.ts';
import { linkTo } from '../link.ts';
import { findToday } from '../local-time.ts';
import TableHead from '../parts/TableHead.vue';
import VerdictCard from '../term/VerdictCard.vue';
import TaskLines from '../today/TaskLines.vue';
import { listTasks } from '../today/tasks.ts';
import { labelled } from '../words.ts';
import { usePlace } from '../work.ts';
import './meetings.css';
import { readAttendance } from './requests.ts';
import {
  countAbsentees,
  describeFirstMeeting,
  describeLastMeeting,
  describeNextMeeting,
  STATES,
  TEXTS,
} from './words.ts';

const { community } = defineProps<{ community: string }>();
const { community: communityWork, isInGroup } = usePlace();
const loadPage = (cursor: string | undefined): Promise<Page<Schema<'MeetingSummary'>>> =>
  api.GET('/api/v1/communities/{community}/meetings', {
    params: { path: { community }, query: cursor ? { cursor } : {} },
  });
const screenQuery = useQuery(() => Promise.all([readAttendance(community), loadPage(undefined)]));
const reuseFirstPage: typeof loadPage = (cursor) =>
  !cursor && screenQuery.value ? Promise.resolve(screenQuery.value[1]) : loadPage(cursor);

const attendance = computed(() => screenQuery.value?.[0]);
const membersWithMeetings = computed(() => attendance.value?.members.filter(({ meetings }) => meetings > 0) ?? []);
/** Missing the only meeting so far reaches the absence limit, but does not justify a warning. */
const isAbsentee = ({ reaches_limit: reachesLimit, meetings }: { reaches_limit: boolean; meetings: number }): boolean =>
  reachesLimit && meetings > 1;
const absenteeCount = computed(() => membersWithMeetings.value.filter(isAbsentee).length);
const tasks = computed(() => listTasks(communityWork.value, ({ area }) => area === 'meeting'));

const verdict = computed(() => {
  const hasEnded = attendance.value?.term_has_ended;
  if (hasEnded !== false)
    return { heading: hasEnded ? TEXTS.termEnded : TEXTS.noTerm, note: hasEnded ? undefined : TEXTS.noTermHint };

  // The meetings are sorted by date, latest first.
  const meetings = screenQuery.value?.[1].items ?? [];
  const next = meetings
    .filter(({ state, day }) => (state === 'draft' || state === 'called') && day >= findToday())
    .pop();
  if (next)
    return { heading: describeNextMeeting(dayNamed(next.day), next.time), note: labelled(TEXTS.place, next.place) };

  const due = attendance.value?.first_meeting_due;
  const last = meetings.find(({ state }) => state === 'held' || state === 'posted');
  if (due) return { heading: TEXTS.nothingPlanned, note: describeFirstMeeting(dayNamed(due), due < findToday()) };
  return { heading: TEXTS.nothingPlanned, note: last && describeLastMeeting(dayNamed(last.day)) };
});
</script>

<template>
  <h1 class="unseen">{{ t(TEXTS.meetings) }}</h1>
  <AskedPart v-slot="{ value: [{ term_has_ended: hasEnded, law }, meetings] }" :asked="screenQuery">
    <VerdictCard :icon="CalendarDays" :heading="t(verdict.heading)" :note="verdict.note && t(verdict.note)">
      <RouterLink v-if="hasEnded !== false" class="button" :to="linkTo('term', community)">
        {{ t(TEXTS.toTerm) }}
      </RouterLink>
      <RouterLink v-else-if="isInGroup" class="button main" :to="linkTo('meetings/new', community)">
        {{ t(TEXTS.planMeeting) }}
      </RouterLink>
    </VerdictCard>
    <section v-if="tasks.length > 0" class="card">
      <h2>{{ t(TEXTS.nextSteps) }}</h2>
      <TaskLines :tasks="tasks" />
    </section>
    <section v-if="meetings.items.length > 0" class="card">
      <h2>{{ t(TEXTS.allMeetings) }}</h2>
      <MoreRows v-slot="{ rows }" :page="reuseFirstPage">
        <ul class="list meeting-rows">
          <li v-for="{ id, day, time, agenda, state } in rows" :key="id">
            <RouterLink :to="linkTo(`meetings/${id}`, community)">{{ t(dayNamed(day)) }} {{ time }}</RouterLink>
            <span class="grow soft" lang="zh-CN">{{ agenda.join(' · ') }}</span>
            <span class="tag" :class="{ good: state === 'posted', warn: state === 'held' }">
              {{ t(STATES[state]) }}
            </span>
          </li>
        </ul>
      </MoreRows>
    </section>
    <FoldPart
      v-if="membersWithMeetings.length > 0"
      :title="t(TEXTS.attendance)"
      :hint="absenteeCount > 0 ? t(countAbsentees(absenteeCount)) : undefined"
    >
      <table class="list">
        <TableHead
          :headings="[TEXTS.member, TEXTS.meetingsHeld, TEXTS.meetingsMissed]"
          :numbers="[TEXTS.meetingsHeld, TEXTS.meetingsMissed]"
        />
        <tbody>
          <tr v-for="member in membersWithMeetings" :key="member.id">
            <th scope="row">
              {{ member.name }}
              <span v-if="isAbsentee(member)" class="tag warn">{{ t(TEXTS.missedHalf) }}</span>
            </th>
            <td class="number">{{ member.meetings }}</td>
            <td class="number">{{ member.missed }}</td>
          </tr>
        </tbody>
      </table>
      <p v-if="absenteeCount > 0" class="panel warn">
        {{ t(law.basis === 'A' ? TEXTS.missedHalfByDefault : TEXTS.missedHalfByLaw) }}
        {{ t(citeLaw(law)) }}
      </p>
    </FoldPart>
  </AskedPart>
</template>
