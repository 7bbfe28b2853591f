<script setup lang="ts">
/** Asks for the time to be confirmed after the service's computer has slept or been switched off. */
import { computed, useTemplateRef, watch } from 'vue';
import { moment } from '../../base/figures.ts';
import { useForm } from '../../base/form.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import { useQuery } from '../../base/query.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { api, isClockDoubted, read } from '../client.ts';
import { useRepeat } from '../repeat.ts';
import { session } from '../session.ts';
import { tell } from '../told.ts';
import { loadWork } from '../work.ts';
import { loadReport, reportRevision } from './findings.ts';

/** The service asks for confirmation only after a gap of an hour, so shorter pauses need no check. */
const LONG_PAUSE_MS = 50 * 60_000;

const TEXTS = {
  paused: bilingual(
    '系统的时间跳了一大段，可能是电脑休眠或关机过。确认以前不能收票，投票也不会开始或截止。',
    'The clock has jumped, perhaps because the computer slept or was off. Until the time is confirmed, no ballot is accepted and polls neither open nor close.',
  ),
  now: bilingual('系统认为现在是北京时间：', 'The service thinks that the time in Beijing is '),
  compare: bilingual(
    '请和手机上的日期、时间对一下。不对就先改电脑的时间，不要确认：投票一旦截止，不能恢复。',
    'Compare the date and time with your phone. If they differ, correct the computer’s clock instead, because a closed poll cannot be reopened.',
  ),
  askOperator: bilingual(
    '请系统管理员（第一个账号）登录，在这里确认。',
    'Ask the operator (the first account) to sign in and confirm it here.',
  ),
  confirm: bilingual('时间没错，继续', 'The time is right'),
  confirmed: bilingual('时间已经确认，可以接着办了。', 'The time is confirmed. You can carry on.'),
};

const clock = useQuery(() => read(api.GET('/api/v1/system/clock')));
const doubted = computed(() => (clock.value?.doubted ? clock.value : undefined));
const { sending, problem, send } = useForm();

let tickedAt = Date.now();
let hasSlept = false;

function check(): Promise<void> {
  hasSlept = false;
  return clock.again();
}

function needsCheck(): boolean {
  hasSlept ||= Date.now() - tickedAt > LONG_PAUSE_MS;
  tickedAt = Date.now();
  return hasSlept || isClockDoubted.value;
}

useRepeat(needsCheck, check);
watch(isClockDoubted, (isDoubted) => isDoubted && check());
watch(
  () => clock.value,
  (state) => (isClockDoubted.value = state?.doubted === true),
);
watch(useTemplateRef<HTMLElement>('panel'), (panel) => panel?.scrollIntoView({ block: 'nearest' }));

const confirmTime = (now: string): Promise<void> =>
  send(async () => {
    await api.POST('/api/v1/system/clock/confirm', { body: { now } });
    await Promise.all([check(), loadWork()]);
    tell(TEXTS.confirmed);

    // The cached system report would go on complaining about the clock.
    if (session.me?.operator) {
      await loadReport(true);
      reportRevision.value += 1;
    }
  });
</script>

<template>
  <div v-if="doubted" ref="panel" class="panel warn" role="alert">
    <p>{{ t(TEXTS.paused) }}</p>
    <p>
      {{ t(TEXTS.now) }}<strong>{{ t(moment(doubted.now)) }}</strong>
    </p>
    <p>{{ t(doubted.may_confirm ? TEXTS.compare : TEXTS.askOperator) }}</p>
    <FormProblem :problem="problem" />
    <button
      v-if="doubted.may_confirm"
      type="button"
      class="button main"
      :disabled="sending"
      @click="confirmTime(doubted.now)"
    >
      {{ t(TEXTS.confirm) }}
    </button>
  </div>
</template>
