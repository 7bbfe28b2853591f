<script setup lang="ts">
/** The form for a board entry: write it, preview the printed notice, and post it. */
import { Stamp } from 'lucide';
import { computed, ref, useId, watch } from 'vue';
import { useRoute, useRouter } from 'vue-router';
import {
  describePeriod,
  ACCOUNT_FIGURES,
  CLOSING_BALANCE,
  KINDS,
  type BoardEntry,
  type EntryKind,
} from '../../base/board.ts';
import { CONVENERS } from '../../base/conveners.ts';
import { dayNamed } from '../../base/figures.ts';
import { useForm } from '../../base/form.ts';
import { money } from '../../base/money.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import SelectField from '../../base/parts/SelectField.vue';
import TextField from '../../base/parts/TextField.vue';
import { describeRelay } from '../../base/relay.ts';
import { describeExcess } from '../../base/settlement.ts';
import { t } from '../../i18n/index.ts';
import { W as FORM } from '../../public/objections/words.ts';
import AnnexField from '../annexes/AnnexField.vue';
import AnnexLinks from '../annexes/AnnexLinks.vue';
import { api } from '../client.ts';
import { useDraft } from '../draft.ts';
import AmountField from '../items/AmountField.vue';
import { linkTo } from '../link.ts';
import { findToday } from '../local-time.ts';
import { addDays } from '../meetings/meeting.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import NoticeText from '../parts/NoticeText.vue';
import { tell } from '../told.ts';
import { readProgress } from '../timeline/progress.ts';
import { refuseFields } from '../validate.ts';
import { DESK_TEXTS } from '../words.ts';
import { loadWork, usePlace } from '../work.ts';
import './board.css';
import {
  initialAccounts,
  initialFields,
  computeClosing,
  namePeriod,
  validateEntry,
  toRequestBody,
  toRepairKey,
  type Defaults,
} from './fields.ts';
import { toNoticeParts, toSignature } from './paper.ts';
import { completeNews, draftPollNews, findLinkedNews, type PollNews } from './poll-news.ts';
import { CONTRACT_WORDS, DRAFTS, KIND_HINTS, TEXTS } from './words.ts';

const { community, defaults, entryToCorrect } = defineProps<{
  community: string;
  defaults: Defaults;
  entryToCorrect: BoardEntry | undefined;
}>();
const router = useRouter();
const id = useId();

// A task's link specifies what to post.
const { query } = useRoute();
const { kind: linkedKind, company } = query;
const linkedNews = findLinkedNews(query);
const newsPoll = linkedNews?.poll;
// Each poll announcement has its own draft, so that an unrelated half-written notice does not appear instead.
const isPrefilled = query['draft'] === 'news';
const linkedDraft = isPrefilled ? 'news' : `${query['delayed'] ? 'delayed/' : ''}${newsPoll ?? ''}`;
const draftName = entryToCorrect?.id ?? linkedDraft;
const { fields, clear } = useDraft(`board/${community}/${draftName}`, initialFields(defaults, entryToCorrect));

const isAccounts = computed(() => fields.kind === 'accounts');
const repair = computed(() =>
  defaults.works.find((candidate) => fields.kind === 'fund' && toRepairKey(candidate) === fields.work),
);
const body = computed(() => ({
  ...toRequestBody(fields, repair.value, entryToCorrect?.id),
  poll_news: linkedNews ? [linkedNews] : [],
}));
const looksLikeContract = computed(
  () =>
    !entryToCorrect &&
    fields.kind !== 'service_contract' &&
    CONTRACT_WORDS.every((word) => fields.title.includes(word)),
);
const relayedBy = computed(() => defaults.relayed.find(({ signer }) => signer === fields.signer)?.by);

const PERIOD_ENDS = ['from', 'until'] as const;
const EDITABLE_FIGURES = ACCOUNT_FIGURES.flatMap(([figure, name]) => (figure === 'closing' ? [] : [{ figure, name }]));
const KINDS_WITH_PERIOD: readonly EntryKind[] = ['accounts', 'service_contract', 'contract', 'expenses'];
const wantsPeriod = ref(fields.from !== '' || fields.until !== '');
const showsPeriod = computed(
  () => wantsPeriod.value || KINDS_WITH_PERIOD.includes(fields.kind) || body.value.period !== undefined,
);

const communityWork = usePlace().community;
const lastAccounts = entryToCorrect ? undefined : defaults.last_accounts;
const duePeriod = entryToCorrect ? undefined : defaults.due_accounts;
const defaultAccounts = initialAccounts(lastAccounts, duePeriod);
function prefillAccountFields(): void {
  for (const end of PERIOD_ENDS) if (fields[end] === '') fields[end] = defaultAccounts[end];
  fields.opening ??= defaultAccounts.opening;
}
watch(isAccounts, () => {
  if (isAccounts.value) prefillAccountFields();
  else for (const end of PERIOD_ENDS) if (fields[end] === defaultAccounts[end]) fields[end] = '';
});

const accountsTitle = computed(() =>
  DRAFTS.accountsTitle(fields.from && fields.until ? namePeriod(fields.from, fields.until) : ''),
);
// Unless the user has edited the title, keep it in step with the period.
watch(accountsTitle, (title, earlier) => {
  if (fields.title === earlier) fields.title = title;
});

const taskKind = (Object.keys(KINDS) as EntryKind[]).find((kind) => kind === linkedKind);
if (taskKind && !entryToCorrect) {
  fields.kind = taskKind;
  if (taskKind === 'service_contract')
    fields.title ||= DRAFTS.contractTitle(typeof company === 'string' ? company : '');
  if (taskKind === 'accounts') {
    prefillAccountFields();
    fields.title ||= accountsTitle.value;
  }
}

const news = ref<PollNews>();
async function prefillNews(poll: string): Promise<void> {
  news.value = draftPollNews(await readProgress(community, poll));
  if (!news.value || fields.title || fields.text) return;

  fields.kind = 'notice';
  fields.title = news.value.title;
  fields.text = news.value.text;
}
// If the poll fails to load, the user can still fill in the empty form.
if (newsPoll && !entryToCorrect) prefillNews(newsPoll).catch(() => undefined);

const adoptedRules = entryToCorrect ? undefined : defaults.adopted_rules;
watch(
  () => fields.kind,
  (kind) => {
    if (!adoptedRules) return;
    for (const part of ['title', 'text'] as const) {
      if (kind === 'rules') fields[part] ||= adoptedRules[part];
      else if (fields[part] === adoptedRules[part]) fields[part] = '';
    }
  },
  { immediate: true },
);

/**
 * Days that are due but come before the entered period. The form warns of them, because later accounts continue from
 * this period and no reminder would cover them.
 */
const uncoveredPeriod = computed(() =>
  isAccounts.value && duePeriod && !lastAccounts && fields.from > duePeriod.from
    ? { from: duePeriod.from, until: addDays(fields.from, -1) }
    : undefined,
);
const closing = computed(() => computeClosing(fields));
const isOverdrawn = computed(() => isAccounts.value && (closing.value ?? 0) < 0);
const settlement = computed(() => repair.value && { ...repair.value, final_sum: fields.finalSum ?? 0 });
const excess = computed(() => settlement.value && describeExcess(settlement.value));
watch([() => fields.finalSum, () => fields.work], () => (fields.isAboveVote = false));

const parts = computed(() => {
  const date = dayNamed(findToday()).zh;
  const entry = {
    ...body.value,
    text: fields.text,
    signature: toSignature(fields.signer, communityWork.value?.name ?? '', defaults.street_signature, relayedBy.value),
    date,
    ...(settlement.value && { settlement: settlement.value }),
  };
  return toNoticeParts(entry, entryToCorrect?.number);
});

const showsPreview = ref(false);
/** The phone, ID and card numbers in the title and the text. */
const personalNumbers = ref<string[]>([]);
const { sending, problem, wrong, key, send } = useForm();
const preview = (): Promise<void> =>
  send(async () => {
    const errors = Object.entries(validateEntry(fields, repair.value, lastAccounts, findToday()));
    const fieldErrors = errors.map(([field, message]) => ({ pointer: `/${field}`, detail: t(message) }));
    refuseFields(FORM.fix, fieldErrors);

    if (news.value) fields.text = completeNews(news.value, fields.title, fields.text);
    const found = await api.POST('/api/v1/communities/{community}/board/preview', {
      params: { path: { community } },
      body: { text: `${fields.title}\n${fields.text}` },
    });
    personalNumbers.value = found.numbers;
    showsPreview.value = true;
  });

if (isPrefilled && fields.text) void preview();

const post = (): Promise<void> =>
  send(async () => {
    const request = api.POST('/api/v1/communities/{community}/board', {
      params: { path: { community } },
      headers: key(body.value),
      body: body.value,
    });
    const entry = await request.finally(() => (showsPreview.value = false));

    clear();
    await router.push(linkTo(`board/${entry.id}`, community));
    tell(entry.relayed_by ? TEXTS.relayedPosted : TEXTS.entryPosted);
    await loadWork();
  });
</script>

<template>
  <form class="card entry-form" @submit.prevent="preview">
    <p v-if="entryToCorrect" class="panel">
      {{ t((entryToCorrect.content ? TEXTS.correctionNote : TEXTS.repostNote)(entryToCorrect.number)) }}
    </p>
    <div v-else class="field">
      <label :for="`${id}-kind`">{{ t(TEXTS.kind) }}</label>
      <select :id="`${id}-kind`" v-model="fields.kind" :aria-describedby="`${id}-hint`">
        <option v-for="(name, value) in KINDS" :key="value" :value="value">{{ t(name) }}</option>
      </select>
      <p :id="`${id}-hint`" class="hint">{{ t(KIND_HINTS[fields.kind]) }}</p>
    </div>
    <TextField v-model="fields.title" :label="t(TEXTS.title)" :wrong="wrong['title']" />
    <p v-if="news" class="panel">{{ t(news.note) }}</p>
    <p v-if="fields.text === adoptedRules?.text" class="panel">{{ t(TEXTS.rulesFilledIn) }}</p>
    <p v-if="looksLikeContract" class="panel warn">
      {{ t(TEXTS.maybeContract) }}
      <button type="button" class="small-button" @click="fields.kind = 'service_contract'">
        {{ t(TEXTS.makeContract) }}
      </button>
    </p>

    <p v-if="showsPeriod && !isAccounts" class="hint">
      {{ t(fields.kind === 'service_contract' ? TEXTS.contractPeriod : TEXTS.periodOptional) }}
    </p>
    <div v-if="showsPeriod" class="side-by-side">
      <div v-for="end in PERIOD_ENDS" :key="end" class="field" :class="{ wrong: wrong[`period/${end}`] }">
        <label :for="`${id}-${end}`">{{ t(TEXTS[end]) }}</label>
        <input
          :id="`${id}-${end}`"
          v-model="fields[end]"
          type="date"
          :required="isAccounts || body.period !== undefined"
        />
        <p v-if="wrong[`period/${end}`]" class="complaint">✗ {{ wrong[`period/${end}`] }}</p>
      </div>
      <template v-if="isAccounts">
        <AmountField
          v-for="{ figure, name } in EDITABLE_FIGURES"
          :key="figure"
          v-model="fields[figure]"
          :label="t(name)"
          :wrong="wrong[`accounts/${figure}`]"
          :signed="figure === 'opening'"
          balance
        />
        <div class="field">
          <label :for="`${id}-closing`">{{ t(CLOSING_BALANCE) }}</label>
          <p class="hint">{{ t(TEXTS.closingHint) }}</p>
          <output :id="`${id}-closing`" class="closing-balance">
            {{ closing === undefined ? '—' : t(money(closing)) }}
          </output>
        </div>
      </template>
    </div>

    <p v-if="isAccounts && wrong['accounts']" class="complaint">✗ {{ wrong['accounts'] }}</p>
    <p v-if="isOverdrawn && !showsPreview" class="panel warn">{{ t(TEXTS.overdrawn) }}</p>
    <p v-if="uncoveredPeriod" class="panel warn">{{ t(TEXTS.uncoveredPeriod(describePeriod(uncoveredPeriod))) }}</p>

    <template v-if="fields.kind === 'fund'">
      <p v-if="defaults.works.length === 0" class="panel">{{ t(TEXTS.noRepairsYet) }}</p>
      <SelectField v-else v-model="fields.work" :label="t(TEXTS.repair)">
        <option value="">{{ t(TEXTS.noRepair) }}</option>
        <option v-for="candidate in defaults.works" :key="toRepairKey(candidate)" :value="toRepairKey(candidate)">
          {{ candidate.poll_title }} · {{ candidate.name }} · {{ t(money(candidate.voted_sum)) }}
        </option>
      </SelectField>
      <AmountField
        v-if="repair"
        v-model="fields.finalSum"
        :label="t(TEXTS.finalSum)"
        :wrong="wrong['final_sum']"
        balance
      />
      <div v-if="excess" class="panel warn">
        <p>{{ t(excess) }}</p>
        <label class="tick">
          <input v-model="fields.isAboveVote" type="checkbox" />
          <span>{{ t(TEXTS.confirmExcess) }}</span>
        </label>
      </div>
    </template>

    <TextField
      v-model="fields.text"
      :label="t(TEXTS.text)"
      :hint="t(TEXTS.textHint)"
      :lines="isAccounts ? 3 : 8"
      :most="20000"
      :optional="isAccounts || !!repair || fields.annexes.length > 0"
      :wrong="wrong['text']"
    />
    <AnnexField
      :model-value="fields.annexes"
      :label="isAccounts ? t(TEXTS.details) : ''"
      :warning="t(TEXTS.filesPublic)"
      :wrong="(field) => wrong[field]"
      @update:model-value="fields.annexes = $event ?? []"
    />
    <p v-if="!showsPeriod">
      <button type="button" class="small-button" @click="wantsPeriod = true">+ {{ t(TEXTS.addPeriod) }}</button>
    </p>
    <div class="field">
      <label :for="`${id}-signer`">{{ t(TEXTS.signer) }}</label>
      <select :id="`${id}-signer`" v-model="fields.signer">
        <option v-for="(name, value) in CONVENERS" :key="value" :value="value">{{ t(name) }}</option>
      </select>
      <p v-if="relayedBy" class="hint">{{ t(TEXTS.relayedSigner(describeRelay(relayedBy))) }}</p>
    </div>
    <FormProblem :problem="problem" />
    <div class="actions">
      <button class="button main">{{ t(TEXTS.previewEntry) }}</button>
      <RouterLink class="button" :to="linkTo('board', community)" @click="clear">{{ t(DESK_TEXTS.cancel) }}</RouterLink>
    </div>
  </form>

  <DialogFrame v-if="showsPreview" :heading="t(TEXTS.previewEntry)" :icon="Stamp" @close="showsPreview = false">
    <p v-if="personalNumbers.length > 0" class="panel bad" role="alert">{{ t(TEXTS.hasNumbers(personalNumbers)) }}</p>
    <p v-if="isOverdrawn" class="panel bad" role="alert">{{ t(TEXTS.overdrawn) }}</p>
    <p class="panel warn"><strong>{{ t(TEXTS.permanentWarning) }}</strong></p>
    <AnnexLinks :community="community" :annexes="fields.annexes" />
    <NoticeText kind="correction" :parts="parts" />
    <div class="actions">
      <button type="button" class="button main" :disabled="sending" @click="post">{{ t(TEXTS.postEntry) }}</button>
      <button type="button" class="button" @click="showsPreview = false">{{ t(TEXTS.backToForm) }}</button>
    </div>
  </DialogFrame>
</template>
