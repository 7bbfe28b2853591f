<script setup lang="ts">
/** Lets an owner submit, view, change or withdraw their response to a consultation. */
import { Check } from 'lucide';
import { computed, nextTick, ref, watch } from 'vue';
import { Refused } from '../../base/api.ts';
import { area, room } from '../../base/figures.ts';
import { useForm } from '../../base/form.ts';
import { useHead } from '../../base/frame.ts';
import AnnexList from '../../base/parts/AnnexList.vue';
import AppIcon from '../../base/parts/AppIcon.vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import { PURPOSES } from '../../base/purposes.ts';
import { useQuery } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { linkTo } from '../../public/place.ts';
import { apiUrl } from '../community.ts';
import { TEXTS as ISSUES } from '../issues/words.ts';
import type { ReceiptLine } from '../receipts/receipt.ts';
import ReceiptPart from '../receipts/ReceiptPart.vue';
import AnswerFields from './AnswerFields.vue';
import AnswerForm from './AnswerForm.vue';
import { createResponseInput, toResponseBody, type ResponseInput } from './answers.ts';
import CommentPart from './CommentPart.vue';
import { takesPhoneAnswers, type NamedList, type MyResponse, type Shares } from './list.ts';
import ListWording from './ListWording.vue';
import { requestMyResponse } from './own.ts';
import ResponseCard from './ResponseCard.vue';
import {
  ACTION_LABELS,
  describeLastDay,
  describeRecorded,
  getQuestionLabel,
  paragraphLabel,
  TEXTS,
  withdrawLabel,
} from './words.ts';

const { list, communityName, leave } = defineProps<{
  list: NamedList;
  shares: Shares | null;
  communityName: string;
  name: string;
  /** The callback from `OwnerGate`. It cannot be an event, because an expired token unmounts this component first. */
  leave: (reason: 'expired' | 'other_owner') => void;
}>();
const emit = defineEmits<{
  /** The consultation has ended since it was loaded. */
  outdated: [];
}>();
const input = defineModel<ResponseInput>({ required: true });

async function request(body?: object): Promise<MyResponse> {
  try {
    return await requestMyResponse(list, body);
  } catch (reason) {
    if (reason instanceof Refused && reason.status === 401) leave('expired');
    if (reason instanceof Refused && reason.code === 'list_ended') emit('outdated');
    throw reason;
  }
}

const myResponse = useQuery(() => request());
const line = computed(() => (myResponse.value?.line?.withdrawn ? undefined : myResponse.value?.line));
const takesComments = computed(() => list.purpose === 'comments');
const hasResponded = computed(() => Boolean(line.value ?? myResponse.value?.comments.length));

// Show input from before sign-in as an unsent change, so that an earlier response does not make it look recorded.
const hasInput = input.value.text !== '' || input.value.choices.some((choice) => choice !== '');
const chosenAction = ref<'change' | 'withdraw' | undefined>(hasInput ? 'change' : undefined);
const mayAnswer = computed(() => takesPhoneAnswers(list) && !myResponse.value?.left_out);
const step = computed(() =>
  !mayAnswer.value ? 'read' : hasResponded.value ? (chosenAction.value ?? 'read') : 'change',
);
const mayObject = computed(() => list.purpose === 'signed_vote' && list.state !== 'cancelled');
const isRecorded = computed(() => hasResponded.value && step.value !== 'change');
useHead(() => (isRecorded.value ? { title: PURPOSES[list.purpose], isEnd: true } : undefined));

/** Whether the response covered by a receipt matches the one on screen. */
function isShown({ number, answers, comment, is_withdrawal }: ReceiptLine): boolean {
  const { line: shown, comments = [] } = myResponse.value ?? {};
  if (!shown) return comments.some((entry) => entry.number === number && entry.text === comment?.text);
  return (
    shown.withdrawn === is_withdrawal &&
    shown.comment?.text === comment?.text &&
    JSON.stringify(shown.choices) === JSON.stringify(answers)
  );
}

const receiptProps = computed(() => {
  const receipts = myResponse.value?.receipts ?? [];
  const hasEnded = list.signed_end !== undefined;
  return receipts.length > 0
    ? { receipts, list: list.id, title: list.title, communityName, kind: PURPOSES[list.purpose], isShown, hasEnded }
    : undefined;
});

watch([step, () => myResponse.value], async () => {
  await nextTick();
  scrollTo(0, 0);
  document.querySelector<HTMLElement>('main h1')?.focus({ preventScroll: true });
});

const form = useForm();

function stopEditing(): void {
  chosenAction.value = undefined;
  Object.assign(input.value, createResponseInput(list));
}

const saveResponse = (content: object): Promise<void> =>
  form.send(async () => {
    // A retry sends the same id, so the service stores the response only once.
    const share = myResponse.value?.share;
    myResponse.value = {
      ...(await request({ ...content, id: form.key(content)['Idempotency-Key'] })),
      ...(share !== undefined && { share }),
    };
    stopEditing();
  });

function startEditing(): void {
  if (line.value) Object.assign(input.value, createResponseInput(list, line.value));
  chosenAction.value = 'change';
}
</script>

<template>
  <div v-if="isRecorded" class="row list-verdict">
    <span class="tile solid"><AppIcon :icon="Check" /></span>
    <div class="grow">
      <h1 tabindex="-1">{{ t(line ? describeRecorded(list, line) : ACTION_LABELS.comments.taken) }}</h1>
      <p v-if="line && mayAnswer" class="small soft">{{ t(describeLastDay(list)) }}</p>
    </div>
  </div>
  <h1 v-else tabindex="-1" lang="zh-CN">{{ getQuestionLabel(list) }}</h1>
  <AskedPart v-slot="{ value }" :asked="myResponse">
    <p v-if="value.left_out" class="panel warn" role="status">{{ t(TEXTS.leftOut) }}</p>
    <p v-if="value.line?.withdrawn" class="panel" role="status">
      {{ t(TEXTS.responseWithdrawn) }}
      {{ value.line.way === 'phone' ? '' : t(TEXTS.enteredByStaff) }}
    </p>
    <p v-if="value.line?.marks.includes('kept_over_changed_number')" class="panel warn" role="status">
      {{ t(TEXTS.changeHeldBack) }}
    </p>
    <AnswerForm
      v-if="step === 'change'"
      :list="list"
      :input="input"
      :form="form"
      :name="name"
      :is-change="hasResponded"
      :is-resumed="hasInput && !hasResponded && !value.line"
      @send="saveResponse(toResponseBody(input))"
      @cancel="stopEditing"
    >
      <p v-if="line" class="panel small">{{ t(TEXTS.replacesEarlier) }}</p>
      <ListWording :list="list" :shares="shares" :own-share="value.share">
        <template #annexes><AnnexList :base="apiUrl(`lists/${list.id}/annexes`)" :annexes="list.annexes" /></template>
        <template #answers><AnswerFields v-model="input" :list="list" has-heading /></template>
      </ListWording>
      <FoldPart v-if="receiptProps && !hasResponded" :title="t(TEXTS.withdrawalReceipt)">
        <ReceiptPart :key="value.receipts.length" v-bind="receiptProps" />
      </FoldPart>
      <p class="row spread small">
        <span>
          <b>{{ value.units.map((unit) => t(room(unit))).join(' · ') }}</b>
          {{ ' ' }}
          <span class="soft keep">{{ t(area(value.area)) }}</span>
        </span>
        <button type="button" class="quiet" @click="leave('other_owner')">{{ t(TEXTS.otherOwner) }}</button>
      </p>
    </AnswerForm>
    <div v-else class="task list-record">
      <p v-if="line?.marks.includes('replaces_own_line')" class="panel warn">{{ t(TEXTS.ownLineReplaced) }}</p>
      <p v-if="line && line.way !== 'phone'" class="panel small">{{ t(TEXTS.enteredByStaff) }}</p>
      <p v-if="list.phone_note && list.takes_lines" class="panel warn">{{ t(list.phone_note) }}</p>
      <ReceiptPart
        v-if="receiptProps && step === 'read'"
        :key="value.receipts.length"
        v-bind="receiptProps"
        :hint="TEXTS.alsoAtHome"
      >
        <a class="button" :href="linkTo('me')">{{ t(TEXTS.toHome) }}</a>
      </ReceiptPart>
      <ResponseCard v-if="line" :list="list" :line="line" />
      <section v-else-if="hasResponded" class="card">
        <template v-for="comment in value.comments" :key="comment.number">
          <h2>{{ t(paragraphLabel(comment.paragraph)) }}</h2>
          <CommentPart :comment="comment" />
        </template>
        <p class="small">{{ t(TEXTS.replyNote) }}</p>
      </section>
      <p v-else-if="!value.line" class="card">{{ t(TEXTS.noResponse) }}</p>
      <FormProblem :problem="form.problem.value" />
      <div v-if="step === 'withdraw'" class="foot two">
        <p class="panel warn" role="alert">{{ t(TEXTS.withdrawWarning) }}</p>
        <button type="button" class="button" @click="chosenAction = undefined">{{ t(TEXTS.cancel) }}</button>
        <button
          type="button"
          class="button danger"
          :disabled="form.sending.value"
          @click="saveResponse({ withdraw: true })"
        >
          {{ t(withdrawLabel(name)) }}
        </button>
      </div>
      <template v-else>
        <div v-if="mayAnswer" :class="{ pair: !takesComments }">
          <button type="button" class="button" @click="startEditing">
            {{ t(takesComments ? TEXTS.addComment : TEXTS.changeResponse) }}
          </button>
          <button v-if="!takesComments" type="button" class="button" @click="chosenAction = 'withdraw'">
            {{ t(TEXTS.withdrawResponse) }}
          </button>
        </div>
        <template v-if="mayObject">
          <p class="small">{{ t(TEXTS.objectionIsSeparate) }}</p>
          <a class="button" :href="`#/issues/list/${list.id}`">{{ t(ISSUES.raiseObjection) }}</a>
        </template>
        <p class="row spread small">
          <a class="quiet" :href="linkTo('lists', list.id)">{{ t(TEXTS.toList) }}</a>
          <button type="button" class="quiet" @click="leave('other_owner')">{{ t(TEXTS.otherOwner) }}</button>
        </p>
        <div v-if="!receiptProps" class="foot">
          <a class="button main" :href="linkTo('me')">{{ t(TEXTS.toHome) }}</a>
        </div>
      </template>
    </div>
  </AskedPart>
  <button v-if="myResponse.problem" type="button" class="button" @click="leave('other_owner')">
    {{ t(TEXTS.otherOwner) }}
  </button>
</template>
