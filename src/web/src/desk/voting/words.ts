import { bilingual, type Bilingual } from '../../i18n/text.ts';
import { orIfSigned } from '../ballot-kind.ts';
import type { Estimate } from './estimate.ts';

export const TEXTS = {
  turnout: bilingual('投票情况', 'Turnout'),
  when: bilingual(
    '投票开始以后，这里显示还差多少、该去哪个单元。',
    'Once voting begins, this page shows how many more votes you need and which stairwells to visit.',
  ),
  byStair: bilingual('全部单元的数字', 'Figures for all stairwells'),
  gap: bilingual('离三分之二还差多少', 'Progress towards two thirds'),
  tookPart: bilingual('参与表决', 'Turnout'),
  ownBuildings: bilingual('这里只有您负责的楼栋。', 'Only your own buildings are shown.'),
  ownBuildingsButGap: bilingual(
    '“还差多少”是全小区的；其余只有您负责的楼栋。',
    'The shortfall is for the whole community. The other figures are for your buildings.',
  ),
  visit: bilingual('安排上门', 'Arrange visits'),
  whichStair: bilingual('提醒哪个单元', 'Stairwell to remind'),
  notVoted: (who: Bilingual) => bilingual(`${who.zh}未投`, `${who.en} left`),
  stair: bilingual('单元', 'Stairwell'),
  voted: bilingual('已投', 'Voted'),
  openPeople: bilingual('未投人数', 'People left'),
  openArea: bilingual('未投面积', 'Area left'),
  handed: bilingual('通知单已送达', 'Slips delivered'),
  first: bilingual('先去', 'visit first'),
  reminder: bilingual('催票', 'Reminder'),
  remind: bilingual('短信提醒', 'Remind by SMS'),
  remindNote: bilingual(
    '只发给这个单元还没有投、留了手机号的业主。三天最多一次；晚上 9 点以后的，早上 8 点发。',
    'The reminder goes to owners in this stairwell who have a mobile number and have not voted. You can send a reminder every three days. Messages are held between 21:00 and 08:00.',
  ),
  remindInstead: bilingual(
    '发不了提醒；请张贴投票提醒，或请人上门。',
    'Reminders cannot be sent. Post a notice or ask the canvassers to visit.',
  ),
  remindNow: bilingual('发送', 'Send'),
  reminded: bilingual('提醒已经安排发送。', 'The reminders are queued.'),
  messages: bilingual('看短信送到没有', 'See whether messages arrived'),
  extend: bilingual('延长投票', 'Extend voting'),
  extendNote: bilingual(
    '只能延长一次，不能撤回，所有人都看得到。延长以后请贴出公告。',
    'You can extend voting only once. The extension is public and cannot be undone. Post a notice afterwards.',
  ),
  newEnd: bilingual('新的截止时间', 'New closing time'),
  extended: bilingual('已经延长。', 'Voting has been extended.'),

  witness: bilingual('当面核验', 'Confirm a voter'),
  onlyThisVote: bilingual('业主的手机上是两个号码？', 'Does the phone show two numbers instead?'),
  witnessHow: bilingual(
    '请填业主手机上的两个号码。送通知单的人不能核验同一户。',
    'Enter the two numbers shown on the owner’s phone. If you delivered the slip, somebody else has to do this.',
  ),
  showName: bilingual('查看业主姓名', 'Show the owner’s name'),
  compareName: bilingual(
    '请看身份证：姓名要和上面一样，照片要是本人。单位看营业执照和授权书。',
    'Check that the ID card has this name and shows this person. For a company, check its licence and authorisation.',
  ),
  developerVotes: bilingual('这套房由建设单位投票。', 'The developer votes for this flat.'),
  representative: bilingual('表决代表', 'Voting representative'),
  notTheOwner: bilingual('不是本人，返回', 'Not the owner: go back'),
  serial: bilingual('通知单编号', 'Slip number'),
  pairing: bilingual('确认码', 'Four-digit code'),
  confirm: bilingual('证件看过了，确认是本人', 'Confirm that I checked their ID'),
  confirmed: bilingual(
    '已确认，业主的手机会自动继续。请不要看业主怎么选。',
    'Confirmed. The owner’s phone will continue automatically. Please do not watch them vote.',
  ),
};

export const CHART = {
  heading: bilingual('每天累计多少人', 'Voters so far, by day'),
  day: bilingual('日期', 'Day'),
  added: bilingual('当天新增', 'that day'),
  before: bilingual('此前已投', 'before'),
  forecast: bilingual('推算', 'forecast'),
  total: bilingual('累计', 'so far'),
  closes: bilingual('截止', 'end'),
  twoThirds: bilingual('三分之二', 'Two thirds'),
};
export const neededEachDay = (days: number, people: number): Bilingual =>
  days === 1
    ? bilingual(`最后一天，还要 ${people} 人`, `Last day: ${people} more needed`)
    : bilingual(
        `连今天还有 ${days} 天，平均每天要 ${people} 人`,
        `${days} days left, including today: ${people} needed per day`,
      );

export function describeForecast(days: number, people: number, missing: number): Bilingual {
  const period = days === 1 ? 'day' : `${days} days`;
  const gap = missing > 0 ? bilingual(`，仍少 ${missing} 人`, `, still ${missing} short`) : bilingual('', '');
  return bilingual(
    `照前 ${days} 天的速度，到截止时约 ${people} 人${gap.zh}。这只是推算，也没有算面积。`,
    `At the pace of the last ${period}, about ${people} people will vote${gap.en}. This is only an estimate and does not consider floor area.`,
  );
}

export const MAP = {
  heading: bilingual('各单元还有几人没投', 'Outstanding votes by stairwell'),
  first: TEXTS.first,
  /** Drops the English word "building", which does not fit in the map's labels. */
  roof: ({ zh, en }: Bilingual): Bilingual => bilingual(zh, en.replace(/^building /, '')),
};
export const describeRange = (min: number, max: number): Bilingual => {
  const range = min === max ? `${min}` : `${min}–${max}`;
  return bilingual(`${range} 人`, `${range} left`);
};
export const formatStairwell = (stair: string): Bilingual => bilingual(`${stair}单元`, `Stairwell ${stair}`);
export const mapSummary = (stairs: number, people: number): Bilingual =>
  bilingual(
    `一格是一个单元。${stairs} 个单元共 ${people} 人未投。`,
    `Each cell is one stairwell (${stairs} in total). Outstanding votes: ${people}.`,
  );
export const estimatedMapSummary = (stairs: number, people: number): Bilingual =>
  bilingual(
    `一格是一个单元。${stairs} 个单元估计共 ${people} 人未投。`,
    `Each cell is one stairwell (${stairs} in total). Estimated outstanding votes: ${people}.`,
  );

export const endsAt = (end: Bilingual): Bilingual => bilingual(`${end.zh} 截止`, `ends ${end.en}`);
export const requestedReminders = (people: number): Bilingual =>
  bilingual(
    `${people} 位业主要了提醒，截止前自动发。`,
    `Owners who asked for a reminder (${people}) will get one before voting closes.`,
  );

export const ESTIMATE = {
  label: bilingual('估计', 'estimate'),
  reached: bilingual('估计人数和面积都够了', 'Turnout has probably reached two thirds'),
  reachedHow: orIfSigned(
    bilingual(
      '可能有勾错的，没有签名的信封也不算。请多争取一些人参加。',
      'Some ticks may be wrong, and unsigned envelopes do not count, so keep asking owners to vote.',
    ),
    bilingual(
      '可能有勾错的，没有签名的票也不算。请多争取一些人参加。',
      'Some ticks may be wrong, and unsigned ballots do not count, so keep asking owners to vote.',
    ),
  ),
  byEntryDay: bilingual(
    '票箱里的票，算在记为已投箱的那一天。',
    'Votes in a box are shown on the day when they were marked.',
  ),
};

export const describeRecorded = (voters: number): Bilingual =>
  bilingual(`已参加 ${voters} 人。`, `Taken part: ${voters}. `);

/** Says how many votes may be in the closed boxes. */
export function describeBoxes({ ticked, papers_out: papersOut }: Estimate): Bilingual {
  const parts = [
    ticked > 0 &&
      bilingual(
        `另有 ${ticked} 户记了已投箱，开箱后才算数。`,
        `${ticked} more seen at a box, to be counted once it is opened. `,
      ),
    papersOut > 0 && bilingual(`${papersOut} 户的纸质选票还没收回。`, `Paper ballots still out: ${papersOut}. `),
  ].filter((part) => part !== false);
  return bilingual(parts.map(({ zh }) => zh).join(''), parts.map(({ en }) => en).join(''));
}
