<script setup lang="ts">
/** Enters paper forms one after another, each with its scan. */
import { computed, nextTick, onBeforeUnmount, reactive, ref, shallowRef, useId, useTemplateRef, watch } from 'vue';
import { randomKey } from '../../base/form.ts';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import SelectField from '../../base/parts/SelectField.vue';
import TextField from '../../base/parts/TextField.vue';
import { asRefused } from '../../base/query.ts';
import { serviceNow } from '../../base/service.ts';
import { toOptions } from '../../community/lists/answers.ts';
import QuestionField from '../../community/lists/QuestionField.vue';
import { t, type Bilingual } from '../../i18n/index.ts';
import { prepared } from '../../public/parts/photo.ts';
import { useAction } from '../action.ts';
import { api, fileBody } from '../client.ts';
import { SCANS } from '../documents.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import { DESK_TEXTS } from '../words.ts';
import { findHouseholds, formatUnits } from './households.ts';
import type { Household, ListPath, NamedList } from './list.ts';
import { findSigningDays, findSigningTime } from './signed-at.ts';
import { formatChoices, RESPONSE_STATES, TEXTS } from './words.ts';

const { path, list } = defineProps<{ path: ListPath; list: NamedList }>();
const emit = defineEmits<{ close: []; entered: [] }>();
const MAX_CHOICES = 8;
const TYPING_PAUSE_MS = 250;
/** The longer side of a scan. It is large enough to read handwriting on an A4 sheet. */
const SCAN_SIDE_PIXELS = 2400;
const SKIPPED = 'skipped';

const id = useId();
const days = findSigningDays(list, serviceNow());
// After the deadline, leave the date empty. Defaulting to the last day could wrongly override forms with earlier dates.
const day = ref(list.takes_lines ? days.last : '');
/** `line` is the id of the response. A retry sends the same id, so the service stores the response only once. */
const createFields = () => ({
  line: randomKey(),
  flat: '',
  voter: '',
  answers: list.questions.map(() => ''),
  paragraph: 0,
  comment: '',
  agent: '',
  withdraws: false,
  corrects: false,
});
const fields = reactive(createFields());

/**
 * The households that match the entered flat. It is `undefined` during a search, so that an outdated result cannot be
 * selected.
 */
const matches = shallowRef<readonly Household[]>();
const searchError = ref('');
let searchTimer = 0;

async function searchFlat(): Promise<void> {
  clearTimeout(searchTimer);
  const searchText = fields.flat;
  if (!searchText.trim()) return;

  const found = await findHouseholds(path, searchText.trim());
  if (searchText !== fields.flat || matches.value) return;

  matches.value = found;
  searchError.value = '';
  fields.voter = found.length === 1 ? (found[0]?.voter ?? '') : '';
}

watch(
  () => fields.flat,
  () => {
    clearTimeout(searchTimer);
    matches.value = undefined;
    searchError.value = '';
    fields.voter = '';

    searchTimer = window.setTimeout(
      () => void searchFlat().catch((reason: unknown) => (searchError.value = asRefused(reason).message)),
      TYPING_PAUSE_MS,
    );
  },
  { flush: 'sync' },
);
onBeforeUnmount(() => clearTimeout(searchTimer));

const household = computed(() => matches.value?.find(({ voter }) => voter === fields.voter));
const mayCorrect = computed(() =>
  ['paper', 'mandate'].includes(household.value?.way ?? household.value?.withdrawn ?? ''),
);
watch(
  () => fields.voter,
  () => Object.assign(fields, { withdraws: false, corrects: false }),
);
const flatError = computed(() => {
  if (!matches.value) return '';
  if (matches.value.length > MAX_CHOICES) return t(TEXTS.manyFlats);
  return matches.value.length === 0 ? t(TEXTS.noFlat) : '';
});
const extraChoices = computed(() =>
  list.purpose === 'opinion' ? [{ value: SKIPPED, name: t(TEXTS.skippedQuestion) }] : [],
);
const readChoices = (): number[][] => fields.answers.map((answer) => (answer === SKIPPED ? [] : toOptions(answer)));

const form = useTemplateRef<HTMLFormElement>('form');
const scanInput = useTemplateRef<HTMLInputElement>('scanInput');
const scanIds = new WeakMap<File, string>();
async function uploadScan(file: File): Promise<string> {
  const scanId = scanIds.get(file);
  if (scanId) return scanId;

  const content = await prepared(file, SCAN_SIDE_PIXELS);
  const scan = await api.POST('/api/v1/communities/{community}/lists/{list}/scans', {
    params: { path },
    ...fileBody(content),
  });

  scanIds.set(file, scan.id);
  return scan.id;
}

function readAnswers() {
  if (fields.withdraws) return { withdraw: true };
  const text = fields.comment.trim();
  return {
    choices: readChoices(),
    ...(text && { comment: { text, ...(fields.paragraph > 0 && { paragraph: fields.paragraph }) } }),
  };
}

function clearForm(keptValues: Partial<typeof fields> = {}): void {
  Object.assign(fields, { ...createFields(), ...keptValues });
  // Clear a photo, because it shows one form and must not become the next household's evidence. Keep a PDF, which may
  // contain all forms.
  if (scanInput.value && scanInput.value.files?.[0]?.type !== 'application/pdf') scanInput.value.value = '';
}

const statusMessages = shallowRef<readonly Bilingual[]>([]);
const isSuperseded = ref(false);
const [submitForm, { sending, problem, wrong }] = useAction(async () => {
  if (!matches.value) await searchFlat();
  const file = scanInput.value?.files?.[0];
  const signer = household.value;
  const agent = fields.agent.trim();
  if (!file || !signer) return;

  statusMessages.value = [];
  const evidence = {
    way: agent ? ('mandate' as const) : ('paper' as const),
    scan: await uploadScan(file),
    ...(agent && { agent }),
    at: findSigningTime(day.value, list),
  };
  const body = { id: fields.line, voter: signer.voter, corrects: fields.corrects, ...evidence, ...readAnswers() };
  const { counts: isCounted, told: isOwnerNotified } = await api.POST(
    '/api/v1/communities/{community}/lists/{list}/lines',
    { params: { path }, body },
  );

  const summary = fields.withdraws ? t(RESPONSE_STATES.withdrawal) : formatChoices(list, readChoices());
  const flat = formatUnits(signer.units);
  isSuperseded.value = !isCounted;
  statusMessages.value = [
    isCounted ? TEXTS.paperEntered(flat, summary) : TEXTS.paperSuperseded(flat),
    ...(fields.corrects ? [TEXTS.paperCorrected] : []),
    ...(isOwnerNotified ? [TEXTS.ownerNotified] : []),
  ];

  // If a later response overrides this form, keep its values: the user can tick one box and resend it as a
  // correction.
  if (isCounted) clearForm();
  else fields.line = randomKey();
  emit('entered');

  await nextTick();
  form.value?.querySelector('input')?.focus();
  form.value?.querySelector('[role=status]')?.scrollIntoView({ block: 'center' });
});

watch(
  () => fields.flat,
  () => {
    if (!isSuperseded.value) return;
    // The user has moved on to another household, so clear the answers and the photo kept from the previous form.
    isSuperseded.value = false;
    statusMessages.value = [];
    clearForm({ flat: fields.flat });
  },
);

const showsDiscardPrompt = ref(false);
// Ignore changes to `voter`, because a slow search can set it after the discard prompt has appeared.
watch(
  () => JSON.stringify({ ...fields, voter: '' }),
  () => (showsDiscardPrompt.value = false),
);
function close(): void {
  if (showsDiscardPrompt.value || isSuperseded.value || !fields.flat.trim()) emit('close');
  else showsDiscardPrompt.value = true;
}
</script>

<template>
  <DialogFrame :heading="t(TEXTS.enterPaperForms)" :hint="t(TEXTS.enterHint)" @close="close">
    <form ref="form" @submit.prevent="submitForm">
      <div role="status">
        <p v-if="statusMessages.length > 0" class="panel" :class="isSuperseded ? 'bad' : 'good'">
          {{ statusMessages.map(t).join(' ') }}
        </p>
      </div>
      <TextField
        v-model="fields.flat"
        :label="t(TEXTS.flat)"
        :hint="t(TEXTS.enterFlat)"
        :most="100"
        :wrong="flatError || searchError"
      />
      <ChoiceField
        v-if="matches && !flatError"
        v-model="fields.voter"
        :label="t(TEXTS.chooseHousehold)"
        :choices="matches.map(({ voter, units, name }) => ({ value: voter, name: `${t(formatUnits(units))} ${name}` }))"
      />
      <div
        v-if="household && (household.answered || household.withdrawn) && list.purpose !== 'comments'"
        class="panel warn"
      >
        <p v-if="household.withdrawn">{{ t(TEXTS.alreadyWithdrawn) }}</p>
        <p v-else>{{ t(household.way === 'phone' ? TEXTS.replacesOwnAnswer : TEXTS.alreadyAnswered) }}</p>
        <label v-if="mayCorrect" class="tick">
          <input v-model="fields.corrects" type="checkbox" />
          <span>{{ t(TEXTS.paperCorrects) }}</span>
        </label>
        <label v-if="household.answered" class="tick">
          <input v-model="fields.withdraws" type="checkbox" />
          <span>{{ t(TEXTS.paperWithdraws) }}</span>
        </label>
      </div>
      <template v-if="!fields.withdraws">
        <QuestionField
          v-for="(question, index) in list.questions"
          :key="index"
          v-model="fields.answers[index]!"
          class="inline"
          :label="question.text"
          :question="question"
          :extra-choices="extraChoices"
        />
        <p v-if="wrong['answers']" class="complaint">✗ {{ wrong['answers'] }}</p>
        <SelectField v-if="list.purpose === 'comments'" v-model="fields.paragraph" :label="t(TEXTS.chooseParagraph)">
          <option :value="0">{{ t(TEXTS.paragraph(undefined)) }}</option>
          <option v-for="(text, index) in list.paragraphs" :key="index" :value="index + 1">
            {{ t(TEXTS.paragraph(index + 1)) }}
            {{ [...text].slice(0, 20).join('') }}
          </option>
        </SelectField>
        <TextField
          v-model="fields.comment"
          :label="t(TEXTS.comment)"
          :hint="list.purpose === 'signed_vote' ? t(TEXTS.commentIsNoObjection) : ''"
          :lines="2"
          :most="1000"
          :optional="list.purpose !== 'comments'"
          :wrong="wrong['comment/text']"
        />
      </template>
      <div class="field">
        <label :for="`${id}-scan`">{{ t(TEXTS.scanField) }}</label>
        <p class="hint">{{ t(TEXTS.scanHint) }}</p>
        <input :id="`${id}-scan`" ref="scanInput" type="file" :accept="SCANS" required />
      </div>
      <div class="field moment">
        <label :for="`${id}-day`">{{ t(TEXTS.signedOn) }}</label>
        <input :id="`${id}-day`" v-model="day" type="date" :min="days.first" :max="days.last" required />
      </div>
      <TextField
        v-model="fields.agent"
        :label="t(TEXTS.agentField)"
        :hint="fields.agent ? t(TEXTS.agentHint) : ''"
        :most="40"
        :wrong="wrong['agent']"
        optional
      />
      <FormProblem :problem="problem" />
      <div class="actions">
        <button type="submit" class="button main" :disabled="sending || flatError !== ''">
          {{ t(TEXTS.enterNext) }}
        </button>
        <button type="button" class="button" @click="close">
          {{ t(showsDiscardPrompt ? TEXTS.discardPaper : DESK_TEXTS.close) }}
        </button>
        <span v-if="showsDiscardPrompt" class="complaint" role="alert">{{ t(TEXTS.notEntered) }}</span>
      </div>
    </form>
  </DialogFrame>
</template>
