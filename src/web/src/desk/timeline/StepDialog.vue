<script setup lang="ts">
/** Confirms an irreversible step. It explains what will be published and locked, and collects any required reasons. */
import { Info, TriangleAlert } from 'lucide';
import { computed, onBeforeUnmount, reactive, ref, watch } from 'vue';
import type { Refused } from '../../base/api.ts';
import { useForm } from '../../base/form.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import { useQuery, type Schema } from '../../base/query.ts';
import { hasPublicAddress } from '../../base/service.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { hasSignedBallots } from '../ballot-kind.ts';
import { dayNamed } from '../calendar.ts';
import { METHOD, explainMethod } from '../items/voting-method.ts';
import { linkTo } from '../link.ts';
import { toLocal } from '../local-time.ts';
import { approveRound } from '../notices/approval.ts';
import type { Maker } from '../opening/locks.ts';
import MakerChoice from '../opening/MakerChoice.vue';
import DialogFrame from '../parts/DialogFrame.vue';
import TimeField from '../parts/TimeField.vue';
import { readResult } from '../result/result.ts';
import { DESK_TEXTS, labelled } from '../words.ts';
import { followStep } from './follow-ups.ts';
import type { Progress } from './progress.ts';
import './timeline.css';
import StepChecks from './StepChecks.vue';
import StepNotices from './StepNotices.vue';
import StepResult from './StepResult.vue';
import { hasNotice, previewStep, STEP_ICONS, takeStep } from './steps.ts';
import VotingDays from './VotingDays.vue';
import { speaksAgainst } from './warnings.ts';
import WarningsTick from './WarningsTick.vue';
import { PERIODS, postBy, TEXTS, type StepWords } from './words.ts';

const { progress, next, voting } = defineProps<{
  progress: Progress;
  next: Schema<'NextStep'>;
  words: StepWords | undefined;
  /** The dates that an announcement starts with. */
  voting: Schema<'ProposedVoting'> | undefined;
  reminder?: Bilingual | undefined;
}>();
const emit = defineEmits<{ close: []; done: [] }>();

const { community, id: poll } = progress.poll;
const isPaperOnly = computed(() => progress.poll.paper_only === true);
const hasItem = (wanted: 'committee' | 'choice'): boolean => progress.poll.items.some(({ type }) => type === wanted);

const REASON_POINTER_PREFIX = '/override_reasons/';
const runningPeriods = next.blockers.flatMap(({ can_be_set_aside: canOverride, period }) =>
  canOverride && period ? [period] : [],
);
/** The periods that the service reported as too short for the chosen dates. */
const foundPeriods = ref<string[]>([]);
/** All periods that are cut short. */
const shortenedPeriods = computed(() => [...new Set([...runningPeriods, ...foundPeriods.value])]);
const namePeriod = (name: string): Bilingual => PERIODS[name] ?? bilingual(name, name);
const reasons = reactive<Record<string, string>>({});

/** Whether objections are still unanswered, in which case publishing the result requires a reason. */
const hasOpenObjections = computed(
  () => next.action === 'publish_result' && next.blockers.some((blocker) => blocker.can_be_set_aside),
);
const reason = ref('');

const opens = ref(voting?.opens ?? '');
const closes = ref(voting?.closes ?? '');
const proposed = { opens: opens.value, closes: closes.value };
const isEndChosen = ref(false);
// Move the end date along with the start until the user edits it, so that voting is not shortened by accident.
watch(
  opens,
  (start) => {
    const shift = Date.parse(toLocal(start).day) - Date.parse(toLocal(proposed.opens).day);
    const end = new Date(Date.parse(proposed.closes) + shift);
    if (!isEndChosen.value && !Number.isNaN(end.getTime())) closes.value = end.toISOString();
  },
  { flush: 'sync' },
);

const maker = ref<Maker>('service');

const { sending, problem, wrong, clear, send } = useForm();

const enteredReasons = computed(() =>
  Object.fromEntries(
    shortenedPeriods.value.flatMap((name) => (reasons[name]?.trim() ? [[name, reasons[name].trim()]] : [])),
  ),
);
const input = computed(() => ({
  params: { path: { community, poll }, header: { 'If-Match': progress.version } },
  next,
  reasons: enteredReasons.value,
  reason: reason.value.trim(),
  opens: opens.value,
  closes: closes.value,
  maker: maker.value,
}));
/** The step can be previewed only once all required reasons have been entered. */
const hasAllReasons = computed(
  () =>
    shortenedPeriods.value.every((name) => enteredReasons.value[name]) &&
    (!hasOpenObjections.value || input.value.reason !== ''),
);
const isComplete = computed(
  () => hasAllReasons.value && (next.action !== 'announce' || (opens.value !== '' && closes.value !== '')),
);

const preview = useQuery(async () => (isComplete.value ? previewStep(input.value) : undefined));
/** Hides the previous preview if the latest request failed. */
const currentPreview = computed(() => (preview.problem ? undefined : preview.value));
/** The preview's error is listed with the checks, unless a failed submission already shows it on a field. */
const previewError = computed(() =>
  problem.value ? undefined : (preview.problem?.fields[0]?.detail ?? preview.problem?.message),
);

function collectShortenedPeriods(refused: Refused | undefined): void {
  for (const { pointer } of refused?.fields ?? [])
    if (pointer.startsWith(REASON_POINTER_PREFIX)) foundPeriods.value.push(pointer.slice(REASON_POINTER_PREFIX.length));
}

watch(problem, collectShortenedPeriods);
watch(() => preview.problem, collectShortenedPeriods);
// New dates may not shorten any period, in which case no reason should be published.
watch([opens, closes], () => (foundPeriods.value = []), { flush: 'sync' });

// Refresh the preview while the user types. Refreshing on blur would swallow their click on the submit button.
const TYPING_PAUSE_MS = 500;
const isStale = ref(false);
let timer: ReturnType<typeof setTimeout> | undefined;

function refresh(): void {
  clearTimeout(timer);
  if (isStale.value) void preview.again();
  isStale.value = false;
}

function refreshSoon(): void {
  clear();
  clearTimeout(timer);
  isStale.value = hasNotice(next.action);
  timer = setTimeout(refresh, TYPING_PAUSE_MS);
}

watch(
  () => JSON.stringify([enteredReasons.value, input.value.reason, opens.value, closes.value, maker.value]),
  refreshSoon,
  { flush: 'sync' },
);
onBeforeUnmount(() => clearTimeout(timer));

const isAboutResult = next.action === 'publish_result' || next.action === 'make_final';
const counted = useQuery(async () => (isAboutResult ? readResult(poll) : undefined));
const isNoticeBeside = hasNotice(next.action);
const approval = ref<string>();

// Warnings to hide for each step. `petition_limit` is based on the planned dates, not the ones entered here, and
// `unreached` is no longer useful once the office has responded to the filing.
const HIDDEN_WARNINGS: Readonly<Record<string, string>> = { announce: 'petition_limit', file: 'unreached' };
const warnings = computed(
  () =>
    currentPreview.value?.warnings ??
    progress.timeline.warnings.filter(({ code }) => code !== HIDDEN_WARNINGS[next.action]),
);
const stepWarnings = computed(() => warnings.value.filter((warning) => speaksAgainst(warning, next.action)));

/** Publishing the roll locks the voting method, so the dialog explains it. */
const methodLines = computed(() =>
  next.action === 'publish_roll' ? explainMethod(isPaperOnly.value, hasSignedBallots()) : [],
);
const mustChoosePaper = computed(() => next.action === 'publish_roll' && !isPaperOnly.value && !hasPublicAddress());
/** Publishing the roll fixes the voting method, so this is the last chance to follow these warnings. */
const METHOD_WARNINGS = ['named_votes', 'official_platform', 'platform_not_counted'];
const shouldChangeMethod = computed(
  () => next.action === 'publish_roll' && warnings.value.some(({ code }) => METHOD_WARNINGS.includes(code)),
);

const areWarningsAccepted = ref(false);
const lastDayToPost = computed(() =>
  next.action === 'announce'
    ? currentPreview.value?.plan.find(({ state }) => state === 'announced')?.post_by
    : undefined,
);

const submit = (): Promise<void> =>
  send(async () => {
    await takeStep(input.value);
    await followStep({ community, poll }, next.action, maker.value);
    approveRound(approval.value);
    emit('done');
  });
</script>

<template>
  <DialogFrame
    v-if="words"
    :heading="t(words.name)"
    :hint="t(words.publishes)"
    :icon="STEP_ICONS[next.action]"
    :wide="isNoticeBeside"
    @close="$emit('close')"
  >
    <form @submit.prevent="submit" @change="refresh">
      <div :class="{ 'step-columns': isNoticeBeside }">
        <div>
          <FormProblem :problem="problem ?? counted.problem" />
          <StepResult v-if="counted.value" :result="counted.value.result" :lot="counted.value.lot" />
          <StepChecks
            :warnings="warnings"
            :against="stepWarnings"
            :reminder="reminder"
            :refusal="previewError"
            :shortened="shortenedPeriods.map(namePeriod)"
            :hides-all-clear="isAboutResult"
            :is-refused="problem !== undefined"
          />
          <template v-if="next.action === 'announce'">
            <div class="voting-times">
              <TimeField v-model="opens" :label="t(TEXTS.opens)" :wrong="wrong['opens']" />
              <TimeField
                v-model="closes"
                :label="t(TEXTS.closes)"
                :wrong="wrong['closes']"
                ends
                @update:model-value="isEndChosen = true"
              />
            </div>
            <VotingDays :plan="currentPreview?.plan ?? []" />
          </template>
          <TextField
            v-for="name in shortenedPeriods"
            :key="name"
            :model-value="reasons[name] ?? ''"
            :label="t(labelled(namePeriod(name), words.why ?? TEXTS.why))"
            :lines="3"
            :most="1000"
            :wrong="wrong[REASON_POINTER_PREFIX.slice(1) + name]"
            @update:model-value="reasons[name] = $event"
          />
          <TextField
            v-if="hasOpenObjections"
            v-model="reason"
            :label="t(TEXTS.whyUnanswered)"
            :lines="3"
            :most="1000"
            :wrong="wrong['reason']"
          />
          <p class="note" :class="{ warn: next.action !== 'publish_result' }">
            <AppIcon :icon="next.action === 'publish_result' ? Info : TriangleAlert" />
            <span>{{ t(words.fixes) }} <b v-if="lastDayToPost">{{ t(postBy(dayNamed(lastDayToPost))) }}</b></span>
          </p>
          <p v-for="line in methodLines" :key="line.en" class="panel">{{ t(line) }}</p>
          <p
            v-if="next.action === 'publish_roll' && hasItem('committee') && progress.timeline.plan.length > 0"
            class="hint"
          >
            {{ t(TEXTS.reviewsFollow) }}
          </p>
          <template v-if="next.action === 'announce' && !isPaperOnly">
            <p v-if="maker === 'service'" class="hint">{{ t(TEXTS.locksFollow) }}</p>
            <MakerChoice v-model="maker" />
          </template>
        </div>
        <section v-if="isNoticeBeside" class="step-preview">
          <h3>{{ t(DESK_TEXTS.noticePreview) }}</h3>
          <p v-if="hasItem('choice') && next.action === 'announce'" class="panel warn">{{ t(TEXTS.offersDrawn) }}</p>
          <StepNotices
            v-if="currentPreview"
            :preview="currentPreview"
            :poll="progress.poll"
            @approval="approval = $event"
          />
          <p v-else-if="!preview.waiting" class="empty">
            {{ t(previewError ? TEXTS.noticeRefused : TEXTS.noticeWhen) }}
          </p>
        </section>
      </div>
      <div v-if="mustChoosePaper" class="actions">
        <RouterLink class="button main" :to="linkTo('items', community, poll)">{{ t(METHOD.chooseFirst) }}</RouterLink>
        <button type="button" class="button" @click="$emit('close')">{{ t(DESK_TEXTS.cancel) }}</button>
      </div>
      <div v-else class="actions">
        <RouterLink v-if="shouldChangeMethod" class="button main" :to="linkTo('items', community, poll)">
          {{ t(METHOD.chooseFirst) }}
        </RouterLink>
        <!-- Disabled until the preview has loaded, so that the user can read the notice and the layout is stable. -->
        <button
          type="submit"
          class="button"
          :class="{ main: !shouldChangeMethod }"
          :disabled="sending || isStale || preview.waiting || counted.waiting || !areWarningsAccepted"
        >
          {{ t(words.name) }}
        </button>
        <button type="button" class="button" @click="$emit('close')">{{ t(DESK_TEXTS.cancel) }}</button>
        <WarningsTick :against="stepWarnings" @settled="areWarningsAccepted = $event" />
      </div>
    </form>
  </DialogFrame>
</template>
