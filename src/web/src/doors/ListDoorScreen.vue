<script setup lang="ts">
/** A canvasser's visit for a consultation. The owner responds or withdraws, and signs on the screen. */
import { computed, ref, shallowRef, watch } from 'vue';
import { room } from '../base/figures.ts';
import FoldPart from '../base/parts/FoldPart.vue';
import PrivacyNote from '../base/parts/PrivacyNote.vue';
import TakenDownNote from '../base/parts/TakenDownNote.vue';
import { PURPOSES } from '../base/purposes.ts';
import AnswerFields from '../community/lists/AnswerFields.vue';
import { validateResponseInput, createResponseInput, toResponseBody } from '../community/lists/answers.ts';
import type { NamedList } from '../community/lists/list.ts';
import ReadersNote from '../community/lists/ReadersNote.vue';
import { TEXTS as LIST } from '../community/lists/words.ts';
import { bilingual, t, type Bilingual } from '../i18n/index.ts';
import type { DoorResponse, Household } from './households.ts';
import { now } from './phone.ts';
import SignaturePad from './SignaturePad.vue';
import { TEXTS as DOORS } from './words.ts';

const TEXTS = {
  wording: bilingual('给业主看原文', 'Show the owner the text'),
  annexes: bilingual('附件（请带上打印件）：', 'Attachments (bring them on paper): '),
  answered: bilingual(
    '这一户已经参加过。业主要改，请重新填写并签字，以最后一次为准。',
    'This owner has already responded. They can fill in and sign a new response to replace it.',
  ),
  commented: bilingual('这一户已经提过意见，还可以再提。', 'This owner has commented, and may add more.'),
  answerAgain: bilingual('重新填写', 'Enter it again'),
  withdrawLine: bilingual('业主要撤回', 'Withdraw the response'),
  withdrawing: bilingual(
    '签字以后，这一户就算没有参加。',
    'Once they sign, this owner counts as not having taken part.',
  ),
  ownerSigns: bilingual(
    '请业主本人签字，家人不能代签。',
    'The owner must sign in person. Family members cannot sign for them.',
  ),
  smsNotice: bilingual(
    '上传以后，名册上的手机会收到一条告知短信。',
    'After upload, a confirmation SMS is sent to the owner’s number on the roll.',
  ),
  over: bilingual('已经过了截止时间，不能再登记。', 'The deadline has passed; nothing more can be entered.'),
};

const { list, household } = defineProps<{ list: NamedList; household: Household }>();
const emit = defineEmits<{ signed: [Pick<DoorResponse, 'choices' | 'comment' | 'withdraw' | 'signature'>] }>();
const isDraft = computed(() => list.purpose === 'comments');
const intent = ref<'answer' | 'withdraw' | undefined>(household.answered && !isDraft.value ? undefined : 'answer');
const entry = ref(createResponseInput(list));
const signature = ref('');
const complaint = shallowRef<Bilingual>();
watch([entry, signature], () => (complaint.value = undefined), { deep: true });

/** Checks the deadline locally, because an offline phone cannot learn that the consultation has closed. */
const isOver = (): boolean => now() >= Date.parse(list.closes_at);

function submit(): void {
  const withdraws = intent.value === 'withdraw';
  const inputError = withdraws ? undefined : validateResponseInput(list, entry.value);
  complaint.value = isOver() ? TEXTS.over : (inputError ?? (signature.value ? undefined : DOORS.signHere));
  if (!complaint.value)
    emit('signed', { ...(withdraws ? { withdraw: true } : toResponseBody(entry.value)), signature: signature.value });
}
</script>

<template>
  <h1>{{ t(room(household)) }} <span lang="zh-CN">{{ household.name }}</span></h1>
  <p><span class="tag">{{ t(PURPOSES[list.purpose]) }}</span> <b lang="zh-CN">{{ list.title }}</b></p>
  <p v-if="list.purpose !== 'signed_vote'" class="hint">{{ t(LIST.noDecision) }}</p>
  <ReadersNote :list="list" />
  <FoldPart v-if="list.text || list.annexes.length > 0" :title="t(TEXTS.wording)">
    <TakenDownNote :mark="list.taken_down" />
    <p class="wording" lang="zh-CN">{{ list.text }}</p>
    <p v-if="list.annexes.length > 0" class="hint">
      {{ t(TEXTS.annexes) }}<span lang="zh-CN">{{ list.annexes.map(({ title }) => title).join(' · ') }}</span>
    </p>
  </FoldPart>
  <p v-if="isOver()" class="panel bad">{{ t(TEXTS.over) }}</p>
  <template v-else-if="!intent">
    <p class="panel">{{ t(TEXTS.answered) }}</p>
    <button type="button" class="button" @click="intent = 'answer'">{{ t(TEXTS.answerAgain) }}</button>
    <button type="button" class="button" @click="intent = 'withdraw'">{{ t(TEXTS.withdrawLine) }}</button>
  </template>
  <form v-else class="fills" novalidate @submit.prevent="submit">
    <p v-if="isDraft && household.answered" class="panel">{{ t(TEXTS.commented) }}</p>
    <p v-if="intent === 'withdraw'" class="panel warn">{{ t(TEXTS.withdrawing) }}</p>
    <AnswerFields v-else v-model="entry" :list="list" />
    <h2>{{ t(TEXTS.ownerSigns) }}</h2>
    <SignaturePad v-model="signature" />
    <p v-if="list.tells_owner && household.has_phone" class="hint">{{ t(TEXTS.smsNotice) }}</p>
    <PrivacyNote />
    <div class="foot">
      <p v-if="complaint" class="panel bad" role="alert">{{ t(complaint) }}</p>
      <button type="submit" class="button main">{{ t(DOORS.save) }}</button>
    </div>
  </form>
</template>
