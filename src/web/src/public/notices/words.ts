/** What is said about notices. */
import { said, type Said } from '../../audit/said.ts';
import { dayNamed } from '../../base/figures.ts';

export const W = {
  none: said('还没有公告。', 'There is no notice yet.'),
  intro: said('这是这次表决定稿张贴的公告，一字不差。', 'These are this poll’s final notices, exactly as posted.'),
  chinese: said('', 'Notices are in Chinese, as posted.'),
  printedCode: said('二维码印在贴出来的公告上。您已经在网站上了，不用再扫。', 'The QR code on the printed notice links to this site, so you need not scan it.'),
  hung: said('张贴情况', 'Posting record'),
  since: said('所有位置都贴出，始于', 'Posted at all locations on'),
  missing: said('这些位置还没有张贴的照片：', 'Locations with no photo yet: '),
  interrupted: said('这些位置曾经不见或被取下：', 'Locations where the notice went missing: '),
  time: said('时间', 'Time'),
  corrects: said('看被更正的公告', 'See the notice that this one corrects'),
  corrected: said('这份公告后来有更正', 'It was corrected later'),
  replaced: said('这是旧名单，已被新名单取代。', 'A newer list has replaced this one.'),
  currentList: said('看现在的候选人', 'See the current candidates'),
  superseded: said('这份公告以后，结果更正或撤销过。', 'The result was corrected or annulled after this notice.'),
  currentResult: said('看现在的结果', 'See the current result'),
  reissued: said('后来重新发过，以新的一份为准', 'Replaced by a later notice'),
  print: said('打印版和附件', 'Print version and attachments (in Chinese)'),
  digest: said('公告校验码', 'Notice digest'),
  here: said('已经核对：内容和校验码相符', 'Checked on this device: the text matches its digest'),
  correction: said('看更正', 'See the correction'),
  notSame: said('公告校验码与内容不符！请不要相信这份公告，并告诉居委会', 'The digest does not match the text. Do not rely on this notice, and tell the residents\' committee'),
} satisfies Record<string, Said>;

export const endsLater = ({ zh, en }: Said): Said => said(`公示期按贴出的日子算，顺延到${zh}。`, `The display period runs from the posting date until ${en}.`);

export function describeDelay(expectedDay: string | undefined): Said {
  if (!expectedDay) return said('投票不按公告上的时间开始，开始时间待定。', 'Voting will not open as stated here. No new date is set.');
  const { zh, en } = dayNamed(expectedDay);
  return said(`投票预计推迟到${zh}开始，截止时间不变。`, `Voting is delayed and should open on ${en}. The deadline is unchanged.`);
}

const HANGS = said('公告上写的公示时间', 'Stated display period');
const VOTING = said('公告上写的投票时间', 'Stated voting period');
/** What the days of a notice are, by its kind. */
export const WINDOWS: Readonly<Record<string, Said>> = {
  roll: HANGS,
  candidates: HANGS,
  result: HANGS,
  meeting: VOTING,
  voting_opens: VOTING,
  reminder: VOTING,
  extension: said('延长的时间', 'Extended'),
};

export const KINDS: Readonly<Record<string, Said>> = {
  group_formed: said('筹备组成立', 'The preparatory group is formed'),
  roll: said('业主名册公示', 'The roll'),
  draft_rules: said('规约与议事规则草案', 'Draft rules'),
  candidate_method: said('候选人产生办法', 'Nomination procedure'),
  call_for_candidates: said('候选人报名通知', 'Call for candidates'),
  candidates: said('候选人公示', 'The candidates'),
  meeting: said('业主大会会议公告', 'Notice of the meeting'),
  voting_opens: said('投票开始', 'Voting begins'),
  reminder: said('投票提醒', 'Reminder to vote'),
  extension: said('投票延期', 'Voting extended'),
  counting: said('开箱计票', 'Ballot count'),
  result: said('表决结果公示', 'The result'),
  first_committee_meeting: said('首次业主委员会会议', 'First meeting of the committee'),
  filing: said('备案', 'Filing'),
  correction: said('更正', 'Correction'),
};

/** The notice for owners whom their slip did not reach has the kind `reminder`. */
export const nameKind = (kind: string, isDelivery = false): Said => (isDelivery ? said('送达公告', 'Delivery by public notice') : (KINDS[kind] ?? said(kind, kind)));
