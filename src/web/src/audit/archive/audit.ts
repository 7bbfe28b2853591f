/**
 * The audit of an archive: everything that it can show, check by check.
 *
 * A failed check does not stop the others. The archive is read once, from front to back; ballots are checked in chunks, by whoever
 * the checker hands them to.
 */
import type { Ciphertext } from '../../crypto/elgamal.ts';
import { Election } from '../../crypto/election.ts';
import type { PointText } from '../../crypto/group.ts';
import { BallotBox } from '../election/ballot-box.ts';
import { CredentialList, readCredentials } from '../election/credentials.ts';
import { logarithms } from '../election/dlog.ts';
import {
  checkResult,
  checkShare,
  checkSurplus,
  combine,
  decodeTally,
  encodeTally,
  fits,
  readResult,
  readShare,
  readTally,
  type Rows,
  type Share,
} from '../election/tally.ts';
import { Trustees } from '../election/trustees.ts';
import type { Checked, Checker, KnownElection } from '../checker.ts';
import { attempt } from '../faults.ts';
import type { Input } from '../input.ts';
import type { DigestText } from '../json.ts';
import { Trays, type ArchiveFinding } from '../report.ts';
import { at, nth, said, type Said } from '../said.ts';
import type { Point } from '../../crypto/group.ts';
import { ARCHIVE_ORDER, type ArchiveCheck } from './checks.ts';
import { rankOf, type EventKind, type Sized } from './events.ts';
import type { Payload } from './group.ts';
import { ArchiveReader, type Entry } from './reader.ts';
import { isAtLeast, type ArchiveReport, type Stage, type Totals } from './report.ts';

/** How far an audit has come. */
export interface Progress {
  /** Bytes read. */
  readonly bytes: number;
  /** Ballots checked. */
  readonly ballots: number;
}
export type OnProgress = (progress: Progress) => void;

/** What an archive holds, for whoever compares it with more than itself. Only worth something together with a report without faults. */
export interface Facts {
  /** The Setup event's payloads, bytes as they stand there; empty where they could not be found. */
  readonly setup: { readonly election: Uint8Array; readonly trustees: Uint8Array; readonly credentials: Uint8Array };
  readonly election: Election | undefined;
  readonly trustees: Trustees;
  readonly credentials: CredentialList;
  /** The ballots' digests, in their order. */
  readonly ballots: readonly DigestText[];
  /** Who cast them, as far as they hold and the credential is listed. */
  readonly voted: readonly PointText[];
  /** SHA-256 of the event EncryptedTally. */
  readonly tallyEvent: DigestText | undefined;
  /** The encrypted tally as it must be. */
  readonly tally: Rows<Ciphertext>;
  /** Each trustee's share, as far as its proofs hold. */
  readonly shares: ReadonlyMap<number, Share>;
}

/** What an archive's Setup event gives. Nothing that follows changes it. */
export type Beginning = Pick<Facts, 'setup' | 'election'>;

export interface Audited {
  readonly report: ArchiveReport;
  readonly facts: Facts;
}

/** Ballots that are checked together. */
const CHUNK = 128;
/** A chunk ends when it holds this many bytes, however few ballots they are. */
const CHUNK_BYTES = 8 << 20;

/** Audits an archive from its first byte to its last. */
export async function auditArchive(input: Input, checker: Checker, progress: OnProgress = () => {}): Promise<ArchiveReport> {
  const [reader, audit] = [new ArchiveReader(input), new Audit(checker)];
  await readAll([[reader, audit]], progress);
  return audit.close(reader, true).report;
}

/**
 * Audits two archives that should hold the same ballots, people's first. What stands at about the same place of both, byte for byte,
 * is checked once; each archive still has its own report. `progress` tells of both together.
 *
 * `meanwhile` is for the caller's own work: once both elections are known, it is called each time that the checker has been given
 * ballots, with the bytes read up to them.
 */
export async function auditPair(
  people: Input,
  area: Input,
  checker: Checker,
  progress: OnProgress,
  meanwhile?: (people: Beginning, area: Beginning, bytes: number) => void,
): Promise<[Audited, Audited]> {
  const readers = [new ArchiveReader(people), new ArchiveReader(area)] as const;
  const shared = rememberPoints(checker);
  const audits = [new Audit(shared), new Audit(shared)] as const;
  await readAll([[readers[0], audits[0]], [readers[1], audits[1]]], progress, (bytes) =>
    meanwhile?.(audits[0].beginning, audits[1].beginning, bytes),
  );
  return [audits[0].close(readers[0], false), audits[1].close(readers[1], false)];
}

/** Like {@link auditPair}, for a public record, which has only the people's archive. It stands for both. */
export async function auditAlone(
  people: Input,
  checker: Checker,
  progress: OnProgress,
  meanwhile: (people: Beginning, area: Beginning, bytes: number) => void,
): Promise<[Audited, Audited]> {
  const [reader, audit] = [new ArchiveReader(people), new Audit(checker)];
  await readAll([[reader, audit]], progress, (bytes) => meanwhile(audit.beginning, audit.beginning, bytes));
  const audited = audit.close(reader, false);
  return [audited, audited];
}

/** A checker that is not asked again about points which it found good: both archives list the same credentials. */
function rememberPoints(checker: Checker): Checker {
  const good = new Set<PointText>();
  return {
    ballots: (election, ballots) => checker.ballots(election, ballots),
    async points(texts) {
      if (texts.every((text) => good.has(text))) return texts.map(() => undefined);
      const faults = await checker.points(texts);
      if (!faults.some(Boolean)) texts.forEach((text) => good.add(text));
      return faults;
    },
  };
}

type Side = readonly [ArchiveReader, Audit];

/** Takes every entry in its order. While the checker has one chunk, the chunk before it is counted and the next one read. */
async function readAll(sides: readonly [Side, ...Side[]], progress: OnProgress, meanwhile?: (bytes: number) => void): Promise<void> {
  const [[, first]] = sides;
  const pending: (() => Promise<void>)[] = [];
  for (let isOver = false; !isOver; ) {
    const chunks = sides.map(([reader, audit]) => ({ audit, entries: readChunk(reader) }));
    const bytes = sides.reduce((sum, [reader]) => sum + reader.bytesRead, 0);
    isOver = chunks.every(({ entries }) => entries.length === 0);
    const looking = lookAll(chunks);
    pending.push(async () => {
      for (const { audit, entries, checked } of await looking) await audit.takeAll(entries, checked);
      progress({ bytes, ballots: first.ballots });
    });
    // Ballots cannot be checked ahead of their Setup; once it is taken, it never changes.
    const ahead = !isOver && sides.every(([, audit]) => audit.phi !== undefined) ? 1 : 0;
    if (ahead > 0) meanwhile?.(bytes);
    while (pending.length > ahead) await pending.shift()?.();
  }
}

interface Chunk {
  readonly audit: Audit;
  readonly entries: readonly Entry[];
}
type CheckedChunk = Chunk & { readonly checked: readonly (Checked | undefined)[] };

/** Checks the ballots in a chunk of each archive; those that the first one has too, only once. */
async function lookAll(chunks: readonly Chunk[]): Promise<CheckedChunk[]> {
  const looked: CheckedChunk[] = [];
  for (const { audit, entries } of chunks) {
    const [first] = looked;
    // A check says the same only of the same election.
    const known = first && first.audit.phi === audit.phi ? knownOf(first.entries, first.checked) : new Map<DigestText, Checked>();
    looked.push({ audit, entries, checked: await audit.look(entries, known) });
  }
  return looked;
}

/** What is known of ballots by the digest of their bytes. Without faults the digest is that of the very bytes which were checked. */
function knownOf(entries: readonly Entry[], checked: readonly (Checked | undefined)[]): Map<DigestText, Checked> {
  const known = new Map<DigestText, Checked>();
  entries.forEach(({ faults, content }, index) => {
    const [digest, verdict] = [content?.event.payload, checked[index]];
    if (faults.length === 0 && digest !== undefined && verdict) known.set(digest, verdict);
  });
  return known;
}

/** The next entries: a chunk of ballots, or everything up to and with a Setup, which ballots cannot be checked without. */
function readChunk(reader: ArchiveReader): Entry[] {
  const entries: Entry[] = [];
  let bytes = 0;
  for (let entry = reader.next(); entry; entry = reader.next()) {
    entries.push(entry);
    bytes += payloadBytes(entry.content?.payload);
    if (entry.content?.event.type === 'Setup' || entries.length >= CHUNK || bytes >= CHUNK_BYTES) break;
  }
  return entries;
}

function payloadBytes(payload: Payload | undefined): number {
  if (!payload || payload.type === 'EndBallots') return 0;
  const parts = payload.type === 'Setup' ? [payload.election, payload.trustees, payload.credentials] : [payload.bytes];
  return parts.reduce((sum, part) => sum + (part?.length ?? 0), 0);
}

/** What the Setup event gives; each part is there if it could be read. */
interface Setup {
  readonly known: KnownElection | undefined;
  readonly trustees: Trustees;
  readonly credentials: CredentialList;
  readonly ballots: BallotBox | undefined;
}

const EMPTY = new Uint8Array();

class Audit {
  private readonly checker: Checker;
  private readonly trays = new Trays<ArchiveCheck, ArchiveFinding>();
  private setup: Setup | undefined;
  private setupBytes: Facts['setup'] = { election: EMPTY, trustees: EMPTY, credentials: EMPTY };
  private last: EventKind | undefined;
  ballots = 0;
  /** Height of a ballot's event by the digest of its bytes. */
  private readonly seen = new Map<DigestText, number>();
  private readonly voted: PointText[] = [];
  /** An encrypted tally was published. */
  private tallied = false;
  private tallyEvent: DigestText | undefined;
  /** The encrypted tally as it must be. */
  private tally: Rows<Ciphertext> = [];
  /** The encrypted tally as published, where it could be read and fits the questions; else as it must be. */
  private published: Rows<Ciphertext> | undefined;
  private readonly factors = new Map<number, Rows<Point>>();
  private readonly shares = new Map<number, Share>();
  /** Numbers of trustees that published anything. */
  private readonly sharers = new Set<number>();
  private result: Rows<bigint> | undefined;
  /** Place of the last event, for findings about the whole. */
  private place: { readonly offset: number; readonly height: number | undefined } = { offset: 0, height: undefined };

  constructor(checker: Checker) {
    this.checker = checker;
  }

  /** φ, once there is an election. */
  get phi(): string | undefined {
    return this.setup?.known?.election.phi;
  }

  get beginning(): Beginning {
    return { setup: this.setupBytes, election: this.setup?.known?.election };
  }

  /** Checks each ballot of a chunk by itself, except those already known. */
  async look(chunk: readonly Entry[], known: ReadonlyMap<DigestText, Checked>): Promise<(Checked | undefined)[]> {
    const election = this.setup?.known;
    const looked: (Checked | undefined)[] = chunk.map(() => undefined);
    if (!election) return looked;
    const open: { readonly index: number; readonly bytes: Uint8Array }[] = [];
    chunk.forEach(({ content, faults }, index) => {
      if (content?.payload.type !== 'Ballot' || !content.payload.bytes) return;
      // A payload that only its name says to be this one is a fault of the digests: what it holds is not known.
      const digest = faults.length === 0 ? content.event.payload : undefined;
      looked[index] = digest === undefined ? undefined : known.get(digest);
      if (!looked[index]) open.push({ index, bytes: content.payload.bytes });
    });
    const checked = await this.checker.ballots(election, open.map(({ bytes }) => bytes));
    open.forEach(({ index }, position) => (looked[index] = checked[position]));
    return looked;
  }

  async takeAll(entries: readonly Entry[], checked: readonly (Checked | undefined)[]): Promise<void> {
    for (const [index, entry] of entries.entries()) await this.take(entry, checked[index]);
  }

  private async take({ offset, content, faults }: Entry, checked: Checked | undefined): Promise<void> {
    for (const fault of faults) this.trays.fail(fault.check, { offset, height: content?.event.height, said: fault.said });
    if (!content) return;
    const { event, payload, digest } = content;
    for (const check of ['bytes', 'digests', 'chain', 'grammar'] as const) this.trays.examine(check, 1);
    this.place = { offset, height: event.height };
    // Out of order counts as a fault of the grammar, reported by the reader; what is counted then is what came in order.
    const inOrder = rankOf(this.last) <= rankOf(event.type);
    switch (payload.type) {
      case 'Setup':
        if (!this.setup) await this.takeSetup(payload.election, payload.trustees, payload.credentials);
        break;
      case 'Ballot':
        this.ballots += 1;
        if (checked) this.takeBallot(event.payload, event.height, checked, inOrder);
        break;
      case 'EndBallots':
        break;
      case 'EncryptedTally':
        this.tallyEvent ??= digest;
        this.takeTally(payload.bytes, payload.sized);
        break;
      case 'PartialDecryption':
        this.takeShare(payload.bytes, payload.owner);
        break;
      case 'Result':
        this.takeResult(payload.bytes);
    }
    if (rankOf(event.type) > rankOf(this.last)) this.last = event.type;
  }

  /** Adds a finding at the event in hand. */
  private fail(check: ArchiveCheck, what: Said): void {
    this.trays.fail(check, { ...this.place, said: what });
  }

  private async takeSetup(
    electionBytes: Uint8Array | undefined,
    trusteesBytes: Uint8Array | undefined,
    credentialsBytes: Uint8Array | undefined,
  ): Promise<void> {
    this.setupBytes = {
      election: electionBytes ?? EMPTY,
      trustees: trusteesBytes ?? EMPTY,
      credentials: credentialsBytes ?? EMPTY,
    };
    let known: KnownElection | undefined;
    if (electionBytes) {
      this.trays.examine('election', 1);
      const { value: election, fault } = attempt(() => Election.parse(electionBytes));
      if (fault) this.fail('election', at('选举设定', 'election', fault));
      else known = { election, bytes: electionBytes };
    }
    let trustees = new Trustees();
    if (trusteesBytes) {
      const read = Trustees.read(trusteesBytes);
      trustees = read.trustees;
      this.trays.examine('trustees', trustees.owners.length);
      for (const { zh, en } of read.faults) this.fail('trustees', said(zh, `trustees: ${en}`));
    }
    let credentials = new CredentialList();
    if (credentialsBytes) {
      const { list, faults } = await readCredentials(credentialsBytes, this.checker);
      credentials = list;
      this.trays.examine('credentials', list.entries.length);
      for (const fault of faults) this.fail('credentials', at('投票资格码名单', 'credentials', fault));
    }
    if (known && trustees.jointKey) {
      this.trays.examine('election_key', 1);
      if (!known.election.point.equals(trustees.jointKey)) {
        this.fail(
          'election_key',
          said('选举的钥匙不是由保管人的钥匙合成的', "election: public_key: does not match the sum of the trustees' keys"),
        );
      }
    }
    if (known) {
      // An empty ballot box is a checked one.
      for (const check of ['ballots', 'ballot_credentials', 'ballot_copies'] as const) this.trays.examine(check, 0);
    }
    this.setup = { known, trustees, credentials, ballots: known && new BallotBox(known.election) };
  }

  private takeBallot(digest: DigestText | undefined, height: number, checked: Checked, inOrder: boolean): void {
    this.trays.examine('ballots', 1);
    this.trays.examine('ballot_copies', 1);
    const { credentials, ballots } = this.setup ?? {};
    if (!credentials || !ballots) return;
    const first = digest === undefined ? undefined : this.seen.get(digest);
    if (first !== undefined) {
      this.fail('ballot_copies', said(`这张选票与记录 ${first} 的一模一样`, `ballot: duplicate of event ${first}`));
    } else if (digest !== undefined) {
      this.seen.set(digest, height);
    }
    if ('fault' in checked) {
      this.trays.examine('ballot_credentials', 0);
      this.fail('ballots', said(ballotWords(checked.fault.zh), `ballot: ${checked.fault.en}`));
      return;
    }
    this.trays.examine('ballot_credentials', 1);
    const { credential } = checked;
    const listed = credentials.find(credential);
    if (!listed) {
      this.fail(
        'ballot_credentials',
        said(`这张选票的投票资格码 ${credential} 不在名单上`, `ballot: credential ${credential} is not listed`),
      );
    } else if (inOrder && first === undefined) {
      this.voted.push(credential);
      ballots.count(listed.position, listed.weight, checked.ciphertexts);
    }
  }

  private takeTally(bytes: Uint8Array | undefined, sized: Sized | undefined): void {
    // A second one is a fault of the grammar; adding everything up for it again would be work for nothing.
    if (this.tallied) return;
    this.tallied = true;
    const { known, ballots } = this.setup ?? {};
    if (!known || !ballots) return;
    const recomputed = ballots.tally();
    this.tally = recomputed;
    if (bytes) {
      const { value: published, fault } = attempt(() => readTally(bytes));
      if (fault) this.fail('encrypted_tally', at('加密的总数', 'encrypted tally', fault));
      else if (!fits(known.election, published)) {
        this.fail(
          'encrypted_tally',
          said('加密的总数：份数与题目和选项不符', 'encrypted tally: expected one ciphertext for each answer'),
        );
      } else {
        const own = encodeTally(recomputed);
        published.forEach((row, question) =>
          row.forEach(({ alpha, beta }, answer) => {
            const expected = own[question]?.[answer];
            if (alpha === expected?.alpha && beta === expected.beta) return;
            this.fail(
              'encrypted_tally',
              said(
                `加密的总数：第 ${nth(question)} 题第 ${nth(answer)} 份，不是计入的选票之和`,
                `encrypted tally: [${question}][${answer}]: does not match the weighted sum of the counted ballots`,
              ),
            );
          }),
        );
        this.published = decodeTally(published);
      }
      this.trays.examine('encrypted_tally', recomputed.flat().length);
    }
    if (sized) {
      this.trays.examine('tally_size', 2);
      const { voters, weight } = ballots;
      if (sized.num_tallied !== voters) {
        this.fail(
          'tally_size',
          said(
            `写的是 ${sized.num_tallied} 人，实际计入 ${voters} 人`,
            `num_tallied: the archive states ${sized.num_tallied}, but the recount gives ${voters}`,
          ),
        );
      }
      if (sized.total_weight !== weight) {
        this.fail(
          'tally_size',
          said(
            `写的票数合计是 ${sized.total_weight}，实际计入 ${weight}`,
            `total_weight: the archive states ${sized.total_weight}, but the recount gives ${weight}`,
          ),
        );
      }
    }
    // Where nothing readable was published, shares can still be held against what should have been.
    this.published ??= recomputed;
  }

  private takeShare(bytes: Uint8Array | undefined, owner: number | undefined): void {
    this.trays.examine('shares', 1);
    const { known, trustees } = this.setup ?? {};
    const tally = this.published;
    if (!bytes || owner === undefined || !known || !trustees || !tally) return;
    const { value: share, fault } = attempt(() => readShare(bytes));
    if (fault) return this.fail('shares', at('保管人开票的数据', 'partial decryption', fault));
    const trustee = trustees.owner(owner);
    if (!trustee) {
      return this.fail(
        'shares',
        said(`没有保管人 ${owner}，却有他的开票数据`, `partial decryption: there is no trustee ${owner}`),
      );
    }
    // A second one is refused before its proofs cost anything.
    if (this.sharers.has(owner)) {
      return this.fail('shares', said(`保管人 ${owner} 开了两次票`, `partial decryption: trustee ${owner} submitted more than one`));
    }
    this.sharers.add(owner);
    // Where the key is not a point, the trustees' check says so.
    if (!trustee.key) return;
    const checked = checkShare(known.election.phi, trustee.key, trustee.keyText, tally, share);
    if ('en' in checked) return this.failShare(owner, checked);
    this.factors.set(owner, checked);
    this.shares.set(owner, share);
  }

  private failShare(owner: number, what: Said): void {
    this.fail('shares', at(`保管人 ${owner} 的开票数据`, `partial decryption of trustee ${owner}`, what));
  }

  private takeResult(bytes: Uint8Array | undefined): void {
    if (!bytes) return;
    const { value: result, fault } = attempt(() => readResult(bytes));
    if (fault) this.fail('result', at('结果', 'result', fault));
    else this.result ??= result;
  }

  /**
   * Combines the shares and compares with the result; returns the totals. `solving`: whether those are looked for that nobody has
   * published. A record tells its result by its certificate, and before there is one its audit has no use for numbers.
   */
  private open(solving: boolean): Totals | undefined {
    const published: Totals | undefined = this.result && { source: 'published', rows: this.result };
    const { trustees, ballots } = this.setup ?? {};
    const tally = this.published;
    // A list of trustees that is not in order has been refused; nothing can be opened by it.
    if (!trustees?.jointKey || !tally) return published;
    const opened = combine(trustees, tally, this.factors);
    for (const { owner, said: what } of checkSurplus(trustees, this.factors)) this.failShare(owner, what);
    if (published || !('en' in opened)) this.trays.examine('quorum', trustees.groups.length);
    if ('en' in opened) {
      if (published) this.fail('quorum', said(opened.zh, `result: ${opened.en}`));
      return published;
    }
    if (published) {
      this.trays.examine('result', opened.flat().length);
      for (const fault of checkResult(opened, published.rows)) this.fail('result', fault);
      return published;
    }
    // Enough shares but no result yet: the numbers are there for everybody to find. To look for them costs by the weights, which
    // anybody can write as great as they like, so not in an archive that is refused anyway.
    if (!solving || !this.trays.isClean) return undefined;
    const numbers = logarithms(opened.flat(), ballots?.weight ?? 0n);
    let next = 0;
    return numbers && { source: 'opened', rows: opened.map((row) => numbers.slice(next, (next += row.length))) };
  }

  close(reader: ArchiveReader, solving: boolean): Audited {
    const totals = this.open(solving);
    const stage = this.last ? STAGE_AFTER[this.last] : 'nothing';
    const checks = this.trays.close(ARCHIVE_ORDER, (check) => isAtLeast(stage, NEEDED[check]));
    const { known, trustees = new Trustees(), credentials = new CredentialList(), ballots } = this.setup ?? {};
    const report: ArchiveReport = {
      checks,
      stage,
      timestamp: reader.timestamp,
      election: known && { parameters: known.election.parameters, phi: known.election.phi },
      trustees: trustees.owners.map(({ name }) => name),
      entitled: { voters: credentials.entries.length, weight: credentials.totalWeight },
      ballots: this.ballots,
      counted: { voters: ballots?.voters ?? 0, weight: ballots?.weight ?? 0n },
      totals,
    };
    const facts: Facts = {
      ...this.beginning,
      trustees,
      credentials,
      ballots: [...this.seen].sort(([, a], [, b]) => a - b).map(([digest]) => digest),
      voted: this.voted,
      tallyEvent: this.tallyEvent,
      tally: this.tally,
      shares: this.shares,
    };
    return { report, facts };
  }
}

/** What is wrong with a ballot's bytes is said of the ballot; the other sentences name it already. */
const ballotWords = (zh: string): string => (/^(?:从其中|内容的格式)/.test(zh) ? `选票：${zh}` : zh);

/** The stage from which on a check has something to look at. */
const NEEDED: Readonly<Record<ArchiveCheck, Stage>> = {
  bytes: 'nothing',
  digests: 'nothing',
  chain: 'nothing',
  grammar: 'nothing',
  election: 'open',
  trustees: 'open',
  election_key: 'open',
  credentials: 'open',
  ballots: 'open',
  ballot_credentials: 'open',
  ballot_copies: 'open',
  encrypted_tally: 'tallied',
  tally_size: 'tallied',
  shares: 'decrypting',
  quorum: 'result',
  result: 'result',
};

/** The stage of an archive, by its furthest event. */
const STAGE_AFTER: Readonly<Record<EventKind, Stage>> = {
  Setup: 'open',
  Ballot: 'open',
  EndBallots: 'closed',
  EncryptedTally: 'tallied',
  PartialDecryption: 'decrypting',
  Result: 'result',
};
