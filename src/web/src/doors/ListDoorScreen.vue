<script setup lang="ts">
/** A canvasser's visit for a consultation. The owner responds or withdraws, and signs on the screen. */
import { computed, ref, shallowRef, watch } from 'vue';
import { said, type Said } from '../audit/said.ts';
import { room } from '../base/figures.ts';
import { say } from '../base/lang.ts';
import FoldPart from '../base/parts/FoldPart.vue';
import PrivacyNote from '../base/parts/PrivacyNote.vue';
import TakenDownNote from '../base/parts/TakenDownNote.vue';
import AnswerFields from '../estate/lists/AnswerFields.vue';
import { validateResponseInput, createResponseInput, toResponseBody } from '../estate/lists/answers.ts';
import { PURPOSES } from '../estate/lists/headline.ts';
import type { NamedList } from '../estate/lists/list.ts';
import ReadersNote from '../estate/lists/ReadersNote.vue';
import { T as LIST } from '../estate/lists/words.ts';
import type { DoorResponse, Household } from './households.ts';
import { now } from './phone.ts';
import SignaturePad from './SignaturePad.vue';
import { T as DOORS } from './words.ts';

const T = {
  wording: said('给业主看原文', 'Show the owner the text'),
  annexes: said('附件（请带上打印件）：', 'Attachments (bring them on paper): '),
  answered: said(
    '这一户已经参加过。业主要改，请重新填写并签字，以最后一次为准。',
    'This owner has already responded. They can fill in and sign a new response to replace it.',
  ),
  commented: said('这一户已经提过意见，还可以再提。', 'This owner has commented, and may add more.'),
  answerAgain: said('重新填写', 'Enter it again'),
  withdrawLine: said('业主要撤回', 'Withdraw the response'),
  withdrawing: said('签字以后，这一户就算没有参加。', 'Once they sign, this owner counts as not having taken part.'),
  ownerSigns: said(
    '请业主本人签字，家人不能代签。',
    'The owner must sign in person. Family members cannot sign for them.',
  ),
  smsNotice: said(
    '上传以后，名册上的手机会收到一条告知短信。',
    'After upload, a confirmation SMS is sent to the owner’s number on the roll.',
  ),
  over: said('已经过了截止时间，不能再登记。', 'The deadline has passed; nothing more can be entered.'),
};

const { list, household } = defineProps<{ list: NamedList; household: Household }>();
const emit = defineEmits<{ signed: [Pick<DoorResponse, 'choices' | 'comment' | 'withdraw' | 'signature'>] }>();
const isDraft = computed(() => list.purpose === 'comments');
const intent = ref<'answer' | 'withdraw' | undefined>(household.answered && !isDraft.value ? undefined : 'answer');
const entry = ref(createResponseInput(list));
const signature = ref('');
const complaint = shallowRef<Said>();
watch([entry, signature], () => (complaint.value = undefined), { deep: true });

/** Checks the deadline locally, because an offline phone cannot learn that the consultation has closed. */
const isOver = (): boolean => now() >= Date.parse(list.closes_at);

function submit(): void {
  const withdraws = intent.value === 'withdraw';
  const inputError = withdraws ? undefined : validateResponseInput(list, entry.value);
  complaint.value = isOver() ? T.over : (inputError ?? (signature.value ? undefined : DOORS.signHere));
  if (!complaint.value)
    emit('signed', { ...(withdraws ? { withdraw: true } : toResponseBody(entry.value)), signature: signature.value });
}
</script>

<template>
  <h1>{{ say(room(household)) }} <span lang="zh-CN">{{ household.name }}</span></h1>
  <p><span class="tag">{{ say(PURPOSES[list.purpose]) }}</span> <b lang="zh-CN">{{ list.title }}</b></p>
  <p v-if="list.purpose !== 'signed_vote'" class="hint">{{ say(LIST.noDecision) }}</p>
  <ReadersNote :list="list" />
  <FoldPart v-if="list.text || list.annexes.length > 0" :title="say(T.wording)">
    <TakenDownNote :mark="list.taken_down" />
    <p class="wording" lang="zh-CN">{{ list.text }}</p>
    <p v-if="list.annexes.length > 0" class="hint"
      >{{ say(T.annexes) }}<span lang="zh-CN">{{ list.annexes.map(({ title }) => title).join(' · ') }}</span></p
    >
  </FoldPart>
  <p v-if="isOver()" class="panel bad">{{ say(T.over) }}</p>
  <template v-else-if="!intent">
    <p class="panel">{{ say(T.answered) }}</p>
    <button type="button" class="button" @click="intent = 'answer'">{{ say(T.answerAgain) }}</button>
    <button type="button" class="button" @click="intent = 'withdraw'">{{ say(T.withdrawLine) }}</button>
  </template>
  <form v-else class="fills" novalidate @submit.prevent="submit">
    <p v-if="isDraft && household.answered" class="panel">{{ say(T.commented) }}</p>
    <p v-if="intent === 'withdraw'" class="panel warn">{{ say(T.withdrawing) }}</p>
    <AnswerFields v-else v-model="entry" :list="list" />
    <h2>{{ say(T.ownerSigns) }}</h2>
    <SignaturePad v-model="signature" />
    <p v-if="list.tells_owner && household.has_phone" class="hint">{{ say(T.smsNotice) }}</p>
    <PrivacyNote />
    <div class="foot">
      <p v-if="complaint" class="panel bad" role="alert">{{ say(complaint) }}</p>
      <button type="submit" class="button main">{{ say(DOORS.save) }}</button>
    </div>
  </form>
</template>
