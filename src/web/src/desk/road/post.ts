/** What the owners' WeChat group is told about a poll at each of its public steps. */
import { said, type Said } from '../../audit/said.ts';
import { dayNamed, deadline, moment } from '../calendar.ts';
import type { Post } from '../parts/group-post.ts';
import type { Task } from '../work.ts';
import { closeOf } from './dates.ts';
import { hasLapsed } from './lapse.ts';
import type { Progress } from './progress.ts';

const FINAL = said('结果已经生效。', 'The result is final.');
const NEWS: Readonly<Record<string, Said>> = {
  roll_published: said(
    '业主名册正在公示，请查一下自己家登记得对不对。',
    'The roll is published; please check your home.',
  ),
  nominating: said(
    '正在审查候选人报名。名单公布以前，业主仍可以报名。',
    'Nominations are being reviewed. You can still stand.',
  ),
  candidates_published: said(
    '候选人名单正在公示，有不同意见可以提异议。',
    'The candidates are published; you can object.',
  ),
  announced: said('会议公告已经发布，请看看要表决什么。', 'The meeting is announced.'),
  open: said(
    '正在投票。请扫自己家投票通知单上的二维码，也可以用纸质选票。',
    'Voting is open. Scan the code on your own slip, or vote on paper.',
  ),
  published: said('结果已经公布，还没有生效。', 'The result is published, and not final yet.'),
  final: FINAL,
  filed: FINAL,
};
const UNDECIDED = said(
  '这次表决没有形成决定。重新表决的，另行公告。',
  'Nothing is decided. A new vote would be announced.',
);
const CALL = said('候选人报名已经开始，业主可以自荐或推荐。', 'Nominations have opened.');
const OPEN_ON_PAPER = said('正在投票。请填好纸质选票，装进信封，签名后投入投票箱。', 'Voting is open, on paper only.');
const KEEP_SLIP = said('自己家的通知单，不要拍照发到群里。', 'Never post a photo of your own slip.');

interface Known {
  /** A line for each item. */
  readonly results?: readonly string[] | undefined;
  /** The estate's tasks. Needed where the poll may still be announced. */
  readonly tasks?: readonly Task[] | undefined;
}

/** There is no post while nothing new is public. */
export function writePollPost(
  { poll, road: { state, start_delayed: isDelayed, expected_start: expected } }: Progress,
  { results = [], tasks = [] }: Known = {},
): Post | undefined {
  const usual = state === 'open' && poll.paper_only ? OPEN_ON_PAPER : NEWS[state];
  const news = usual && poll.decided_nothing ? UNDECIDED : usual;
  if (!news || hasLapsed(tasks, poll.id)) return undefined;
  const closes = closeOf(poll);
  const opens = poll.meeting ? moment(poll.meeting.opens).zh : '';
  const later = expected
    ? said(`预计推迟到${dayNamed(expected).zh}`, 'expected later')
    : said('开始时间待定', 'not fixed');
  const start = isDelayed
    ? said(`原定 ${opens} 开始投票，${later.zh}，请留意通知`, 'Voting is delayed')
    : said(`${opens} 开始投票`, 'Voting begins');
  const voting =
    (state === 'announced' || state === 'open') && poll.meeting && closes
      ? [
          ...(state === 'announced' ? [start] : []),
          said(`${deadline(closes).zh} 截止`, 'Voting ends'),
          ...(poll.paper_only ? [] : [KEEP_SLIP]),
        ]
      : [];
  const call = state === 'roll_published' && poll.items.some(({ type }) => type === 'committee') ? [CALL] : [];
  return {
    title: poll.title,
    lines: [...results, ...[news, ...call, ...voting].map(({ zh }) => zh)],
    path: `/p/${poll.id}`,
  };
}
