/** The remarks about a record's result, by level. The page, the printed report and the JSON report all use them. */
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import { toLine, type Line, type Remark } from '../disclosure/levels.ts';
import { squareMetres } from '../outcome/weight.ts';
import { describeCount, shown, shownUpTo } from '../said.ts';
import type { ItemResult } from './decide.ts';
import type { Loss } from './losses.ts';
import type { LostVotes } from './lost.ts';
import type { RecordReport } from './report.ts';

type Findings = Pick<
  RecordReport,
  'edition' | 'disclosure' | 'items' | 'losses' | 'lostVotes' | 'remarks' | 'voids' | 'envelopes'
>;

const HOUR = 3_600_000;
/** This leaves room for the longest reason and names in a ruling. */
const MAX_LINE_LENGTH = 2000;

const COUNTED = {
  voids: bilingual('张选票被工作人员作废。', 'Ballots that the staff declared void'),
  strikes: bilingual('名候选人在公告以后退出或被除名。', 'Candidates removed after the announcement'),
  digits: bilingual('人只核对了身份证号后四位。', 'Voters identified only by the last four digits of their ID number'),
  proxy: bilingual('张纸质选票是委托代投的。', 'Paper ballots cast by proxy'),
  guardian: bilingual('张纸质选票是监护人代投的。', 'Paper ballots cast by a guardian'),
  help: bilingual('张纸质选票是上门帮扶填写的。', 'Paper ballots cast with assistance'),
  afterwards: bilingual('张纸质选票是两人事后补录的。', 'Paper ballots entered later by two tellers'),
};

/** Escapes a line of the disclosure, which can quote what people typed. */
export const showLine = ({ zh, en }: Bilingual): Bilingual =>
  bilingual(shownUpTo(zh, MAX_LINE_LENGTH), shownUpTo(en, MAX_LINE_LENGTH));

const select = (report: Findings, isWanted: (line: Line) => boolean): Bilingual[] =>
  listLines(report).filter(isWanted).map(showLine);

export const warningsOf = (report: Findings): Bilingual[] => select(report, ({ level }) => level === 'warning');
export const notesOf = (report: Findings): Bilingual[] => select(report, ({ level }) => level === 'note');
/** The facts that belong beside the figures. */
export const keyFactsOf = (report: Findings): Bilingual[] => select(report, ({ withFigures }) => withFigures);
/** The facts that belong only in the full report. */
export const detailsOf = (report: Findings): Bilingual[] =>
  select(report, ({ level, withFigures }) => level === 'fact' && !withFigures);

const toLines = (remark: Remark, texts: readonly Bilingual[]): Line[] => texts.map((text) => toLine(remark, text));

function listLines(report: Findings): Line[] {
  const { disclosure, items = [], lostVotes } = report;
  const losses = [...report.losses.map(describeLoss), ...(lostVotes ? [describeLostVotes(lostVotes, report)] : [])];
  const weaklyIdentified = Number(report.remarks.ballotLevels.get('digits')?.people ?? 0);

  return [
    ...(disclosure?.lines ?? []),
    ...toLines('open_seats', items.flatMap(describeOpenSeats)),
    // A disclosure weighs the losses. Without a result, nothing shows that they are harmless.
    ...toLines(disclosure ? 'explanation' : 'could_change', losses),
    ...describeWindow(report),
    ...toLines('missing_cosigner', describeMissingCosigners(report)),
    ...toLines('voids', describeCount(report.voids.length, COUNTED.voids)),
    ...toLines('strikes', describeCount(countStruck(report), COUNTED.strikes)),
    ...toLines('weak_identification', describeCount(weaklyIdentified, COUNTED.digits)),
    ...toLines('special_envelopes', describeEnvelopes(report)),
  ];
}

const countStruck = ({ items = [] }: Findings): number =>
  items.flatMap((item) => (item.type === 'committee' ? item.struck : [])).length;

function describeOpenSeats(item: ItemResult, index: number): Bilingual[] {
  const { verdict } = item.readings.byRule;
  const texts: Bilingual[] = [];
  if (verdict === 'tied')
    texts.push(bilingual('有候选人得票相同，要另行决定。', 'a tie has to be decided separately.'));
  if (verdict === 'seats_empty') texts.push(bilingual('有席位空缺。', 'some seats remain empty.'));
  return texts.map(({ zh, en }) => bilingual(`第 ${index + 1} 项：${zh}`, `Item ${index + 1}: ${en}`));
}

const describeLoss = ({ index, kept, size }: Loss): Bilingual =>
  bilingual(
    `服务器从备份恢复过，丢了 ${size - kept} 条记录（原来的第 ${kept} 条到第 ${size - 1} 条，见第 ${index} 条）。这期间投的票没有计入，除非那位业主后来又投了一次：请问清楚有没有通知到他们。`,
    `The service was restored from a backup and lost ${size - kept} entries (originally ${kept} to ${size - 1}; see entry ${index}). The lost votes do not count, so ask whether everyone affected was told to vote again.`,
  );

function describeLostVotes({ receipts, uncounted }: LostVotes, { edition }: Findings): Bilingual {
  const exact = squareMetres(uncounted.area);
  const area = edition === 'full' ? bilingual(`（${exact} 平方米）`, ` (${exact} m²)`) : bilingual('', '');
  return bilingual(
    `业主交回了 ${receipts} 份丢失选票的回执。其中 ${uncounted.people} 人${area.zh}没有票计入结果。`,
    `Receipts handed in for lost ballots: ${receipts}. Of those voters, still not counted: ${uncounted.people}${area.en}.`,
  );
}

/** Reports a voting period that was shorter or longer than the rules allow, unless the disclosure already does. */
function describeWindow({ remarks, disclosure }: Findings): Line[] {
  const period = remarks.window;
  if (!period || period.isKept) return [];
  const hours = Math.floor(Math.max(period.until - period.from, 0) / HOUR);
  const days = Math.floor(hours / 24);
  const rest = hours % 24;

  // The lengths differ a little, because the opening is logged just after its scheduled time.
  const disclosed = disclosure?.facts.periods.find((short) => short.period === 'vote_window');
  if (disclosed && Math.abs(disclosed.actualMs - (period.until - period.from)) < HOUR) return [];

  return toLines(days >= period.max ? 'long_voting_period' : 'short_period', [
    bilingual(
      `投票历时 ${days} 天 ${rest} 小时，规则是 ${period.min} 到 ${period.max} 天：应有公布过的理由，请查公告。`,
      `Voting lasted ${days} days and ${rest} hours, but the rules require ${period.min} to ${period.max} days. Check the notices for a published reason.`,
    ),
  ]);
}

function describeMissingCosigners({ remarks }: Findings): Bilingual[] {
  const names = remarks.uncosigned.map(shown);
  if (names.length === 0) return [];
  return [
    bilingual(
      `约定的见证人没有在公开记录的防改码上签名：${names.join('、')}。请问清楚原因。`,
      `These appointed witnesses did not cosign the checkpoint: ${names.join(', ')}. Ask why.`,
    ),
  ];
}

function describeEnvelopes(report: Findings): Bilingual[] {
  if (!report.envelopes) return [];
  const { proxy, guardian, help, afterwards, box } = report.envelopes;
  return [
    ...describeCount(proxy, COUNTED.proxy),
    ...describeCount(guardian, COUNTED.guardian),
    ...describeCount(help, COUNTED.help),
    // Recording a box's envelopes after voting has ended is the ordinary procedure.
    ...describeCount(afterwards - box, COUNTED.afterwards),
  ];
}
