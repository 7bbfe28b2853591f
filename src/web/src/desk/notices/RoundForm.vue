<script setup lang="ts">
/**
 * Finalises a draft, or several that will be posted together. It asks for each missing value once, and shows the full
 * texts.
 */
import { computed, nextTick, ref, useTemplateRef } from 'vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { nameKind } from '../../public/notices/words.ts';
import { useAction } from '../action.ts';
import { api, type Versioned } from '../client.ts';
import { useDraft } from '../draft.ts';
import NoticeText from '../parts/NoticeText.vue';
import { tell } from '../told.ts';
import { loadWork } from '../work.ts';
import { createAnswerSaver, proposeAnswers } from './answers.ts';
import { describeRound, takeApproval } from './approval.ts';
import { listCautions } from './doubts.ts';
import DraftForm from './DraftForm.vue';
import { fillForToday, formatValue, listPlaceholders, type Gap } from './gaps.ts';
import { listWarnings, needsDates, splitPlaces } from './known.ts';
import { saveNotice } from './requests.ts';
import { TEXTS } from './words.ts';

type Notice = Schema<'Notice'>;

const { poll, drafts, canFinalise, reload } = defineProps<{
  poll: Schema<'Poll'>;
  drafts: readonly Versioned<Notice>[];
  /** Whether the user can finalise the notices. */
  canFinalise: boolean;
  reload: () => Promise<void>;
}>();
const emit = defineEmits<{ finalised: [] }>();
const path = { community: poll.community, poll: poll.id };
const saveAnswers = createAnswerSaver(poll);
const { fields } = useDraft(`round/${drafts.map(({ value }) => value.id).join()}`, {
  values: proposeAnswers(poll),
  places: [...new Set(drafts.flatMap(({ value }) => value.places))].join('\n'),
});
const places = computed(() => splitPlaces(fields.places));

const fillInParts = ({ parts }: Notice): Notice['parts'] => fillForToday(parts, fields.values);

/** Each placeholder's field appears next to the first notice that contains it. */
function listOwnGaps(notice: Notice, index: number): Gap[] {
  const earlier = listPlaceholders(drafts.slice(0, index).flatMap(({ value }) => value.parts));
  return listPlaceholders(notice.parts).filter(({ key }) => earlier.every((gap) => gap.key !== key));
}

/** Lists the errors that cannot be fixed with the fields on this screen. */
const listFaults = ({ missing }: Notice): string[] =>
  missing
    .filter(({ code, pointer }) => code !== 'part_unfinished' && pointer !== '/places')
    .map(({ text, english }) => t({ zh: text, en: english }));

const listNoticeWarnings = (notice: Notice): string[] => [
  ...listWarnings(notice),
  ...listCautions(notice.kind, fillInParts(notice), poll.convener).map((caution) => t(caution)),
];

async function store(): Promise<Versioned<Notice>[]> {
  const saved: Versioned<Notice>[] = [];
  for (const { value, version } of drafts) {
    const body = { parts: fillInParts(value), places: places.value, ...(value.window && { window: value.window }) };
    saved.push(await saveNotice(path, value.id, version, body));
  }

  await saveAnswers(fields.values);
  return saved;
}

/** Even a failed attempt may have changed some of the drafts, so they are always read again. */
const [attempt, { sending, problem }] = useAction((action: () => Promise<void>) => action().finally(reload));

const save = (): Promise<void> =>
  attempt(async () => {
    await store();
    tell(TEXTS.saved);
  });

const form = useTemplateRef<HTMLFormElement>('form');
const highlightsEmptyFields = ref(false);
const isRejected = ref(false);

function describeProblem(gap: Gap): string {
  const value = fields.values[gap.key]?.trim();
  // A year that is still being typed begins with 0.
  const isUnfinished = !value || value.startsWith('0');
  if (formatValue(gap, fields.values) || (isUnfinished && !highlightsEmptyFields.value)) return '';
  return t(value ? TEXTS.wrongDay : TEXTS.unfilled);
}

async function finalise(): Promise<void> {
  highlightsEmptyFields.value = true;
  if (places.value.length === 0 || drafts.some(({ value }) => listPlaceholders(fillInParts(value)).length > 0)) {
    await nextTick();
    form.value?.querySelector<HTMLElement>('.field.wrong input, .field.wrong textarea')?.focus();
    return;
  }

  await attempt(async () => {
    const saved = await store();
    isRejected.value = saved.some(({ value }) => value.missing.length > 0);
    if (isRejected.value) return;

    for (const { value, version } of saved) {
      const params = { path: { ...path, notice: value.id }, header: { 'If-Match': version } };
      await api.POST('/api/v1/communities/{community}/polls/{poll}/notices/{notice}/freeze', { params });
    }

    void loadWork();
    tell(TEXTS.frozenNow);
    emit('finalised');
  });
}

const shown = drafts.map(({ value }) => ({ kind: value.kind, parts: fillInParts(value) }));
const isApproved = takeApproval(describeRound(shown, places.value));
if (isApproved && canFinalise && drafts.every(({ value }) => value.warnings.length === 0)) void finalise();

const editedId = ref(drafts.length === 1 ? drafts.find(({ value }) => needsDates(value))?.value.id : undefined);
const edited = computed(() => drafts.find(({ value }) => value.id === editedId.value));

function edit(id: string): void {
  editedId.value = id;
  window.scrollTo(0, 0);
}

async function closeEditor(): Promise<void> {
  await reload();
  editedId.value = undefined;
}
</script>

<template>
  <DraftForm v-if="edited" v-bind="path" :own="edited" :answers="fields.values" @close="closeEditor" />
  <form v-else ref="form" class="draft round" novalidate @submit.prevent>
    <FormProblem :problem="problem" />
    <p v-if="isRejected" class="panel bad" role="alert">{{ t(TEXTS.incomplete) }}</p>
    <div class="card">
      <p v-if="drafts.length > 1">{{ t(TEXTS.togetherNote) }}</p>
      <TextField
        v-model="fields.places"
        :label="t(TEXTS.places)"
        :hint="t(TEXTS.placesHint)"
        :lines="Math.min(6, places.length + 2)"
        :most="30000"
        :wrong="highlightsEmptyFields && places.length === 0 ? t(TEXTS.unfilled) : ''"
      />
    </div>

    <section v-for="({ value: notice }, index) in drafts" :key="notice.id" class="card">
      <h2 v-if="drafts.length > 1">{{ t(nameKind(notice.kind)) }}</h2>
      <p v-for="fault in listFaults(notice)" :key="fault" class="panel bad">{{ fault }}</p>
      <TextField
        v-for="gap in listOwnGaps(notice, index)"
        :key="gap.key"
        :model-value="fields.values[gap.key] ?? ''"
        :label="t(gap.label)"
        :hint="gap.example ? t(gap.example) : ''"
        :type="gap.isDate ? 'date' : 'text'"
        :lines="gap.lines ?? 1"
        :most="gap.lines ? 10000 : 200"
        :wrong="describeProblem(gap)"
        @update:model-value="fields.values[gap.key] = $event"
      />
      <p v-for="caution in listNoticeWarnings(notice)" :key="caution" class="panel warn">{{ caution }}</p>
      <NoticeText :kind="notice.kind" :parts="fillInParts(notice)" :relayed-by="notice.relayed_by" />
      <button type="button" class="small-button" :disabled="sending" @click="edit(notice.id)">
        {{ t(TEXTS.edit) }}
      </button>
    </section>

    <div class="card">
      <p v-if="canFinalise"><strong>{{ t(TEXTS.freezeForever) }}</strong> {{ t(TEXTS.freezePublic) }}</p>
      <p v-else>{{ t(TEXTS.chairOnly) }}</p>
      <button v-if="canFinalise" type="button" class="button main" :disabled="sending" @click="finalise">
        {{ t(drafts.length > 1 ? TEXTS.freezeAll : TEXTS.freezeOne) }}
      </button>
      <button type="button" class="button" :class="{ main: !canFinalise }" :disabled="sending" @click="save">
        {{ t(TEXTS.save) }}
      </button>
    </div>
  </form>
</template>
