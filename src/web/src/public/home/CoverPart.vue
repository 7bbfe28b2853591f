<script setup lang="ts">
/** The overview's header: the poll's state, when that state ends, and the title or result. */
import { computed } from 'vue';
import { said, type Said } from '../../audit/said.ts';
import { extentSaid } from '../../base/extent.ts';
import { dayNamed, deadline, left, moment, short } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import { NEVER_BEGAN } from '../../base/lapse.ts';
import { titleOf } from '../../base/poll-title.ts';
import { now, type Poll } from '../poll.ts';
import { isUndecided, period, reached } from '../states.ts';
import { ENDED, STATES } from '../words.ts';
import type { Summary } from './summary.ts';

const { poll, summary } = defineProps<{ poll: Poll; summary: Summary | undefined }>();

const TAGS: Readonly<Record<string, Said>> = {
  ...STATES,
  announced: said('还没开始', 'Not open yet'),
  open: said('正在投票', 'Voting now'),
  closed: said('计票阶段', 'Counting'),
  counted: said('计票完成', 'Counted'),
  published: said('结果公示', 'Result'),
  filed: said('已备案', 'Filed'),
};

const tag = computed(() => {
  if (poll.never_began) return NEVER_BEGAN;
  return reached(poll, 'final') && isUndecided(poll) ? ENDED : (TAGS[poll.state] ?? poll.state_name);
});

/** The end of the current state, if known. */
const ends = computed(() => {
  const times: Readonly<Record<string, string | undefined>> = {
    roll_published: period(poll, 'roll')?.ends,
    nominating: poll.nomination_ends,
    candidates_published: period(poll, 'candidates')?.ends,
    announced: poll.never_began ? undefined : poll.meeting?.opens,
    open: poll.meeting?.closes,
    published: period(poll, 'result_comment')?.ends,
  };
  return times[poll.state];
});

/** A display period may still be extended until photos of the posted notice have been uploaded. */
const awaitsPhotos = computed(() => poll.periods.some((entry) => entry.lacks_photos && entry.period !== 'notice'));

const until = computed((): Said | undefined => {
  if (ends.value === undefined) return undefined;

  const from = short(moment(ends.value));
  const to = short(deadline(ends.value));
  if (poll.expected_start) {
    const expected = short(dayNamed(poll.expected_start));
    return said(
      `原定 ${from.zh} 开始；公告贴晚了，预计推迟到${expected.zh}`,
      `Planned for ${from.en}, but the notice was late. Now expected on ${expected.en}`,
    );
  }
  if (poll.start_delayed && Date.parse(ends.value) < now.value)
    return said(`原定 ${from.zh} 开始，现在还没有开始`, `Planned for ${from.en}, but not open yet`);
  if (poll.start_delayed)
    return said(
      `原定 ${from.zh} 开始；公告没有按时贴，开始时间待定`,
      `Planned for ${from.en}, but the notice was late. No new date is set`,
    );

  if (awaitsPhotos.value)
    return Date.parse(ends.value) > now.value ? said(`至少到 ${to.zh}`, `at least until ${to.en}`) : undefined;
  if (poll.state === 'announced') return said(`${from.zh} 开始投票`, `Voting begins ${from.en}`);
  if (poll.state === 'open') return said(`${to.zh} 截止`, `Ends ${to.en}`);
  if (poll.state === 'nominating' && Date.parse(ends.value) < now.value)
    return said(
      `原定到 ${to.zh}；公布候选人以前还能报名`,
      `Planned until ${to.en}; open until the candidates are published`,
    );
  return said(`到 ${to.zh}`, `until ${to.en}`);
});

const decidedBy = ({ zh, en }: Said): Said => said(`只由${zh}的业主表决`, `Only the owners of ${en} vote`);
const clauses = computed(() => (summary ? say(summary.headline).match(/\P{P}+\p{P}*\s*/gu) : [titleOf(poll)]));
const isFixed = computed(() => !awaitsPhotos.value && !poll.start_delayed);
const timeLeft = computed(() =>
  ends.value !== undefined && isFixed.value && Date.parse(ends.value) > now.value
    ? left(ends.value, now.value)
    : undefined,
);
</script>

<template>
  <div class="cover">
    <p>
      <span class="tag lamp">{{ say(tag) }}</span>{{ ' ' }}
      <span v-if="summary && until" class="keep date">{{ say(until) }}</span>
      <span v-else-if="timeLeft" class="keep">{{ say(timeLeft) }}</span>
    </p>
    <h1 tabindex="-1" :aria-label="summary && say(summary.headline)" :lang="summary ? undefined : 'zh-CN'"
      ><span v-for="clause in clauses" :key="clause">{{ clause }}</span></h1
    >
    <p v-if="poll.extent">{{ say(decidedBy(extentSaid(poll.extent))) }}</p>
    <p v-if="summary">{{ say(summary.turnout) }}</p>
    <p v-else-if="until">{{ say(until) }}</p>
  </div>
</template>
