<script setup lang="ts">
/**
 * A draft beside the notice that it makes: a field for each thing that is missing, the places where it will hang, and
 * folded away all its words.
 */
import { computed, nextTick, ref, shallowRef, useTemplateRef, watch } from 'vue';
import { useRouter } from 'vue-router';
import type { Schema } from '../../base/asked.ts';
import { useForm } from '../../base/form.ts';
import { lang, say } from '../../base/lang.ts';
import { findPart } from '../../base/notice.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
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
import { W } from '../words.ts';
import { shareAnswers } from './answers.ts';
import { listDoubts } from './doubts.ts';
import { freeze } from './freeze.ts';
import FreezeDialog from './FreezeDialog.vue';
import GapFields from './GapFields.vue';
import { fillGaps, listGaps } from './gaps.ts';
import { GAP, listWarnings, redated, spellToday, splitPlaces } from './known.ts';
import { PARTS, T } from './words.ts';

type Notice = Schema<'Notice'>;

const { community, poll, own, convener, contact } = defineProps<{
  community: string;
  poll: string;
  own: Versioned<Notice>;
  convener: string;
  contact: Schema<'Poll'>['contact'];
  /** Whether the reader may make it final. */
  leads: boolean;
}>();
const emit = defineEmits<{ frozen: [] }>();
const router = useRouter();
const path = { community, poll, notice: own.value.id };

/** What can be written, as fields; a line for each place. */
const fieldsOf = ({ parts, places, window }: Notice) => ({
  parts: parts.map((part) => ({ ...part })),
  places: places.join('\n'),
  from: window?.from ?? '',
  until: window?.until ?? '',
});
type Fields = ReturnType<typeof fieldsOf>;
const fresh = fieldsOf(own.value);
const answers = shareAnswers(community, poll, contact);
const typed = useDraft<{ from: string; fields: Fields; values: Record<string, string> }>(`notice/${own.value.id}`, {
  from: sourceOf({ fields: fresh }),
  fields: fresh,
  values: answers.known,
});
const fields = computed(() => typed.fields.fields);
const versioned = ({ value, version }: Versioned<Notice>): Versioned<{ fields: Fields }> => ({
  value: { fields: fieldsOf(value) },
  version,
});
const { theirs, save, take } = useEdition(versioned(own), typed.fields, async () =>
  versioned(
    await readVersion(api.GET('/api/v1/communities/{community}/polls/{poll}/notices/{notice}', { params: { path } })),
  ),
);
/** The draft as it was saved last, with what the service finds missing, and its version. */
const saved = shallowRef(own);
const { sending, problem, send } = useForm();

const isVoting = ['meeting', 'voting_opens', 'reminder', 'extension'].includes(own.value.kind);
const hasDays = !isVoting && findPart(own.value.parts, 'time_window') !== '';
/** The service has only put in today, and somebody has to choose the days. */
const asksForDays = hasDays && (own.value.window === undefined || findPart(own.value.parts, 'time_window') === GAP);
const LINES = ['title', 'salutation', 'signature', 'date'];
const rowsOf = (text: string): number =>
  Math.min(
    16,
    text.split('\n').reduce((sum, line) => sum + 1 + Math.floor(line.length / 26), 1),
  );

// The text names the same days as the fields.
watch(
  () => ({ from: fields.value.from, until: fields.value.until }),
  (after, before) => {
    if (before.from && before.until)
      for (const part of fields.value.parts) part.text = redated(part.part, part.text, before, after);
  },
);
const today = computed(spellToday);

const gaps = computed(() => listGaps(fields.value.parts));
const parts = computed(() => fillGaps(fields.value.parts, typed.fields.values));
const doubts = computed(() => listDoubts(parts.value));
const isUnfilled = computed(() => listGaps(parts.value).length > 0);
const listLines = (texts: Fields['parts'], { places, from, until }: Fields): string[] =>
  [...texts.flatMap(({ text }) => text.split('\n')), ...places.split('\n'), from && `${from} – ${until}`].filter(
    Boolean,
  );

/** What is wrong with a field, as long as it stands as it was saved. */
function wrong(pointer: string, now: string, before: string | undefined): string {
  if (now !== before) return '';
  const found = saved.value.value.missing.filter(
    (fault) => fault.pointer === pointer && fault.code !== 'part_unfinished',
  );
  return found.map((fault) => (lang.value === 'zh' ? fault.text : fault.english)).join(' ');
}
const wrongPart = (index: number): string =>
  wrong(`/parts/${index}/text`, fields.value.parts[index]?.text ?? '', saved.value.value.parts[index]?.text);
const hasWrongPart = computed(() => fields.value.parts.some((_, index) => wrongPart(index) !== ''));
const wrongPlaces = computed(() => wrong('/places', fields.value.places, saved.value.value.places.join('\n')));
const wrongDays = computed(() =>
  wrong(
    '/window',
    `${fields.value.from}${fields.value.until}`,
    `${saved.value.value.window?.from ?? ''}${saved.value.value.window?.until ?? ''}`,
  ),
);
/** What concerns no field, e.g. that the poll has not come so far. */
const wrongWhole = computed(() =>
  saved.value.value.missing.filter(({ pointer }) => pointer === '' || pointer === '/parts'),
);
const isFaulty = computed(
  () => hasWrongPart.value || wrongPlaces.value !== '' || wrongDays.value !== '' || wrongWhole.value.length > 0,
);
/** The wording opens for a fault in it, and stays open while that is mended. */
const wasFaulty = ref(hasWrongPart.value);
watch(hasWrongPart, () => (wasFaulty.value = true));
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
    return versioned(saved.value);
  });
  await answers.save(typed.fields.values);
  // What is saved need not be remembered here too.
  const now = fieldsOf(saved.value.value);
  typed.clear();
  Object.assign(typed.fields, { from: sourceOf({ fields: now }), fields: now });
}
/** Whether the fields stand as they were just saved. */
const kept = ref(false);
const keep = (): Promise<void> =>
  send(async () => {
    await store();
    await nextTick();
    kept.value = true;
  });
watch(typed.fields, () => (kept.value = false), { deep: true });

const freezing = ref(false);
const lacking = ref(false);
/**
 * A draft that stands as it was saved is on the screen whole, with the warning beside the button: a dialog would only
 * repeat both.
 */
function needsSecondLook(): boolean {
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
 * What was typed, with its gaps. Saving fills them in for good, and whoever goes back to change one needs its field
 * again.
 */
let unsaved = '{}';
function goBack(): void {
  freezing.value = false;
  Object.assign(typed.fields, JSON.parse(unsaved));
}
const check = ({ detail: clicks }: MouseEvent): Promise<void> =>
  send(async () => {
    const asks = needsSecondLook() || clicks > 1;
    unsaved = JSON.stringify({ fields: typed.fields.fields, values: typed.fields.values });
    await store();
    lacking.value = saved.value.value.missing.length > 0;
    if (lacking.value) {
      await nextTick();
      form.value?.querySelector<HTMLElement>('.field.wrong input, .field.wrong textarea')?.focus();
    } else if (asks) freezing.value = true;
    else {
      await freeze(path, saved.value.version);
      frozen();
    }
  });
function setDateToToday(): void {
  for (const part of fields.value.parts) if (part.part === 'date') part.text = today.value;
}

function frozen(): void {
  typed.clear();
  void loadWork();
  emit('frozen');
  tell(T.frozenNow);
}
const discarding = ref(false);
const discard = (): Promise<void> =>
  send(async () => {
    const now = await readVersion(
      api.GET('/api/v1/communities/{community}/polls/{poll}/notices/{notice}', { params: { path } }),
    );
    await read(
      api.DELETE('/api/v1/communities/{community}/polls/{poll}/notices/{notice}', {
        params: { path, header: { 'If-Match': now.version } },
      }),
    );
    typed.clear();
    void loadWork();
    await router.replace(linkTo('notices', community, poll));
    tell(T.discarded);
  });
</script>

<template>
  <div class="grid drafting">
    <form ref="form" class="card draft" novalidate @submit.prevent="keep">
      <h2 v-if="isUnfilled">{{ say(T.fillFirst) }}</h2>
      <h2 v-else-if="isFaulty" class="is-warn">{{ say(T.incomplete) }}</h2>
      <h2 v-else-if="doubts.length > 0" class="is-warn">{{ say(T.doubtful) }}</h2>
      <h2 v-else-if="saved.value.warnings.length > 0" class="is-warn">{{ say(T.warned) }}</h2>
      <h2 v-else class="is-good">✓ {{ say(T.filled) }}</h2>
      <p v-if="gaps.length > 0" class="soft">{{ say(T.draftNote) }}</p>
      <StaleNote
        v-if="theirs"
        :theirs="listLines(theirs.fields.parts, theirs.fields)"
        :mine="listLines(parts, fields)"
        @take="take"
      />
      <FormProblem v-if="problem?.code !== 'stale'" :problem="problem" />
      <p v-for="fault in wrongWhole" :key="fault.code" class="panel bad">{{
        lang === 'zh' ? fault.text : fault.english
      }}</p>
      <p v-if="isVoting && wrongDays" class="panel bad">{{ say(T.redo) }}</p>
      <p v-for="warning in listWarnings(saved.value)" :key="warning" class="panel warn">{{ warning }}</p>
      <p v-if="findPart(parts, 'date') !== today" class="panel"
        >{{ say(T.oldDate) }}
        <button type="button" class="small-button" @click="setDateToToday">{{ say(T.today) }}</button></p
      >

      <GapFields v-model="typed.fields.values" :gaps="gaps" :marks-empty="lacking" />
      <p v-for="doubt in doubts" :key="doubt.en" class="panel warn">{{ say(doubt) }}</p>
      <TextField
        v-model="fields.places"
        :label="say(T.places)"
        :hint="say(T.placesHint)"
        :lines="Math.min(6, places.length + 2)"
        :most="30000"
        :wrong="wrongPlaces"
      />

      <FoldPart
        v-if="hasDays"
        :title="say(T.days)"
        :open="
          asksForDays ||
          saved.value.warnings.length > 0 ||
          saved.value.missing.some(({ pointer }) => pointer === '/window')
        "
      >
        <fieldset class="field days" :class="{ wrong: wrongDays }" :aria-label="say(T.days)">
          <p class="hint">{{ say(T.daysChange) }}</p>
          <label>{{ say(T.from) }} <input v-model="fields.from" type="date" /></label>
          <label>{{ say(T.until) }} <input v-model="fields.until" type="date" :min="fields.from" /></label>
          <p v-if="wrongDays" class="complaint">✗ {{ wrongDays }}</p>
        </fieldset>
      </FoldPart>
      <p v-if="own.value.kind === 'group_formed'" class="panel">{{ say(T.checkGroup) }}</p>
      <FoldPart :title="say(T.reword)" :open="wasFaulty">
        <TextField
          v-for="(part, index) in fields.parts"
          :key="part.part"
          v-model="part.text"
          :label="say(PARTS[part.part] ?? T.text)"
          :lines="LINES.includes(part.part) ? 1 : Math.max(2, rowsOf(part.text))"
          :most="LINES.includes(part.part) ? 200 : 20000"
          :wrong="wrongPart(index)"
        />
      </FoldPart>

      <div class="actions kept">
        <p v-if="leads" class="small"><strong>{{ say(T.freezeForever) }}</strong> {{ say(T.freezePublic) }}</p>
        <p v-else class="soft">{{ say(T.chairOnly) }}</p>
        <button v-if="leads" type="button" class="button main" :disabled="sending" @click="check">{{
          say(T.check)
        }}</button>
        <button type="submit" class="button" :class="{ main: !leads }" :disabled="sending">{{ say(T.save) }}</button>
        <button type="button" class="small-button" @click="discarding = true">{{ say(T.discard) }}</button>
        <span role="status"><template v-if="kept">✓ {{ say(T.saved) }}</template></span>
      </div>
    </form>
    <div class="draft-preview">
      <h2>{{ say(W.noticePreview) }}</h2>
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

  <FreezeDialog v-if="freezing" :path="path" :own="saved" :convener="convener" @close="goBack" @done="frozen" />
  <DialogFrame v-if="discarding" :heading="say(T.discard)" @close="discarding = false">
    <p>{{ say(T.discardAsk) }}</p>
    <FormProblem :problem="problem" />
    <div class="actions">
      <button type="button" class="button danger" :disabled="sending" @click="discard">{{ say(T.discard) }}</button>
      <button type="button" class="button" @click="discarding = false">{{ say(W.cancel) }}</button>
    </div>
  </DialogFrame>
</template>
