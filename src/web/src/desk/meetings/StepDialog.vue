<script setup lang="ts">
/** Asks for confirmation before a step that cannot be undone, and shows the text that will be published. */
import { Stamp } from 'lucide';
import { computed, ref } from 'vue';
import { useRouter } from 'vue-router';
import type { Form } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import TextField from '../../base/parts/TextField.vue';
import { dayNamed } from '../calendar.ts';
import { api } from '../client.ts';
import { linkTo } from '../link.ts';
import FormDialog from '../parts/FormDialog.vue';
import { tell } from '../told.ts';
import { W } from '../words.ts';
import { loadWork } from '../work.ts';
import type { Meeting } from './meeting.ts';
import { toUpdateParams } from './requests.ts';
import { T, describeShortNotice } from './words.ts';

export type Step = 'agenda' | 'notice' | 'cancel' | 'postpone' | 'discard';

const { community, meeting, step, refresh } = defineProps<{
  community: string;
  meeting: Meeting;
  step: Step;
  refresh: () => Promise<unknown>;
}>();
const emit = defineEmits<{ close: [] }>();
const router = useRouter();
const WORDS = {
  agenda: { heading: T.postAgenda, description: T.postAgendaHint, button: T.confirmPost },
  notice: { heading: T.postResolutions, description: T.postResolutionsHint, button: T.confirmPost },
  cancel: { heading: T.callOff, description: T.callOffHint, button: T.confirmCallOff },
  postpone: { heading: T.postpone, description: T.postponeHint, button: T.confirmPostpone },
  discard: { heading: T.discardMeeting, description: T.discardHint, button: T.removeScan },
};

const missedDeadline = computed(() =>
  meeting.deadlines.find(({ duty, due }) => step === 'agenda' && duty === 'post_agenda' && due < meeting.today),
);
const reason = ref('');
const needsReason = computed(() => step === 'cancel' || step === 'postpone');

async function confirm(key: Form['key']): Promise<void> {
  const params = toUpdateParams(community, meeting);
  const { path } = params;
  const headers = key([step, reason.value]);

  if (step === 'discard') {
    await api.DELETE('/api/v1/communities/{community}/meetings/{meeting}', { params: { path } });
    await router.replace(linkTo('meetings', community));
    tell(T.meetingDiscarded);
    return loadWork();
  }

  if (step === 'cancel' || step === 'postpone')
    await api.POST('/api/v1/communities/{community}/meetings/{meeting}/cancel', {
      params: { path },
      headers,
      body: { reason: reason.value },
    });
  else await api.POST(`/api/v1/communities/{community}/meetings/{meeting}/${step}`, { params, headers });

  await refresh();
  if (step === 'postpone') await router.push(`${linkTo('meetings/new', community)}?like=${meeting.id}`);
  tell(T.noticePosted);
  emit('close');
}
</script>

<template>
  <FormDialog
    v-slot="{ wrong }"
    :heading="say(WORDS[step].heading)"
    :icon="step === 'discard' ? undefined : Stamp"
    :submit="confirm"
    :button="say(WORDS[step].button)"
    :close-label="say(W.back)"
    :danger="step === 'discard'"
    problem-below
    @close="$emit('close')"
  >
    <p><strong>{{ say(WORDS[step].description) }}</strong></p>
    <p v-if="missedDeadline" class="panel warn">{{
      say(meeting.demanded_on ? T.shortNoticeOnDemand : describeShortNotice(dayNamed(missedDeadline.due)))
    }}</p>
    <TextField
      v-if="needsReason"
      v-model="reason"
      :label="say(step === 'cancel' ? T.callOffReason : T.postponeReason)"
      :wrong="wrong['reason']"
    />
    <p v-else-if="step !== 'discard'" class="panel text" lang="zh-CN">{{ meeting.next_notice }}</p>
  </FormDialog>
</template>
