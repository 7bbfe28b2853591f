<script setup lang="ts">
/** One meeting: its next step, its agenda and deadlines, and its minutes. */
import { CalendarCheck, CalendarX } from 'lucide';
import { computed, ref } from 'vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import { useQuery } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { dayNamed } from '../calendar.ts';
import { byDay } from '../law.ts';
import LawCitation from '../parts/LawCitation.vue';
import { linkTo } from '../link.ts';
import PrintButton from '../parts/PrintButton.vue';
import NextFrame from '../timeline/NextFrame.vue';
import VerdictCard from '../term/VerdictCard.vue';
import TaskLines from '../today/TaskLines.vue';
import { listTasks } from '../today/tasks.ts';
import { loadWork, usePlace } from '../work.ts';
import { hasPassed, type Meeting } from './meeting.ts';
import { readMeeting } from './requests.ts';
import MinutesCard from './MinutesCard.vue';
import QuorumNote from './QuorumNote.vue';
import ScanButton from './ScanButton.vue';
import StepDialog, { type Step } from './StepDialog.vue';
import {
  DEADLINES,
  describeAttendance,
  describeLateMeeting,
  describeOverdueMeeting,
  formatAgendaReminder,
  STATES,
  summarizeMeeting,
  TEXTS,
} from './words.ts';

const { community, id } = defineProps<{ community: string; id: string }>();
const { community: communityWork, isInGroup: canEdit } = usePlace();
const meetingQuery = useQuery(() => readMeeting(community, id));
const refresh = (): Promise<unknown> => Promise.all([meetingQuery.again(), loadWork()]);
const stepToConfirm = ref<Step>();
const apiPath = `/api/v1/communities/${community}`;
const printPath = (entry: string | undefined): string => `${apiPath}/board/${entry}/print`;
const planLink = linkTo(`meetings/${id}/plan`, community);
const minutesLink = linkTo(`meetings/${id}/minutes`, community);

function findNextStep({ state, day, today, scans, resolutions }: Meeting) {
  if (state === 'draft') return day < today ? 'record' : 'agenda';
  if (state === 'called') return day <= today ? 'record' : 'wait';
  if (state !== 'held') return undefined;
  return scans.length === 0 && resolutions.some(({ verdict }) => hasPassed(verdict)) ? 'sign' : 'notice';
}
const nextStep = computed(() => (canEdit.value && meetingQuery.value ? findNextStep(meetingQuery.value) : undefined));

const findDueDate = (wanted: Meeting['deadlines'][number]['duty']): string | undefined =>
  meetingQuery.value?.deadlines.find(({ duty }) => duty === wanted)?.due;
const deadlineText = computed(() => {
  if (nextStep.value === 'agenda' && meetingQuery.value?.demanded_on) return t(TEXTS.postSoon);

  const duty = nextStep.value === 'agenda' ? 'post_agenda' : 'post_resolutions';
  const [overdueRow] = listTasks(
    communityWork.value,
    ({ kind, subject, urgency }) => kind === duty && subject === id && urgency === 'overdue',
  );
  const due = findDueDate(duty);
  const overdue = overdueRow?.task.when;
  return due && [byDay(due), ...(overdue ? [overdue] : [])].map((words) => t(words)).join(' · ');
});

const requestedMeetingWarning = computed(() => {
  const meeting = meetingQuery.value;
  const due = findDueDate('demanded_meeting');
  if (!meeting || !due || nextStep.value !== 'agenda') return undefined;

  if (due < meeting.today) return describeOverdueMeeting(dayNamed(due));
  return meeting.day > due ? describeLateMeeting(dayNamed(due)) : undefined;
});

/** An early reminder to inform the residents' committee. Once the agenda is posted, this becomes a separate task. */
const residentsReminder = computed(() => {
  const due = findDueDate('tell_residents');
  return due && nextStep.value === 'agenda' ? formatAgendaReminder(byDay(due)) : undefined;
});
const sideTasks = computed(() =>
  listTasks(communityWork.value, ({ kind, subject }) => kind === 'tell_residents' && subject === id),
);

/** Vacancies affect the quorum and majority, so the committee should see those figures before it meets. */
const showsQuorum = computed(() => {
  const meeting = meetingQuery.value;
  return (meeting?.state === 'draft' || meeting?.state === 'called') && meeting.members.length < meeting.seats;
});
</script>

<template>
  <AskedPart v-slot="{ value: meeting }" :asked="meetingQuery">
    <h1>
      <span lang="zh-CN">{{ meeting.title }}</span>
      {{ ' ' }}
      <span class="tag" :class="{ good: meeting.state === 'posted' }">{{ t(STATES[meeting.state]) }}</span>
    </h1>
    <p v-if="requestedMeetingWarning" class="panel warn">
      {{ t(requestedMeetingWarning) }}
      <RouterLink class="small-button" :to="planLink">{{ t(TEXTS.changePlan) }}</RouterLink>
    </p>
    <div v-if="nextStep" class="grid">
      <NextFrame
        v-if="nextStep === 'agenda' || nextStep === 'notice'"
        :heading="t(nextStep === 'agenda' ? TEXTS.postAgenda : TEXTS.postResolutions)"
        :when="deadlineText"
      >
        <p>{{ t(TEXTS.readFirst) }}</p>
        <p v-if="residentsReminder"><b>{{ t(residentsReminder) }}</b></p>
        <template #buttons>
          <button type="button" class="button main" @click="stepToConfirm = nextStep">
            {{ t(nextStep === 'agenda' ? TEXTS.postAgenda : TEXTS.postResolutions) }}
          </button>
        </template>
      </NextFrame>
      <NextFrame v-else-if="nextStep === 'wait'" :heading="t(TEXTS.waitForDay)" is-wait>
        <p>{{ t(TEXTS.waitForDayHint) }}</p>
        <template #buttons>
          <PrintButton :path="printPath(meeting.agenda_entry)" :name="t(TEXTS.printAgenda)" main />
        </template>
      </NextFrame>
      <NextFrame v-else-if="nextStep === 'record'" :heading="t(TEXTS.recordMinutes)" :when="deadlineText">
        <p>{{ t(TEXTS.recordHint) }}</p>
        <template #buttons>
          <RouterLink class="button main" :to="minutesLink">{{ t(TEXTS.recordMinutes) }}</RouterLink>
          <RouterLink v-if="meeting.state === 'draft'" class="button" :to="`${planLink}?later`">
            {{ t(TEXTS.notHeld) }}
          </RouterLink>
          <button v-else type="button" class="button" @click="stepToConfirm = 'postpone'">
            {{ t(TEXTS.notHeld) }}
          </button>
        </template>
      </NextFrame>
      <NextFrame v-else :heading="t(TEXTS.signMinutes)" :when="deadlineText">
        <p>{{ t(TEXTS.signHint) }}</p>
        <template #buttons>
          <PrintButton :path="`${apiPath}/meetings/${id}/minutes`" :name="t(TEXTS.printMinutes)" main />
          <ScanButton :path="{ community, meeting: id }" :refresh="refresh" />
        </template>
      </NextFrame>
    </div>
    <section v-if="sideTasks.length > 0" class="card"><TaskLines :tasks="sideTasks" /></section>
    <VerdictCard v-if="meeting.state === 'cancelled'" :icon="CalendarX" :heading="t(TEXTS.cancelled)" is-warning>
      <PrintButton :path="printPath(meeting.notice_entry)" :name="t(TEXTS.printNotice)" />
      <RouterLink v-if="canEdit" class="button main" :to="`${linkTo('meetings/new', community)}?like=${id}`">
        {{ t(TEXTS.planAgain) }}
      </RouterLink>
    </VerdictCard>
    <VerdictCard
      v-else-if="meeting.state === 'posted'"
      :icon="CalendarCheck"
      :heading="t(summarizeMeeting(meeting))"
      :note="t(describeAttendance(meeting.members.filter(({ present }) => present).length, meeting.needed.present))"
    >
      <PrintButton :path="printPath(meeting.notice_entry)" :name="t(TEXTS.printNotice)" main />
    </VerdictCard>

    <MinutesCard
      v-if="meeting.state === 'held' || meeting.state === 'posted'"
      :community="community"
      :meeting="meeting"
      :can-edit="canEdit"
      :awaits-signing="nextStep === 'sign'"
      :refresh="refresh"
    />
    <section class="card">
      <h2>{{ t(TEXTS.agenda) }}</h2>
      <p>{{ t(dayNamed(meeting.day)) }} {{ meeting.time }} · <span lang="zh-CN">{{ meeting.place }}</span></p>
      <ol lang="zh-CN">
        <li v-for="(item, index) in meeting.agenda" :key="index">{{ item }}</li>
      </ol>
      <QuorumNote v-if="showsQuorum" :meeting="meeting" />
      <div class="actions">
        <PrintButton
          v-if="meeting.agenda_entry && nextStep !== 'wait' && meeting.state !== 'cancelled'"
          :path="printPath(meeting.agenda_entry)"
          :name="t(TEXTS.printAgenda)"
        />
        <template v-if="canEdit">
          <RouterLink v-if="meeting.state === 'draft'" class="button" :to="planLink">
            {{ t(TEXTS.changePlan) }}
          </RouterLink>
          <RouterLink
            v-if="meeting.state === 'draft' && meeting.day === meeting.today"
            class="button"
            :to="minutesLink"
          >
            {{ t(TEXTS.recordMinutes) }}
          </RouterLink>
          <button v-if="nextStep === 'wait'" type="button" class="button" @click="stepToConfirm = 'postpone'">
            {{ t(TEXTS.postpone) }}
          </button>
          <button v-if="meeting.state === 'called'" type="button" class="button" @click="stepToConfirm = 'cancel'">
            {{ t(TEXTS.callOff) }}
          </button>
          <button
            v-if="!meeting.called_on && !meeting.notice_entry && meeting.scans.length === 0"
            type="button"
            class="button"
            @click="stepToConfirm = 'discard'"
          >
            {{ t(TEXTS.discardMeeting) }}
          </button>
        </template>
      </div>
    </section>
    <FoldPart v-if="meeting.state !== 'cancelled'" :title="t(TEXTS.rules)">
      <QuorumNote v-if="!showsQuorum" :meeting="meeting" />
      <ul class="list">
        <li v-for="{ duty, due, law } in meeting.deadlines" :key="duty">
          <div class="grow">
            <b>{{ t(DEADLINES[duty] ?? TEXTS.meeting) }}</b> <span class="soft small"><LawCitation :law="law" /></span>
          </div>
          <span class="tag">{{ t(byDay(due)) }}</span>
        </li>
      </ul>
    </FoldPart>
    <StepDialog
      v-if="stepToConfirm"
      :community="community"
      :meeting="meeting"
      :step="stepToConfirm"
      :refresh="refresh"
      @close="stepToConfirm = undefined"
    />
  </AskedPart>
</template>
