<script setup lang="ts">
/**
 * Shows a nomination's reviews and the review form. Colleagues' reviews are hidden until the user has submitted one, so
 * that reviewers decide independently.
 */
import { computed } from 'vue';
import { useRouter } from 'vue-router';
import { Refused, type FieldProblem } from '../../base/api.ts';
import { useForm } from '../../base/form.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import TextField from '../../base/parts/TextField.vue';
import type { Schema } from '../../base/query.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { REASONS, STANDINGS } from '../../public/nominations/words.ts';
import { moment } from '../calendar.ts';
import { api, read, readVersion } from '../client.ts';
import { useDraft } from '../draft.ts';
import KeyHint from '../parts/KeyHint.vue';
import { session } from '../session.ts';
import { tell } from '../told.ts';
import { loadWork } from '../work.ts';
import { COLON } from '../words.ts';
import ChangeProblem from './ChangeProblem.vue';
import {
  nominationsPath,
  linkToNomination,
  openedNominations,
  type NominationDetails,
  type Nomination,
} from './nominations.ts';
import type { NominationPath } from './requests.ts';
import { TEXTS } from './words.ts';

const { path, version, details, nominee, names, canEdit, next } = defineProps<{
  path: NominationPath;
  version: string;
  details: NominationDetails;
  nominee: Schema<'Nominee'>;
  names: ReadonlyMap<string, string> | undefined;
  /** Whether the user can review the nomination at this stage. */
  canEdit: boolean;
  next: Nomination | undefined;
}>();
const emit = defineEmits<{ done: [] }>();

const identified = computed(() => nominee.identified_by_code || nominee.identified_by.length >= 2);
const isUncheckedForm = computed<boolean>(() => details.form_state !== undefined);
/** A dismissed form can still be reviewed. */
const inReview = computed(() => isUncheckedForm.value || details.nomination.standing === 'in_review');
const hasReviewed = computed(() => nominee.reviews.some(({ by }) => by === session.me?.id));
const needsMyReview = computed(() => canEdit && inReview.value && !hasReviewed.value);
const router = useRouter();

interface Review {
  rejects: boolean;
  reasons: string[];
  note: string;
}
const { fields, clear } = useDraft<Review>(`review/${path.nomination}`, { rejects: false, reasons: [], note: '' });
const { sending, problem, wrong, send } = useForm();
/** These reasons are too general on their own, so the reviewer must add a note. */
const REASONS_NEEDING_NOTE = ['untrue_statement', 'objection_upheld', 'local_rule'];

function validateRejection({ reasons, note }: Review): readonly FieldProblem[] {
  if (reasons.length === 0) return [{ pointer: '/reasons', detail: t(TEXTS.chooseReason) }];
  return note.trim() === '' && reasons.some((reason) => REASONS_NEEDING_NOTE.includes(reason))
    ? [{ pointer: '/note', detail: t(TEXTS.noteNeeded) }]
    : [];
}

const submitReview = (verdict: 'accept' | 'reject'): Promise<void> =>
  send(async () => {
    const problems = verdict === 'reject' ? validateRejection(fields) : [];
    if (problems.length > 0) throw new Refused('fields', t(TEXTS.fix), 422, 0, '', problems);

    const { note } = fields;
    const sawDocument = verdict === 'accept' ? !identified.value : isUncheckedForm.value;
    const body = {
      verdict,
      saw_document: sawDocument,
      note: note.trim(),
      ...(verdict === 'reject' && { reasons: fields.reasons }),
    };

    const isFirstReview = nominee.reviews.length === 0;
    const updated = await readVersion(
      api.POST('/api/v1/communities/{community}/polls/{poll}/nominations/{nomination}/reviews', {
        params: { path, header: { 'If-Match': version } },
        body,
      }),
    );
    clear();

    // Reopening discards all reviews, so it can serve as an undo only if this review is the first.
    const undo = async (): Promise<void> => {
      await read(
        api.POST('/api/v1/communities/{community}/polls/{poll}/nominations/{nomination}/reopen', {
          params: { path, header: { 'If-Match': updated.version } },
        }),
      );
      emit('done');
      await router.push(linkToNomination(path, path.nomination));
    };

    const { name } = nominee.form;
    // Record the review here, because moving on to the next nomination skips the reload that normally does so.
    openedNominations.set(path.nomination, { name, doneIn: updated.value.version });

    const verdictLabel = verdict === 'accept' ? TEXTS.passes : TEXTS.fails;
    if (next) await router.push(linkToNomination(path, next.id));
    else emit('done');
    tell(
      bilingual(`${name}：${TEXTS.given.zh}（${verdictLabel.zh}）`, `${name}: ${TEXTS.given.en} (${verdictLabel.en})`),
      isFirstReview ? undo : undefined,
    );
    await loadWork();
  });

/** Ignores the second click of a double click, which would otherwise accept the next nominee. */
const accept = ({ detail: clicks }: MouseEvent): Promise<void> | undefined =>
  clicks > 1 ? undefined : submitReview('accept');
</script>

<template>
  <section class="card">
    <h2>
      {{ t(TEXTS.reviews) }}
      <span v-if="!inReview" class="is-good">
        {{ t(TEXTS.conclusion) }}{{ t(STANDINGS[details.nomination.standing] ?? TEXTS.standing) }}
      </span>
    </h2>
    <p v-if="inReview" class="hint">{{ t(TEXTS.rule) }}</p>
    <p v-if="needsMyReview && nominee.reviews.length > 0" class="panel">{{ t(TEXTS.hidden) }}</p>
    <ul v-else-if="nominee.reviews.length > 0">
      <li v-for="review in nominee.reviews" :key="review.by">
        <span lang="zh-CN">{{ names?.get(review.by) ?? '…' }}</span>{{ t(COLON) }}<strong>{{ t(review.accepts ? TEXTS.passes : TEXTS.fails) }}</strong>
        {{ ' ' }}
        <small>{{ t(moment(review.at)) }}</small>
        <template v-if="review.reasons.length > 0">
          <br />{{ review.reasons.map((reason) => t(REASONS[reason] ?? TEXTS.reasons)).join('、') }}
        </template>
        <template v-if="review.note">
          <br />
          <span class="text" lang="zh-CN">{{ review.note }}</span>
        </template>
      </li>
    </ul>
    <p v-else-if="inReview && !canEdit">{{ t(TEXTS.noReview) }}</p>
    <p v-if="canEdit && inReview && hasReviewed">{{ t(TEXTS.waits) }}</p>
    <template v-if="canEdit && (hasReviewed || !inReview)">
      <RouterLink v-if="next" class="button main" :to="linkToNomination(path, next.id)">
        {{ t(TEXTS.next) }}<KeyHint name="J" />
      </RouterLink>
      <RouterLink v-else class="button" :to="nominationsPath(path)">{{ t(TEXTS.back) }}</RouterLink>
    </template>

    <form v-if="needsMyReview" novalidate @submit.prevent="submitReview('reject')">
      <p><strong>{{ t(TEXTS.verdict) }}</strong></p>
      <p>
        <button type="button" class="button" :class="{ main: !fields.rejects }" :disabled="sending" @click="accept">
          {{ t(identified ? TEXTS.accept : TEXTS.acceptInPerson) }}
        </button>
        <button type="button" class="button" :aria-expanded="fields.rejects" @click="fields.rejects = !fields.rejects">
          {{ t(TEXTS.reject) }}
        </button>
      </p>
      <fieldset v-if="fields.rejects" class="field reasons" :class="{ wrong: wrong['reasons'] }">
        <legend>{{ t(TEXTS.reasons) }}</legend>
        <label v-for="(name, reason) in REASONS" :key="reason" class="tick">
          <input v-model="fields.reasons" type="checkbox" :value="reason" />{{ t(name) }}
        </label>
        <p v-if="wrong['reasons']" class="complaint">
          <span aria-hidden="true">✗ </span>{{ wrong['reasons'] }}
        </p>
      </fieldset>
      <FoldPart :title="t(TEXTS.addNote)" :open="fields.rejects">
        <TextField
          v-model="fields.note"
          :label="t(TEXTS.note)"
          :hint="t(TEXTS.noteHint)"
          :lines="2"
          :most="1000"
          optional
          :wrong="wrong['note']"
        />
      </FoldPart>
      <ChangeProblem :problem="problem" @stale="$emit('done')" />
      <button v-if="fields.rejects" type="submit" class="button main" :disabled="sending">
        {{ t(isUncheckedForm ? TEXTS.rejectInPerson : TEXTS.give) }}
      </button>
    </form>
  </section>
</template>
