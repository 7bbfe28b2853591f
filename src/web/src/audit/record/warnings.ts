/** The warnings about a record. The page, the printed report and the JSON report all show this list. */
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import { squareMetres } from '../outcome/weight.ts';
import { describeCount, shown, shownUpTo } from '../said.ts';
import type { ItemResult } from './decide.ts';
import type { Loss } from './losses.ts';
import type { LostVotes } from './lost.ts';
import type { RecordReport } from './report.ts';

type Findings = Pick<RecordReport, 'disclosure' | 'items' | 'losses' | 'lostVotes' | 'remarks' | 'voids' | 'envelopes'>;

const HOUR = 3_600_000;
/** This leaves room for the longest reason and names in a ruling. */
const MAX_LINE_LENGTH = 2000;

/** Escapes a line of the disclosure, which can quote what people typed. */
export const showLine = ({ zh, en }: Bilingual): Bilingual =>
  bilingual(shownUpTo(zh, MAX_LINE_LENGTH), shownUpTo(en, MAX_LINE_LENGTH));

/** The lines of the disclosure that are not warnings. */
export const listDisclosureNotes = ({ disclosure }: Findings): Bilingual[] =>
  (disclosure?.lines ?? []).filter(({ warning }) => !warning).map(showLine);

/** The facts that could change what a reader concludes from the result. */
export const warningsOf = (report: Findings): Bilingual[] => [
  ...(report.disclosure?.lines ?? []).filter(({ warning }) => warning).map(showLine),
  ...(report.items ?? []).flatMap(listItemWarnings),
  ...report.losses.map(describeLoss),
  ...(report.lostVotes ? [describeLostVotes(report.lostVotes)] : []),
  ...describeWindow(report),
  ...describeMissingCosigners(report),
  ...describeCount(report.voids.length, bilingual('张选票被工作人员作废。', 'Ballots that the staff declared void')),
  ...describeCount(
    countStruck(report),
    bilingual('名候选人在公告以后退出或被除名。', 'Candidates removed after the announcement'),
  ),
  ...describeCount(
    Number(report.remarks.ballotLevels.get('digits')?.people ?? 0),
    bilingual('人只核对了身份证号后四位。', 'Voters identified only by the last four digits of their ID number'),
  ),
  ...describeEnvelopes(report),
];

const countStruck = ({ items = [] }: Findings): number =>
  items.flatMap((item) => (item.type === 'committee' ? item.struck : [])).length;

function listItemWarnings(item: ItemResult, index: number): Bilingual[] {
  const { verdict } = item.readings.byRule;
  const warnings: Bilingual[] = [];
  if (verdict === 'tied')
    warnings.push(bilingual('有候选人得票相同，要另行决定。', 'a tie has to be decided separately.'));
  if (verdict === 'seats_empty') warnings.push(bilingual('有席位空缺。', 'some seats remain empty.'));
  return warnings.map(({ zh, en }) => bilingual(`第 ${index + 1} 项：${zh}`, `Item ${index + 1}: ${en}`));
}

const describeLoss = ({ index, kept, size }: Loss): Bilingual =>
  bilingual(
    `服务器从备份恢复过，丢了 ${size - kept} 条记录（原来的第 ${kept} 条到第 ${size - 1} 条，见第 ${index} 条）。这期间投的票没有计入，除非那位业主后来又投了一次：请问清楚有没有通知到他们。`,
    `The service was restored from a backup and lost ${size - kept} entries (originally ${kept} to ${size - 1}; see entry ${index}). The lost votes do not count, so ask whether everyone affected was told to vote again.`,
  );

const describeLostVotes = ({ receipts, uncounted }: LostVotes): Bilingual =>
  bilingual(
    `业主交回了 ${receipts} 份丢失选票的回执。其中 ${uncounted.people} 人（${squareMetres(uncounted.area)} 平方米）没有票计入结果。`,
    `Receipts handed in for lost ballots: ${receipts}. Of those voters, still not counted: ${uncounted.people} (${squareMetres(uncounted.area)} m²).`,
  );

/** Reports a voting period that was shorter or longer than the rules allow. */
function describeWindow({ remarks }: Findings): Bilingual[] {
  const period = remarks.window;
  if (!period || period.isKept) return [];
  const hours = Math.floor(Math.max(period.until - period.from, 0) / HOUR);
  const days = Math.floor(hours / 24);
  const rest = hours % 24;
  return [
    bilingual(
      `投票历时 ${days} 天 ${rest} 小时，规则是 ${period.min} 到 ${period.max} 天：应有公布过的理由，请查公告。`,
      `Voting lasted ${days} days and ${rest} hours, but the rules require ${period.min} to ${period.max} days. Check the notices for a published reason.`,
    ),
  ];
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
  const { proxy, guardian, help, afterwards } = report.envelopes;
  return [
    bilingual(
      `纸质选票里，委托代投 ${proxy} 张，监护人代投 ${guardian} 张，上门帮扶 ${help} 张；两人事后补录 ${afterwards} 张（含按时封箱、截止后取出的）。`,
      `Paper ballots: ${proxy} by proxy, ${guardian} by a guardian, ${help} assisted, and ${afterwards} entered later by two tellers or taken from sealed boxes.`,
    ),
  ];
}
