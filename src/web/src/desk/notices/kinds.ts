/** The kinds of notice in chronological order, with the poll state in which each is due. */
import type { Schema } from '../../base/query.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import { BEFORE_VOTING } from '../frame/tab-rules.ts';

/** The states of a poll, in their order. */
const STATES = [...BEFORE_VOTING, 'open', 'closed', 'counted', 'published', 'final', 'filed'];

export interface Kind {
  readonly kind: Schema<'NoticeKind'>;
  /** The first poll state in which the notice can be written. */
  readonly from: string;
  /** The last poll state in which the notice is on time. It defaults to `from`. */
  readonly until?: string;
  readonly why: Bilingual;
  /** Whether the notice can be skipped. */
  readonly optional?: true;
  /** Explains when the notice can be skipped, if that is not obvious. */
  readonly whyOptional?: Bilingual;
  /** Whether the notice applies only to polls with a committee election. */
  readonly election?: true;
}

export const KINDS: readonly Kind[] = [
  {
    kind: 'group_formed',
    from: 'draft',
    until: 'roll_published',
    why: bilingual('让业主知道筹备组有谁、怎么联系', 'Tells owners who is preparing the assembly'),
    // The service decides which poll needs it, and asks for it with the roll.
    optional: true,
    whyOptional: bilingual(
      '筹备组第一次公布名册时一起贴。名册还要等几天的，请先贴这一份。',
      'This notice is usually posted with the first owner roll. Post it now if the roll will not be ready for a few days.',
    ),
  },
  {
    kind: 'draft_rules',
    from: 'draft',
    why: bilingual('要表决管理规约、议事规则时，先征求意见', 'Invites comments on rules before they are put to a vote'),
    optional: true,
    whyOptional: bilingual(
      '全文会附在会议公告后面。想先征求意见，或者街道要求的，请写。',
      'The meeting notice includes the full texts. Use this notice to invite comments first, or if the subdistrict office requires it.',
    ),
  },
  {
    kind: 'candidate_method',
    from: 'draft',
    why: bilingual('候选人怎么产生、要什么条件', 'Explains how candidates are selected'),
    optional: true,
    whyOptional: bilingual(
      '怎么报名、要什么条件，报名通知里会写。另有办法，或者街道要求的，请写。',
      'The call for candidates explains who can stand and how. Use this notice if you have further rules, or if the subdistrict office requires it.',
    ),
    election: true,
  },
  {
    kind: 'roll',
    from: 'roll_published',
    why: bilingual(
      '业主核对自己家的一行；要一直贴到公示期满',
      'Lets owners check their entries. Keep it posted until the display period ends.',
    ),
  },
  {
    kind: 'call_for_candidates',
    from: 'roll_published',
    until: 'nominating',
    why: bilingual('请业主自荐或者推荐', 'Invites owners to stand'),
    election: true,
  },
  {
    kind: 'candidates',
    from: 'candidates_published',
    why: bilingual(
      '候选人名单；要一直贴到公示期满',
      'Lists the candidates. Keep it posted until the display period ends.',
    ),
    election: true,
  },
  {
    kind: 'meeting',
    from: 'announced',
    why: bilingual(
      '全部贴好并拍了照，投票才能开始',
      'Must be posted and photographed at every location before voting can open',
    ),
  },
  {
    kind: 'voting_opens',
    from: 'open',
    why: bilingual('告诉业主可以投票了', 'Tells owners that voting is open'),
    optional: true,
  },
  {
    kind: 'reminder',
    from: 'open',
    why: bilingual('参加的人不够时提醒', 'Reminds owners to vote if turnout is low'),
    optional: true,
  },
  {
    kind: 'extension',
    from: 'open',
    why: bilingual('延长了投票时间才写', 'Needed only if voting was extended'),
    optional: true,
  },
  {
    kind: 'counting',
    from: 'announced',
    until: 'open',
    why: bilingual('请业主来看开箱', 'Invites owners to watch the count'),
  },
  {
    kind: 'result',
    from: 'published',
    why: bilingual('结果和异议的期限；要一直贴到公示期满', 'Announces the result and the deadline for objections'),
  },
  {
    kind: 'first_committee_meeting',
    from: 'published',
    why: bilingual('新的委员会开第一次会', 'Announces the new committee’s first meeting'),
    optional: true,
    election: true,
  },
  {
    kind: 'filing',
    from: 'final',
    why: bilingual('告诉业主已经备案', 'Tells owners that the result has been filed'),
    optional: true,
  },
];

/** Returns whether a notice is due later, is due now, or was due at an earlier stage of the poll. */
export function getNoticeTiming({ from, until = from }: Kind, state: string): 'later' | 'now' | 'past' {
  const stateIndex = STATES.indexOf(state);
  if (stateIndex < STATES.indexOf(from)) return 'later';
  return stateIndex <= STATES.indexOf(until) ? 'now' : 'past';
}
