/** The notices of a poll in the order of its course, and at which state each is due. */
import { said, type Said } from '../../audit/said.ts';

/** The states of a poll, in their order. */
const STATES = [
  'draft',
  'roll_published',
  'nominating',
  'candidates_published',
  'announced',
  'open',
  'closed',
  'counted',
  'published',
  'final',
  'filed',
];

export interface Kind {
  readonly kind: string;
  /** The state from which on it can be written. */
  readonly from: string;
  /** The last state in which it is on time, if that is later than `from`. */
  readonly until?: string;
  readonly why: Said;
  /** Whether a poll can do without it. */
  readonly optional?: true;
  /** Why it can, where that is not obvious. */
  readonly whyOptional?: Said;
  /** Only where a committee is elected. */
  readonly election?: true;
}

export const KINDS: readonly Kind[] = [
  {
    kind: 'group_formed',
    from: 'draft',
    until: 'roll_published',
    why: said('让业主知道筹备组有谁、怎么联系', 'tells owners who prepares the assembly'),
    // The service decides which poll needs it, and asks for it with the roll.
    optional: true,
    whyOptional: said(
      '筹备组第一次公布名册时一起贴。名册还要等几天的，请先贴这一份。',
      'It is posted with the group’s first roll. Post it now if the roll will take a few more days.',
    ),
  },
  {
    kind: 'draft_rules',
    from: 'draft',
    why: said('要表决管理规约、议事规则时，先征求意见', 'asks for comments, if rules are to be adopted'),
    optional: true,
    whyOptional: said(
      '全文会附在会议公告后面。想先征求意见，或者街道要求的，请写。',
      'The meeting notice carries the full texts. Write it to ask for comments first, or if the office wants it.',
    ),
  },
  {
    kind: 'candidate_method',
    from: 'draft',
    why: said('候选人怎么产生、要什么条件', 'how candidates are found'),
    optional: true,
    whyOptional: said(
      '怎么报名、要什么条件，报名通知里会写。另有办法，或者街道要求的，请写。',
      'The call for candidates says who can stand and how. Write it if you have further rules, or if the office wants it.',
    ),
    election: true,
  },
  {
    kind: 'roll',
    from: 'roll_published',
    why: said(
      '业主核对自己家的一行；要一直贴到公示期满',
      'owners look for their line; keep it posted until the notice period ends',
    ),
  },
  {
    kind: 'call_for_candidates',
    from: 'roll_published',
    until: 'nominating',
    why: said('请业主自荐或者推荐', 'invites owners to stand'),
    election: true,
  },
  {
    kind: 'candidates',
    from: 'candidates_published',
    why: said('候选人名单；要一直贴到公示期满', 'the list of candidates; keep it posted until the notice period ends'),
    election: true,
  },
  {
    kind: 'meeting',
    from: 'announced',
    why: said('全部贴好并拍了照，投票才能开始', 'must be posted and photographed everywhere before voting can open'),
  },
  {
    kind: 'voting_opens',
    from: 'open',
    why: said('告诉业主可以投票了', 'tells owners that they can vote'),
    optional: true,
  },
  { kind: 'reminder', from: 'open', why: said('参加的人不够时提醒', 'if too few have voted'), optional: true },
  {
    kind: 'extension',
    from: 'open',
    why: said('延长了投票时间才写', 'only if voting was extended'),
    optional: true,
  },
  {
    kind: 'counting',
    from: 'announced',
    until: 'open',
    why: said('请业主来看开箱', 'invites owners to the count'),
  },
  {
    kind: 'result',
    from: 'published',
    why: said('结果和异议的期限；要一直贴到公示期满', 'the result and the deadline for objections'),
  },
  {
    kind: 'first_committee_meeting',
    from: 'published',
    why: said('新的委员会开第一次会', 'the new committee meets'),
    optional: true,
    election: true,
  },
  {
    kind: 'filing',
    from: 'final',
    why: said('告诉业主已经备案', 'tells owners that the result is filed'),
    optional: true,
  },
];

/** Whether a poll has come to where a notice can be written, is just there, or is past it. */
export function timeOf({ from, until = from }: Kind, state: string): 'later' | 'now' | 'past' {
  const here = STATES.indexOf(state);
  if (here < STATES.indexOf(from)) return 'later';
  return here <= STATES.indexOf(until) ? 'now' : 'past';
}
