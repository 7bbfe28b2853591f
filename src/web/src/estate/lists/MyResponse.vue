<script setup lang="ts">
/** Lets an owner submit, view, change or withdraw their response to a list. */
import { Check } from 'lucide';
import { computed, nextTick, ref, shallowRef, useTemplateRef, watch } from 'vue';
import type { Said } from '../../audit/said.ts';
import { fetchJson, Refused } from '../../base/api.ts';
import { ask } from '../../base/asked.ts';
import { area, room } from '../../base/figures.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import { linkTo } from '../../public/place.ts';
import { path } from '../estate.ts';
import { T as ISSUES } from '../issues/words.ts';
import type { ReceiptLine } from '../receipts/receipt.ts';
import ReceiptPart from '../receipts/ReceiptPart.vue';
import AnswerFields from './AnswerFields.vue';
import { validateResponseInput, createResponseInput, toResponseBody, type ResponseInput } from './answers.ts';
import CommentPart from './CommentPart.vue';
import { PURPOSES } from './headline.ts';
import ResponseCard from './ResponseCard.vue';
import { takesPhoneAnswers, type NamedList, type MyResponse } from './list.ts';
import { ACTION_LABELS, warnOfSkippedQuestion, paragraphLabel, T } from './words.ts';

const { list, estateName, pass } = defineProps<{ list: NamedList; estateName: string; pass: string }>();
const emit = defineEmits<{ leave: [reason: 'expired' | 'other_owner'] /** The list has ended since it was loaded. */; outdated: [] }>();
const input = defineModel<ResponseInput>({ required: true });

async function requestMyResponse(body?: object): Promise<MyResponse> {
  try {
    return await fetchJson(path(`lists/${list.id}/own`), { body, headers: { 'Yepiao-Secret': pass }, fresh: true });
  } catch (reason) {
    if (reason instanceof Refused && reason.status === 401) emit('leave', 'expired');
    if (reason instanceof Refused && reason.code === 'list_ended') emit('outdated');
    throw reason;
  }
}

const myResponse = ask(() => requestMyResponse());
const line = computed(() => (myResponse.value?.line?.withdrawn ? undefined : myResponse.value?.line));
const chosenAction = ref<'change' | 'withdraw'>();
const hasResponded = computed(() => Boolean(line.value ?? myResponse.value?.comments.length));
const mayAnswer = computed(() => takesPhoneAnswers(list) && !myResponse.value?.left_out);
const step = computed(() => (!mayAnswer.value ? 'read' : hasResponded.value ? (chosenAction.value ?? 'read') : 'change'));
const takesComments = computed(() => list.purpose === 'comments');
const mayObject = computed(() => list.purpose === 'signed_vote' && list.state !== 'cancelled');

/** Whether a line that a receipt covers says what this screen shows. */
function isShown({ number, answers, comment, is_withdrawal }: ReceiptLine): boolean {
  const { line: shown, comments = [] } = myResponse.value ?? {};
  if (!shown) return comments.some((own) => own.number === number && own.text === comment?.text);
  return shown.withdrawn === is_withdrawal && shown.comment?.text === comment?.text && JSON.stringify(shown.choices) === JSON.stringify(answers);
}
const receiptProps = computed(() => {
  const receipts = myResponse.value?.receipts ?? [];
  const hasEnded = list.signed_end !== undefined;
  return receipts.length > 0 ? { receipts, list: list.id, title: list.title, estateName, kind: PURPOSES[list.purpose], isShown, hasEnded } : undefined;
});

const topElement = useTemplateRef<HTMLElement>('top');
watch([step, line], async () => {
  await nextTick();
  scrollTo(0, 0);
  topElement.value?.focus({ preventScroll: true });
});

const { sending, problem, key, send } = useForm();
const validationError = shallowRef<Said>();
watch(input, () => (validationError.value = undefined), { deep: true });

const saveResponse = (content: object): Promise<void> =>
  send(async () => {
    // A retry sends the same id, so the service stores the response only once.
    myResponse.value = await requestMyResponse({ ...content, id: key(content)['Idempotency-Key'] });
    chosenAction.value = undefined;
    Object.assign(input.value, createResponseInput(list));
  });

/**
 * The submit button is always visible, so the owner may not have seen a question further down. `submit` therefore scrolls once to the first unanswered
 * question, and remembers it here.
 */
let lastSkippedIndex = -1;
async function submit(): Promise<void> {
  validationError.value = validateResponseInput(list, input.value);
  if (validationError.value) return;
  const skippedIndex = input.value.choices.indexOf('');
  if (skippedIndex < 0 || skippedIndex === lastSkippedIndex) return saveResponse(toResponseBody(input.value));
  lastSkippedIndex = skippedIndex;
  validationError.value = warnOfSkippedQuestion(skippedIndex + 1);
  document.querySelectorAll('.question')[skippedIndex]?.scrollIntoView();
}

function startEditing(): void {
  if (line.value) Object.assign(input.value, createResponseInput(list, line.value));
  chosenAction.value = 'change';
}
</script>

<template>
  <div ref="top" class="row spread small" tabindex="-1">
    <span v-if="myResponse.value"
      ><b>{{ myResponse.value.units.map((unit) => say(room(unit))).join(' · ') }}</b>{{ ' '
      }}<span class="soft keep">{{ say(area(myResponse.value.area)) }}</span></span
    >
    <button type="button" class="quiet" @click="emit('leave', 'other_owner')">{{ say(T.otherOwner) }}</button>
  </div>
  <AskedPart v-slot="{ value }" :asked="myResponse">
    <p v-if="value.left_out" class="panel warn" role="status">{{ say(T.leftOut) }}</p>
    <p v-if="value.line?.withdrawn" class="panel" role="status">{{ say(T.responseWithdrawn) }} {{ value.line.way === 'phone' ? '' : say(T.enteredByStaff) }}</p>
    <FoldPart v-if="receiptProps && step === 'change' && !hasResponded" :title="say(T.withdrawalReceipt)">
      <ReceiptPart :key="value.receipts.length" v-bind="receiptProps" />
    </FoldPart>
    <p v-if="value.line?.marks.includes('kept_over_changed_number')" class="panel warn" role="status">{{ say(T.changeHeldBack) }}</p>
    <p v-if="list.phone_note && list.takes_lines" class="panel warn">{{ say(list.phone_note) }}</p>
    <form v-if="step === 'change'" class="task" novalidate @submit.prevent="submit">
      <AnswerFields v-model="input" :list="list" />
      <FormProblem :problem="problem" />
      <div class="foot" :class="{ two: hasResponded }">
        <p v-if="validationError" class="panel bad" role="alert">{{ say(validationError) }}</p>
        <button v-if="hasResponded" type="button" class="button" @click="chosenAction = undefined">{{ say(T.cancel) }}</button>
        <button type="submit" class="button main" :disabled="sending">{{ say(ACTION_LABELS[list.purpose].send) }}</button>
      </div>
    </form>
    <template v-else>
      <ResponseCard v-if="line" :list="list" :line="line" />
      <section v-else-if="hasResponded" class="card" role="status">
        <h2 class="is-good"><AppIcon :icon="Check" /> {{ say(ACTION_LABELS.comments.taken) }}</h2>
        <template v-for="comment in value.comments" :key="comment.number">
          <h3>{{ say(paragraphLabel(comment.paragraph)) }}</h3>
          <CommentPart :comment="comment" />
        </template>
        <p class="small">{{ say(T.replyNote) }}</p>
      </section>
      <p v-else-if="!value.line" class="card">{{ say(T.noResponse) }}</p>
      <FormProblem :problem="problem" />
      <div v-if="step === 'withdraw'" class="foot two">
        <p class="panel warn" role="alert">{{ say(T.withdrawWarning) }}</p>
        <button type="button" class="button" @click="chosenAction = undefined">{{ say(T.cancel) }}</button>
        <button type="button" class="button danger" :disabled="sending" @click="saveResponse({ withdraw: true })">{{ say(T.confirmWithdraw) }}</button>
      </div>
      <template v-else>
        <div v-if="mayAnswer" :class="{ pair: !takesComments }">
          <button type="button" class="button" @click="startEditing">{{ say(takesComments ? T.addComment : T.changeResponse) }}</button>
          <button v-if="!takesComments" type="button" class="button" @click="chosenAction = 'withdraw'">{{ say(T.withdrawResponse) }}</button>
        </div>
        <template v-if="mayObject">
          <p class="small">{{ say(T.objectionIsSeparate) }}</p>
          <a class="button" :href="`#/issues/list/${list.id}`">{{ say(ISSUES.raiseObjection) }}</a>
        </template>
        <ReceiptPart v-if="receiptProps" :key="value.receipts.length" v-bind="receiptProps">
          <a class="button" :href="linkTo('lists', list.id)">{{ say(T.done) }}</a>
        </ReceiptPart>
        <div v-else class="foot"><a class="button main" :href="linkTo('lists', list.id)">{{ say(T.done) }}</a></div>
      </template>
    </template>
  </AskedPart>
</template>
