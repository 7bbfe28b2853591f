/** The printed report on a poll's record. */
import { participation } from '../../audit/outcome/law.ts';
import type { RecordCheck } from '../../audit/record/checks.ts';
import type { ItemResult } from '../../audit/record/decide.ts';
import { findReservation, listAttested } from '../../audit/record/report.ts';
import { detailsOf, keyFactsOf, notesOf, warningsOf } from '../../audit/record/warnings.ts';
import { isWrong } from '../../audit/report.ts';
import { shown } from '../../audit/said.ts';
import { day } from '../../base/figures.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import { tagOf } from '../../public/result/verdict.ts';
import { nameChecks, sortChecks } from '../checks.ts';
import {
  describeEdition,
  EDITION_CHECKED,
  EDITION_TEXTS,
  explainRanges,
  hasPrivateAreas,
  inPublicTerms,
  toVotes,
} from '../edition.ts';
import { count } from '../figures.ts';
import { listOffers, outcomeOf, rankCandidates, stageOf } from '../outcome.ts';
import { levels } from '../remarks.ts';
import { areBallotsSigned, describePlatform, isPaperOnly } from '../paper-only.ts';
import { W as VERIFY_TEXTS } from '../words.ts';
import type { Audited, Held, RecordView } from '../work/messages.ts';
import {
  describeElectorate,
  groupDigits,
  joinSentences,
  quote,
  SHEET_TEXTS,
  type Code,
  type Figure,
  type Row,
  type Sheet,
} from './sheet.ts';

type AuditedRecord = Extract<Audited, { kind: 'record' }>;

const FILE_CHECKS: readonly RecordCheck[] = ['container', 'files', 'manifest'];
const OPENING_CHECKS: readonly RecordCheck[] = ['rules', 'roll', 'package', 'opening', 'threshold'];
const COUNT_CHECKS: readonly RecordCheck[] = ['closing', 'strong', 'outcome', 'certificate'];

/** The latest time that `Date` supports. An untrusted record may contain a later one. */
const LAST_DATE = 8.64e15;

/** After a proposal's title, a bare "in favour" would read as the outcome. */
const VOTES_IN_FAVOUR = bilingual('同意票数', 'votes in favour');

const countPassed = (checks: readonly { readonly status: string }[]): number =>
  checks.filter(({ status }) => status === 'passed').length;
const listAllChecks = ({ checks, archives }: RecordView) => [
  ...checks,
  ...archives.flatMap((archive) => archive.checks),
];

function listPassed(report: RecordView): Row[] {
  const [files = 0, opening = 0, counting = 0] = [FILE_CHECKS, OPENING_CHECKS, COUNT_CHECKS].map((group) =>
    countPassed(report.checks.filter(({ check }) => group.includes(check))),
  );
  const paper = count(report.participation?.paper.people ?? 0n);
  const toRow = (name: Bilingual, checks: number, text: Bilingual): Row => ({
    label: bilingual(`${name.zh}（${checks} 项）`, `${name.en} (${checks} ${checks === 1 ? 'check' : 'checks'})`),
    text,
    tone: 'passed',
  });

  const rows = [
    toRow(
      bilingual('文件', 'Files'),
      files,
      bilingual('选举档案齐全，每个文件都与清单相符。', 'The record is complete, and each file matches the manifest.'),
    ),
    toRow(
      bilingual('约定', 'Setup'),
      opening,
      bilingual(
        '名册、事项、规则和钥匙保管人，都在投票前锁定。',
        'The roll, agenda, rules and trustees were locked before voting.',
      ),
    ),
    toRow(
      bilingual('选票', 'Ballots'),
      countPassed(listAllChecks(report)) - files - opening - counting,
      bilingual(
        `网上 ${report.log.counting} 张逐张验过，纸质 ${paper} 张票数相符，没有重复计入。`,
        `All ${report.log.counting} online ballots were checked, ${paper} paper ballots add up, and nobody is counted twice.`,
      ),
    ),
  ];

  const counted =
    report.edition === 'full'
      ? bilingual(
          '解密证明和签名有效；人数、面积按民法典第二百七十八条重算。',
          'Proofs and signatures are valid; headcount and area were recounted under article 278.',
        )
      : bilingual(
          '解密证明和签名有效；人数按民法典第二百七十八条重算，结论与面积的范围相符。',
          'Proofs and signatures are valid; the headcount was recounted under article 278, and each outcome fits the area ranges.',
        );
  return report.stage === 'counted' ? [...rows, toRow(bilingual('计票', 'Count'), counting, counted)] : rows;
}

/** Returns an agenda item's table rows, which show its votes in favour or all its candidates or offers. */
function listItemFigures(report: RecordView, item: ItemResult, index: number): Figure[] {
  const whole = toVotes(report, item.readings.byRule.tookPart);
  const label = (name: Bilingual): Bilingual =>
    bilingual(`${index + 1}. ${shown(item.title)}：${name.zh}`, `${index + 1}. ${shown(item.title)}: ${name.en}`);
  const verdict = tagOf(outcomeOf(item)).word;
  if (item.type === 'matter')
    return item.options
      .slice(0, 1)
      .map(({ both }) => ({ name: label(VOTES_IN_FAVOUR), part: toVotes(report, both), whole, verdict }));

  const all =
    item.type === 'choice'
      ? listOffers(item)
          .slice(0, item.readings.byRule.approvals.length)
          .sort(
            (one, other) =>
              Number(other.isElected) - Number(one.isElected) ||
              Number(other.votes.people - one.votes.people) ||
              Number(other.votes.area - one.votes.area),
          )
      : rankCandidates(item);
  return all.map(({ name, votes, isElected, standing }, rank) => ({
    name: rank === 0 ? label(quote(shown(name))) : quote(`\u3000\u3000${shown(name)}`),
    part: toVotes(report, votes),
    whole,
    // If nobody won, the first row has the item's outcome.
    verdict: rank === 0 && !isElected ? verdict : standing,
  }));
}

function describeResult(report: RecordView, title: Bilingual): Sheet['result'] {
  const { participation: turnout, items, extent } = report;
  if (!turnout || !items) return undefined;

  const { tookPart, entitled } = turnout;
  const quorum = {
    name: SHEET_TEXTS.quorum,
    part: tookPart,
    whole: entitled,
    verdict: participation(tookPart, entitled).reached ? SHEET_TEXTS.reached : SHEET_TEXTS.notReached,
  };
  return {
    title,
    electorate: describeElectorate(quote(extent), entitled),
    figures: [quorum, ...items.flatMap((item, index) => listItemFigures(report, item, index))],
  };
}

function listNotes(report: RecordView): Bilingual[] {
  const special = (report.items ?? []).flatMap((item, index) =>
    item.type !== 'committee' && item.majority === 'special' ? [index + 1] : [],
  );
  const majorities =
    special.length > 0
      ? bilingual(
          `各事项按参与表决的业主算：第 ${special.join('、')} 项须达到四分之三，其余须过半。`,
          `Percentages are based on turnout: item ${special.join(', ')} needs three quarters, and the rest need more than half.`,
        )
      : bilingual('各事项按参与表决的业主算，须过半。', 'Percentages are based on turnout; more than half is needed.');

  const assumed = report.remarks.rules?.assumed.length ?? 0;
  const assumptions = bilingual(
    `规则里有 ${assumed} 项没有法律出处，是假定的。`,
    `Rule settings with no legal source: ${assumed}.`,
  );

  return [
    ...describePlatform(report),
    ...notesOf(report),
    ...(report.items ? [majorities] : []),
    ...keyFactsOf(report),
    ...detailsOf(report),
    ...levels(report),
    ...(assumed > 0 ? [assumptions] : []),
  ];
}

/** Says why the table has ranges, and what they leave to the full record. */
function describeAreas(checked: RecordView, printed: RecordView): Bilingual[] {
  if (!checked.items) return [];
  if (printed.edition === 'full') return hasPrivateAreas(checked) ? [EDITION_TEXTS.doNotPost] : [];
  if (checked.edition === 'full') return [EDITION_TEXTS.whyRangesAfterCheck];

  const numbers = listAttested(checked);
  if (numbers.length === 0) return [explainRanges(checked)];

  const items = `${numbers.length === 1 ? 'Item' : 'Items'} ${numbers.join(', ')}`;
  const { zh, en } = EDITION_TEXTS.attested;
  return [bilingual(`第 ${numbers.join('、')} 项：${zh}`, `${items}: ${en}`), explainRanges(checked)];
}

const writeCaveat = (report: RecordView): Bilingual =>
  joinSentences([
    describeEdition(report),
    bilingual(
      '这只说明档案里的票加对了，不证明每一票都是业主本人投的。',
      'This shows that the votes were added correctly, not that the owners themselves cast them.',
    ),
    report.stage === 'counted' &&
      report.log.papers > 0 &&
      bilingual(
        '纸质选票的合计取自计票人的计票单，没有重数。',
        'Paper totals come from the tellers’ sheets and were not recounted.',
      ),
  ]);

function describeWhoVoted(report: RecordView): Bilingual {
  if (areBallotsSigned(report))
    return bilingual('须查参加名单和选票上的签名。', 'Check the participation list and the signatures on the ballots.');
  if (isPaperOnly(report))
    return bilingual(
      '须查参加名单和信封上的签名。',
      'Check the participation list and the signatures on the envelopes.',
    );
  if (report.madeBy === 'service')
    return bilingual(
      '本次表决中，管系统的人在技术上能替没有投票的业主投票。须查参加名单。',
      'Whoever runs the service could vote for owners who did not. Check the participation list.',
    );
  return bilingual(
    '拿到投票通知单的人就能投票。须查参加名单。',
    "Anyone holding an owner's slip could vote with it. Check the participation list.",
  );
}

const listLimits = (report: RecordView, held: readonly Held[]): Row[] => [
  { label: bilingual('是否本人投票', 'Who voted'), text: describeWhoVoted(report) },
  {
    label: bilingual('是否漏收选票', 'Missing ballots'),
    text: joinSentences([
      bilingual('须用每位业主留存的回执核对。', "Only each owner's receipt shows that a ballot reached the log."),
      !held.some(({ what, isOtherPoll }) => what === 'receipt' && !isOtherPoll) &&
        bilingual('本次没有核对回执。', 'None was checked here.'),
    ]),
  },
  {
    label: bilingual('手机是否如实加密', 'Phone tampering'),
    text: bilingual('只能由业主在投票时检查。', 'Only the voter can check the encryption, while voting.'),
  },
  {
    label: bilingual('纸质选票是否数对', 'The paper count'),
    text: bilingual(
      '档案里的选择只有合计，须查封存的原票。',
      'The record only has totals. Check the sealed paper ballots.',
    ),
  },
  { label: SHEET_TEXTS.rollLimit, text: SHEET_TEXTS.rollRemedy },
];

function listCodes({ report, digests }: AuditedRecord): Code[] {
  const phi = report.archives[0].election?.phi;
  const codes = [
    { label: SHEET_TEXTS.fileCode, code: groupDigits(digests.file ?? '', 64) },
    { label: VERIFY_TEXTS.fingerprint, code: phi ?? '' },
    {
      label: bilingual('名册校验码', 'Roll'),
      code: groupDigits(digests.roll ?? ''),
      hint: bilingual('应与名册公示上的相同', 'compare with the posted roll'),
    },
    {
      label: VERIFY_TEXTS.resultCode,
      code: groupDigits(digests.result ?? ''),
      hint: bilingual('应与纸质公告上的相同', 'compare with the paper notice'),
    },
  ];
  return codes.filter(({ code }) => code !== '');
}

function describePeriod(opened: AuditedRecord): Bilingual {
  const { stage, remarks } = opened.report;
  if (stage !== 'counted' || !remarks.window) return stageOf(opened);

  const toDay = (time: number): Bilingual => day(new Date(Math.min(time, LAST_DATE)).toISOString());
  // The end time is exclusive and often falls on midnight, so use the preceding millisecond.
  const first = toDay(remarks.window.from);
  const last = toDay(Math.max(remarks.window.from, remarks.window.until - 1));
  return bilingual(`${first.zh}至${last.zh}投票`, `Voting from ${first.en} to ${last.en}`);
}

const wasComparisonSkipped = ({ needs, isOtherPoll }: Held): boolean => needs !== undefined || isOtherPoll === true;

function writeHeadline(opened: AuditedRecord, holds: boolean): Bilingual {
  const all = listAllChecks(opened.report);
  const passed = countPassed(all);
  const failed = all.filter(isWrong).length;

  if (!opened.valid)
    return bilingual(`${failed} 项检查没有通过，数字不能采信`, `${failed} checks failed: do not rely on the figures`);
  if (!holds)
    return bilingual(
      '档案自身的检查通过，留存的文件没有得到确认',
      'The record is valid, but does not confirm what you saved',
    );

  const reservation = findReservation(opened.report);
  if (reservation) return reservation;
  if (opened.report.stage !== 'counted')
    return bilingual(`${passed} 项检查通过，没有结果`, `${passed} checks passed; there is no result`);
  if (listAttested(opened.report).length > 0)
    return bilingual(
      `${passed} 项检查全部通过，人数与档案一致`,
      `All ${passed} checks passed, and the head count agrees`,
    );
  return bilingual(
    `${passed} 项检查全部通过，重算结果与档案一致`,
    `All ${passed} checks passed, and the recount agrees`,
  );
}

/**
 * Builds the printed report. `conclusion` covers both the record and any saved files compared with it. The report is
 * handed to owners, so by default it shows only the areas that the public gets.
 */
export function describePoll(
  opened: AuditedRecord,
  held: readonly Held[],
  isDamaged: boolean,
  conclusion: Bilingual,
  areas: 'public' | 'exact' = 'public',
): Sheet {
  const { report, valid } = opened;
  const isPrivate = hasPrivateAreas(report);
  const printed = isPrivate && areas === 'public' ? inPublicTerms(report) : report;
  const title = report.edition === 'full' ? SHEET_TEXTS.recounted : SHEET_TEXTS.result;
  const holds = valid && held.every((saved) => saved.holds);
  const parameters = report.archives[0].election?.parameters;
  const failed = nameChecks(sortChecks(opened, isDamaged).failed);
  const names = bilingual(failed.map(({ zh }) => zh).join('、'), failed.map(({ en }) => en).join(', '));

  return {
    subject: shown(parameters?.name ?? ''),
    restriction: isPrivate && areas === 'exact' ? bilingual('【不得张贴】', '[Not for posting]') : undefined,
    period: valid ? describePeriod(opened) : undefined,
    tone:
      holds && !findReservation(report)
        ? 'passed'
        : valid && held.every((saved) => saved.holds || wasComparisonSkipped(saved))
          ? 'open'
          : 'failed',
    headline: writeHeadline(opened, holds),
    caveat: holds ? writeCaveat(report) : joinSentences([EDITION_CHECKED[report.edition], conclusion]),
    checked: valid ? listPassed(report) : [{ label: VERIFY_TEXTS.failures, text: names, tone: 'failed' }],
    warnings: valid ? warningsOf(printed) : [],
    kept: held.map((saved) => ({
      label: VERIFY_TEXTS[saved.what],
      text: saved.said,
      tone: saved.holds ? 'passed' : wasComparisonSkipped(saved) ? 'open' : 'failed',
    })),
    result: valid ? describeResult(printed, title) : undefined,
    notes: valid ? [...describeAreas(report, printed), ...listNotes(printed)] : [],
    limits: listLimits(report, held),
    codes: listCodes(opened),
    file: isPrivate ? 'full-record.zip' : 'record.zip',
    isFilePrivate: isPrivate,
    query: parameters ? `?poll=${encodeURIComponent(parameters.uuid)}` : '',
    expiry: isPrivate
      ? bilingual('公开档案的结果校验码相同。', 'The public record has the same result code.')
      : bilingual(
          '结果确定或表决取消 30 天后不再公开下载，请保存好文件。',
          'Keep the file: its public download ends 30 days after the poll is final or cancelled.',
        ),
  };
}
