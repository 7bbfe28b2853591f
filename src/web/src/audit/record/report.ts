/** What an audit of a record found, and what it says of it. */
import type { CiphertextText } from '../../crypto/elgamal.ts';
import type { PointText } from '../../crypto/group.ts';
import type { Digest } from '../../crypto/hash.ts';
import { isValid as isArchiveValid, type ArchiveReport } from '../archive/report.ts';
import type { Facts } from '../disclosure/facts.ts';
import type { Disclosure } from '../disclosure/weigh.ts';
import type { Rows } from '../election/tally.ts';
import type { Edition } from '../head-counts.ts';
import type { DigestText } from '../json.ts';
import type { AreaBounds } from '../outcome/area-bounds.ts';
import type { Ranking } from '../outcome/committee.ts';
import { isWrong, LOAD_AGAIN, type Ran, type RecordFinding } from '../report.ts';
import { said, type Said } from '../said.ts';
import type { Participation } from './annex.ts';
import type { RecordCheck } from './checks.ts';
import type { ItemResult } from './decide.ts';
import type { Cancellation, LogEnd, LoggedBallot, LoggedVoid } from './log.ts';
import type { EnvelopeCounts } from './envelopes.ts';
import type { Loss } from './losses.ts';
import type { LostVotes } from './lost.ts';
import type { Opening } from './opening.ts';
import type { Remarks } from './remarks.ts';
import type { Ruling } from './rulings.ts';
import type { Supplement } from './supplement.ts';

/** How far a poll had come when the record was made, in this order. */
export const RECORD_STAGES = ['closed', 'cancelled', 'signed', 'decrypting', 'counted'] as const;
export type RecordStage = (typeof RECORD_STAGES)[number];

export const isStageAtLeast = (stage: RecordStage, least: RecordStage): boolean =>
  RECORD_STAGES.indexOf(stage) >= RECORD_STAGES.indexOf(least);

export const RECORD_STAGE_WORDS: Readonly<Record<RecordStage, Said>> = {
  closed: said('投票已截止，等钥匙保管人签字', 'voting has ended; the trustees have not signed yet'),
  cancelled: said('已取消，不会有结果', 'cancelled: there will be no result'),
  signed: said('保管人已签字，还没有解密', 'the trustees have signed; nothing is decrypted yet'),
  decrypting: said('保管人正在解密，还没有结果', 'the trustees are decrypting; there is no result yet'),
  counted: said('已计票，有结果', 'counted'),
};

/** What trustees decrypt, recomputed, as plain data. */
export interface Sums {
  /** The trustees' JSON. */
  readonly trustees: Uint8Array;
  readonly people: Rows<CiphertextText>;
  readonly area: Rows<CiphertextText>;
  /** Whether the record has two editions, so that trustees also prove the people's tally alone. */
  readonly needsPeopleProof: boolean;
  /** `closing.json`, if the record has it. */
  readonly closing: Uint8Array | undefined;
}

export interface RecordReport {
  readonly checks: readonly Ran<RecordCheck, RecordFinding>[];
  /** Whether the record has version 4, which keeps exact areas apart. */
  readonly hasEditions: boolean;
  /** In a public record, every voter in a channel, an item, a fact or a remark has an area of 1, which must not be shown. */
  readonly edition: Edition;
  /** Whether the public gets only the public edition, because the ballots are secret. */
  readonly hidesAreas: boolean;
  /** What the checks of `people.bel` and, in a full record, `area.bel` found. */
  readonly archives: readonly [people: ArchiveReport, ...area: ArchiveReport[]];
  readonly stage: RecordStage;
  readonly opening: Opening | undefined;
  /** The parts of the estate that decided alone, by name; empty for all of it. */
  readonly extent: string;
  /** The uuid of the poll whose run-off this is. */
  readonly follows: string | undefined;
  /** Leaves of the log, and how many of them are ballots, ballots that count, and paper. */
  readonly log: { readonly leaves: number; readonly ballots: number; readonly counting: number; readonly papers: number };
  /** The decisions by which ballots were taken out, in the order of the log. */
  readonly voids: readonly LoggedVoid[];
  /** That the poll was cancelled, and why. */
  readonly cancelled: Cancellation | undefined;
  /** Who took part, recomputed. */
  readonly participation: Participation | undefined;
  /** What follows from the totals, recomputed. */
  readonly items: readonly ItemResult[] | undefined;
  /** The same as the public certificate has it, in either edition of version 4. */
  readonly publicItems: readonly ItemResult[] | undefined;
  /** The ranges that follow from the participants' areas, in either edition of version 4. */
  readonly areaBounds: AreaBounds | undefined;
  /** The area of each credential, in a full record of version 4. Its owner cannot look it up anywhere else. */
  readonly voterAreas: ReadonlyMap<PointText, bigint> | undefined;
  readonly ranking: Ranking | undefined;
  /** The rulings that corrected the result, as `rulings.jsonl` has them. `items` is the result after them. */
  readonly rulings: readonly Ruling[];
  readonly supplement?: Supplement;
  /** The last facts that the log, a ruling or the supplement states. Older records state none. */
  readonly statedFacts: Facts | undefined;
  /** The facts that hold whatever the service states. */
  readonly provenFacts: Facts;
  /** Undefined unless the record is valid and has a result. */
  readonly disclosure: Disclosure | undefined;
  /** What has to be said beside the result although nothing is wrong. */
  readonly remarks: Remarks;
  /** What the trustees must sign, recomputed. */
  readonly statement: string | undefined;
  /** The sums that the statement names. */
  readonly sums: Sums;
  /** What they signed, as it stands there. */
  readonly signed: string | undefined;
  /** Names of all files, readable or not. */
  readonly listed: ReadonlySet<string>;
  /** SHA-256 of every file. */
  readonly digests: ReadonlyMap<string, DigestText>;
  /** Names of the cosigners that signed the head of the log. */
  readonly cosigned: readonly string[];
  /** The hashes of the log's leaves, for receipts and heads kept elsewhere. */
  readonly leafHashes: readonly Digest[];
  /** Where the log ends, for entries that came later. */
  readonly end: LogEnd | undefined;
  /** Every ballot of the log with what became of it, by ascending leaf, for receipts. */
  readonly ballots: readonly LoggedBallot[];
  /** What the log says that it lost when the service was restored from a backup. */
  readonly losses: readonly Loss[];
  /** The lost ballots whose receipts were handed in. */
  readonly lostVotes?: LostVotes;
  readonly envelopes: EnvelopeCounts | undefined;
  /** The election's exact bytes, to check a sealed ballot against; none if they cannot be found. */
  readonly election: Uint8Array | undefined;
}

/** Whether nothing that was checked is wrong, in the record and in both archives. */
export const isRecordValid = ({ checks, archives }: RecordReport): boolean =>
  archives.every(isArchiveValid) && !checks.some(isWrong);

/**
 * Whether the zip contradicts its own headers or checksums. One flipped bit in a download does that, and most other checks then fail, too,
 * and blame somebody who did nothing.
 */
export const isDamaged = (checks: RecordReport['checks']): boolean => checks.some((ran) => ran.check === 'container' && isWrong(ran));

/** Returns the headline for a valid record whose result should not get a green tick. */
export function findReservation({ disclosure, rulings }: Pick<RecordReport, 'disclosure' | 'rulings'>): Said | undefined {
  if (!disclosure) return undefined;
  const { facts, items, lines } = disclosure;

  if (facts.corrections > rulings.length) {
    return said('档案检查通过，但不是最新的结果', 'The record is valid, but its result is out of date');
  }
  if (items.some(({ isAnnulled }) => isAnnulled)) {
    return said('档案检查通过，但有结果已被撤销', 'The record is valid, but a result was annulled');
  }
  if (facts.miscount || items.some(({ isContested }) => isContested)) {
    return said('档案检查通过，但结果有疑问', 'The record is valid, but its result is in doubt');
  }
  if (lines.some(({ level }) => level === 'warning')) {
    return said('档案检查通过，但有情况需要注意', 'The record is valid, but its result has a warning');
  }
  return undefined;
}

/** Lists the numbers of the items in force, from 1, whose outcome only the full record proves. */
export const listAttested = ({ items = [] }: Pick<RecordReport, 'items'>): number[] =>
  items.flatMap(({ areaCheck, isAnnulled }, index) => (areaCheck === 'attested' && !isAnnulled ? [index + 1] : []));

/** The sentence a court clerk reads. */
export function recordConclusion(report: RecordReport): Said {
  const all = [report.checks, ...report.archives.map(({ checks }) => checks)];
  const bad = all.reduce((sum, checks) => sum + checks.filter(isWrong).length, 0);
  if (isDamaged(report.checks)) {
    return said(
      '这份文件可能在下载或保存时损坏了：请重新下载，再查一次。如果还是这样，就是有人改过这份档案：里面的数字不能采信，请留着它，提出异议。',
      'This file may be damaged. Download it again and retry. If it still fails, someone has altered the record: do not rely on its numbers, keep the file and raise an objection.',
    );
  }
  if (!isRecordValid(report)) {
    // These files gain fields from version to version, and an honest record must not be objected to for that.
    const mayBeNewer = report.checks.some((ran) => ['manifest', 'rules', 'package'].includes(ran.check) && isWrong(ran));
    return said(
      `这份档案有问题：${bad} 项检查没有通过，里面的数字不能采信。${mayBeNewer ? '也可能是本程序太旧，请换最新版。' : ''}${LOAD_AGAIN.zh}`,
      `This record is not valid: ${bad} ${bad === 1 ? 'check' : 'checks'} failed. Do not rely on its numbers. ${mayBeNewer ? 'This verifier may also be too old, so try the latest version. ' : ''}${LOAD_AGAIN.en}`,
    );
  }
  const reservation = findReservation(report);
  if (reservation) return said(`${reservation.zh}。`, `${reservation.en}.`);
  switch (report.stage) {
    case 'counted':
      if (listAttested(report).length > 0) {
        return said(
          '各项检查都通过：人数与档案里的网上选票、纸质选票一致。面积是否过半及按面积的排名，须用完整档案核对。',
          'This record is valid: the head counts match its online and paper ballots. Checking the area majority and ranking needs the full record.',
        );
      }
      return said(
        '各项检查都通过：按档案里的网上选票、纸质选票和法律重新计算，得到的就是这个结果。',
        'This record is valid: the result matches its online and paper ballots under the legal counting rules.',
      );
    case 'cancelled':
      return said(
        '各项检查都通过；表决已取消，没有结果。',
        'This record is valid; the poll was cancelled and has no result.',
      );
    case 'closed':
    case 'signed':
    case 'decrypting':
      return said(
        '到此为止的各项检查都通过；投票已经截止，还没有结果。',
        'This record is valid so far; voting has ended and there is no result yet.',
      );
  }
}
