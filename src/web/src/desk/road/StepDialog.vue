<script setup lang="ts">
/**
 * Before a step that cannot be taken back: what becomes public, what can no longer be changed, and the reason in one's
 * own words.
 */
import { TriangleAlert } from 'lucide';
import { computed, onBeforeUnmount, reactive, ref, watch } from 'vue';
import { said, type Said } from '../../audit/said.ts';
import type { Refused } from '../../base/api.ts';
import { ask, type Schema } from '../../base/asked.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import { hasPublicAddress } from '../../base/service.ts';
import { dayNamed } from '../calendar.ts';
import { METHOD, explainMethod } from '../items/voting-method.ts';
import { linkTo } from '../link.ts';
import { toLocal } from '../local-time.ts';
import { gapsIn } from '../notices/known.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import NoticeText from '../parts/NoticeText.vue';
import SecrecyNote from '../parts/SecrecyNote.vue';
import TimeField from '../parts/TimeField.vue';
import { T as NAMESAKES } from '../roll/namesakes/words.ts';
import { labelled, W } from '../words.ts';
import './road.css';
import StepChecks from './StepChecks.vue';
import { hasNotice, previewStep, STEP_ICONS, takeStep } from './steps.ts';
import VotingDays from './VotingDays.vue';
import { speaksAgainst } from './warnings.ts';
import WarningsTick from './WarningsTick.vue';
import { findStepWords, PERIODS, postBy, T } from './words.ts';

const { community, poll, version, next, road, isPaperOnly } = defineProps<{
  community: string;
  poll: string;
  version: string;
  next: Schema<'NextStep'>;
  road: Schema<'PollRoad'>;
  isPaperOnly: boolean;
  hasOffers?: boolean;
  reminder?: Said | undefined;
}>();
const emit = defineEmits<{ close: []; done: [] }>();

const words = computed(() => findStepWords(next));
const PREFIX = '/override_reasons/';
const runningPeriods = next.blockers.flatMap(({ can_be_set_aside: possible, period }) =>
  possible && period ? [period] : [],
);
/** The periods that the service names when the step is tried with the chosen days. */
const foundPeriods = ref<string[]>([]);
/** All periods that are cut short. */
const named = computed(() => [...new Set([...runningPeriods, ...foundPeriods.value])]);
const namePeriod = (name: string): Said => PERIODS[name] ?? said(name, name);
const reasons = reactive<Record<string, string>>({});
/** A result can be published before all objections are answered. */
const unanswered = computed(
  () => next.action === 'publish_result' && next.blockers.some((own) => own.can_be_set_aside),
);
const reason = ref('');
const opens = ref(road.proposed_voting?.opens ?? next.opens ?? '');
const closes = ref(road.proposed_voting?.closes ?? next.closes ?? '');
const proposed = { opens: opens.value, closes: closes.value };
const isEndChosen = ref(false);
// The end moves with the first day until it is chosen too. Otherwise a later start would shorten the voting unnoticed.
watch(
  opens,
  (start) => {
    const shift = Date.parse(toLocal(start).day) - Date.parse(toLocal(proposed.opens).day);
    const end = new Date(Date.parse(proposed.closes) + shift);
    if (!isEndChosen.value && !Number.isNaN(end.getTime())) closes.value = end.toISOString();
  },
  { flush: 'sync' },
);
const { sending, problem, wrong, clear, send } = useForm();

const given = computed(() =>
  Object.fromEntries(named.value.flatMap((name) => (reasons[name]?.trim() ? [[name, reasons[name].trim()]] : []))),
);
const input = computed(() => ({
  community,
  poll,
  version,
  next,
  reasons: given.value,
  reason: reason.value.trim(),
  opens: opens.value,
  closes: closes.value,
}));
/** A step that needs a reason can be tried once there is one. */
const explained = computed(
  () => named.value.every((name) => given.value[name]) && (!unanswered.value || input.value.reason !== ''),
);
const complete = computed(
  () => explained.value && (next.action !== 'announce' || (opens.value !== '' && closes.value !== '')),
);
const preview = ask(async () => (complete.value ? previewStep(input.value) : undefined));
/** Not that of earlier input, if the newest attempt has failed. */
const tried = computed(() => (preview.problem ? undefined : preview.value));
/** Stands among the checks, until the step itself is refused and says it at its field. */
const refusal = computed(() =>
  problem.value ? undefined : (preview.problem?.fields[0]?.detail ?? preview.problem?.message),
);

function notePeriods(refused: Refused | undefined): void {
  const pointers = refused?.fields.map(({ pointer }) => pointer).filter((pointer) => pointer.startsWith(PREFIX)) ?? [];
  foundPeriods.value = [...foundPeriods.value, ...pointers.map((pointer) => pointer.slice(PREFIX.length))];
}
watch(problem, notePeriods);
watch(() => preview.problem, notePeriods);
// Other days may cut nothing short, and then no reason is to be published.
watch([opens, closes], () => (foundPeriods.value = []), { flush: 'sync' });

// The preview follows the typing. If it waited until the field is left, a press on the button would only fetch it.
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
watch(() => JSON.stringify([given.value, input.value.reason, opens.value, closes.value]), refreshSoon, {
  flush: 'sync',
});
onBeforeUnmount(() => clearTimeout(timer));

const notice = computed(() => tried.value?.notice);

// The road's warning about a petition is about the planned days, not about those in the announcement's fields.
// What to tell the office about deliveries comes too late for the step that follows its answer.
const OUTDATED: Readonly<Record<string, string>> = { announce: 'petition_limit', file: 'unreached' };
const warnings = computed(
  () => tried.value?.warnings ?? road.warnings.filter(({ code }) => code !== OUTDATED[next.action]),
);
const against = computed(() => warnings.value.filter((one) => speaksAgainst(one, next.action)));
/** The API only warns, for the sake of older clients. Here the questions cannot be skipped with a tick. */
const mustCheckNamesakes = computed(
  () => next.action === 'publish_roll' && against.value.some(({ code }) => code === 'namesakes_unanswered'),
);
/** Publishing the roll fixes the voting method. */
const methodLines = computed(() => (next.action === 'publish_roll' ? explainMethod(isPaperOnly) : []));
const mustChoosePaper = computed(() => next.action === 'publish_roll' && !isPaperOnly && !hasPublicAddress());
const isSettled = ref(false);
const isNoteShown = ref(false);
const awaitsNote = computed(() => next.action === 'publish_result' && !isNoteShown.value);
const lastDayToPost = computed(() =>
  next.action === 'announce' ? tried.value?.plan.find(({ state }) => state === 'announced')?.post_by : undefined,
);

const take = (): Promise<void> =>
  send(async () => {
    await takeStep(input.value);
    emit('done');
  });
</script>

<template>
  <DialogFrame
    v-if="words"
    :heading="say(words.name)"
    :hint="say(words.publishes)"
    :icon="STEP_ICONS[next.action]"
    :wide="hasNotice(next.action)"
    @close="$emit('close')"
  >
    <form @submit.prevent="take" @change="refresh">
      <div :class="{ 'step-columns': hasNotice(next.action) }">
        <div>
          <FormProblem :problem="problem" />
          <StepChecks
            :warnings="warnings"
            :against="against"
            :reminder="reminder"
            :refusal="refusal"
            :shortened="named.map(namePeriod)"
            :is-refused="problem !== undefined"
          />
          <SecrecyNote
            v-if="next.action === 'publish_result'"
            :community="community"
            :poll="poll"
            stage="counted"
            @ready="isNoteShown = true"
          />
          <template v-if="next.action === 'announce'">
            <div class="voting-times">
              <TimeField v-model="opens" :label="say(T.opens)" :wrong="wrong['opens']" />
              <TimeField
                v-model="closes"
                :label="say(T.closes)"
                :wrong="wrong['closes']"
                ends
                @update:model-value="isEndChosen = true"
              />
            </div>
            <VotingDays :plan="tried?.plan ?? []" />
          </template>
          <TextField
            v-for="name in named"
            :key="name"
            :model-value="reasons[name] ?? ''"
            :label="say(labelled(namePeriod(name), T.why))"
            :lines="3"
            :most="1000"
            :wrong="wrong[PREFIX.slice(1) + name] ?? ''"
            @update:model-value="reasons[name] = $event"
          />
          <TextField
            v-if="unanswered"
            v-model="reason"
            :label="say(T.whyUnanswered)"
            :lines="3"
            :most="1000"
            :wrong="wrong['reason'] ?? ''"
          />
          <p class="note warn"
            ><AppIcon :icon="TriangleAlert" /><span
              >{{ say(words.fixes) }} <b v-if="lastDayToPost">{{ say(postBy(dayNamed(lastDayToPost))) }}</b></span
            ></p
          >
          <p v-for="line in methodLines" :key="line.en" class="panel">{{ say(line) }}</p>
          <p v-if="next.action === 'announce'" class="hint">{{ say(T.earlyPosting) }}</p>
          <template v-if="hasNotice(next.action)">
            <h3>{{ say(T.noticeLater) }}</h3>
            <ol class="checklist">
              <li v-if="notice?.some(({ text }) => gapsIn(text) > 0)">{{ say(T.noticeGaps) }}</li>
              <li>{{ say(T.noticeFinal) }}</li>
              <li>{{ say(T.noticeHang) }}</li>
            </ol>
          </template>
        </div>
        <section v-if="hasNotice(next.action)" class="step-preview">
          <h3>{{ say(W.noticePreview) }}</h3>
          <p v-if="hasOffers && next.action === 'announce'" class="panel warn">{{ say(T.offersDrawn) }}</p>
          <NoticeText v-if="notice" :kind="tried?.kind ?? ''" :parts="notice" :relayed-by="tried?.relayed_by" />
          <p v-else-if="!preview.waiting" class="empty">{{ say(refusal ? T.noticeRefused : T.noticeWhen) }}</p>
        </section>
      </div>
      <div v-if="mustCheckNamesakes" class="actions">
        <RouterLink class="button main" :to="linkTo('roll/namesakes', community)">{{
          say(NAMESAKES.checkFirst)
        }}</RouterLink>
        <button type="button" class="button" @click="$emit('close')">{{ say(W.cancel) }}</button>
      </div>
      <div v-else-if="mustChoosePaper" class="actions">
        <RouterLink class="button main" :to="linkTo('items', community, poll)">{{
          say(METHOD.chooseFirst)
        }}</RouterLink>
        <button type="button" class="button" @click="$emit('close')">{{ say(W.cancel) }}</button>
      </div>
      <div v-else class="actions">
        <!-- Nobody takes the step before they can read the notice, and no button moves away under the pointer. -->
        <button
          type="submit"
          class="button main"
          :disabled="sending || isStale || preview.waiting || awaitsNote || !isSettled"
          >{{
            say(words.name)
          }}</button
        >
        <button type="button" class="button" @click="$emit('close')">{{ say(W.cancel) }}</button>
        <WarningsTick :against="against" @settled="isSettled = $event" />
      </div>
    </form>
  </DialogFrame>
</template>
