<script setup lang="ts">
/** The form for a meeting's date, place and agenda. */
import { computed, ref, useId } from 'vue';
import { useRouter } from 'vue-router';
import { useForm } from '../../base/form.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import type { Schema } from '../../base/query.ts';
import { chineseOnly, t } from '../../i18n/index.ts';
import { dayNamed } from '../calendar.ts';
import { api } from '../client.ts';
import { useDraft } from '../draft.ts';
import { takeFollowUp } from '../issues/follow-up.ts';
import { linkTo } from '../link.ts';
import { findToday } from '../local-time.ts';
import { DESK_TEXTS } from '../words.ts';
import { loadWork } from '../work.ts';
import { addDays, splitAgenda, type Meeting } from './meeting.ts';
import { toUpdateParams } from './requests.ts';
import './meetings.css';
import { describeFirstMeeting, noticeHint, requestedMeetingHint, TEXTS } from './words.ts';

const { community, attendance, isPostponed, draft, prefill } = defineProps<{
  community: string;
  attendance: Schema<'MeetingAttendance'>;
  /** Whether the draft's date passed without the meeting being held. */
  isPostponed: boolean;
  /** The meeting to change. */
  draft: Meeting | undefined;
  /** The meeting whose time, place and agenda are prefilled. */
  prefill: Meeting | undefined;
}>();
const router = useRouter();
const id = useId();
const today = findToday();
const { notice_days: noticeDays, demand_days: demandDays, first_meeting_due: firstMeetingDue } = attendance;

/**
 * The default date allows for the notice period, plus one day to print and post the notice. If the deadline for the
 * first meeting is earlier and can still be met, that is proposed instead.
 */
const defaultDay = addDays(today, noticeDays + 1);
const proposedDay =
  firstMeetingDue && today <= firstMeetingDue && firstMeetingDue < defaultDay ? firstMeetingDue : defaultDay;

const { fields, clear } = useDraft(`meeting/${community}/${prefill?.id ?? ''}${isPostponed ? '/later' : ''}`, {
  day: draft && !isPostponed ? draft.day : proposedDay,
  time: prefill?.time ?? '19:00',
  place: prefill?.place ?? '',
  agenda: prefill?.agenda.join('\n') ?? (firstMeetingDue ? chineseOnly('推选主任、副主任') : ''),
  demandedOn: prefill?.demanded_on ?? '',
});
const isRequestedByMembers = ref(fields.demandedOn !== '');
const sourceIssue = draft ? undefined : takeFollowUp('meeting');
if (sourceIssue && !fields.agenda.includes(sourceIssue.title)) fields.agenda = `${sourceIssue.title}\n${fields.agenda}`;

/** The form checks only for a past date. The server computes the deadlines, and the saved draft warns about them. */
const isPast = computed(() => /^\d{4}-/.test(fields.day) && fields.day < today);

const { sending, problem, wrong, key, send } = useForm();
const agendaError = computed(() => Object.entries(wrong).find(([name]) => name.startsWith('agenda'))?.[1]);
const save = (): Promise<void> =>
  send(async () => {
    const { demandedOn, ...plan } = fields;
    const body = {
      ...plan,
      agenda: splitAgenda(plan.agenda),
      ...(isRequestedByMembers.value && demandedOn && { demanded_on: demandedOn }),
    };

    const savedMeeting = await (draft
      ? api.PUT('/api/v1/communities/{community}/meetings/{meeting}', {
          params: toUpdateParams(community, draft),
          body,
        })
      : api.POST('/api/v1/communities/{community}/meetings', {
          params: { path: { community } },
          headers: key(body),
          body,
        }));
    await sourceIssue?.link(savedMeeting.id);

    clear();
    await router.replace(linkTo(`meetings/${savedMeeting.id}`, community));
    await loadWork();
  });
</script>

<template>
  <form class="card meeting-form" @submit.prevent="save">
    <p v-if="firstMeetingDue" class="panel">
      {{ t(describeFirstMeeting(dayNamed(firstMeetingDue), firstMeetingDue < today)) }}
    </p>
    <div class="field moment" :class="{ wrong: wrong['day'] }">
      <label :for="`${id}-day`">{{ t(TEXTS.day) }}</label>
      <p :id="`${id}-hint`" class="hint">
        {{ t(isRequestedByMembers || firstMeetingDue ? TEXTS.postSoon : noticeHint(noticeDays)) }}
      </p>
      <input :id="`${id}-day`" v-model="fields.day" type="date" required :aria-describedby="`${id}-hint`" />
      <input v-model="fields.time" type="time" required :aria-label="t(TEXTS.time)" />
      <p v-if="wrong['day']" class="complaint">✗ {{ wrong['day'] }}</p>
    </div>
    <label class="choice">
      <input v-model="isRequestedByMembers" type="checkbox" />
      <span>{{ t(TEXTS.demanded) }}</span>
    </label>
    <div v-if="isRequestedByMembers" class="field moment" :class="{ wrong: wrong['demanded_on'] }">
      <label :for="`${id}-demand`">{{ t(TEXTS.demandedOn) }}</label>
      <p :id="`${id}-demand-hint`" class="hint">{{ t(requestedMeetingHint(demandDays)) }}</p>
      <input
        :id="`${id}-demand`"
        v-model="fields.demandedOn"
        type="date"
        required
        :aria-describedby="`${id}-demand-hint`"
      />
      <p v-if="wrong['demanded_on']" class="complaint">✗ {{ wrong['demanded_on'] }}</p>
    </div>
    <p v-if="isPast" class="panel warn">{{ t(TEXTS.pastDay) }}</p>
    <TextField v-model="fields.place" :label="t(TEXTS.place)" :most="100" :wrong="wrong['place']" />
    <TextField
      v-model="fields.agenda"
      :label="t(TEXTS.agenda)"
      :hint="t(TEXTS.agendaHint)"
      :lines="4"
      :most="4200"
      :wrong="agendaError"
    />
    <FoldPart :title="t(TEXTS.powers)"><p>{{ t(TEXTS.powersNote) }}</p></FoldPart>
    <FormProblem :problem="problem" />
    <div class="actions">
      <button class="button main" :disabled="sending">{{ t(TEXTS.saveAndContinue) }}</button>
      <RouterLink class="button" :to="linkTo(draft ? `meetings/${draft.id}` : 'meetings', community)" @click="clear">
        {{ t(DESK_TEXTS.cancel) }}
      </RouterLink>
    </div>
  </form>
</template>
