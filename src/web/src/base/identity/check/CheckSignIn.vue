<script setup lang="ts">
/** Signs an owner in once staff have seen their ID. The slot appears above the fields. */
import { computed, reactive, ref, useTemplateRef } from 'vue';
import { t } from '../../../i18n/index.ts';
import { fetchJson, Refused } from '../../api.ts';
import { keepDraft } from '../../draft.ts';
import { room } from '../../figures.ts';
import { useForm } from '../../form.ts';
import FormProblem from '../../parts/FormProblem.vue';
import PrivacyNote from '../../parts/PrivacyNote.vue';
import ProblemNote from '../../parts/ProblemNote.vue';
import TextField from '../../parts/TextField.vue';
import { useQuery } from '../../query.ts';
import { COMMON_TEXTS } from '../../words.ts';
import FlatField from '../FlatField.vue';
import '../identity.css';
import { findFlatError, loadIdentity, saveIdentity, toAddress } from '../identity.ts';
import { findByName, listRegistrations, signInWithRegistration, type HeldRegistration } from '../registrations.ts';
import { useSession } from '../session.ts';
import { useStep, type Step } from '../step.ts';
import LiveCode from './LiveCode.vue';
import NewOwnerLink from './NewOwnerLink.vue';
import { loadOffer } from './offer.ts';
import { requestCheck, usePolling } from './request.ts';
import { TEXTS } from './words.ts';

const { community, isForAction, back } = defineProps<{
  community: string;
  /** Whether the owner wants to do something that needs a check from the past hour. */
  isForAction: boolean;
  /** Overrides the Back button on the first screen. */
  back: (() => void) | undefined;
}>();
const emit = defineEmits<{ done: [] }>();
defineSlots<{ default(): unknown }>();

const session = useSession(community);
const fields = reactive({ ...loadIdentity(community) });
const request = reactive({ serial: '', secret: '' });
const forgetRequest = keepDraft('owner.check', request);
const hasRequestEnded = ref(false);
const canOpenAtOnce = ref(false);
const { sending, problem, wrong, send } = useForm();

const offerQuery = useQuery(async () => {
  const [offer, [only, ...others]] = await Promise.all([loadOffer(community), listRegistrations(community)]);
  const own = only?.claim.enrolment?.own;
  if (only && own && others.length === 0 && [own.name, ''].includes(fields.name)) {
    Object.assign(fields, { unit: toAddress(only.claim.unit), name: own.name });
    canOpenAtOnce.value = own.opens_home && !isForAction;
  }
  return offer;
});

function dropRequest(): void {
  Object.assign(request, { serial: '', secret: '' });
}

const isWaiting = computed(() => request.secret !== '');
const step = computed(
  (): Step =>
    isWaiting.value
      ? { title: TEXTS.title, heading: TEXTS.showCode, back: dropRequest }
      : { title: TEXTS.title, heading: TEXTS.whichFlat, ...(back && { back }) },
);
useStep(step, useTemplateRef<HTMLElement>('heading'));

const findRegistration = async (): Promise<HeldRegistration | undefined> =>
  findByName(await listRegistrations(community), fields.name.trim());

/** An approved registration signs its owner in, but never counts as a fresh check. */
async function signInIfApproved(held: HeldRegistration | undefined): Promise<boolean> {
  if (isForAction || !held?.claim.enrolment?.own?.opens_home) return false;

  await signInWithRegistration(community, held);
  finish();
  return true;
}

function finish(): void {
  forgetRequest();
  emit('done');
}

async function begin(): Promise<void> {
  const identity = { unit: fields.unit, name: fields.name.trim() };
  saveIdentity(community, identity);
  hasRequestEnded.value = false;

  const held = await findRegistration();
  if (await signInIfApproved(held)) return;

  // A check without the key would count as another phone's, and so end the registration.
  const { serial, secret } = await requestCheck(community, held ? { key: held.key } : identity);
  Object.assign(request, { serial, secret });
}

async function collect(): Promise<void> {
  const route = `communities/${encodeURIComponent(community)}/owner/check-requests/collect` as const;
  const progress = await fetchJson(route, { body: { secret: request.secret }, withCookies: true });
  if (!progress.pass) {
    await signInIfApproved(await findRegistration());
    return;
  }

  await session.renew();
  const owner = session.remembered.find((known) => known.id === progress.owner && known.check);
  if (!owner) throw new Refused('cookies', t(TEXTS.notRemembered));

  session.keepFresh({ ...owner, pass: progress.pass, isFresh: true });
  finish();
}

const pollProblem = usePolling(async () => {
  try {
    if (isWaiting.value) await collect();
  } catch (reason) {
    if (!(reason instanceof Refused && reason.code === 'check_request_ended')) throw reason;
    dropRequest();
    hasRequestEnded.value = true;
  }
});
</script>

<template>
  <form class="task identity" @submit.prevent="send(begin)">
    <h1 ref="heading" class="above-claim" tabindex="-1">{{ t(step.heading) }}</h1>
    <ProblemNote v-if="offerQuery.problem" :problem="offerQuery.problem" @again="offerQuery.again()" />
    <p v-else-if="!offerQuery.value" role="status">{{ t(COMMON_TEXTS.waiting) }}</p>
    <p v-else-if="!offerQuery.value.is_available && !canOpenAtOnce">{{ t(TEXTS.tooEarly) }}</p>
    <template v-else-if="isWaiting">
      <p class="small">
        <b>{{ t(room(fields.unit)) }}&emsp;<span lang="zh-CN">{{ fields.name }}</span></b>
        <br />
        <span class="soft">{{ t(TEXTS.tenMinutes) }}</span>
      </p>
      <p v-if="pollProblem" class="panel warn small" role="alert">{{ pollProblem.message }}</p>
      <LiveCode :offer="offerQuery.value" :serial="request.serial" />
    </template>
    <template v-else>
      <p class="small soft">
        {{ t(isForAction ? TEXTS.whyToAct : canOpenAtOnce ? TEXTS.isRegistered : TEXTS.whyToSignIn) }}
      </p>
      <p v-if="hasRequestEnded" class="panel warn small" role="status">{{ t(TEXTS.requestEnded) }}</p>
      <slot v-else />
      <FlatField v-model="fields.unit" :community="community" :wrong="findFlatError(wrong)" />
      <TextField
        v-model="fields.name"
        :label="t(TEXTS.name)"
        :hint="t(TEXTS.ownName)"
        :most="60"
        autocomplete="name"
        :wrong="wrong['name']"
      />
      <FormProblem :problem="problem" />
      <p class="note">{{ t(TEXTS.ownPhone) }}</p>
      <NewOwnerLink v-if="!isForAction" :community="community" />
      <PrivacyNote />
      <div class="foot">
        <button type="submit" class="button main" :disabled="sending">{{ t(TEXTS.next) }}</button>
      </div>
    </template>
  </form>
</template>
