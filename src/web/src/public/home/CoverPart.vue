<script setup lang="ts">
/** The overview's header: the poll's state, when that state ends, and the title or result. */
import { computed } from 'vue';
import { extentSaid } from '../../base/extent.ts';
import { dayNamed, deadline, left, moment, short } from '../../base/figures.ts';
import { NEVER_BEGAN } from '../../base/lapse.ts';
import { titleOf } from '../../base/poll-title.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { now, type Poll } from '../poll.ts';
import { isUndecided, period, reached } from '../states.ts';
import { ENDED, STATES } from '../words.ts';
import type { Summary } from './summary.ts';

const { poll, summary } = defineProps<{ poll: Poll; summary: Summary | undefined }>();

const TAGS: Readonly<Record<string, Bilingual>> = {
  ...STATES,
  announced: bilingual('还没开始', 'Not open yet'),
  open: bilingual('正在投票', 'Voting now'),
  closed: bilingual('计票阶段', 'Counting'),
  counted: bilingual('计票完成', 'Counted'),
  published: bilingual('结果公示', 'Result'),
  filed: bilingual('已备案', 'Filed'),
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

const until = computed((): Bilingual | undefined => {
  if (ends.value === undefined) return undefined;

  const from = short(moment(ends.value));
  const to = short(deadline(ends.value));
  if (poll.expected_start) {
    const expected = short(dayNamed(poll.expected_start));
    return bilingual(
      `原定 ${from.zh} 开始；公告贴晚了，预计推迟到${expected.zh}`,
      `Planned for ${from.en}, but the notice was late. Now expected on ${expected.en}`,
    );
  }
  if (poll.start_delayed && Date.parse(ends.value) < now.value)
    return bilingual(`原定 ${from.zh} 开始，现在还没有开始`, `Planned for ${from.en}, but not open yet`);
  if (poll.start_delayed)
    return bilingual(
      `原定 ${from.zh} 开始；公告没有按时贴，开始时间待定`,
      `Planned for ${from.en}, but the notice was late. No new date is set`,
    );

  if (awaitsPhotos.value)
    return Date.parse(ends.value) > now.value ? bilingual(`至少到 ${to.zh}`, `at least until ${to.en}`) : undefined;
  if (poll.state === 'announced') return bilingual(`${from.zh} 开始投票`, `Voting begins ${from.en}`);
  if (poll.state === 'open') return bilingual(`${to.zh} 截止`, `Ends ${to.en}`);
  if (poll.state === 'nominating' && Date.parse(ends.value) < now.value)
    return bilingual(
      `原定到 ${to.zh}；公布候选人以前还能报名`,
      `Planned until ${to.en}; open until the candidates are published`,
    );
  return bilingual(`到 ${to.zh}`, `until ${to.en}`);
});

const decidedBy = ({ zh, en }: Bilingual): Bilingual =>
  bilingual(`只由${zh}的业主表决`, `Only the owners of ${en} vote`);
const clauses = computed(() => (summary ? t(summary.headline).match(/\P{P}+\p{P}*\s*/gu) : [titleOf(poll)]));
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
      <span class="tag lamp">{{ t(tag) }}</span>{{ ' ' }}
      <span v-if="summary && until" class="keep date">{{ t(until) }}</span>
      <span v-else-if="timeLeft" class="keep">{{ t(timeLeft) }}</span>
    </p>
    <h1 tabindex="-1" :aria-label="summary && t(summary.headline)" :lang="summary ? undefined : 'zh-CN'">
      <span v-for="clause in clauses" :key="clause">{{ clause }}</span>
    </h1>
    <p v-if="poll.extent">{{ t(decidedBy(extentSaid(poll.extent))) }}</p>
    <p v-if="summary">{{ t(summary.turnout) }}</p>
    <p v-else-if="until">{{ t(until) }}</p>
  </div>
</template>
