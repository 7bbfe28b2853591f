<script setup lang="ts">
/** Takes the user's verdict. Colleagues' verdicts stay hidden until then, so that reviewers decide independently. */
import { Check } from 'lucide';
import { computed, ref } from 'vue';
import { Refused } from '../../base/api.ts';
import { useForm } from '../../base/form.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import TextField from '../../base/parts/TextField.vue';
import { t, type Bilingual } from '../../i18n/index.ts';
import { useDraft } from '../draft.ts';
import { tell } from '../told.ts';
import { labelled } from '../words.ts';
import ChangeProblem from './ChangeProblem.vue';
import type { OpenNomination } from './nominations.ts';
import RejectDialog from './RejectDialog.vue';
import { sendReopening, sendReview } from './requests.ts';
import { isIdentified } from './review-state.ts';
import { OBSTACLES_BY_REFUSAL } from './unchecked.ts';
import { describeHiddenReviews, describeVerdict, TEXTS } from './words.ts';

const { path, version, details, nominee, names, hasNext, finish, returnTo } = defineProps<
  OpenNomination & {
    hasNext: boolean;
    /** Runs after the review is saved. The buttons stay disabled until it ends. */
    finish: () => Promise<void>;
    returnTo: (id: string) => Promise<void>;
  }
>();

const { fields, clear } = useDraft<{ reasons: string[]; note: string }>(`review/${path.nomination}`, {
  reasons: [],
  note: '',
});
const { sending, problem, wrong, send } = useForm();
const isRejecting = ref<boolean>(false);
const isWritingNote = ref<boolean>(false);
const isReviewingAnyway = ref<boolean>(false);
const obstacle = ref<Bilingual>();

const isUncheckedForm = computed<boolean>(() => details.form_state !== undefined);
const reviewers = computed<string[]>(() => nominee.reviews.map(({ by }) => names?.get(by) ?? '…'));
const acceptLabel = computed<Bilingual>(() => {
  if (!isIdentified(nominee)) return TEXTS.acceptInPerson;
  return hasNext ? TEXTS.acceptAndNext : TEXTS.accept;
});

async function record(verdict: 'accept' | 'reject'): Promise<void> {
  const { name } = nominee.form;
  // Reopening discards all reviews, so it can serve as an undo only if this review is the first.
  const canUndo = nominee.reviews.length === 0;

  const updated = await sendReview(path, version, {
    verdict,
    saw_document: verdict === 'accept' ? !isIdentified(nominee) : isUncheckedForm.value,
    note: fields.note.trim(),
    ...(verdict === 'reject' && { reasons: fields.reasons }),
  });
  clear();

  async function undo(): Promise<void> {
    await sendReopening(path, updated.version);
    await returnTo(path.nomination);
  }

  await finish();
  tell(describeVerdict(name, verdict === 'accept'), canUndo ? undo : undefined);
}

async function submit(verdict: 'accept' | 'reject'): Promise<void> {
  try {
    await record(verdict);
  } catch (reason) {
    if (isUncheckedForm.value && reason instanceof Refused) obstacle.value = OBSTACLES_BY_REFUSAL[reason.code];
    if (!obstacle.value) throw reason;

    isRejecting.value = false;
  }
}

/** Ignores the second click of a double click, which would otherwise accept the next nominee. */
async function accept({ detail: clicks }: MouseEvent): Promise<void> {
  if (clicks <= 1) await send(() => submit('accept'));
}
</script>

<template>
  <footer v-if="obstacle">
    <p class="grow" role="alert"><b>{{ t(obstacle) }}</b></p>
  </footer>
  <footer v-else-if="details.form_state === 'dismissed' && !isReviewingAnyway">
    <p class="grow"><b>{{ t(TEXTS.staysDismissed) }}</b></p>
    <button type="button" class="quiet" @click="isReviewingAnyway = true">{{ t(TEXTS.reviewAnyway) }}</button>
  </footer>
  <footer v-else>
    <TextField
      v-if="!isRejecting && (isWritingNote || fields.note)"
      v-model="fields.note"
      :label="t(TEXTS.note)"
      :hint="t(TEXTS.noteHint)"
      :lines="2"
      :most="1000"
      optional
      :wrong="wrong['note']"
      @focusin="isWritingNote = true"
    />
    <ChangeProblem :problem="problem" @stale="reload" />

    <p class="grow">
      <b>{{ t(TEXTS.rule) }}</b>
      <br />
      <small>{{ t(reviewers.length > 0 ? describeHiddenReviews(reviewers) : TEXTS.noReview) }}</small>
    </p>
    <button v-if="!isWritingNote && !fields.note" type="button" class="quiet" @click="isWritingNote = true">
      {{ t(TEXTS.addNote) }}
    </button>
    <button type="button" class="button" :disabled="sending" @click="isRejecting = true">{{ t(TEXTS.reject) }}</button>
    <button type="button" class="button main" :disabled="sending" @click="accept">
      <AppIcon :icon="Check" />{{ t(acceptLabel) }}
    </button>
  </footer>

  <RejectDialog
    v-if="isRejecting"
    v-model:reasons="fields.reasons"
    v-model:note="fields.note"
    :heading="t(labelled(TEXTS.reject, nominee.form.name))"
    :hint="isUncheckedForm || isIdentified(nominee) ? undefined : t(TEXTS.rejectWithoutId)"
    :button="t(isUncheckedForm ? TEXTS.rejectInPerson : TEXTS.give)"
    :reject="() => submit('reject')"
    @stale="reload"
    @close="isRejecting = false"
  />
</template>
