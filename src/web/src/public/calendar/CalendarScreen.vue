<script setup lang="ts">
/** Legal periods, whether they were kept, and every step the poll took with the reason given. */
import { computed } from 'vue';
import { said, type Said } from '../../audit/said.ts';
import { json } from '../../base/api.ts';
import { say } from '../../base/lang.ts';
import { query, type Page, type RowOf } from '../../base/asked.ts';
import { day, dayNamed, deadline, moment } from '../../base/figures.ts';
import MoreRows from '../../base/parts/MoreRows.vue';
import { now, path, type Poll } from '../poll.ts';
import { isUndecided, period, reached, type Stop } from '../states.ts';
import { ENDED } from '../words.ts';

const { poll } = defineProps<{ poll: Poll }>();
/** Its days stay in sight as evidence, but no longer hold. */
const isCancelled = computed(() => poll.state === 'cancelled');
type Step = RowOf<'/api/v1/public/polls/{poll}/steps'>;
const steps = (cursor: string | undefined): Promise<Page<Step>> => json(path(`steps${query({ cursor, limit: 200 })}`));

const W = {
  voting: said('投票时间', 'Voting period'),
  voidVoting: said('原定的投票时间（已作废）', 'Original voting period (void)'),
  voidPeriods: said('取消以前的期限（已作废）', 'Periods before the cancellation (void)'),
  opens: said('开始', 'begins'),
  wasDue: said('原定开始', 'planned start'),
  expected: said('预计开始', 'expected'),
  closes: said('截止', 'ends'),
  periods: said('法律和表决规则定的期限', 'Legal periods and deadlines'),
  none: said('还没有开始的期限。', 'No period has begun yet.'),
  began: said('开始', 'from'),
  last: said('最后一天', 'last day'),
  online: said('网上公布', 'published online'),
  earliest: said('最早到', 'Earliest end:'),
  to24: said('（到 24:00）', ' (to 24:00)'),
  over: said('已满', 'over'),
  open: said('期限未到', 'not yet due'),
  past: said('期限已过', 'past'),
  handIn: said('以材料交到街道的那天为准；准予备案以后，这里才显示是否按期。', 'The deadline applies to the date of submission. Once the filing is accepted, this shows whether it was on time.'),
  handedIn: said(
    '以材料交到街道的那天为准。这一天是工作人员自己填的，系统无法核实，有疑问请问街道。下面“备案”的日期，是街道答复以后登记的日期。',
    'The deadline applies to the date of submission. Staff entered that date, and only the subdistrict office can confirm it. The filing date below is when the office’s answer was entered.',
  ),
  met: said('已按期完成', 'done in time'),
  missed: said('逾期完成', 'done late'),
  notHung: said('公告还没有贴齐，期限按最后一处贴出的日子算。', 'The period begins once the notice is posted at every location.'),
  runs: said('未满', 'still running'),
  first: said('除了投票期，开始的当天不算，从第二天起算；最后一天是节假日的，顺延到下一个工作日。《民法典》第二百零一条、二百零三条', 'Except for voting, the first day is not counted. A period ending on a non-working day runs to the next working day. Civil Code, articles 201 and 203'),
  overrides: said('未满期限就进行的', 'Periods cut short'),
  overridden: said('期限本应到', 'should have lasted to'),
  why: said('理由：', 'Reason given: '),
  early: said('未满期限的理由：', 'Reason for proceeding early: '),
  late: said('逾期完成的', 'Completed late'),
  due: said('应当在此之前', 'was due by'),
  at: said('实际', 'done'),
  steps: said('每一步', 'History'),
  otherPeriod: said('其他期限', 'Another period'),
  otherStep: said('其他步骤', 'Another step'),
  noSteps: said('还没有公开的步骤。', 'Nothing yet.'),
} satisfies Record<string, Said>;

/** Periods within which a state has to be reached; the others are waited for. */
const LIMITS: Readonly<Partial<Record<string, Stop>>> = { result_publish: 'published', filing: 'filed' };

function tagOf(period: string, ends: string): keyof typeof W {
  const goal = LIMITS[period];
  const isRunning = Date.parse(ends) > now.value;
  if (!goal) return isRunning ? 'runs' : 'over';
  if (!reached(poll, goal)) return isRunning ? 'open' : 'past';
  return poll.late.some((own) => own.period === period) ? 'missed' : 'met';
}

const periods = computed(() => poll.periods.filter((own) => own.period !== 'filing' || !isUndecided(poll)));

const PERIOD_OF: Readonly<Record<string, string>> = { publish_roll: 'roll', publish_candidates: 'candidates', announce: 'notice', publish_result: 'result_comment' };
/** The other pages date a step by its period, which begins when its notice hangs. */
function describeHanging(step: Step, steps: readonly Step[]): Said | undefined {
  const began = period(poll, PERIOD_OF[step.action] ?? '')?.began;
  const isLast = steps.filter(({ action }) => action === step.action).pop() === step;
  if (!began || !isLast || day(began).zh === day(step.at).zh) return undefined;
  return said(`这是网上公布的时间；公告${day(began).zh}贴好，期限按这个日子算。`, `This is the date of online publication. The period runs from ${day(began).en}, when the notice was posted.`);
}

/** The voting ends as announced, even if the service closes it later. */
const timeOf = ({ action, at }: Step): Said => (action === 'close' && poll.meeting ? deadline(poll.meeting.closes) : moment(at));

const ACTIONS: Readonly<Record<string, Said>> = {
  publish_roll: said('公示名册', 'The roll was published'),
  open_nomination: said('开始审查报名', 'Reviews began'),
  publish_candidates: said('公示候选人', 'The candidates were published'),
  announce: said('公告会议', 'The meeting was announced'),
  excuse_notice: said('决定照常开始投票', 'Voting was allowed to open on time'),
  open: said('开始投票', 'Voting began'),
  extend: said('延长投票', 'Voting was extended'),
  close: said('投票截止', 'Voting ended'),
  count: said('计票', 'The ballots were counted'),
  publish_result: said('公布结果', 'The result was published'),
  make_final: said('结果生效', 'The result became final'),
  file: said('备案', 'Filed'),
  go_back: said('退回上一步', 'Sent back'),
  cancel: said('取消', 'Cancelled'),
};
/** The State Council announces the holidays of a year in the November before. */
const lacks = (year: number): Said =>
  said(
    `规则里没有 ${year} 年的放假安排（国务院在 ${year - 1} 年 11 月公布），日期算不出来；由负责人写明理由后继续，理由会公开。`,
    `The holidays for ${year} (announced in November ${year - 1}) are missing, so the date is unknown. The chair can proceed with a published reason.`,
  );
const nameOf = (name: string): Said => period(poll, name)?.name ?? W.otherPeriod;
</script>

<template>
  <section v-if="poll.meeting" class="card" aria-labelledby="voting">
    <h2 id="voting">{{ say(isCancelled ? W.voidVoting : W.voting) }}</h2>
    <dl class="facts">
      <dt>{{ say(poll.start_delayed ? W.wasDue : W.opens) }}</dt>
      <dd>{{ say(moment(period(poll, 'vote_window')?.began ?? poll.meeting.opens)) }}</dd>
      <template v-if="poll.expected_start">
        <dt>{{ say(W.expected) }}</dt>
        <dd>{{ say(dayNamed(poll.expected_start)) }}</dd>
      </template>
      <dt>{{ say(W.closes) }}</dt>
      <dd>{{ say(deadline(poll.meeting.closes)) }}</dd>
    </dl>
  </section>

  <section v-if="!isCancelled || poll.periods.length > 0" class="card" aria-labelledby="periods">
    <h2 id="periods">{{ say(isCancelled ? W.voidPeriods : W.periods) }}</h2>
    <p v-if="poll.periods.length === 0">{{ say(W.none) }}</p>
    <ul v-else class="history">
      <li v-for="own in periods" :key="own.period">
        <div class="row spread">
          <b>{{ say(own.name) }}</b>
          <span v-if="own.ends && !own.lacks_photos && !isCancelled" class="tag" :class="{ good: ['runs', 'open', 'met'].includes(tagOf(own.period, own.ends)) }">{{ say(W[tagOf(own.period, own.ends)]) }}</span>
        </div>
        <p>{{ say(own.lacks_photos ? W.online : W.began) }} {{ say(day(own.began)) }}</p>
        <p v-if="own.period === 'vote_window' && own.ends">{{ say(W.closes) }} {{ say(deadline(own.ends)) }}</p>
        <p v-else-if="own.last_day && own.lacks_photos">{{ say(W.notHung) }} {{ say(W.earliest) }} {{ say(dayNamed(own.last_day)) }}<span class="keep">{{ say(W.to24) }}</span></p>
        <p v-else-if="own.last_day">{{ say(W.last) }} {{ say(dayNamed(own.last_day)) }}<span class="keep">{{ say(W.to24) }}</span></p>
        <p v-else-if="own.lacks_holidays_of">{{ say(lacks(own.lacks_holidays_of)) }}</p>
        <p v-else-if="own.waits_for_notice">{{ say(W.notHung) }}</p>
        <p v-if="own.period === 'filing'" class="small soft">{{ say(reached(poll, 'filed') ? W.handedIn : W.handIn) }}</p>
      </li>
    </ul>
    <p class="small soft">{{ say(W.first) }}</p>
  </section>

  <section v-if="poll.overrides.length > 0" aria-labelledby="overrides">
    <h2 id="overrides">{{ say(W.overrides) }}</h2>
    <ul class="cards">
      <li v-for="(own, index) in poll.overrides" :key="index" class="warn">
        <b>{{ say(nameOf(own.period)) }}</b> <template v-if="own.due"><br />{{ say(W.overridden) }} {{ say(deadline(own.due)) }}</template>
        <br />{{ say(W.at) }} {{ say(moment(own.at)) }}<br />{{ say(W.why) }}<span lang="zh-CN">{{ own.reason }}</span>
      </li>
    </ul>
  </section>

  <section v-if="poll.late.length > 0" aria-labelledby="late">
    <h2 id="late">{{ say(W.late) }}</h2>
    <ul class="cards">
      <li v-for="(own, index) in poll.late" :key="index" class="warn">
        <b>{{ say(nameOf(own.period)) }}</b><br />{{ say(W.due) }} {{ say(deadline(own.due)) }}<br />{{ say(W.at) }} {{ say(own.period === 'filing' ? day(own.at) : moment(own.at)) }}
      </li>
    </ul>
  </section>

  <section class="card" aria-labelledby="steps">
    <h2 id="steps">{{ say(W.steps) }}</h2>
    <MoreRows :page="steps">
      <template #default="{ rows }">
        <ol class="history">
          <li v-for="(step, index) in rows" :key="index">
            <b>{{ say(step.action === 'make_final' && isUndecided(poll) ? ENDED : (ACTIONS[step.action] ?? W.otherStep)) }}</b>
            <p class="soft">{{ say(timeOf(step)) }}</p>
            <p v-if="describeHanging(step, rows)" class="small soft">{{ say(describeHanging(step, rows) as Said) }}</p>
            <p v-if="step.reason">{{ say(W.why) }}<span lang="zh-CN">{{ step.reason }}</span></p>
            <p v-if="step.override_reason">{{ say(W.early) }}<span lang="zh-CN">{{ step.override_reason }}</span></p>
          </li>
        </ol>
      </template>
      <template #none><p>{{ say(W.noSteps) }}</p></template>
    </MoreRows>
  </section>
</template>
