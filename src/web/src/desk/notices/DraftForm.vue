<script setup lang="ts">
/** Edits the wording and the dates of a draft notice next to its preview. */
import { computed, ref, shallowRef, watch } from 'vue';
import { useRouter } from 'vue-router';
import { useForm } from '../../base/form.ts';
import { findPart } from '../../base/notice.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import type { Schema } from '../../base/query.ts';
import { locale, t } from '../../i18n/index.ts';
import { api, type Versioned } from '../client.ts';
import { useDraft } from '../draft.ts';
import { linkTo } from '../link.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import { sourceOf, useEdition } from '../parts/edition.ts';
import NoticeText from '../parts/NoticeText.vue';
import StaleNote from '../parts/StaleNote.vue';
import { tell } from '../told.ts';
import { loadWork } from '../work.ts';
import { DESK_TEXTS } from '../words.ts';
import type { Answers } from './answers.ts';
import { fillForToday } from './gaps.ts';
import { hasOwnDates, isAboutVoting, listWarnings, replaceDates } from './known.ts';
import { readNotice, saveNotice } from './requests.ts';
import { PARTS, TEXTS } from './words.ts';

type Notice = Schema<'Notice'>;

const { community, poll, own, answers } = defineProps<{
  community: string;
  poll: string;
  own: Versioned<Notice>;
  /** The values for the placeholders in the preview. */
  answers: Answers;
}>();
const emit = defineEmits<{ close: [] }>();
const router = useRouter();
const path = { community, poll };
const { id } = own.value;

const fieldsOf = ({ parts, window }: Notice) => ({
  parts: parts.map((part) => ({ ...part })),
  from: window?.from ?? '',
  until: window?.until ?? '',
});
type Fields = ReturnType<typeof fieldsOf>;

const initialFields = fieldsOf(own.value);
const localDraft = useDraft(`notice/${id}`, {
  from: sourceOf({ fields: initialFields }),
  fields: initialFields,
});
const fields = computed(() => localDraft.fields.fields);

const toVersionedFields = ({ value, version }: Versioned<Notice>): Versioned<{ fields: Fields }> => ({
  value: { fields: fieldsOf(value) },
  version,
});
const { theirs, save, take } = useEdition(toVersionedFields(own), localDraft.fields, async () =>
  toVersionedFields(await readNotice(path, id)),
);

/** The last saved draft, including its version and the server's validation errors. */
const saved = shallowRef(own);
const { sending, problem, send } = useForm();

const hasDates = hasOwnDates(own.value);
const SINGLE_LINE_PARTS = ['title', 'salutation', 'signature'];
const countRows = (text: string): number =>
  Math.min(
    16,
    text.split('\n').reduce((sum, line) => sum + 1 + Math.floor(line.length / 26), 1),
  );

// Keep the dates in the text in sync with the date fields.
watch(
  () => ({ from: fields.value.from, until: fields.value.until }),
  (after, before) => {
    if (before.from && before.until)
      for (const part of fields.value.parts) part.text = replaceDates(part.part, part.text, before, after);
  },
);

const toTextLines = ({ parts, from, until }: Fields): string[] =>
  [...parts.flatMap(({ text }) => text.split('\n')), from && `${from} – ${until}`].filter(Boolean);

/** Returns the server's errors for a field, unless the field has been edited since it was saved. */
function findError(pointer: string, current: string, before: string | undefined): string {
  if (current !== before) return '';

  const found = saved.value.value.missing.filter(
    (fault) => fault.pointer === pointer && fault.code !== 'part_unfinished',
  );
  return found.map((fault) => (locale.value === 'zh' ? fault.text : fault.english)).join(' ');
}

const findPartError = (index: number): string =>
  findError(`/parts/${index}/text`, fields.value.parts[index]?.text ?? '', saved.value.value.parts[index]?.text);
const hasPartError = computed(() => fields.value.parts.some((_, index) => findPartError(index) !== ''));
const datesError = computed(() =>
  findError(
    '/window',
    `${fields.value.from}${fields.value.until}`,
    `${saved.value.value.window?.from ?? ''}${saved.value.value.window?.until ?? ''}`,
  ),
);

const submit = (): Promise<void> =>
  send(async () => {
    const { parts, from, until } = fields.value;
    const body = { parts, places: own.value.places, ...(from && until && { window: { from, until } }) };
    await save(async (version) => {
      saved.value = await saveNotice(path, id, version, body);
      return toVersionedFields(saved.value);
    });

    if (!hasPartError.value && !(hasDates && datesError.value)) close();
  });

function close(): void {
  localDraft.clear();
  emit('close');
}

const discarding = ref(false);
const discard = (): Promise<void> =>
  send(async () => {
    const current = await readNotice(path, id);
    await api.DELETE('/api/v1/communities/{community}/polls/{poll}/notices/{notice}', {
      params: { path: { ...path, notice: id }, header: { 'If-Match': current.version } },
    });

    localDraft.clear();
    void loadWork();
    await router.replace(linkTo('notices', community, poll));
    tell(TEXTS.discarded);
  });
</script>

<template>
  <div class="grid drafting">
    <form class="card draft" novalidate @submit.prevent="submit">
      <StaleNote v-if="theirs" :theirs="toTextLines(theirs.fields)" :mine="toTextLines(fields)" @take="take" />
      <FormProblem v-if="problem?.code !== 'stale'" :problem="problem" />
      <p v-if="isAboutVoting(own.value.kind) && datesError" class="panel bad">{{ t(TEXTS.redo) }}</p>
      <p v-for="warning in listWarnings(saved.value)" :key="warning" class="panel warn">{{ warning }}</p>

      <fieldset v-if="hasDates" class="field days" :class="{ wrong: datesError }">
        <legend>{{ t(TEXTS.days) }}</legend>
        <p class="hint">{{ t(TEXTS.daysChange) }}</p>
        <label>{{ t(TEXTS.from) }} <input v-model="fields.from" type="date" /></label>
        <label>{{ t(TEXTS.until) }} <input v-model="fields.until" type="date" :min="fields.from" /></label>
        <p v-if="datesError" class="complaint">✗ {{ datesError }}</p>
      </fieldset>
      <template v-for="(part, index) in fields.parts" :key="part.part">
        <TextField
          v-if="part.part !== 'date'"
          v-model="part.text"
          :label="t(PARTS[part.part] ?? TEXTS.text)"
          :lines="SINGLE_LINE_PARTS.includes(part.part) ? 1 : Math.max(2, countRows(part.text))"
          :most="SINGLE_LINE_PARTS.includes(part.part) ? 200 : 20000"
          :wrong="findPartError(index)"
        />
      </template>

      <div class="actions kept">
        <button type="submit" class="button main" :disabled="sending">{{ t(DESK_TEXTS.save) }}</button>
        <button type="button" class="button" @click="close">{{ t(DESK_TEXTS.cancel) }}</button>
        <button type="button" class="small-button" @click="discarding = true">{{ t(TEXTS.discard) }}</button>
      </div>
    </form>
    <div class="draft-preview">
      <h2>{{ t(DESK_TEXTS.noticePreview) }}</h2>
      <NoticeText
        :kind="own.value.kind"
        :parts="fillForToday(fields.parts, answers)"
        :relayed-by="
          findPart(fields.parts, 'signature') === findPart(own.value.parts, 'signature')
            ? own.value.relayed_by
            : undefined
        "
      />
    </div>
  </div>

  <DialogFrame v-if="discarding" :heading="t(TEXTS.discard)" @close="discarding = false">
    <p>{{ t(TEXTS.discardAsk) }}</p>
    <FormProblem :problem="problem" />
    <div class="actions">
      <button type="button" class="button danger" :disabled="sending" @click="discard">{{ t(TEXTS.discard) }}</button>
      <button type="button" class="button" @click="discarding = false">{{ t(DESK_TEXTS.cancel) }}</button>
    </div>
  </DialogFrame>
</template>
