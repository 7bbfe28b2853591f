/** The sentence for each kind of addendum. */
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import type { Edition } from '../head-counts.ts';
import type { Addendum } from './addendum.ts';
import { appendReason, formatCount, formatWeight, joinNames, toOneLine } from './phrases.ts';
import type { Returned } from './returned.ts';

const NOTICE_UNPROVEN = bilingual(
  '投票开始时，会议公告的张贴照片不全，无法确认贴了多久，公告期从网上发布算起。',
  'Photos of the meeting notice were missing when voting began, so its time on the notice boards is unknown. The notice period is counted from online publication.',
);

function summarize(
  addendum: Addendum,
  { noun, measure, singular, capitalized }: Returned,
  edition: Edition,
): Bilingual {
  const names = joinNames('names' in addendum ? addendum.names : []);
  const count = 'count' in addendum ? addendum.count : 0;

  switch (addendum.kind) {
    case 'linked_accounts':
      return count === 0
        ? bilingual(
            `${names.zh}的账号有过操作，当时还没有经同事当面确认。`,
            `These accounts were used at a time when no colleague had confirmed them: ${names.en}.`,
          )
        : bilingual(
            `${names.zh}的账号有过操作，当时还没有经同事当面确认，有 ${count} 张选票不能排除只由一人经手。`,
            `These accounts were used at a time when no colleague had confirmed them: ${names.en}. Ballots that one person could have handled alone: ${count}.`,
          );
    case 'replacement_counted':
      return bilingual(
        `有 ${count} 户的原票和补发的票都交回了，计入的是补发的票。`,
        `Voters whose replacement ballot counts although the original also came back: ${count}.`,
      );
    case 'original_counted':
      return bilingual(
        `有 ${count} 户补发过选票，计入的是原来的那张。`,
        `Voters whose original ballot counts although a replacement was handed out: ${count}.`,
      );
    case 'box_accepted': {
      const { box, time, minutes } = addendum;
      const delay = formatCount(minutes, bilingual('分钟', 'minute'));
      return bilingual(
        `票箱“${box}”${time} 封箱，晚了 ${delay.zh}。${names.zh}确认截止后没有收票，${count} ${measure}${noun}照常处理。`,
        `The box “${box}” was sealed at ${time}, ${delay.en} late. It counts, because ${names.en} confirmed that it took no ballots after voting ended. ${capitalized} in it: ${count}.`,
      );
    }
    case 'boxes_excluded': {
      const uncounted = formatWeight(addendum.uncounted, edition);
      const counted = formatWeight(addendum.counted, edition);
      return bilingual(
        `没有按时封箱的票箱里，没有计入的有 ${uncounted.zh}，更正封箱时间以前已经计入的有 ${counted.zh}。`,
        `Left out because a box was sealed late: ${uncounted.en}. Counted before its sealing time was corrected: ${counted.en}.`,
      );
    }
    case 'boxes_unsafe': {
      const { zh, en } = formatWeight(addendum.unreturned, edition);
      return bilingual(
        `不能排除票箱里少了${noun}。印了选票而没有收到的有 ${zh}。`,
        `${capitalized} could be missing from a box. Ballots issued and not received: ${en}.`,
      );
    }
    case 'staff_namesake':
      return bilingual(
        `工作人员${addendum.name}与一名候选人同名，没有同事确认过他们不是同一个人。`,
        `The staff member ${addendum.name} has the same name as a candidate, and no colleague has confirmed that they are different people.`,
      );
    case 'rejected_alone':
      return bilingual(
        `有 ${count} 条异议被驳回，能够复核的同事在此以前或此后三天内都被移除或重设了密码。`,
        `Rejected objections that nobody could review, because every colleague was removed or had their password reset beforehand or within three days: ${count}.`,
      );
    case 'objections_upheld':
      if (addendum.weight.people === 0n) {
        return bilingual(
          `有 ${count} 条异议成立或部分成立，答复没有认定谁的票有问题。`,
          `Objections that were upheld, at least in part, without disputing any owner’s vote: ${count}.`,
        );
      }
      return bilingual(
        `有 ${count} 条异议成立或部分成立，但没有指明涉及哪些选票，详见异议的答复。`,
        `Objections that were upheld, at least in part, without naming any ballots: ${count}. See their answers.`,
      );
    case 'notice_unproven':
      return appendReason(NOTICE_UNPROVEN, addendum.reason);
    case 'entries_lost':
      if (addendum.votes === 0) {
        return bilingual(
          `系统从备份恢复过，丢了 ${count} 条记录，没有因此少计选票。`,
          `Log entries lost in a restore, which left no vote uncounted: ${count}.`,
        );
      }
      return bilingual(
        `系统从备份恢复过，丢了 ${count} 条记录，其中的选票可能没有重投。`,
        `Log entries lost in a restore, which may include votes that were not cast again: ${count}.`,
      );
    case 'owners_omitted': {
      const { zh, en } = formatWeight(addendum.omitted, edition);
      return bilingual(
        `有房屋在最新的名册上，却不在本次表决的名册上，最多涉及 ${zh}。这些房屋没有选票，也没有算进总数。`,
        `Some flats on the newest roll are missing from this poll’s roll, so they had no ballot and are not in the totals. This concerns at most ${en}.`,
      );
    }
    case 'sheet_misdated':
      return bilingual(
        '计票前后电脑的时间不对，所以计票单上的录入时间早于截止记录。这不影响票数。',
        'The clock was wrong, so the tally sheet is dated before voting closed. The totals are not affected.',
      );
    case 'ticks_unmatched':
      return bilingual(
        `有 ${addendum.count} 户在票箱旁的名单上打了勾，但没有找到${noun}，可能是勾错了。`,
        `Voters who were ticked at a ballot box, perhaps by mistake, but whose ${singular} was not found: ${addendum.count}.`,
      );
    case 'signed_ballots':
      return bilingual(
        '本次是记名投票，每张选票上有房号和签名。',
        'This poll used signed ballots, each of which shows the flat and a signature.',
      );
    case 'unknown':
      return bilingual(
        '档案里有这个版本读不懂的说明，请用新版程序再核对一次。',
        'The record has a remark that this version cannot read. Check it again with a newer verifier.',
      );
  }
}

export const describeAddendum = (addendum: Addendum, returned: Returned, edition: Edition): Bilingual =>
  toOneLine(summarize(addendum, returned, edition));
