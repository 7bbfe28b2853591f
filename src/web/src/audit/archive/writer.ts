/** Writing an archive, event by event, exactly as the independent tool would; up to the encrypted tally, which is all that an audit writes. */
import { hex, utf8 } from '../../crypto/bytes.ts';
import { digest } from '../../crypto/hash.ts';
import { writeInOrder } from '../../crypto/json.ts';
import type { DigestText } from '../json.ts';
import { Chain, writeSized, type EventKind } from './events.ts';
import { writeHead } from './head.ts';
import { MAX_MEMBER, writeMember, type MemberName } from './members.ts';

/** The payloads of the Setup event. */
export interface SetupFiles {
  readonly election: Uint8Array;
  readonly trustees: Uint8Array;
  readonly credentials: Uint8Array;
}

export class Writer {
  private readonly out: { write(bytes: Uint8Array): void };
  private readonly time: number;
  private readonly chain = new Chain();

  /** Begins an archive with its Setup event. `time`: Unix seconds, which all members carry. */
  constructor(out: { write(bytes: Uint8Array): void }, time: number, { election, trustees, credentials }: SetupFiles) {
    this.out = out;
    this.time = time;
    this.write({ kind: 'head' }, writeHead(time));
    const [first, second, third] = [election, trustees, credentials].map((bytes) => hex(digest(bytes))) as [string, string, string];
    const data = utf8(writeInOrder({ election: first, trustees: second, credentials: third }));
    this.append('Setup', [election, trustees, credentials, data]);
  }

  /** `own` is the digest of these bytes, by which the caller found them in the log. */
  ballot(bytes: Uint8Array, own: DigestText): void {
    this.append('Ballot', [bytes], () => own);
  }

  /** Ends the voting and writes the encrypted tally, of which `tally` is the canonical JSON. */
  encryptedTally(tally: Uint8Array, voters: number, weight: bigint): void {
    this.append('EndBallots', []);
    const sized = { num_tallied: voters, total_weight: weight, encrypted_tally: hex(digest(tally)) };
    this.append('EncryptedTally', [tally, utf8(writeInOrder(writeSized(sized)))]);
  }

  private write(name: MemberName, body: Uint8Array): void {
    for (const part of writeMember(name, body, this.time)) this.out.write(part);
  }

  /** Writes the data members and the event that refers to the last of them. */
  private append(type: EventKind, data: readonly Uint8Array[], digestOf = (body: Uint8Array) => hex(digest(body))): void {
    let payload: DigestText | undefined;
    for (const body of data) {
      if (body.length > MAX_MEMBER) throw new TooBig(body.length);
      payload = digestOf(body);
      this.write({ kind: 'data', digest: payload }, body);
    }
    const event = this.chain.next(type, payload);
    const body = utf8(writeInOrder(event));
    const own = hex(digest(body));
    this.write({ kind: 'event', digest: own }, body);
    this.chain.advance(event, own);
  }
}

/** A payload that no archive can hold. */
export class TooBig extends Error {
  constructor(size: number) {
    super(`the payload is ${size} bytes, but the limit is ${MAX_MEMBER}`);
  }
}
