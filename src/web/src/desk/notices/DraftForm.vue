<script setup lang="ts">
/**
 * Edits a draft notice next to its preview. It has fields for the placeholders and posting locations, and the full
 * wording in a collapsed section.
 */
import { computed, nextTick, ref, shallowRef, useTemplateRef, watch } from 'vue';
import { useRouter } from 'vue-router';
import { useForm } from '../../base/form.ts';
import { findPart } from '../../base/notice.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import type { Schema } from '../../base/query.ts';
import { locale, t } from '../../i18n/index.ts';
import { api, read, readVersion, type Versioned } from '../client.ts';
import { useDraft } from '../draft.ts';
import { linkTo } from '../link.ts';
import { namesPreparatoryGroup } from '../next-vote/leftovers.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import { sourceOf, useEdition } from '../parts/edition.ts';
import NoticeText from '../parts/NoticeText.vue';
import StaleNote from '../parts/StaleNote.vue';
import { tell } from '../told.ts';
import { loadWork } from '../work.ts';
import { DESK_TEXTS } from '../words.ts';
import { shareAnswers } from './answers.ts';
import { listLikelyMistakes } from './doubts.ts';
import { freeze } from './freeze.ts';
import FreezeDialog from './FreezeDialog.vue';
import GapFields from './GapFields.vue';
import { fillPlaceholders, listPlaceholders } from './gaps.ts';
import { GAP, listWarnings, replaceDates, formatToday, splitPlaces } from './known.ts';
import { PARTS, TEXTS } from './words.ts';

type Notice = Schema<'Notice'>;

const { community, poll, own, convener, contact } = defineProps<{
  community: string;
  poll: string;
  own: Versioned<Notice>;
  convener: string;
  contact: Schema<'Poll'>['contact'];
  /** Whether the user can finalise the notice. */
  canFinalise: boolean;
}>();
const emit = defineEmits<{ frozen: [] }>();
const router = useRouter();
const path = { community, poll, notice: own.value.id };

/** Converts the notice to form fields, with one line per posting location. */
const fieldsOf = ({ parts, places, window }: Notice) => ({
  parts: parts.map((part) => ({ ...part })),
  places: places.join('\n'),
  from: window?.from ?? '',
  until: window?.until ?? '',
});
type Fields = ReturnType<typeof fieldsOf>;

const initialFields = fieldsOf(own.value);
const answers = shareAnswers(community, poll, contact);
const localDraft = useDraft<{ from: string; fields: Fields; values: Record<string, string> }>(
  `notice/${own.value.id}`,
  {
    from: sourceOf({ fields: initialFields }),
    fields: initialFields,
    values: answers.known,
  },
);
const fields = computed(() => localDraft.fields.fields);

const toVersionedFields = ({ value, version }: Versioned<Notice>): Versioned<{ fields: Fields }> => ({
  value: { fields: fieldsOf(value) },
  version,
});
const { theirs, save, take } = useEdition(toVersionedFields(own), localDraft.fields, async () =>
  toVersionedFields(
    await readVersion(api.GET('/api/v1/communities/{community}/polls/{poll}/notices/{notice}', { params: { path } })),
  ),
);

/** The last saved draft, including its version and the server's validation errors. */
const saved = shallowRef(own);
const { sending, problem, send } = useForm();

const isVoting = ['meeting', 'voting_opens', 'reminder', 'extension'].includes(own.value.kind);
const hasDays = !isVoting && findPart(own.value.parts, 'time_window') !== '';
/** Whether the user still has to choose the dates, because the server could only default them to today. */
const needsDates = hasDays && (own.value.window === undefined || findPart(own.value.parts, 'time_window') === GAP);
const SINGLE_LINE_PARTS = ['title', 'salutation', 'signature', 'date'];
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
const today = computed(formatToday);

const gaps = computed(() => listPlaceholders(fields.value.parts));
const parts = computed(() => fillPlaceholders(fields.value.parts, localDraft.fields.values));
const doubts = computed(() => listLikelyMistakes(parts.value));
const isUnfilled = computed(() => listPlaceholders(parts.value).length > 0);
const toTextLines = (texts: Fields['parts'], { places, from, until }: Fields): string[] =>
  [...texts.flatMap(({ text }) => text.split('\n')), ...places.split('\n'), from && `${from} – ${until}`].filter(
    Boolean,
  );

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
const placesError = computed(() => findError('/places', fields.value.places, saved.value.value.places.join('\n')));
const datesError = computed(() =>
  findError(
    '/window',
    `${fields.value.from}${fields.value.until}`,
    `${saved.value.value.window?.from ?? ''}${saved.value.value.window?.until ?? ''}`,
  ),
);

/** Errors that do not belong to a field, such as the poll not having reached the required stage. */
const generalErrors = computed(() =>
  saved.value.value.missing.filter(({ pointer }) => pointer === '' || pointer === '/parts'),
);
const hasErrors = computed(
  () => hasPartError.value || placesError.value !== '' || datesError.value !== '' || generalErrors.value.length > 0,
);

/** The wording section expands if it has an error, and stays open while the user fixes it. */
const hadPartError = ref(hasPartError.value);
watch(hasPartError, () => (hadPartError.value = true));
const places = computed(() => splitPlaces(fields.value.places));

const form = useTemplateRef<HTMLFormElement>('form');

async function store(): Promise<void> {
  const { from, until } = fields.value;
  const body = { parts: parts.value, places: places.value, ...(from && until && { window: { from, until } }) };
  await save(async (version) => {
    const params = { path, header: { 'If-Match': version } };
    saved.value = await readVersion(
      api.PUT('/api/v1/communities/{community}/polls/{poll}/notices/{notice}', { params, body }),
    );
    return toVersionedFields(saved.value);
  });
  await answers.save(localDraft.fields.values);

  // The server has the draft now, so the local copy is no longer needed.
  const current = fieldsOf(saved.value.value);
  localDraft.clear();
  Object.assign(localDraft.fields, { from: sourceOf({ fields: current }), fields: current });
}

/** Whether the draft was just saved and has not been edited since. */
const isSaved = ref(false);
const saveDraft = (): Promise<void> =>
  send(async () => {
    await store();
    await nextTick();
    isSaved.value = true;
  });
watch(localDraft.fields, () => (isSaved.value = false), { deep: true });

const isConfirming = ref(false);
const isIncomplete = ref(false);
/**
 * Decides whether to confirm in a dialog. For an unchanged draft without warnings, the dialog would only repeat the
 * text and caution that are already on the screen.
 */
function needsConfirmation(): boolean {
  const { value } = saved.value;
  const isChanged =
    gaps.value.length > 0 || sourceOf(fields.value) !== sourceOf(fieldsOf(value)) || theirs.value !== undefined;
  const isDoubtful =
    value.warnings.length > 0 ||
    value.kind === 'group_formed' ||
    namesPreparatoryGroup({ convener, contact: value.parts });
  return isChanged || isDoubtful || findPart(value.parts, 'date') !== today.value;
}

/**
 * A snapshot of the input before saving. Saving replaces the placeholders permanently, so this restores their fields if
 * the user goes back to edit.
 */
let inputBeforeSave = '{}';
function goBack(): void {
  isConfirming.value = false;
  Object.assign(localDraft.fields, JSON.parse(inputBeforeSave));
}

const finalise = ({ detail: clicks }: MouseEvent): Promise<void> =>
  send(async () => {
    const shouldConfirm = needsConfirmation() || clicks > 1;
    inputBeforeSave = JSON.stringify({ fields: localDraft.fields.fields, values: localDraft.fields.values });
    await store();

    isIncomplete.value = saved.value.value.missing.length > 0;
    if (isIncomplete.value) {
      await nextTick();
      form.value?.querySelector<HTMLElement>('.field.wrong input, .field.wrong textarea')?.focus();
    } else if (shouldConfirm) isConfirming.value = true;
    else {
      await freeze(path, saved.value.version);
      onFinalised();
    }
  });

function setDateToToday(): void {
  for (const part of fields.value.parts) if (part.part === 'date') part.text = today.value;
}

function onFinalised(): void {
  localDraft.clear();
  void loadWork();
  emit('frozen');
  tell(TEXTS.frozenNow);
}

const discarding = ref(false);
const discard = (): Promise<void> =>
  send(async () => {
    const current = await readVersion(
      api.GET('/api/v1/communities/{community}/polls/{poll}/notices/{notice}', { params: { path } }),
    );
    await read(
      api.DELETE('/api/v1/communities/{community}/polls/{poll}/notices/{notice}', {
        params: { path, header: { 'If-Match': current.version } },
      }),
    );

    localDraft.clear();
    void loadWork();
    await router.replace(linkTo('notices', community, poll));
    tell(TEXTS.discarded);
  });
</script>

<template>
  <div class="grid drafting">
    <form ref="form" class="card draft" novalidate @submit.prevent="saveDraft">
      <h2 v-if="isUnfilled">{{ t(TEXTS.fillFirst) }}</h2>
      <h2 v-else-if="hasErrors" class="is-warn">{{ t(TEXTS.incomplete) }}</h2>
      <h2 v-else-if="doubts.length > 0" class="is-warn">{{ t(TEXTS.doubtful) }}</h2>
      <h2 v-else-if="saved.value.warnings.length > 0" class="is-warn">{{ t(TEXTS.warned) }}</h2>
      <h2 v-else class="is-good">✓ {{ t(TEXTS.filled) }}</h2>
      <p v-if="gaps.length > 0" class="soft">{{ t(TEXTS.draftNote) }}</p>
      <StaleNote
        v-if="theirs"
        :theirs="toTextLines(theirs.fields.parts, theirs.fields)"
        :mine="toTextLines(parts, fields)"
        @take="take"
      />
      <FormProblem v-if="problem?.code !== 'stale'" :problem="problem" />
      <p v-for="fault in generalErrors" :key="fault.code" class="panel bad">
        {{ locale === 'zh' ? fault.text : fault.english }}
      </p>
      <p v-if="isVoting && datesError" class="panel bad">{{ t(TEXTS.redo) }}</p>
      <p v-for="warning in listWarnings(saved.value)" :key="warning" class="panel warn">{{ warning }}</p>
      <p v-if="findPart(parts, 'date') !== today" class="panel">
        {{ t(TEXTS.oldDate) }}
        <button type="button" class="small-button" @click="setDateToToday">{{ t(TEXTS.today) }}</button>
      </p>

      <GapFields v-model="localDraft.fields.values" :gaps="gaps" :marks-empty="isIncomplete" />
      <p v-for="doubt in doubts" :key="doubt.en" class="panel warn">{{ t(doubt) }}</p>
      <TextField
        v-model="fields.places"
        :label="t(TEXTS.places)"
        :hint="t(TEXTS.placesHint)"
        :lines="Math.min(6, places.length + 2)"
        :most="30000"
        :wrong="placesError"
      />

      <FoldPart
        v-if="hasDays"
        :title="t(TEXTS.days)"
        :open="
          needsDates ||
          saved.value.warnings.length > 0 ||
          saved.value.missing.some(({ pointer }) => pointer === '/window')
        "
      >
        <fieldset class="field days" :class="{ wrong: datesError }" :aria-label="t(TEXTS.days)">
          <p class="hint">{{ t(TEXTS.daysChange) }}</p>
          <label>{{ t(TEXTS.from) }} <input v-model="fields.from" type="date" /></label>
          <label>{{ t(TEXTS.until) }} <input v-model="fields.until" type="date" :min="fields.from" /></label>
          <p v-if="datesError" class="complaint">✗ {{ datesError }}</p>
        </fieldset>
      </FoldPart>
      <p v-if="own.value.kind === 'group_formed'" class="panel">{{ t(TEXTS.checkGroup) }}</p>
      <FoldPart :title="t(TEXTS.reword)" :open="hadPartError">
        <TextField
          v-for="(part, index) in fields.parts"
          :key="part.part"
          v-model="part.text"
          :label="t(PARTS[part.part] ?? TEXTS.text)"
          :lines="SINGLE_LINE_PARTS.includes(part.part) ? 1 : Math.max(2, countRows(part.text))"
          :most="SINGLE_LINE_PARTS.includes(part.part) ? 200 : 20000"
          :wrong="findPartError(index)"
        />
      </FoldPart>

      <div class="actions kept">
        <p v-if="canFinalise" class="small">
          <strong>{{ t(TEXTS.freezeForever) }}</strong>
          {{ t(TEXTS.freezePublic) }}
        </p>
        <p v-else class="soft">{{ t(TEXTS.chairOnly) }}</p>
        <button v-if="canFinalise" type="button" class="button main" :disabled="sending" @click="finalise">
          {{ t(TEXTS.check) }}
        </button>
        <button type="submit" class="button" :class="{ main: !canFinalise }" :disabled="sending">
          {{ t(TEXTS.save) }}
        </button>
        <button type="button" class="small-button" @click="discarding = true">{{ t(TEXTS.discard) }}</button>
        <span role="status"><template v-if="isSaved">✓ {{ t(TEXTS.saved) }}</template></span>
      </div>
    </form>
    <div class="draft-preview">
      <h2>{{ t(DESK_TEXTS.noticePreview) }}</h2>
      <NoticeText
        :kind="own.value.kind"
        :parts="parts"
        :relayed-by="
          findPart(fields.parts, 'signature') === findPart(own.value.parts, 'signature')
            ? own.value.relayed_by
            : undefined
        "
      />
    </div>
  </div>

  <FreezeDialog
    v-if="isConfirming"
    :path="path"
    :own="saved"
    :convener="convener"
    @close="goBack"
    @done="onFinalised"
  />
  <DialogFrame v-if="discarding" :heading="t(TEXTS.discard)" @close="discarding = false">
    <p>{{ t(TEXTS.discardAsk) }}</p>
    <FormProblem :problem="problem" />
    <div class="actions">
      <button type="button" class="button danger" :disabled="sending" @click="discard">{{ t(TEXTS.discard) }}</button>
      <button type="button" class="button" @click="discarding = false">{{ t(DESK_TEXTS.cancel) }}</button>
    </div>
  </DialogFrame>
</template>
