<script setup lang="ts">
/**
 * Shows a person's nomination or the form to create one. It needs an owner token, or a link with a number and secret.
 */
import { Check } from 'lucide';
import { computed, reactive, ref, watch } from 'vue';
import { fetchJson, Refused } from '../../base/api.ts';
import { keepDraft } from '../../base/draft.ts';
import { useForm } from '../../base/form.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import OtherPolls from '../../base/parts/OtherPolls.vue';
import PrivacyNote from '../../base/parts/PrivacyNote.vue';
import { orNone, useQuery } from '../../base/query.ts';
import { hasSms } from '../../base/service.ts';
import { t } from '../../i18n/index.ts';
import RoundLinks from '../parts/RoundLinks.vue';
import type { Poll } from '../poll.ts';
import { isUndecided, takesNominations } from '../states.ts';
import { newAnswers, toForm } from './answers.ts';
import FormFields from './FormFields.vue';
import OwnNomination from './OwnNomination.vue';
import PhotoStep from './PhotoStep.vue';
import { handInAs, W as TEXTS } from './words.ts';

const { poll, secret, number, name, mayAct, isJustSent } = defineProps<{
  poll: Poll;
  secret: string;
  /** The nomination's number, from a link. If omitted, `secret` is an owner token. */
  number?: string;
  /** The signed-in owner's name. */
  name?: string;
  /** False if the owner is remembered but has not entered a code. */
  mayAct: boolean;
  /** Whether the form was sent a moment ago, so that the photo comes next. */
  isJustSent?: boolean;
}>();
const emit = defineEmits<{
  /** The owner has to enter a code first. */
  act: [];
  expired: [];
  leave: [];
}>();

const headers = { 'Yepiao-Secret': secret };
const ownRoute = `polls/${encodeURIComponent(poll.id)}/nominations/own` as const;
const query = useQuery(async () => ({
  own: await (number
    ? fetchJson(`nominations/${encodeURIComponent(number)}`, { headers, fresh: true })
    : orNone(fetchJson(ownRoute, { headers, fresh: true }))),
}));
const own = computed(() => query.value?.own);

const answers = newAnswers();
const clearDraft = keepDraft(`nomination.${name ?? ''}`, answers);
const progress = reactive({ needsPhoto: false });
keepDraft(`nomination.photo.${name ?? number ?? ''}`, progress);
progress.needsPhoto ||= isJustSent;

const isNew = ref(false);
const standsAgain = ref(false);
const { sending, problem, wrong, send } = useForm('form/');
watch(
  () => (query.problem ?? problem.value)?.code,
  (code) => code === 'owner_pass_ended' && emit('expired'),
);

const isRecommended = computed(() => own.value?.standing === 'awaits_consent');
const takesForm = computed(() => isRecommended.value || (takesNominations(poll) && (!own.value || standsAgain.value)));

const submitForm = (): Promise<void> =>
  send(async () => {
    await fetchJson(ownRoute, { body: toForm(answers), headers }).catch((reason: unknown) => {
      // A duplicate means that an earlier attempt succeeded but its response was lost.
      if (!(reason instanceof Refused && reason.code === 'nominated_already')) throw reason;
    });

    clearDraft();
    await query.again();

    progress.needsPhoto = !own.value?.form?.photo;
    isNew.value = true;
    standsAgain.value = false;
    scrollTo(0, 0);
  });

async function finish(): Promise<void> {
  await query.again();
  progress.needsPhoto = false;
  isNew.value = true;
  scrollTo(0, 0);
  document.querySelector<HTMLElement>('main h1')?.focus();
}

async function reload(): Promise<void> {
  await query.again();
  isNew.value &&= own.value?.standing !== 'withdrawn';
}
</script>

<template>
  <p class="row small">
    <b class="grow" lang="zh-CN">{{ name ?? own?.form?.name }}</b>
    <button type="button" class="quiet" @click="emit('leave')">{{ t(number ? TEXTS.other : TEXTS.notMe) }}</button>
  </p>
  <AskedPart :asked="query">
    <template v-if="takesForm">
      <p v-if="isRecommended" class="panel">{{ t(TEXTS.recommended) }}</p>
      <form v-if="name && mayAct" class="task" @submit.prevent="submitForm">
        <h2>{{ t(TEXTS.form) }}</h2>
        <FormFields :answers="answers" :wrong="wrong" />
        <PrivacyNote />
        <FormProblem :problem="problem" />
        <div class="foot">
          <button type="submit" class="button main" :disabled="sending">
            {{ t(sending ? TEXTS.sending : handInAs(name)) }}
          </button>
        </div>
      </form>
      <p v-else-if="isRecommended && !hasSms()" class="card">{{ t(TEXTS.consentOnPaper) }}</p>
      <template v-else>
        <p v-if="!isRecommended" class="card">{{ t(hasSms() ? TEXTS.intro : TEXTS.introWithoutCode) }}</p>
        <div class="foot">
          <button type="button" class="button main" @click="emit('act')">
            {{ t(isRecommended ? TEXTS.answer : TEXTS.begin) }}
          </button>
        </div>
      </template>
    </template>
    <p v-else-if="!own" class="card">{{ t(TEXTS.closed) }}</p>
    <PhotoStep v-else-if="progress.needsPhoto && mayAct" :kept="{ number: own.number, secret }" @finished="finish" />
    <template v-else>
      <p v-if="isNew" class="note good" role="status">
        <AppIcon :icon="Check" />
        <b class="grow">{{ t(TEXTS.taken) }}</b>
      </p>
      <OwnNomination
        :own="own"
        :secret="secret"
        :may-act="mayAct"
        :has-receipt="number !== undefined"
        :poll="poll"
        :reload="reload"
        @act="emit('act')"
      />
      <template v-if="!own.is_unchecked_form && (poll.state === 'cancelled' || poll.repeated_by || isUndecided(poll))">
        <p class="panel">{{ t(poll.state === 'cancelled' ? TEXTS.restarted : TEXTS.carriedOver) }}</p>
        <RoundLinks v-if="poll.repeated_by" :poll="poll" />
        <OtherPolls v-else :community="poll.community" :poll="poll.id" />
      </template>
      <button
        v-if="name && own.standing === 'withdrawn' && takesNominations(poll)"
        type="button"
        class="button"
        @click="standsAgain = true"
      >
        {{ t(TEXTS.again) }}
      </button>
    </template>
  </AskedPart>
</template>
