/** The texts of the registration screens. */
import { deadline, day, short } from '../../base/figures.ts';
import type { Schema } from '../../base/query.ts';
import { bilingual, chineseOnly, type Bilingual } from '../../i18n/text.ts';
import type { Enrolment } from './registry.ts';

/** Reviewers look for these words on the note, whatever language the owner reads. */
export const NOTE_WORDS = chineseOnly('业主投票');

export const TEXTS = {
  title: bilingual('业主登记', 'Register'),
  home: bilingual('回到首页', 'Back to the start'),
  again: bilingual('重新登记', 'Register again'),
  retake: bilingual('重拍', 'Retake'),
  toLive: bilingual('改成当面或视频核对', 'Get checked in person or by video'),
  noSlip: bilingual('拿不到通知单？', 'Cannot get your slip?'),
  receiptNumber: bilingual('回执编号', 'Receipt number'),
  another: bilingual('给另一位业主登记', 'Register another owner'),
} satisfies Record<string, Bilingual>;

export const STAGES: Readonly<Record<Enrolment['stage'], { name: Bilingual; tone: 'warn' | 'good' | '' }>> = {
  needs_photo: { name: bilingual('还差照片', 'Photo missing'), tone: 'warn' },
  in_review: { name: bilingual('等待核对', 'Awaiting review'), tone: 'warn' },
  needs_live_check: { name: bilingual('还要核对本人', 'ID check needed'), tone: 'warn' },
  rejected: { name: bilingual('被退回', 'Returned'), tone: 'warn' },
  enrolled: { name: bilingual('已通过', 'Approved'), tone: 'good' },
  ended: { name: bilingual('已失效', 'No longer valid'), tone: '' },
  moved: { name: bilingual('已换手机', 'Moved'), tone: '' },
};

type Poll = Schema<'PublicPoll'>;

/** The day on which voting starts, if that is settled and still ahead. */
export const findStartDay = (poll: Poll | undefined): Bilingual | undefined =>
  poll?.state === 'announced' && poll.meeting && !poll.start_delayed && !poll.never_began
    ? short(day(poll.meeting.opens))
    : undefined;

export function describeVotingTime(poll: Poll | undefined): Bilingual | undefined {
  if (poll?.state === 'open' && poll.meeting) {
    const { zh, en } = short(deadline(poll.meeting.closes));
    return bilingual(`${zh} 投票截止`, `Voting ends ${en}`);
  }

  const start = findStartDay(poll);
  return start && bilingual(`${start.zh}开始投票`, `Voting starts ${start.en}`);
}

export function describeHowToVote(poll: Poll | undefined, needsSlip: boolean): Bilingual {
  const how = needsSlip
    ? bilingual('扫通知单投票', 'scan your slip to vote')
    : bilingual('回到这一页投票', 'come back here to vote');
  const start = findStartDay(poll);

  if (start) return bilingual(`${start.zh}起，${how.zh}`, `From ${start.en}, ${how.en}`);
  if (poll?.state === 'open') return bilingual(`用这部手机${how.zh}`, `On this phone, ${how.en}`);
  return bilingual(`投票开始后，${how.zh}`, `Once voting starts, ${how.en}`);
}

export const groupCode = (code: string): string => `${code.slice(0, 3)} ${code.slice(3)}`;
