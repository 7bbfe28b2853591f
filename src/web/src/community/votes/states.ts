/** Describes the status of current polls on the community page. */
import { day, dayNamed, deadline, short } from '../../base/figures.ts';
import { NEVER_BEGAN } from '../../base/lapse.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import type { Community } from '../community.ts';
import type { CardRow } from '../me/thing.ts';

export type CommunityPoll = Community['polls'][number];

/** The states in which owners can still act, or are waiting for the result. */
const RUNNING_STATES: Readonly<Partial<Record<CommunityPoll['state'], Bilingual>>> = {
  roll_published: bilingual('业主名册已经公布', 'The roll was published'),
  nominating: bilingual('候选人报名', 'Nominations'),
  candidates_published: bilingual('候选人公示', 'Candidates published'),
  announced: bilingual('还没开始', 'Not open yet'),
  open: bilingual('正在投票', 'Voting now'),
  closed: bilingual('计票阶段', 'Counting'),
  counted: bilingual('计票完成', 'Counted'),
  published: bilingual('结果公示', 'Result published'),
};

function describePoll(poll: CommunityPoll): Bilingual | undefined {
  const { state, opens, closes, expected_start: expected } = poll;
  if (poll.never_began) return NEVER_BEGAN;
  if (state === 'open' && closes) {
    const { zh, en } = short(deadline(closes));
    return bilingual(`正在投票，${zh} 截止`, `Voting now, until ${en}`);
  }
  if (expected) {
    const { zh, en } = short(dayNamed(expected));
    return bilingual(`预计推迟到${zh}投票`, `Delayed; expected on ${en}`);
  }
  if (state === 'announced' && opens) {
    const { zh, en } = short(day(opens));
    return poll.start_delayed
      ? bilingual(`原定${zh}投票，开始时间待定`, `Planned for ${en}, but delayed. No new date is set`)
      : bilingual(`${zh}开始投票`, `Voting begins on ${en}`);
  }
  return RUNNING_STATES[state];
}

/** Returns a row for each poll that is in progress. */
export const toPollRows = (polls: readonly CommunityPoll[]): CardRow[] =>
  polls.flatMap((poll) => {
    const line = describePoll(poll);
    return line ? [{ title: bilingual(poll.title, poll.title), lines: [line], href: `/p/${poll.id}` }] : [];
  });
