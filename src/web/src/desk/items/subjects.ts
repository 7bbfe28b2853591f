/** The subjects listed in article 278 of the Civil Code, with plain names and default wording. */
import * as law from '../../audit/outcome/law.ts';
import type { Schema } from '../../base/query.ts';
import { bilingual, chineseOnly, type Bilingual } from '../../i18n/text.ts';

export interface Subject {
  readonly name: Bilingual;
  /** The default question, in Chinese like all ballots. Without it, the user must write one. */
  readonly title?: string;
  readonly example: Bilingual;
  /** Whether owners vote on a document that they need to read first. */
  readonly document?: true;
}

export const COMMITTEE = 'committee';
/**
 * The form's subject for a recall (罢免), which the API represents as a matter with the subject `committee`. Recalls are
 * started from the committee screen, so the form does not offer this subject.
 */
export const RECALL = 'recall';
export const RECALL_GROUNDS = bilingual('罢免的理由', 'Grounds');
export const RECALL_ANNEXES = bilingual(
  '请附上本人的申辩。业主在选票上这一项里就能打开。',
  'Attach the member’s written defence. Owners open it from this question on the ballot.',
);
export const RECALL_NAME = bilingual('罢免业主委员会委员', "Recall a member of the owners' committee");

/** Returns the subject that the form uses for an agenda item. */
export const subjectOf = (item: { readonly type: string; readonly subject?: string }): string =>
  item.subject === COMMITTEE ? RECALL : (item.subject ?? COMMITTEE);

export const SUBJECTS: Readonly<Record<string, Subject>> = {
  [COMMITTEE]: {
    name: bilingual('选举业主委员会', "Elect the owners' committee"),
    title: chineseOnly('选举业主委员会委员'),
    example: bilingual('例：首届选举、换届、补选', 'For example: a first election, a new term or a by-election'),
  },
  management_rules: {
    name: bilingual(
      '管理规约（大家住在小区里要遵守的约定）',
      'Management rules, which everybody in the community must follow',
    ),
    title: chineseOnly('是否通过《管理规约》'),
    example: bilingual('例：是否在管理规约里加上养犬的规定', 'For example: whether to add a rule about dogs'),
    document: true,
  },
  rules_of_procedure: {
    name: bilingual('业主大会议事规则（怎么开会、怎么表决）', 'Rules of procedure: how the assembly meets and decides'),
    title: chineseOnly('是否通过《业主大会议事规则》'),
    example: bilingual(
      '例：是否把委员的任期改为三年',
      'For example: whether to change the committee’s term to three years',
    ),
    document: true,
  },
  property_company: {
    name: bilingual('选聘、续聘或解聘物业公司', 'Hire, keep or dismiss the property company'),
    example: bilingual('例：是否选聘绿园物业服务有限公司', 'For example: whether to hire the company Lüyuan'),
  },
  use_of_fund: {
    name: bilingual('使用维修资金（修电梯、屋顶等）', 'Use the maintenance fund, for lifts or roofs'),
    example: bilingual(
      '例：是否用已有的维修资金更换 3 栋电梯。要业主再交钱的，不是这一类',
      'For example: whether to use the fund to replace a lift. Asking owners to pay more is a different kind',
    ),
  },
  raising_of_fund: {
    name: bilingual('筹集维修资金（补交、续交）', 'Pay more into the maintenance fund'),
    example: bilingual(
      '例：是否续筹维修资金，每平方米 30 元',
      'For example: whether to pay 30 yuan per square metre into the fund',
    ),
  },
  rebuilding: {
    name: bilingual('改建、重建楼房和附属设施', 'Alter or rebuild buildings and facilities'),
    example: bilingual('例：是否重建小区围墙和大门', 'For example: whether to rebuild the wall and the gate'),
  },
  common_parts: {
    name: bilingual(
      '改变公共部分的用途，或者用来经营（停车、广告）',
      'Change the use of common areas, or use them commercially (parking, adverts)',
    ),
    example: bilingual('例：是否把东侧绿地改成停车位', 'For example: whether to turn the east lawn into parking'),
  },
  other_major: {
    name: bilingual('别的大事', 'Another important matter'),
    example: bilingual(
      '例：是否授权业主委员会起诉原物业公司',
      'For example: whether the committee may sue the former company',
    ),
  },
};

const ORDINARY = bilingual(
  '参加表决的业主中，人数、面积都超过一半同意，才通过。',
  'Passed if more than half of those who take part agree, both by number of owners and by floor area.',
);
const SPECIAL = bilingual(
  '参加表决的业主中，人数、面积都有四分之三以上同意，才通过。',
  'Passed if at least three quarters of those who take part agree, both by number of owners and by floor area.',
);
const ELECTED = bilingual(
  '参加表决的业主中，人数、面积都超过一半同意，这位候选人才能当选。',
  'A candidate needs votes from more than half of those who take part, both by number of owners and by floor area.',
);

/** The majority that an unsaved question will need. Saved agenda items get theirs from the API. */
export function predictMajority(subject: string): law.Majority {
  // Only RECALL is missing from the law's list, where it falls under the committee.
  return law.majorityOf(law.SUBJECTS.find((listed) => listed === subject) ?? COMMITTEE);
}

const PROPOSAL_RULES = { ordinary: ORDINARY, special: SPECIAL };

/** Describes the majority that an unsaved question will need. */
export const majorityOf = (subject: string): Bilingual =>
  subject === COMMITTEE ? ELECTED : PROPOSAL_RULES[predictMajority(subject)];

const MAJORITY_LABELS = {
  ordinary: bilingual('要过半数同意', 'Needs more than half'),
  special: bilingual('要四分之三以上同意', 'Needs three quarters'),
};

/** A short form of `majorityOf`, for lists of subjects. */
export const labelMajority = (subject: string): Bilingual => MAJORITY_LABELS[predictMajority(subject)];

/** Describes the majority that a saved election or motion needs. */
export const describeItemMajority = (item: Schema<'PollItem'>): Bilingual =>
  item.type === 'committee' ? ELECTED : PROPOSAL_RULES[item.majority];
