<script setup lang="ts">
/**
 * An owner shows who they are: flat and name, then the code that went to the phone on the roll. The service answers strangers alike, so no
 * sentence here may claim that a code was sent. The default slot holds a form's own fields, `no-code` the other ways to take part.
 * Whatever can wait goes into `after`, or a small phone hides the name under the button.
 */
import { computed, nextTick, reactive, ref, useTemplateRef, watch } from 'vue';
import { said } from '../../audit/said.ts';
import { Refused } from '../../base/api.ts';
import { keepDraft } from '../../base/draft.ts';
import { room } from '../../base/figures.ts';
import { useForm, type Form } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import PrivacyNote from '../../base/parts/PrivacyNote.vue';
import TextField from '../../base/parts/TextField.vue';
import CodeField from '../../public/parts/CodeField.vue';
import { unitComplaints } from '../../public/parts/unit.ts';
import UnitFields from '../../public/parts/UnitFields.vue';
import { UPDATE_PHONE, type Claim, type Proof } from './owner.ts';

const { draft, sendCode, resendCode, submit, check, phone } = defineProps<{
  /** The name under which the tab keeps what was typed. */
  draft: string;
  /** Of the last button. */
  label: string;
  sendCode: (claim: Claim, key: Form['key']) => Promise<{ challenge: string }>;
  /** Sends a second code and leaves the first one valid. Without it, a new code replaces the first. */
  resendCode?: (claim: Claim & { challenge: string }, key: Form['key']) => Promise<{ challenge: string }>;
  submit: (proof: Proof, key: Form['key']) => Promise<void>;
  /** Whether the slot's fields are ready, so that no code is sent in vain. */
  check?: () => boolean;
  /** The number that gets the code, where there is no roll and the slot asks for one. */
  phone?: string | undefined;
}>();

const T = {
  intro: said('请填您家的房号和业主姓名。', 'Enter your flat and the owner’s name.'),
  recipient: said('验证码会发到业主名册上登记的手机。', 'A code goes to the phone on the roll of owners.'),
  recipientWithoutRoll: said('验证码会发到上面填的手机。', 'A code goes to the phone above.'),
  sentWithoutRoll: said('请看短信里的验证码。您填的是：', 'Look for the code on your phone. You entered: '),
  name: said('业主姓名', 'Owner’s name'),
  nameHint: said('和房产证上的一样', 'As on the title deed'),
  send: said('发验证码', 'Send the code'),
  sent: said(
    '如果房号、姓名和名册上的一样，名册上的手机会收到验证码。您填的是：',
    'If flat and name are on the roll, the phone on the roll gets a code. You entered: ',
  ),
  noCode: said('收不到验证码？', 'No code?'),
  checkEntry: said(
    '请点“上一步”，核对房号和姓名。为保护隐私，这里不显示谁在名册上。',
    'Go back and check flat and name. For privacy, this page does not tell who is on the roll.',
  ),
  previous: said('上一步', 'Back'),
};
/** A code that is younger is kept when somebody goes back and on again. */
const CODE_KEPT_MS = 5 * 60_000;

const typed = reactive({ building: '', stair: '', room: '', name: '', asksForCode: false, challenge: '', sentAt: 0 });
const forget = keepDraft(draft, typed);
const code = ref('');
const { sending, problem, wrong, key, send } = useForm();
const claim = computed(
  (): Claim => ({ unit: { building: typed.building.trim(), stair: typed.stair.trim(), room: typed.room.trim() }, name: typed.name.trim() }),
);
// A code is bound to flat, name and phone.
watch(
  () => JSON.stringify([claim.value, phone]),
  () => Object.assign(typed, { challenge: '', sentAt: 0 }),
);

const form = useTemplateRef<HTMLFormElement>('form');
async function showStep(asksForCode: boolean): Promise<void> {
  typed.asksForCode = asksForCode;
  await nextTick();
  scrollTo(0, 0);
  form.value?.querySelector('input')?.focus();
}

async function requestCode(request: Promise<{ challenge: string }>): Promise<void> {
  Object.assign(typed, { challenge: (await request).challenge, sentAt: Date.now() });
  code.value = '';
}

async function goToCode(): Promise<void> {
  if (check?.() === false) return;
  if (Date.now() - typed.sentAt > CODE_KEPT_MS) await requestCode(sendCode(claim.value, key));
  await showStep(true);
}

async function sendAnother(): Promise<void> {
  try {
    if (resendCode) return await requestCode(resendCode({ ...claim.value, challenge: typed.challenge }, key));
  } catch (reason) {
    if (!(reason instanceof Refused) || !['code_worthless', 'code_sent_twice'].includes(reason.code)) throw reason;
  }
  await requestCode(sendCode(claim.value, key));
}

async function prove(): Promise<void> {
  try {
    await submit({ ...claim.value, challenge: typed.challenge, code: code.value.trim() }, key);
    forget();
  } catch (reason) {
    if (reason instanceof Refused && reason.fields.some(({ pointer }) => pointer !== '/code')) await showStep(false);
    throw reason;
  }
}
</script>

<template>
  <form v-if="typed.asksForCode" ref="form" class="task" @submit.prevent="send(prove)">
    <CodeField v-model="code" :sent-at="typed.sentAt" :wrong="wrong['code'] ?? ''" @again="send(sendAnother)">
      {{ say(phone ? T.sentWithoutRoll : T.sent) }}<br /><b>{{ say(room(claim.unit)) }} <span lang="zh-CN">{{ claim.name }}</span> {{ phone }}</b>
    </CodeField>
    <FormProblem :problem="problem" />
    <FoldPart :title="say(T.noCode)">
      <p v-if="!phone">{{ say(T.checkEntry) }}</p>
      <slot name="no-code"><p>{{ say(UPDATE_PHONE) }}</p></slot>
    </FoldPart>
    <div class="foot two">
      <button type="button" class="button" @click="showStep(false)">{{ say(T.previous) }}</button>
      <button type="submit" class="button main" :disabled="sending">{{ label }}</button>
    </div>
  </form>
  <form v-else ref="form" class="task" @submit.prevent="send(goToCode)">
    <slot :wrong="wrong" />
    <p class="small">{{ say(T.intro) }}</p>
    <UnitFields v-model:building="typed.building" v-model:stair="typed.stair" v-model:room="typed.room" :wrong="unitComplaints(wrong, 'unit/')" />
    <TextField v-model="typed.name" :label="say(T.name)" :hint="say(T.nameHint)" :most="60" autocomplete="name" :wrong="wrong['name']" />
    <p class="small">{{ say(phone === undefined ? T.recipient : T.recipientWithoutRoll) }}</p>
    <slot name="after" />
    <PrivacyNote />
    <FormProblem :problem="problem" />
    <div class="foot"><button type="submit" class="button main" :disabled="sending">{{ say(T.send) }}</button></div>
  </form>
</template>
