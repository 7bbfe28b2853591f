<script setup lang="ts">
/** The form for a meeting's date, place and agenda. */
import { computed, useId } from 'vue';
import { useRouter } from 'vue-router';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import { serviceNow } from '../../base/service.ts';
import { dayNamed } from '../calendar.ts';
import { api, read } from '../client.ts';
import { useDraft } from '../draft.ts';
import { takeFollowUp } from '../issues/follow-up.ts';
import { linkTo } from '../link.ts';
import { toLocal } from '../local-time.ts';
import { W } from '../words.ts';
import { loadWork } from '../work.ts';
import { addDays, splitAgenda, type Meeting } from './meeting.ts';
import { toUpdateParams } from './requests.ts';
import './meetings.css';
import { demandHint, noticeHint, T, warnOfLateMeeting, warnOfShortNotice } from './words.ts';

const { community, noticeDays, demandDays, draft, prefill } = defineProps<{
  community: string;
  noticeDays: number;
  demandDays: number;
  /** The meeting to change. */
  draft: Meeting | undefined;
  /** The meeting whose time, place and agenda are prefilled. */
  prefill: Meeting | undefined;
}>();
const router = useRouter();
const id = useId();
const today = toLocal(new Date(serviceNow()).toISOString()).day;
const { fields, clear } = useDraft(`meeting/${community}/${prefill?.id ?? ''}`, {
  // The notice period plus one day, which leaves time to print and post the notice.
  day: draft?.day ?? addDays(today, noticeDays + 1),
  time: prefill?.time ?? '19:00',
  place: prefill?.place ?? '',
  agenda: prefill?.agenda.join('\n') ?? '',
  demandedOn: prefill?.demanded_on ?? '',
});
const sourceIssue = draft ? undefined : takeFollowUp('meeting');
if (sourceIssue && !fields.agenda.includes(sourceIssue.title)) fields.agenda = `${sourceIssue.title}\n${fields.agenda}`;

const dayWarning = computed(() => {
  if (!/^\d{4}-/.test(fields.day)) return undefined;
  if (fields.day < today) return T.pastDay;
  if (/^\d{4}-/.test(fields.demandedOn)) {
    // A meeting demanded by members often cannot meet both its deadline and the notice period. The deadline takes priority.
    const due = addDays(fields.demandedOn, demandDays);
    return fields.day > due ? warnOfLateMeeting(dayNamed(due)) : undefined;
  }
  return fields.day < addDays(today, noticeDays) ? warnOfShortNotice(dayNamed(addDays(fields.day, -noticeDays))) : undefined;
});

const { sending, problem, wrong, key, send } = useForm();
const agendaError = computed(() => Object.entries(wrong).find(([name]) => name.startsWith('agenda'))?.[1]);
const save = (): Promise<void> =>
  send(async () => {
    const { demandedOn, ...plan } = fields;
    const body = { ...plan, agenda: splitAgenda(plan.agenda), ...(demandedOn && { demanded_on: demandedOn }) };
    const savedMeeting = await read(
      draft
        ? api.PUT('/api/v1/communities/{community}/meetings/{meeting}', { params: toUpdateParams(community, draft), body })
        : api.POST('/api/v1/communities/{community}/meetings', { params: { path: { community } }, headers: key(body), body }),
    );
    await sourceIssue?.link(savedMeeting.id);
    clear();
    await router.replace(linkTo(`meetings/${savedMeeting.id}`, community));
    await loadWork();
  });
</script>

<template>
  <form class="card meeting-form" @submit.prevent="save">
    <div class="field moment" :class="{ wrong: wrong['day'] }">
      <label :for="`${id}-day`">{{ say(T.day) }}</label>
      <p :id="`${id}-hint`" class="hint">{{ say(fields.demandedOn ? T.postSoon : noticeHint(noticeDays)) }}</p>
      <input :id="`${id}-day`" v-model="fields.day" type="date" required :aria-describedby="`${id}-hint`" />
      <input v-model="fields.time" type="time" required :aria-label="say(T.time)" />
      <p v-if="wrong['day']" class="complaint">✗ {{ wrong['day'] }}</p>
    </div>
    <div class="field moment" :class="{ wrong: wrong['demanded_on'] }">
      <label :for="`${id}-demand`">{{ say(T.demandedOn) }}</label>
      <p :id="`${id}-demand-hint`" class="hint">{{ say(demandHint(demandDays)) }}</p>
      <input :id="`${id}-demand`" v-model="fields.demandedOn" type="date" :aria-describedby="`${id}-demand-hint`" />
      <p v-if="wrong['demanded_on']" class="complaint">✗ {{ wrong['demanded_on'] }}</p>
    </div>
    <p v-if="dayWarning" class="panel warn">{{ say(dayWarning) }}</p>
    <TextField v-model="fields.place" :label="say(T.place)" :most="100" :wrong="wrong['place']" />
    <TextField v-model="fields.agenda" :label="say(T.agenda)" :hint="say(T.agendaHint)" :lines="6" :most="4200" :wrong="agendaError" />
    <p class="panel">{{ say(T.powersNote) }}</p>
    <FormProblem :problem="problem" />
    <div class="actions">
      <button class="button main" :disabled="sending">{{ say(T.saveAndContinue) }}</button>
      <RouterLink class="button" :to="linkTo(draft ? `meetings/${draft.id}` : 'meetings', community)" @click="clear">{{ say(W.cancel) }}</RouterLink>
    </div>
  </form>
</template>
