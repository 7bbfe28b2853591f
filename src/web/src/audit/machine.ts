/**
 * Reports for machines, field by field those of `yepiao verify --json` (formats `yepiao/verify/v1` and `yepiao/verify-record/v1`;
 * `yepiao verify --help` describes them): whoever has both programs can compare what they say. The page adds `not_proven`, whose words it has anyway.
 */
import type { ArchiveReport } from './archive/report.ts';
import { isValid } from './archive/report.ts';
import { ciphertextsOf } from '../crypto/election.ts';
import { writeDisclosure } from './disclosure/json.ts';
import { showInEdition } from './head-counts.ts';
import { itemInForce, standingOf, type SignedItem } from './outcome/standing.ts';
import { writeWeight } from './outcome/weight.ts';
import { writeParticipation } from './record/annex.ts';
import { itemJson, type FigureWriter } from './record/certificate.ts';
import type { ItemResult } from './record/decide.ts';
import { writePublicFigures } from './record/public/certificate.ts';
import { writePublicParticipation } from './record/public/turnout.ts';
import { writeRollTotals } from './record/roll.ts';
import { isRecordValid, type RecordReport } from './record/report.ts';
import { listAnnulled } from './record/rulings.ts';
import { notesOf, warningsOf } from './record/warnings.ts';
import type { ArchiveFinding, Ran } from './report.ts';

/** Numbers above 2^53 − 1 are texts of decimal digits: many readers would round them. */
export const number = (value: bigint): number | string =>
  value <= Number.MAX_SAFE_INTEGER ? Number(value) : value.toString();

/** The checks of an archive. */
export const archiveChecks = (checks: readonly Ran<string, ArchiveFinding>[]): object[] =>
  checks.map(({ check, status, examined, failures, findings }) => ({
    check,
    status,
    examined,
    failures,
    findings: findings.map(({ offset, height, said }) => ({ offset, height: height ?? null, message: said.en })),
  }));

/** The report on an archive called `file`. */
export function archiveObject(file: string, report: ArchiveReport): object {
  const { election, entitled, counted } = report;
  return {
    format: 'yepiao/verify/v1',
    file,
    verdict: isValid(report) ? 'valid' : 'invalid',
    stage: report.stage,
    timestamp: report.timestamp ?? null,
    election: election
      ? {
          name: election.parameters.name,
          description: election.parameters.description,
          uuid: election.parameters.uuid,
          fingerprint: election.phi,
          questions: election.parameters.questions.length,
        }
      : null,
    trustees: report.trustees.map((name) => name ?? null),
    entitled: { voters: entitled.voters, weight: number(entitled.weight) },
    ballots: report.ballots,
    counted: { voters: counted.voters, weight: number(counted.weight) },
    totals: totals(report),
    checks: archiveChecks(report.checks),
    against: null,
  };
}

/** The totals by question; null if there are none, or numbers that do not fit the questions: nobody could say whose they are. */
function totals({ election, totals: own }: ArchiveReport): object | null {
  if (!election || !own) return null;
  const { questions } = election.parameters;
  const fits = own.rows.length === questions.length && questions.every((q, index) => own.rows[index]?.length === ciphertextsOf(q));
  if (!fits) return null;
  return {
    source: own.source,
    questions: questions.map((question, index) => {
      const row = own.rows[index] as readonly bigint[];
      const first = ciphertextsOf(question) - question.answers.length;
      return {
        question: question.question,
        min: question.min,
        max: question.max,
        blank: first > 0 ? number(row[0] as bigint) : null,
        answers: question.answers.map((answer, position) => ({ answer, count: number(row[first + position] as bigint) })),
      };
    }),
  };
}

/** The report on a record called `file`. */
export function recordObject(file: string, report: RecordReport): object {
  const [people, area] = report.archives;
  const { election } = people;
  const { edition, participation, areaBounds } = report;
  const figures = edition === 'public' && areaBounds && participation ? writePublicFigures(areaBounds, participation.entitled) : undefined;
  const annulled = listAnnulled(report.rulings);
  const rulings = report.rulings.map(({ remedy, by, reason, time, supersededDigest }) => ({ remedy, by, reason, time, supersedes: supersededDigest }));
  return {
    format: 'yepiao/verify-record/v1',
    file,
    verdict: isRecordValid(report) ? 'valid' : 'invalid',
    edition,
    stage: report.stage,
    election: election ? { name: election.parameters.name, uuid: election.parameters.uuid, fingerprint: election.phi } : null,
    log: {
      ...report.log,
      cosigned: report.cosigned,
      voids: report.voids,
      cancelled: report.cancelled ?? null,
      ...(report.losses.length > 0 && { losses: report.losses }),
      ...(report.lostVotes && { lost_votes: { receipts: report.lostVotes.receipts, uncounted: showInEdition(edition, writeWeight(report.lostVotes.uncounted)) } }),
      ...(report.envelopes && { envelopes: { ...report.envelopes, box: undefined } }),
    },
    participation: participation ? (edition === 'full' ? writeParticipation : writePublicParticipation)(participation) : null,
    items: report.items ? report.items.map((item) => writeItem(item, figures)) : null,
    ...(annulled.length > 0 && { annulled }),
    ...(rulings.length > 0 && { rulings }),
    disclosure: report.disclosure ? writeDisclosure(report.disclosure) : null,
    warnings: warningsOf(report),
    notes: notesOf(report),
    remarks: remarksObject(report),
    statement: report.statement ?? null,
    checks: report.checks.map(({ check, status, examined, failures, findings }) => ({
      check,
      status,
      examined,
      failures,
      findings: findings.map((finding) => ({ file: finding.file, message: finding.said.en })),
    })),
    archives: { people: archiveChecks(people.checks), area: area ? archiveChecks(area.checks) : null },
    files: Object.fromEntries([...report.digests].sort(([a], [b]) => (a < b ? -1 : 1))),
    against: null,
    checkpoint: null,
    receipt: null,
  };
}

/** What has to be said beside a result. */
function remarksObject({ remarks, opening, edition }: RecordReport): object {
  const { rules, parking, window: voting, uncosigned, levels, second } = remarks;
  return {
    rules: rules ?? null,
    parking: parking ? writeRollTotals(parking) : null,
    window: voting
      ? { from: voting.from, until: voting.until, min_days: voting.min, max_days: voting.max, kept: voting.isKept }
      : null,
    uncosigned,
    made_by: opening?.credentials.madeBy ?? null,
    levels: Object.fromEntries([...levels].map(([level, weight]) => [level, showInEdition(edition, writeWeight(weight))])),
    second: second ? { silent: writeWeight(second.silent), items: second.items } : null,
  };
}

function listLeaders(item: ItemResult): readonly number[] {
  if (item.type === 'committee') return item.readings.byRule.elected;

  const winner = item.type === 'choice' ? item.readings.byRule.winner : undefined;
  return winner === undefined ? [] : [winner];
}

function writeItem(item: ItemResult, figures: FigureWriter | undefined): object {
  const leaders = listLeaders(item).map((position) => ({ position, name: item.options[position]?.name ?? '' }));
  const isAnnulled = item.isAnnulled === true;
  return {
    ...itemInForce(itemJson(item, figures) as unknown as SignedItem, isAnnulled),
    ...standingOf(item.readings.byRule.verdict, leaders, isAnnulled),
    area_check: item.areaCheck ?? 'verified',
  };
}
