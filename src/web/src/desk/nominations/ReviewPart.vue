<script setup lang="ts">
/** The reviews, and the reader's own. A colleague's is shown only afterwards, so that each judges alone. */
import { computed } from 'vue';
import { useRouter } from 'vue-router';
import { said } from '../../audit/said.ts';
import { Refused, type FieldProblem } from '../../base/api.ts';
import type { Schema } from '../../base/asked.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import TextField from '../../base/parts/TextField.vue';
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
import { addressOf, lookAt, seen, type Looked, type Nomination } from './nominations.ts';
import type { NominationPath } from './requests.ts';
import { T } from './words.ts';

const { path, version, looked, nominee, names, works, next } = defineProps<{
  path: NominationPath;
  version: string;
  looked: Looked;
  nominee: Schema<'Nominee'>;
  names: ReadonlyMap<string, string> | undefined;
  /** Whether the reader may change something now. */
  works: boolean;
  next: Nomination | undefined;
}>();
const emit = defineEmits<{ done: [] }>();

const identified = computed(() => nominee.identified_by_code || nominee.identified_by.length >= 2);
const isForm = computed<boolean>(() => looked.form_state !== undefined);
/** A dismissed form can still be reviewed. */
const inReview = computed(() => isForm.value || looked.nomination.standing === 'in_review');
const mine = computed(() => nominee.reviews.some(({ by }) => by === session.me?.id));
const asks = computed(() => works && inReview.value && !mine.value);
const router = useRouter();

interface Review {
  rejects: boolean;
  reasons: string[];
  note: string;
}
const { fields, clear } = useDraft<Review>(`review/${path.nomination}`, { rejects: false, reasons: [], note: '' });
const { sending, problem, wrong, send } = useForm();
/** Reasons that say nothing without what was found. */
const NOTED = ['untrue_statement', 'objection_upheld', 'local_rule'];

function faults({ reasons, note }: Review): readonly FieldProblem[] {
  if (reasons.length === 0) return [{ pointer: '/reasons', detail: say(T.chooseReason) }];
  return note.trim() === '' && reasons.some((own) => NOTED.includes(own))
    ? [{ pointer: '/note', detail: say(T.noteNeeded) }]
    : [];
}

const give = (verdict: 'accept' | 'reject'): Promise<void> =>
  send(async () => {
    const found = verdict === 'reject' ? faults(fields) : [];
    if (found.length > 0) throw new Refused('fields', say(T.fix), 422, 0, '', found);
    const { note } = fields;
    const sawDocument = verdict === 'accept' ? !identified.value : isForm.value;
    const body = {
      verdict,
      saw_document: sawDocument,
      note: note.trim(),
      ...(verdict === 'reject' && { reasons: fields.reasons }),
    };
    const first = nominee.reviews.length === 0;
    const made = await readVersion(
      api.POST('/api/v1/communities/{community}/polls/{poll}/nominations/{nomination}/reviews', {
        params: { path, header: { 'If-Match': version } },
        body,
      }),
    );
    clear();
    // Setting all reviews aside takes back exactly this one, as long as it is the only one.
    const undo = async (): Promise<void> => {
      await read(
        api.POST('/api/v1/communities/{community}/polls/{poll}/nominations/{nomination}/reopen', {
          params: { path, header: { 'If-Match': made.version } },
        }),
      );
      emit('done');
      await router.push(lookAt(path, path.nomination));
    };
    const { name } = nominee.form;
    // The next one opens without another look at this one, which would have noted it.
    seen.set(path.nomination, { name, doneIn: made.value.version });
    const verb = verdict === 'accept' ? T.passes : T.fails;
    if (next) await router.push(lookAt(path, next.id));
    else emit('done');
    tell(said(`${name}：${T.given.zh}（${verb.zh}）`, `${name}: ${T.given.en} (${verb.en})`), first ? undo : undefined);
    await loadWork();
  });
/** The second half of a double click would land on the next nominee's button. */
const accept = ({ detail: clicks }: MouseEvent): Promise<void> | undefined => (clicks > 1 ? undefined : give('accept'));
</script>

<template>
  <section class="card">
    <h2
      >{{ say(T.reviews) }}
      <span v-if="!inReview" class="is-good"
        >{{ say(T.conclusion) }}{{ say(STANDINGS[looked.nomination.standing] ?? T.standing) }}</span
      ></h2
    >
    <p v-if="inReview" class="hint">{{ say(T.rule) }}</p>
    <p v-if="asks && nominee.reviews.length > 0" class="panel">{{ say(T.hidden) }}</p>
    <ul v-else-if="nominee.reviews.length > 0">
      <li v-for="own in nominee.reviews" :key="own.by">
        <span lang="zh-CN">{{ names?.get(own.by) ?? '…' }}</span>{{ say(COLON)
        }}<strong>{{ say(own.accepts ? T.passes : T.fails) }}</strong>{{ ' ' }}<small>{{ say(moment(own.at)) }}</small>
        <template v-if="own.reasons.length > 0"
          ><br />{{ own.reasons.map((reason) => say(REASONS[reason] ?? T.reasons)).join('、') }}</template
        >
        <template v-if="own.note"><br /><span class="text" lang="zh-CN">{{ own.note }}</span></template>
      </li>
    </ul>
    <p v-else-if="inReview && !works">{{ say(T.noReview) }}</p>
    <p v-if="works && inReview && mine">{{ say(T.waits) }}</p>
    <template v-if="works && (mine || !inReview)">
      <RouterLink v-if="next" class="button main" :to="lookAt(path, next.id)"
        >{{ say(T.next) }}<KeyHint name="J" /></RouterLink
      >
      <RouterLink v-else class="button" :to="addressOf(path)">{{ say(T.back) }}</RouterLink>
    </template>

    <form v-if="asks" novalidate @submit.prevent="give('reject')">
      <p><strong>{{ say(T.verdict) }}</strong></p>
      <p>
        <button type="button" class="button" :class="{ main: !fields.rejects }" :disabled="sending" @click="accept">{{
          say(identified ? T.accept : T.acceptInPerson)
        }}</button>
        <button
          type="button"
          class="button"
          :aria-expanded="fields.rejects"
          @click="fields.rejects = !fields.rejects"
          >{{
            say(T.reject)
          }}</button
        >
      </p>
      <fieldset v-if="fields.rejects" class="field reasons" :class="{ wrong: wrong['reasons'] }">
        <legend>{{ say(T.reasons) }}</legend>
        <label v-for="(name, reason) in REASONS" :key="reason" class="tick"
          ><input v-model="fields.reasons" type="checkbox" :value="reason" />{{ say(name) }}</label
        >
        <p v-if="wrong['reasons']" class="complaint"><span aria-hidden="true">✗ </span>{{ wrong['reasons'] }}</p>
      </fieldset>
      <FoldPart :title="say(T.addNote)" :open="fields.rejects">
        <TextField
          v-model="fields.note"
          :label="say(T.note)"
          :hint="say(T.noteHint)"
          :lines="2"
          :most="1000"
          optional
          :wrong="wrong['note']"
        />
      </FoldPart>
      <ChangeProblem :problem="problem" @stale="$emit('done')" />
      <button v-if="fields.rejects" type="submit" class="button main" :disabled="sending">{{
        say(isForm ? T.rejectInPerson : T.give)
      }}</button>
    </form>
  </section>
</template>
