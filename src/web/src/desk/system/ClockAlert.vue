<script setup lang="ts">
/** Asks for the time to be confirmed after the service's computer has slept, been off or had its clock changed. */
import { computed, useTemplateRef, watch } from 'vue';
import { moment } from '../../base/figures.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import { useQuery, type Schema } from '../../base/query.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import { api, isClockDoubted } from '../client.ts';
import { useRepeat } from '../repeat.ts';
import { session } from '../session.ts';
import { tell } from '../told.ts';
import { loadWork } from '../work.ts';
import { waitForDueSteps } from './catch-up.ts';
import { loadReport, reportRevision } from './findings.ts';

/** A running service asks for confirmation only after a gap of an hour, so shorter pauses need no check. */
const LONG_PAUSE_MS = 50 * 60_000;

const TEXTS = {
  paused: bilingual(
    '电脑休眠、关机过，或者改过时间，请先核对时间。核对以前不能收票，也不能办下一步。',
    'The computer was asleep or off, or its clock was changed. Ballots and other steps must wait until you check the time.',
  ),
  behind: bilingual(
    '电脑的时间比上次使用时还早，两个时间里有一个是错的。核对以前不能收票，也不能办下一步。',
    'The clock is earlier than when Yepiao was last used, so one of the two times is wrong. Ballots and other steps must wait until you check it.',
  ),
  deadline: bilingual(
    '按电脑现在的时间，有投票、公示或征求意见已经到期。确认时间以后就会截止，不能恢复。',
    'By this clock, a vote, an objection period or a consultation is over. Confirming the time ends it, and you cannot undo that.',
  ),
  lastUsed: bilingual('上次使用是：', 'It was last used on '),
  now: bilingual('系统认为现在是北京时间：', 'The service thinks that the time in Beijing is '),
  compare: bilingual(
    '请和手机上的日期、时间对一下。不对就先改电脑的时间，不要确认。',
    'Compare the date and time with your phone. If they differ, correct the computer’s clock instead.',
  ),
  askOperator: bilingual(
    '请系统管理员（第一个账号）登录，在这里确认。',
    'Ask the operator (the first account) to sign in and confirm it here.',
  ),
  confirm: bilingual('时间没错，继续', 'The time is right'),
  confirmed: bilingual('时间已经确认，可以接着办了。', 'The time is confirmed. You can carry on.'),
};

/** The usual button is pressed on many mornings, so one that ends a vote must look and read differently. */
function describeEnding(now: string): Bilingual {
  const { zh, en } = moment(now);
  return bilingual(`现在确实是${zh}，到期的就截止`, `Confirm that it is ${en}, and close what is overdue`);
}

const readClock = (): Promise<Schema<'ClockState'>> => api.GET('/api/v1/system/clock');
const clock = useQuery(readClock);
const doubted = computed(() => (clock.value?.doubted ? clock.value : undefined));
const cause = computed(() => {
  const state = doubted.value;
  if (state?.last_seen_at && Date.parse(state.now) < Date.parse(state.last_seen_at)) return TEXTS.behind;
  return state?.passes_deadline ? TEXTS.deadline : TEXTS.paused;
});

let tickedAt = Date.now();
let hasJumped = false;

function check(): Promise<void> {
  hasJumped = false;
  return clock.again();
}

function needsCheck(): boolean {
  hasJumped ||= Math.abs(Date.now() - tickedAt) > LONG_PAUSE_MS;
  tickedAt = Date.now();
  return hasJumped || isClockDoubted.value;
}

useRepeat(needsCheck, check);
watch(isClockDoubted, (isDoubted) => isDoubted && check());
watch(
  () => clock.value,
  (state) => (isClockDoubted.value = state?.doubted === true),
);
watch(useTemplateRef<HTMLElement>('panel'), (panel) => panel?.scrollIntoView({ block: 'nearest' }));

/** The steps that fell due run only after the confirmation, and they change the polls and their tasks. */
async function reloadAfterDueSteps(): Promise<void> {
  try {
    await waitForDueSteps(readClock);
    await loadWork();
  } catch {
    // The time is confirmed all the same, and the next action reloads the tasks.
  }
}

const [confirmTime, { sending, problem }] = useAction(async (now: string) => {
  await api.POST('/api/v1/system/clock/confirm', { body: { now } });
  await Promise.all([check(), loadWork()]);
  tell(TEXTS.confirmed);
  void reloadAfterDueSteps();

  // The cached system report would go on complaining about the clock.
  if (session.me?.operator) {
    await loadReport(true);
    reportRevision.value += 1;
  }
});
</script>

<template>
  <div v-if="doubted" ref="panel" class="panel warn" role="alert">
    <p>{{ t(cause) }}</p>
    <p>
      {{ t(TEXTS.now) }}<strong>{{ t(moment(doubted.now)) }}</strong>
    </p>
    <p v-if="doubted.last_seen_at">
      {{ t(TEXTS.lastUsed) }}{{ t(moment(doubted.last_seen_at)) }}
    </p>
    <p>{{ t(doubted.may_confirm ? TEXTS.compare : TEXTS.askOperator) }}</p>
    <FormProblem :problem="problem" />
    <button
      v-if="doubted.may_confirm"
      type="button"
      class="button"
      :class="doubted.passes_deadline ? 'danger' : 'main'"
      :disabled="sending"
      @click="confirmTime(doubted.now)"
    >
      {{ t(doubted.passes_deadline ? describeEnding(doubted.now) : TEXTS.confirm) }}
    </button>
  </div>
</template>
