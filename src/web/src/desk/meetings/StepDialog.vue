<script setup lang="ts">
/** Asks for confirmation before a step that cannot be undone, and shows the text that will be published. */
import { Stamp } from 'lucide';
import { computed, ref } from 'vue';
import { useRouter } from 'vue-router';
import type { Form } from '../../base/form.ts';
import TextField from '../../base/parts/TextField.vue';
import { t } from '../../i18n/index.ts';
import { dayNamed } from '../calendar.ts';
import { api } from '../client.ts';
import { linkTo } from '../link.ts';
import FormDialog from '../parts/FormDialog.vue';
import { tell } from '../told.ts';
import { DESK_TEXTS } from '../words.ts';
import { loadWork } from '../work.ts';
import type { Meeting } from './meeting.ts';
import { toUpdateParams } from './requests.ts';
import { describeShortNotice, TEXTS } from './words.ts';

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
  agenda: { heading: TEXTS.postAgenda, description: TEXTS.postAgendaHint, button: TEXTS.confirmPost },
  notice: { heading: TEXTS.postResolutions, description: TEXTS.postResolutionsHint, button: TEXTS.confirmPost },
  cancel: { heading: TEXTS.callOff, description: TEXTS.callOffHint, button: TEXTS.confirmCallOff },
  postpone: { heading: TEXTS.postpone, description: TEXTS.postponeHint, button: TEXTS.confirmPostpone },
  discard: { heading: TEXTS.discardMeeting, description: TEXTS.discardHint, button: TEXTS.removeScan },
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
    tell(TEXTS.meetingDiscarded);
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
  tell(TEXTS.noticePosted);
  emit('close');
}
</script>

<template>
  <FormDialog
    v-slot="{ wrong }"
    :heading="t(WORDS[step].heading)"
    :icon="step === 'discard' ? undefined : Stamp"
    :submit="confirm"
    :button="t(WORDS[step].button)"
    :close-label="t(DESK_TEXTS.back)"
    :danger="step === 'discard'"
    problem-below
    @close="$emit('close')"
  >
    <p><strong>{{ t(WORDS[step].description) }}</strong></p>
    <p v-if="missedDeadline" class="panel warn">
      {{ t(meeting.demanded_on ? TEXTS.shortNoticeOnDemand : describeShortNotice(dayNamed(missedDeadline.due))) }}
    </p>
    <TextField
      v-if="needsReason"
      v-model="reason"
      :label="t(step === 'cancel' ? TEXTS.callOffReason : TEXTS.postponeReason)"
      :wrong="wrong['reason']"
    />
    <p v-else-if="step !== 'discard'" class="panel text" lang="zh-CN">{{ meeting.next_notice }}</p>
  </FormDialog>
</template>
