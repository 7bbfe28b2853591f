<script setup lang="ts">
/**
 * Verifies an owner in two screens: flat and name, then the SMS code. The server responds identically to owners and
 * strangers, so no text here may claim that a code was sent.
 *
 * The default slot appears above the flat, `after` below the name, `no-code` above the fallback options, `outage`
 * during an SMS outage, and `alternative` at the end of both screens.
 */
import { computed, defineAsyncComponent, reactive, ref, useId, useTemplateRef, watch } from 'vue';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { Refused } from '../api.ts';
import CodeField from '../CodeField.vue';
import { keepDraft } from '../draft.ts';
import { room } from '../figures.ts';
import { useForm, type Form } from '../form.ts';
import FormProblem from '../parts/FormProblem.vue';
import OutageNote from '../parts/OutageNote.vue';
import PrivacyNote from '../parts/PrivacyNote.vue';
import SenderNote from '../parts/SenderNote.vue';
import { hasSms } from '../service.ts';
import ResendCode from './ResendCode.vue';
import FlatField from './FlatField.vue';
import './identity.css';
import {
  findFlatError,
  loadIdentity,
  saveIdentity,
  type ClaimedIdentity,
  type IdentityProof,
  type FallbackOption,
} from './identity.ts';
import OtherWays from './OtherWays.vue';
import { useStep, type Step } from './step.ts';

const { community, draft, title, heading, sendCode, resendCode, submit, check, phone, isPhoneOnly } = defineProps<{
  community: string;
  /** The storage key under which the tab saves the input. */
  draft: string;
  /** Overrides the title in the page header. */
  title?: Bilingual | undefined;
  /** Overrides the first screen's heading. */
  heading?: Bilingual | undefined;
  /** Overrides the first button's label. */
  sendLabel?: string | undefined;
  /** Overrides the last button's label. */
  label?: string | undefined;
  sendCode: (claim: ClaimedIdentity, key: Form['key']) => Promise<{ challenge: string }>;
  /** Sends a second code and keeps the first one valid. If this prop is omitted, a new code replaces the first. */
  resendCode?: (claim: ClaimedIdentity & { challenge: string }, key: Form['key']) => Promise<{ challenge: string }>;
  submit: (proof: IdentityProof, key: Form['key']) => Promise<void>;
  /** Validates the slot's fields before a code is sent, so that no SMS is wasted. */
  check?: () => boolean;
  /** The number that gets the code, if the slot asks for one. Otherwise the code goes to the number on the roll. */
  phone?: string | undefined;
  /** Hides the flat and name fields, leaving only the slot's phone number. */
  isPhoneOnly?: boolean;
  /** Overrides the fallback options offered when no code arrives. */
  ways?: readonly FallbackOption[] | undefined;
}>();
defineSlots<{
  default?(props: { wrong: Form['wrong'] }): unknown;
  after?(props: { wrong: Form['wrong']; claim: ClaimedIdentity }): unknown;
  'no-code'?(): unknown;
  outage?(): unknown;
  alternative?(): unknown;
}>();

const NoSmsNote = defineAsyncComponent(() => import('./NoSmsNote.vue'));

const TEXTS = {
  seeStaff: bilingual('办这件事，请找工作人员', 'Please see the staff for this'),
  whichFlat: bilingual('您是哪一户？', 'Which flat is yours?'),
  name: bilingual('业主姓名', 'Owner’s name'),
  nameHint: bilingual('和房产证上的一样', 'As on the title deed'),
  sendCode: bilingual('发验证码', 'Send the code'),
  code: bilingual('短信里的六位数字', '6-digit SMS code'),
  enterCode: bilingual('请填短信验证码', 'Enter the code from the SMS'),
  change: bilingual('修改', 'Change'),
  onlyIfOnRoll: bilingual('短信只发到名册上登记的手机', 'Codes are only sent to the phone number on the roll'),
  next: bilingual('下一步', 'Next'),
};
/** If the owner goes back and forward again within this time, no new code is sent. */
const CODE_REUSE_MS = 5 * 60_000;
/** The code expires after this time, so a reopened form starts at its first screen. */
const CODE_LIFE_MS = 10 * 60_000;

const fields = reactive({ asksForCode: false, challenge: '', sentAt: 0, sentFor: '' });
const clearDraft = keepDraft(draft, fields);
const known = loadIdentity(community);
const unit = ref(known.unit);
const name = ref(known.name);
const code = ref('');
const claim = computed((): ClaimedIdentity => ({ unit: unit.value, name: name.value.trim() }));
watch(claim, () => saveIdentity(community, claim.value));
/** A code is only valid for one flat, name and phone. */
const subject = computed(() => JSON.stringify([isPhoneOnly || claim.value, phone]));
const hasCodeWithin = (time: number): boolean => fields.sentFor === subject.value && Date.now() - fields.sentAt < time;
fields.asksForCode &&= hasCodeWithin(CODE_LIFE_MS);

const nameId = useId();
const { sending, problem, wrong, key, clear, send } = useForm();
watch(subject, clear);

function goBack(): void {
  fields.asksForCode = false;
  problem.value = undefined;
}
const canSendCodes = computed(hasSms);
const step = computed((): Step => {
  if (!canSendCodes.value) return { title, heading: TEXTS.seeStaff };
  return fields.asksForCode
    ? { title, heading: TEXTS.enterCode, back: goBack }
    : { title, heading: heading ?? TEXTS.whichFlat };
});
useStep(step, useTemplateRef<HTMLElement>('headingElement'));

async function requestCode(request: Promise<{ challenge: string }>): Promise<void> {
  const sentFor = subject.value;
  Object.assign(fields, { challenge: (await request).challenge, sentAt: Date.now(), sentFor });
  code.value = '';
}

async function goToCode(): Promise<void> {
  if (check?.() === false) return;
  if (!hasCodeWithin(CODE_REUSE_MS)) await requestCode(sendCode(claim.value, key));
  fields.asksForCode = true;
}

async function sendAnotherCode(): Promise<void> {
  try {
    if (resendCode) return await requestCode(resendCode({ ...claim.value, challenge: fields.challenge }, key));
  } catch (reason) {
    if (!(reason instanceof Refused) || !['code_worthless', 'code_sent_twice'].includes(reason.code)) throw reason;
  }
  await requestCode(sendCode(claim.value, key));
}

async function submitCode(): Promise<void> {
  try {
    await submit({ ...claim.value, challenge: fields.challenge, code: code.value }, key);
    clearDraft();
  } catch (reason) {
    if (reason instanceof Refused && reason.fields.some(({ pointer }) => pointer !== '/code'))
      fields.asksForCode = false;
    throw reason;
  }
}
</script>

<template>
  <div v-if="!canSendCodes" class="task identity">
    <h1 ref="headingElement" tabindex="-1">{{ t(step.heading) }}</h1>
    <NoSmsNote :community="community" />
  </div>
  <form v-else-if="fields.asksForCode" class="task identity" @submit.prevent="send(submitCode)">
    <h1 ref="headingElement" class="above-claim" tabindex="-1">{{ t(step.heading) }}</h1>
    <p class="row small claim">
      <b class="grow">
        <template v-if="!isPhoneOnly">
          {{ t(room(unit)) }}&emsp;<span class="owner-name" lang="zh-CN">{{ claim.name }}</span>
        </template>
        {{ phone }}
      </b>
      <button type="button" class="quiet" @click="goBack">{{ t(TEXTS.change) }}</button>
    </p>
    <p v-if="phone === undefined" class="small soft">{{ t(TEXTS.onlyIfOnRoll) }}</p>
    <CodeField
      v-model="code"
      :label="t(TEXTS.code)"
      hides-label
      hint-id="check-typed"
      :boxes="6"
      is-numeric
      is-one-time
      :wrong="wrong['code']"
    />
    <ResendCode :sent-at="fields.sentAt" @again="send(sendAnotherCode)" />
    <SenderNote />
    <FormProblem :problem="wrong['code'] ? undefined : problem" />
    <OutageNote :when="['estate_codes_out']"><slot name="outage" /></OutageNote>
    <OtherWays :community="community" :typed="phone === undefined ? 'identity' : 'phone'" :ways="ways">
      <slot name="no-code" />
    </OtherWays>
    <slot name="alternative" />
    <div class="foot">
      <button type="submit" class="button main" :disabled="sending">{{ label ?? t(TEXTS.next) }}</button>
    </div>
  </form>
  <form v-else class="task identity" @submit.prevent="send(goToCode)">
    <h1 ref="headingElement" tabindex="-1">{{ t(step.heading) }}</h1>
    <OutageNote :when="['estate_codes_out']"><slot name="outage" /></OutageNote>
    <slot :wrong="wrong" />
    <template v-if="!isPhoneOnly">
      <FlatField v-model="unit" :community="community" :wrong="findFlatError(wrong)" />
      <div class="field" :class="{ wrong: wrong['name'] }">
        <label :for="nameId">{{ t(TEXTS.name) }}</label>
        <input
          :id="nameId"
          v-model="name"
          type="text"
          autocomplete="name"
          required
          :placeholder="t(TEXTS.nameHint)"
          :aria-invalid="wrong['name'] ? true : undefined"
          :aria-describedby="wrong['name'] && `${nameId}-wrong`"
        />
        <p v-if="wrong['name']" :id="`${nameId}-wrong`" class="complaint">
          <span aria-hidden="true">✗ </span>{{ wrong['name'] }}
        </p>
      </div>
    </template>
    <slot name="after" :wrong="wrong" :claim="claim" />
    <FormProblem :problem="problem" />
    <PrivacyNote />
    <slot name="alternative" />
    <div class="foot">
      <button type="submit" class="button main" :disabled="sending">{{ sendLabel ?? t(TEXTS.sendCode) }}</button>
    </div>
  </form>
</template>
