/** The tour's five steps, and what each position means for the visitor. */
import { bilingual, type Bilingual } from '../i18n/text.ts';
import type { Election, Position } from './report.ts';

/** Whom the visitor plays, and where. */
interface Part {
  /** Completes "You are". */
  readonly youAre: Bilingual;
  /** Matches the path and fragment of her screens. */
  readonly screens: (election: Election) => RegExp;
}

export interface Step extends Part {
  readonly name: Bilingual;
  readonly title: Bilingual;
  readonly role: Bilingual;
}

const OWNER = { role: bilingual('业主', 'Owner'), youAre: bilingual('业主', 'an owner') };

export const STEPS: readonly Step[] = [
  {
    ...OWNER,
    name: bilingual('登记', 'Register'),
    title: bilingual('登记', 'Register'),
    screens: () => /^\/[ep]\/[^#]+#\/(?:register|claims)/,
  },
  {
    ...OWNER,
    name: bilingual('报名', 'Nominate'),
    title: bilingual('报名参选', 'Self-nominate'),
    screens: ({ poll }) => new RegExp(`^/p/${poll}#/nominate`),
  },
  {
    name: bilingual('公布', 'Publish'),
    title: bilingual('公布候选人', 'Publish the list'),
    role: bilingual('筹备组', 'Preparatory group'),
    youAre: bilingual('筹备组', 'in the preparatory group'),
    screens: ({ poll }) => new RegExp(`^/desk#.*/${poll}/candidates`),
  },
  {
    ...OWNER,
    name: bilingual('投票', 'Vote'),
    title: bilingual('扫码投票', 'Vote by QR code'),
    screens: ({ poll }) => new RegExp(`^/v/${poll}`),
  },
  {
    name: bilingual('核验', 'Verify'),
    title: bilingual('核验结果', 'Verify the tally'),
    role: bilingual('审计人', 'Auditor'),
    youAre: bilingual('审计人', 'the auditor'),
    screens: () => /^\/verify/,
  },
];

export interface Meaning {
  /** The index in `STEPS`. */
  readonly step: number;
  /** The front page's heading. */
  readonly heading: Bilingual;
  /** The label of the button that leads on. */
  readonly action: Bilingual;
  /** What the simulated people do first, if they have work to do. */
  readonly work?: Bilingual;
  /** Her part, if it is not the step's. */
  readonly part?: Part;
}

const BEGIN = {
  step: 0,
  heading: bilingual('还没有开始', 'Not started'),
  action: bilingual('开始试用', 'Start the tour'),
};

export const MEANINGS: Readonly<Record<Position, Meaning>> = {
  start: BEGIN,
  choose_flat: BEGIN,
  register: {
    step: 0,
    heading: bilingual('先登记为业主', 'First, register as an owner'),
    action: bilingual('去登记', 'Go to registration'),
  },
  registered: {
    step: 0,
    heading: bilingual('登记收到了', 'Your registration has arrived'),
    action: bilingual('继续试用', 'Continue the tour'),
    work: bilingual('筹备组正在处理您的登记……', 'The staff are handling your registration…'),
  },
  approve: {
    step: 0,
    heading: bilingual('您的照片在等人核对', 'Your photo is waiting for a reviewer'),
    action: bilingual('去核对', 'Review it'),
    part: {
      youAre: bilingual('核对人', 'the reviewer'),
      screens: ({ community }) => new RegExp(`^/desk#/c/${community}/claims`),
    },
  },
  nominate: {
    step: 1,
    heading: bilingual('您在名册上了，可以报名', 'You are on the roll, and can stand'),
    action: bilingual('去报名参选', 'Nominate yourself'),
  },
  nominated: {
    step: 1,
    heading: bilingual('报名收到了', 'Your nomination has arrived'),
    action: bilingual('去审查', 'Review it'),
    work: bilingual('筹备组正在审查报名……', 'The staff are reviewing the nominations…'),
  },
  review: {
    step: 2,
    heading: bilingual('该公布候选人了', 'It is time to publish the candidates'),
    action: bilingual('回到候选人', 'Back to the candidates'),
  },
  drawing: {
    step: 2,
    heading: bilingual('抽签已经公告', 'The draw is announced'),
    action: bilingual('跳到开奖以后', 'Skip to the draw'),
    work: bilingual(
      '正在跳到开奖以后，填上模拟的号码……',
      'Skipping ahead to the draw, and entering an invented number…',
    ),
  },
  published: {
    step: 2,
    heading: bilingual('候选人公布了', 'The candidates are published'),
    action: bilingual('领通知单', 'Get your slip'),
    work: bilingual('正在跳过公示期，准备投票……', 'Skipping ahead to voting day…'),
  },
  vote: {
    step: 3,
    heading: bilingual('您的投票通知单到了', 'Your voting slip is here'),
    action: bilingual('回到通知单', 'Back to your slip'),
  },
  voted: {
    step: 3,
    heading: bilingual('可以开票了', 'The votes are ready to be counted'),
    action: bilingual('开票，去核验', 'Count and verify'),
    work: bilingual('正在计票，然后公布结果……', 'Counting the votes and publishing the result…'),
  },
  verify: {
    step: 4,
    heading: bilingual('结果公布了', 'The result is published'),
    action: bilingual('去核验', 'Verify the tally'),
  },
  stopped: {
    step: 0,
    heading: bilingual('这次选举办不下去了', 'This election cannot continue'),
    action: bilingual('回首页', 'Front page'),
  },
};
