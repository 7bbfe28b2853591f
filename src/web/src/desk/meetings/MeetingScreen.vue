<script setup lang="ts">
/** One meeting: its next step, its agenda and deadlines, and its minutes. */
import { CalendarCheck, CalendarX } from 'lucide';
import { computed, ref } from 'vue';
import { ask } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import PrintButton from '../board/PrintButton.vue';
import { dayNamed } from '../calendar.ts';
import { byDay, citeLaw } from '../law.ts';
import { linkTo } from '../link.ts';
import NextFrame from '../road/NextFrame.vue';
import VerdictCard from '../term/VerdictCard.vue';
import TaskLines from '../today/TaskLines.vue';
import { listTasks } from '../today/tasks.ts';
import { isInGroup, loadWork, usePlace } from '../work.ts';
import { hasPassed, type Meeting } from './meeting.ts';
import { readMeeting } from './requests.ts';
import MinutesCard from './MinutesCard.vue';
import QuorumNote from './QuorumNote.vue';
import ScanButton from './ScanButton.vue';
import StepDialog, { type Step } from './StepDialog.vue';
import {
  DEADLINES,
  describeAttendance,
  formatAgendaReminder,
  STATES,
  summarizeMeeting,
  T,
  describeLateMeeting,
  describeOverdueMeeting,
} from './words.ts';

const { community, id } = defineProps<{ community: string; id: string }>();
const context = usePlace();
const canEdit = computed(() => isInGroup(context.community.value));
const meetingQuery = ask(() => readMeeting(community, id));
const refresh = (): Promise<unknown> => Promise.all([meetingQuery.again(), loadWork()]);
const stepToConfirm = ref<Step>();
const communityApiPath = `/api/v1/communities/${community}`;
const planLink = linkTo(`meetings/${id}/plan`, community);
const minutesLink = linkTo(`meetings/${id}/minutes`, community);

function findNextStep({
  state,
  day,
  today,
  scans,
  resolutions,
}: Meeting): 'agenda' | 'wait' | 'record' | 'sign' | 'notice' | undefined {
  if (state === 'draft') return day < today ? 'record' : 'agenda';
  if (state === 'called') return day <= today ? 'record' : 'wait';
  if (state !== 'held') return undefined;
  return scans.length === 0 && resolutions.some(({ verdict }) => hasPassed(verdict)) ? 'sign' : 'notice';
}
const nextStep = computed(() => (canEdit.value && meetingQuery.value ? findNextStep(meetingQuery.value) : undefined));

const findDueDate = (wanted: Meeting['deadlines'][number]['duty']): string | undefined =>
  meetingQuery.value?.deadlines.find(({ duty }) => duty === wanted)?.due;
const deadlineText = computed(() => {
  if (nextStep.value === 'agenda' && meetingQuery.value?.demanded_on) return say(T.postSoon);

  const duty = nextStep.value === 'agenda' ? 'post_agenda' : 'post_resolutions';
  const [overdueRow] = listTasks(
    context.community.value,
    ({ kind, subject, urgency }) => kind === duty && subject === id && urgency === 'overdue',
  );
  const due = findDueDate(duty);
  const overdue = overdueRow?.task.when;
  return due && [byDay(due), ...(overdue ? [overdue] : [])].map((words) => say(words)).join(' · ');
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
  listTasks(context.community.value, ({ kind, subject }) => kind === 'tell_residents' && subject === id),
);

/** Vacancies affect the quorum and majority, so the committee should see those figures before it meets. */
const showsQuorum = computed(() => {
  const meeting = meetingQuery.value;
  return (meeting?.state === 'draft' || meeting?.state === 'called') && meeting.members.length < meeting.seats;
});
</script>

<template>
  <AskedPart v-slot="{ value: meeting }" :asked="meetingQuery">
    <h1
      ><span lang="zh-CN">{{ meeting.title }}</span>{{ ' '
      }}<span class="tag" :class="{ good: meeting.state === 'posted' }">{{ say(STATES[meeting.state]) }}</span></h1
    >
    <p v-if="requestedMeetingWarning" class="panel warn">
      {{ say(requestedMeetingWarning) }}
      <RouterLink class="small-button" :to="planLink">{{ say(T.changePlan) }}</RouterLink>
    </p>
    <div v-if="nextStep" class="grid">
      <NextFrame
        v-if="nextStep === 'agenda' || nextStep === 'notice'"
        :heading="say(nextStep === 'agenda' ? T.postAgenda : T.postResolutions)"
        :when="deadlineText"
      >
        <p>{{ say(T.readFirst) }}</p>
        <p v-if="residentsReminder"><b>{{ say(residentsReminder) }}</b></p>
        <template #buttons
          ><button type="button" class="button main" @click="stepToConfirm = nextStep">{{
            say(nextStep === 'agenda' ? T.postAgenda : T.postResolutions)
          }}</button></template
        >
      </NextFrame>
      <NextFrame v-else-if="nextStep === 'wait'" :heading="say(T.waitForDay)" is-wait>
        <p>{{ say(T.waitForDayHint) }}</p>
        <template #buttons
          ><PrintButton
            :path="`${communityApiPath}/board/${meeting.agenda_entry}/print`"
            :name="say(T.printAgenda)"
            main
          /></template
        >
      </NextFrame>
      <NextFrame v-else-if="nextStep === 'record'" :heading="say(T.recordMinutes)" :when="deadlineText">
        <p>{{ say(T.recordHint) }}</p>
        <template #buttons>
          <RouterLink class="button main" :to="minutesLink">{{ say(T.recordMinutes) }}</RouterLink>
          <RouterLink v-if="meeting.state === 'draft'" class="button" :to="`${planLink}?later`">{{
            say(T.notHeld)
          }}</RouterLink>
          <button v-else type="button" class="button" @click="stepToConfirm = 'postpone'">{{ say(T.notHeld) }}</button>
        </template>
      </NextFrame>
      <NextFrame v-else :heading="say(T.signMinutes)" :when="deadlineText">
        <p>{{ say(T.signHint) }}</p>
        <template #buttons>
          <PrintButton :path="`${communityApiPath}/meetings/${id}/minutes`" :name="say(T.printMinutes)" main />
          <ScanButton :path="{ community, meeting: id }" :refresh="refresh" />
        </template>
      </NextFrame>
    </div>
    <section v-if="sideTasks.length > 0" class="card"><TaskLines :tasks="sideTasks" /></section>
    <VerdictCard v-if="meeting.state === 'cancelled'" :icon="CalendarX" :heading="say(T.cancelled)" is-warning>
      <PrintButton :path="`${communityApiPath}/board/${meeting.notice_entry}/print`" :name="say(T.printNotice)" />
      <RouterLink v-if="canEdit" class="button main" :to="`${linkTo('meetings/new', community)}?like=${id}`">{{
        say(T.planAgain)
      }}</RouterLink>
    </VerdictCard>
    <VerdictCard
      v-else-if="meeting.state === 'posted'"
      :icon="CalendarCheck"
      :heading="say(summarizeMeeting(meeting))"
      :note="say(describeAttendance(meeting.members.filter(({ present }) => present).length, meeting.needed.present))"
    >
      <PrintButton :path="`${communityApiPath}/board/${meeting.notice_entry}/print`" :name="say(T.printNotice)" main />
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
      <h2>{{ say(T.agenda) }}</h2>
      <p>{{ say(dayNamed(meeting.day)) }} {{ meeting.time }} · {{ meeting.place }}</p>
      <ol lang="zh-CN"
        ><li v-for="(item, index) in meeting.agenda" :key="index">{{ item }}</li></ol
      >
      <QuorumNote v-if="showsQuorum" :meeting="meeting" />
      <div class="actions">
        <PrintButton
          v-if="meeting.agenda_entry && nextStep !== 'wait' && meeting.state !== 'cancelled'"
          :path="`${communityApiPath}/board/${meeting.agenda_entry}/print`"
          :name="say(T.printAgenda)"
        />
        <template v-if="canEdit">
          <RouterLink v-if="meeting.state === 'draft'" class="button" :to="planLink">{{
            say(T.changePlan)
          }}</RouterLink>
          <RouterLink
            v-if="meeting.state === 'draft' && meeting.day === meeting.today"
            class="button"
            :to="minutesLink"
            >{{
              say(T.recordMinutes)
            }}</RouterLink
          >
          <button v-if="nextStep === 'wait'" type="button" class="button" @click="stepToConfirm = 'postpone'">{{
            say(T.postpone)
          }}</button>
          <button v-if="meeting.state === 'called'" type="button" class="button" @click="stepToConfirm = 'cancel'">{{
            say(T.callOff)
          }}</button>
          <button
            v-if="!meeting.called_on && !meeting.notice_entry && meeting.scans.length === 0"
            type="button"
            class="button"
            @click="stepToConfirm = 'discard'"
            >{{
              say(T.discardMeeting)
            }}</button
          >
        </template>
      </div>
    </section>
    <FoldPart v-if="meeting.state !== 'cancelled'" :title="say(T.rules)">
      <QuorumNote v-if="!showsQuorum" :meeting="meeting" />
      <ul class="list">
        <li v-for="{ duty, due, law } in meeting.deadlines" :key="duty">
          <div class="grow"
            ><b>{{ say(DEADLINES[duty] ?? T.meeting) }}</b> <span class="soft small">{{ say(citeLaw(law)) }}</span></div
          >
          <span class="tag">{{ say(byDay(due)) }}</span>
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
