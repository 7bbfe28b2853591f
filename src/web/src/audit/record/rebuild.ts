/**
 * Both archives written again from opening, log and ballots, and compared (protocol.md Part I section 5): the counting ballots in log
 * order, header time = time of `close` in whole seconds. This shows that no logged ballot is left out, and that nothing else is counted.
 */
import { hex, utf8 } from '../../crypto/bytes.ts';
import type { Election } from '../../crypto/election.ts';
import { digest } from '../../crypto/hash.ts';
import { writeInOrder } from '../../crypto/json.ts';
import type { Audited, Beginning } from '../archive/audit.ts';
import { isAtLeast } from '../archive/report.ts';
import { TooBig, Writer } from '../archive/writer.ts';
import { encodeTally } from '../election/tally.ts';
import { EMPTY } from '../input.ts';
import type { DigestText } from '../json.ts';
import { said, type Said } from '../said.ts';
import type { EntryStream } from '../zip/entry.ts';
import type { Sides, Work } from './audit.ts';
import { AREA, CAST, PEOPLE } from './files.ts';
import { counts, timestampOf, type History, type LoggedBallot } from './log.ts';
import { badLine, Compare, Lines } from './streams.ts';

/** The most bytes of a ballot: 16,384 ciphertexts and branches at less than a kilobyte each. */
const MAX_BALLOT = 16 << 20;

/** An archive that is being written again, and its comparison with the one in the record. */
interface Rebuilder {
  readonly file: string;
  readonly side: 0 | 1;
  readonly compare: Compare;
  readonly writer: Writer;
}

/** Reads every logged ballot once and writes both archives. What it finds does not depend on the steps in which it advances. */
export class Rebuild {
  private readonly work: Work;
  private readonly history: History | undefined;
  private readonly stream: EntryStream | undefined;
  private steps: Iterator<number> | undefined;
  private rebuilders: Rebuilder[] | undefined;

  constructor(work: Work, history: History | undefined) {
    this.work = work;
    this.history = history;
    this.stream = work.container.stream(CAST);
  }

  /** Goes on until so many bytes of the logged ballots are read. */
  advance(people: Beginning, area: Beginning, bytes: number): void {
    this.steps ??= this.readCast(people, area);
    let step;
    do step = this.steps.next();
    while (!step.done && step.value < bytes);
  }

  /** Reads the rest, and ends both archives. */
  finish(sides: Sides): void {
    this.advance(sides[0].facts, sides[1].facts, Infinity);
    this.work.finish(CAST, this.stream);
    const finish = this.history?.closed === undefined ? endCancelled : end;
    for (const rebuilder of this.rebuilders ?? []) finish(this.work, rebuilder, sides[rebuilder.side]);
  }

  /** Pauses after each line, with the bytes read. */
  private *readCast(people: Beginning, area: Beginning): Iterator<number> {
    const { work, history, stream } = this;
    if (!history || !stream) return;
    work.trays.examine('cast', history.ballots.length);
    this.rebuilders = begin(work, history, [people, area]);
    const [cast, lines] = [new Cast(history), new Lines(stream, MAX_BALLOT)];
    for (let bytes = 0; !cast.isHopeless; ) {
      const line = lines.next();
      if (line === undefined) break;
      if (line === 'bad') {
        cast.faults.push(badLine(cast.count + 1));
        break;
      }
      const ballot = cast.place(line);
      if (ballot) cast.look(ballot, line, people.election);
      if (ballot && counts(ballot) && this.rebuilders) {
        try {
          for (const { writer } of this.rebuilders) writer.ballot(line, ballot.sha256);
        } catch (error) {
          notRebuilt(work, PEOPLE, error);
          this.rebuilders = undefined;
        }
      }
      yield (bytes += line.length + 1);
    }
    cast.missingUpTo(history.ballots.length);
    for (const fault of cast.faults) work.fail('cast', CAST, fault);
  }
}

function notRebuilt(work: Work, file: string, error: unknown): void {
  if (!(error instanceof TooBig)) throw error;
  work.fail('rebuilt', file, said(`没有办法重新生成（程序原话：${error.message}）`, `cannot be rebuilt: ${error.message}`));
}

/** Of a poll that was cancelled before its close: the archive holds the ballots so far and no sum of them. */
function endCancelled(work: Work, { file, compare }: Rebuilder, { facts }: Audited): void {
  work.trays.examine('rebuilt', facts.ballots.length);
  checkDifference(work, file, compare.wholeDifference());
}

/** Writes the encrypted tally, and tells where the archive is not what was written. */
function end(work: Work, { file, compare, writer }: Rebuilder, { report, facts }: Audited): void {
  work.trays.examine('rebuilt', facts.ballots.length);
  try {
    writer.encryptedTally(utf8(writeInOrder(encodeTally(facts.tally))), report.counted.voters, report.counted.weight);
  } catch (error) {
    notRebuilt(work, file, error);
  }
  checkDifference(work, file, compare.difference);
  if (!isAtLeast(report.stage, 'tallied')) {
    work.fail('files', file, said('还没有把选票加在一起', 'ends before the encrypted tally'));
  }
}

function checkDifference(work: Work, file: string, offset: number | undefined): void {
  if (offset === undefined) return;
  work.fail(
    'rebuilt',
    file,
    said(
      `从字节 ${offset} 起，不是由约定、公开记录和选票生成的那份档案`,
      `differs at byte ${offset} from the archive rebuilt from the opening, log and ballots`,
    ),
  );
}

/** Begins both archives by what the log and the archives' own setups say; none if the voting never ended. */
function begin(work: Work, history: History, sides: readonly [Beginning, Beginning]): Rebuilder[] | undefined {
  const time = timestampOf(history);
  if (time === undefined) return undefined;
  const { election, trustees } = sides[0].setup;
  try {
    const archives = work.edition === 'full' ? ([0, 1] as const) : ([0] as const);
    return archives.map((side) => {
      const file = side === 0 ? PEOPLE : AREA;
      const compare = new Compare(work.container.stream(file)?.undigested ?? EMPTY);
      const { credentials } = sides[side].setup;
      return { file, side, compare, writer: new Writer(compare, time, { election, trustees, credentials }) };
    });
  } catch (error) {
    notRebuilt(work, PEOPLE, error);
    return undefined;
  }
}

/** Wrong lines after which no more are read: each is remembered. */
const MAX_WRONG = 1 << 16;

/**
 * Finds the ballots of the log in `cast.jsonl`, which has the bytes of each, in the order of the log.
 *
 * Of a ballot that does not count the digest and the credential are compared; its proofs are not checked again, because nothing follows
 * from them.
 */
class Cast {
  private readonly ballots: readonly LoggedBallot[];
  /** Positions by digest. */
  private readonly places: ReadonlyMap<DigestText, number>;
  /** Position of the next ballot. */
  private next = 0;
  readonly faults: Said[] = [];

  constructor({ ballots }: History) {
    this.ballots = ballots;
    this.places = new Map(ballots.map(({ sha256 }, position) => [sha256, position]));
  }

  /** Whether nothing more is learnt from further lines. */
  get isHopeless(): boolean {
    return this.faults.length >= MAX_WRONG;
  }

  /** Ballots found or passed over. */
  get count(): number {
    return this.next;
  }

  /** Whether a ballot is of the voter that the log says. */
  look({ index, credential }: LoggedBallot, line: Uint8Array, election: Election | undefined): void {
    if (!election) return;
    // The one way in which a canonical ballot of this election and credential begins.
    const { phi, parameters } = election;
    const begin = utf8(`{"election_uuid":"${parameters.uuid}","election_hash":"${phi}","credential":"${credential}",`);
    if (begin.every((byte, at) => byte === line[at])) return;
    this.faults.push(
      said(`公开记录第 ${index} 条：选票是别的资格码投的`, `entry ${index}: the ballot was cast with a different credential`),
    );
  }

  /** Finds the ballot of a line by its digest. Ballots passed over are faults, and so is a line that the log does not have. */
  place(line: Uint8Array): LoggedBallot | undefined {
    const position = this.places.get(hex(digest(line)));
    if (position !== undefined && position >= this.next) {
      this.missingUpTo(position);
      this.next = position + 1;
      return this.ballots[position];
    }
    const expected = this.ballots[this.next];
    this.faults.push(
      expected
        ? said(
            `公开记录第 ${expected.index} 条：不是当时收到的那张选票`,
            `entry ${expected.index}: the ballot does not match the log`,
          )
        : said(`第 ${this.next + 1} 行：公开记录里没有这张选票`, `line ${this.next + 1}: the log has no more ballots`),
    );
    return undefined;
  }

  missingUpTo(position: number): void {
    for (const { index } of this.ballots.slice(this.next, position)) {
      this.faults.push(said(`公开记录第 ${index} 条的选票不在`, `entry ${index}: its ballot is missing`));
    }
    this.next = position;
  }
}
