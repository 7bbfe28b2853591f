/**
 * Running all checks over a record.
 *
 * Every check runs, whatever the others found; one whose material is missing is impossible, and the record not valid. The long files
 * are read piece by piece: the log, both archives side by side (their ballots are checked once for both), and beside them the logged
 * ballots, from which both archives are written again and compared.
 *
 * A public record goes through the same checks, with an area of 1 for every voter.
 *
 * The checks stand in `setup.ts`, `votes.ts`, `rebuild.ts` and `count.ts`, in the order of the files of these names in
 * crates/election/src/record/audit, so that the two programs can be read side by side.
 */
import { auditAlone, auditPair, type Audited, type Beginning, type OnProgress } from '../archive/audit.ts';
import { STAGES, type Stage } from '../archive/report.ts';
import type { Checker } from '../checker.ts';
import { NO_FACTS } from '../disclosure/facts.ts';
import { hasSignedBallots } from '../disclosure/returned.ts';
import { encodeTally } from '../election/tally.ts';
import { attempt } from '../faults.ts';
import type { Edition } from '../head-counts.ts';
import { EMPTY, type Source } from '../input.ts';
import type { DigestText } from '../json.ts';
import { toAreaBounds } from '../outcome/area-bounds.ts';
import { Trays, type RecordFinding } from '../report.ts';
import { said, shown, type Said } from '../said.ts';
import type { Container } from '../zip/container.ts';
import type { EntryStream } from '../zip/entry.ts';
import { RECORD_ORDER, type RecordCheck } from './checks.ts';
import { checkClosing, checkOutcome, checkStrong, expectedStatement } from './count.ts';
import { discloseRecord, findProvenFacts } from './disclosure.ts';
import { checkDocumentsAreNamed, ExactDocuments, findEdition, loadRulings } from './editions.ts';
import { ALWAYS, APPROVALS, AREA, CAST, CERTIFICATE, CLOSING, DOCUMENTS, exactStrongOwner, isLong, LOG, MANIFEST, PAPER, PEOPLE, RULINGS, strongOwner, SUPPLEMENT } from './files.ts';
import { counting, isStateAtLeast, type History } from './log.ts';
import { readManifest } from './manifest.ts';
import type { Loss } from './losses.ts';
import { findLostEntries } from './lost-entries.ts';
import { checkLostReceipts, type LostVotes } from './lost.ts';
import type { Opening } from './opening.ts';
import type { Package } from './package.ts';
import type { PublicTurnout } from './public/turnout.ts';
import { openContainer, type NotARecord } from './reader.ts';
import { Rebuild } from './rebuild.ts';
import { labelExtent } from './agenda.ts';
import { NO_REMARKS, remarksOf } from './remarks.ts';
import { isStageAtLeast, type RecordReport, type RecordStage } from './report.ts';
import type { MaskedRoll } from './roll.ts';
import type { Rules } from './rules.ts';
import type { Ruling } from './rulings.ts';
import { checkOpening, readSetup } from './setup.ts';
import { checkEnvelopes } from './envelopes.ts';
import { checkStrikes } from './strikes.ts';
import { checkEffects, checkSupplement } from './supplement.ts';
import { checkAnnex, checkCheckpoint, checkListed, checkPair, checkPaper, readLog } from './votes.ts';

/** Audits a record, or says why the file is none. `progress` is told how many bytes were read, of about `recordSize`. */
export async function auditRecord(source: Source, checker: Checker, progress: OnProgress = () => {}): Promise<RecordReport | NotARecord> {
  const container = openContainer(source);
  if (typeof container === 'string') return container;
  const work = new Work(container);
  work.load();
  findEdition(work);
  const setup = readSetup(work);
  loadRulings(work, setup);
  const history = readLog(work, setup);
  progress({ bytes: work.read, ballots: 0 });

  const before = work.read;
  const [people, area] = [container.stream(PEOPLE), container.stream(AREA)];
  const rebuild = new Rebuild(work, history);
  // The logged ballots keep pace with the archives, so that they are read while the checkers are busy.
  const pace = container.size(CAST) / (container.size(PEOPLE) + container.size(AREA) || 1);
  const onProgress: OnProgress = ({ bytes, ballots }) => progress({ bytes: before + Math.round(bytes * (1 + pace)), ballots });
  const meanwhile = (first: Beginning, second: Beginning, bytes: number): void => rebuild.advance(first, second, bytes * pace);
  const sides = await (work.edition === 'full'
    ? auditPair(people ?? EMPTY, area ?? EMPTY, checker, onProgress, meanwhile)
    : auditAlone(people ?? EMPTY, checker, onProgress, meanwhile));
  work.finish(PEOPLE, people);
  work.finish(AREA, area);

  checkOpening(work, setup, sides);
  checkPair(work, sides);
  if (history) checkListed(work, history, sides);
  rebuild.finish(sides);
  const lostVotes = checkLostReceipts(work, setup, history, sides);
  const report = close(work, setup, history, sides, lostVotes);
  return { ...report, disclosure: discloseRecord(report) };
}

/** Both archives. In a public record, the people's archive stands for both. */
export type Sides = readonly [people: Audited, area: Audited];

const rank = (stage: Stage): number => STAGES.indexOf(stage);
/** How far the further of both archives had come. */
const furthest = ([people, area]: Sides): number => Math.max(rank(people.report.stage), rank(area.report.stage));

/** What could be read of the files that stood before the voting. */
export interface Setup {
  readonly opening: Opening | undefined;
  readonly rules: Rules | undefined;
  readonly package: Package | undefined;
  readonly roll: MaskedRoll | undefined;
}

/** An audit at work: the files of the record, as far as they were read, and every fault found so far. */
export class Work {
  readonly container: Container;
  readonly trays = new Trays<RecordCheck, RecordFinding>();
  /** Of every file read to its end. */
  readonly digests = new Map<string, DigestText>();
  /** The files that are read as a whole. */
  readonly files = new Map<string, Uint8Array>();
  /** What the log says that it lost. */
  readonly losses: Loss[] = [];
  readonly lostReceipts: { readonly index: number; readonly credential: string }[] = [];
  /** Whether the record has version 4. */
  hasEditions = false;
  edition: Edition = 'full';
  /** The digests of the files that a public record leaves out. */
  withheld: ReadonlyMap<string, DigestText> = new Map();
  documents = new ExactDocuments();
  /** The indices of the log's `facts` entries. */
  readonly factsEntries: number[] = [];
  /** The rulings, with their exact documents if the record has them. */
  rulings: readonly Ruling[] = [];
  /** The rulings as `rulings.jsonl` has them. */
  writtenRulings: readonly Ruling[] = [];
  /** The current certificate with its areas. */
  exactCertificate: Uint8Array | undefined;
  /** The checked `turnout.json` of version 4. */
  turnout: PublicTurnout | undefined;
  /** Bytes read so far. */
  read = 0;

  constructor(container: Container) {
    this.container = container;
  }

  fail(check: RecordCheck, file: string, what: Said): void {
    this.trays.fail(check, { file, said: what });
  }

  /** Fails for a file that must be there. */
  missing(check: RecordCheck, file: string): void {
    this.fail(check, file, said('少了这个文件', 'missing'));
  }

  /** Checks the structure of the zip, and reads the files that are read as a whole. */
  load(): void {
    this.trays.examine('container', this.container.names.length);
    for (const fault of this.container.faults) this.fail('container', '', fault);
    for (const name of this.container.names.filter((own) => !isLong(own))) {
      const stream = this.container.stream(name);
      if (!stream) continue;
      this.files.set(name, stream.takeAll());
      this.finish(name, stream);
    }
  }

  /** Reads a file to its end, and notes its digest and what is wrong with it in the container. */
  finish(name: string, stream: EntryStream | undefined): void {
    if (!stream) return;
    this.read += this.container.size(name);
    const { digest: own, fault } = stream.finish();
    this.digests.set(name, own);
    if (fault) this.fail('container', name, fault);
  }

  /** Parses a file with a function that throws; what is wrong with the file is a fault of `check`. */
  parse<T>(check: RecordCheck, name: string, parse: (bytes: Uint8Array) => T): T | undefined {
    return this.take<T>(check, name, (bytes) => attempt(() => parse(bytes)));
  }

  /** As {@link parse}, with a function that returns the fault. */
  take<T>(check: RecordCheck, name: string, read: (bytes: Uint8Array) => { readonly value: T } | { readonly fault: Said }): T | undefined {
    const bytes = this.files.get(name);
    const found = bytes && read(bytes);
    if (!found) return undefined;
    if ('value' in found) return found.value;
    this.fail(check, name, found.fault);
    return undefined;
  }
}

/** The manifest against what is there. */
function checkManifest(work: Work): void {
  const manifest = work.take('manifest', MANIFEST, readManifest);
  if (!manifest) return;
  work.trays.examine('manifest', manifest.size);
  for (const [name, own] of manifest) {
    if (work.withheld.has(name)) continue;
    if (!work.container.lists(name) || name === MANIFEST) {
      const file = shown(name);
      work.fail('manifest', MANIFEST, said(`清单上的 ${file} 不在`, `lists ${file}, which is missing`));
    } else if (work.digests.get(name) !== own) {
      work.fail(
        'manifest',
        name,
        said('内容与清单上的文件校验码不符', 'the contents do not match the SHA-256 in the manifest'),
      );
    }
  }
  for (const name of work.container.names) {
    if (name === MANIFEST || manifest.has(name)) continue;
    work.fail('manifest', name, said('清单上没有这个文件', 'not listed in the manifest'));
  }
}

/** How far the poll had come. */
function stageOf(work: Work, history: History | undefined, sides: Sides): RecordStage {
  if (history?.cancelled) return 'cancelled';
  // What the log says was counted cannot become uncounted by leaving files away.
  if (history?.states.some((state) => isStateAtLeast(state, 'counted'))) return 'counted';
  if (furthest(sides) === rank('result') || work.container.lists(CERTIFICATE) || work.container.lists(RULINGS)) return 'counted';
  const strong = [...work.files.keys()].some((name) => strongOwner(name) !== undefined);
  if (furthest(sides) === rank('decrypting') || strong) return 'decrypting';
  return work.container.lists(CLOSING) ? 'signed' : 'closed';
}

/** The files of the stage. `isCounted`: the log has the sheet of the paper ballots, or must have it. */
function checkFiles(work: Work, stage: RecordStage, isCounted: boolean): void {
  work.trays.examine('files', work.container.names.length);
  const check = (name: string, due: boolean): void => {
    const there = work.container.lists(name) || work.withheld.has(name);
    if (!there && due) work.missing('files', name);
    if (there && !due) work.fail('files', name, said('这个阶段不该有这个文件', 'must not be present at this stage'));
  };
  for (const name of ALWAYS) check(name, isCounted || name !== PAPER);
  if (stage !== 'counted') check(RULINGS, false);
  check(CLOSING, isStageAtLeast(stage, 'signed'));
  check(CERTIFICATE, isStageAtLeast(stage, 'counted'));
  check(SUPPLEMENT, work.hasEditions && stage === 'counted');
  check(APPROVALS, work.hasEditions);
  check(DOCUMENTS, work.hasEditions && (isCounted || work.factsEntries.length > 0));
  for (const name of work.container.names) if (!work.hasEditions && exactStrongOwner(name) !== undefined) check(name, false);
}

/** A poll that was cancelled has no result, and nobody signs anything for one. */
function checkCancelled(work: Work, history: History | undefined, sides: Sides): void {
  const { index } = history?.cancelled ?? {};
  if (index === undefined || (furthest(sides) <= rank('tallied') && !work.container.lists(CLOSING))) return;
  work.fail(
    'log',
    LOG,
    said(
      `公开记录第 ${index} 条：表决已取消，却还有签字或结果`,
      `entry ${index}: the poll was cancelled, but there is a result or a signature for one`,
    ),
  );
}

/** The checks that need everything, and the report. */
function close(work: Work, setup: Setup, history: History | undefined, sides: Sides, lostVotes: LostVotes | undefined): RecordReport {
  const [people, area] = sides;
  const stage = stageOf(work, history, sides);
  // A poll that was cancelled before its count has no sheet of the paper ballots.
  const isCounted = !history?.cancelled || history.sheet !== undefined;
  checkFiles(work, stage, isCounted);
  checkManifest(work);
  checkCancelled(work, history, sides);
  const supplement = checkSupplement(work, setup, history?.facts);
  const latest = supplement?.facts ?? history?.facts;
  // Before version 4, the latest facts could declare a tally sheet to be misdated.
  const declared = history && { ...history, facts: work.hasEditions ? undefined : latest };
  const sheet = checkPaper(work, setup, declared, sides);
  const { lines, participation } = checkAnnex(work, setup, history, sides);
  const statement = expectedStatement(work, history, sides);
  const signed = checkClosing(work, statement, sides);
  checkStrong(work, sides);
  const strikes = checkStrikes(work, setup, history);
  const envelopes = checkEnvelopes(work, setup, history);
  const count = checkOutcome(work, setup, declared, sides, sheet, participation, strikes);
  const { opening, rules, roll } = setup;
  if (supplement && count && participation && rules) {
    checkEffects(work, supplement, { items: count.items, participation, ranking: rules.ranking, rulings: work.rulings });
  }
  checkDocumentsAreNamed(work);
  const cosigned = checkCheckpoint(work, setup, history);
  const isFull = work.edition === 'full';
  const items = isFull ? count?.items : count?.publicItems;
  const isSecret = setup.package?.ballot ? setup.package.ballot === 'secret' : !hasSignedBallots(history?.facts);
  const areas = area.facts.credentials;
  // Without rules there is nothing to say it by.
  const remarks =
    history && rules
      ? remarksOf({ areas, history, opening, roll: roll?.totals, cosigned, lines, rules, participation, items: isFull ? items : undefined })
      : NO_REMARKS;

  // Rulings cannot carry addenda, so only a supplement replaces those in the log.
  const addenda = [...(latest?.addenda ?? []), ...findLostEntries(work, setup, history)];

  const reached = (check: RecordCheck): boolean =>
    check === 'paper' ? isCounted : isStageAtLeast(stage, NEEDED[check] ?? 'closed');
  return {
    checks: work.trays.close(RECORD_ORDER, reached),
    hasEditions: work.hasEditions,
    edition: work.edition,
    hidesAreas: work.hasEditions && isSecret,
    archives: isFull ? [people.report, area.report] : [people.report],
    stage,
    opening,
    extent: labelExtent(setup.package?.extent ?? []),
    follows: setup.package?.follows,
    log: {
      leaves: history?.leafHashes.length ?? 0,
      ballots: history?.ballots.length ?? 0,
      counting: history ? counting(history).length : 0,
      papers: history?.papers.length ?? 0,
    },
    voids: history?.voids ?? [],
    cancelled: history?.cancelled,
    participation: isFull ? participation : work.turnout?.participation,
    items,
    publicItems: count?.publicItems,
    areaBounds: work.turnout && toAreaBounds(work.turnout.areas),
    voterAreas: work.hasEditions && isFull ? new Map(areas.entries.map(({ point, weight }) => [point, weight])) : undefined,
    ranking: rules?.ranking,
    rulings: work.writtenRulings,
    ...(supplement && { supplement }),
    statedFacts: supplement?.facts ?? work.rulings[work.rulings.length - 1]?.facts ?? history?.facts,
    provenFacts: history ? { ...findProvenFacts(history, sides, lostVotes?.uncounted), addenda } : NO_FACTS,
    disclosure: undefined,
    remarks,
    statement,
    sums: {
      trustees: people.facts.setup.trustees,
      people: encodeTally(people.facts.tally),
      area: encodeTally(area.facts.tally),
      needsPeopleProof: work.hasEditions,
      closing: work.files.get(CLOSING),
    },
    signed,
    listed: new Set(work.container.listed),
    digests: work.digests,
    cosigned,
    leafHashes: history?.leafHashes ?? [],
    end: history?.end,
    ballots: history?.ballots ?? [],
    losses: work.losses,
    ...(lostVotes && { lostVotes }),
    envelopes,
    election: people.facts.election && people.facts.setup.election,
  };
}

/** The stage from which on a check has something to look at; the others always. */
const NEEDED: Partial<Readonly<Record<RecordCheck, RecordStage>>> = {
  closing: 'signed',
  strong: 'decrypting',
  outcome: 'counted',
  certificate: 'counted',
};
