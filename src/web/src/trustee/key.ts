/** A key file in use. Key and passphrase stay in private fields of this one object, and go when it is dropped. */
import { item } from '../audit/election/trustees.ts';
import { attempt } from '../audit/faults.ts';
import { said } from '../audit/said.ts';
import {
  findHolder,
  firstMessage,
  identityOf,
  lockTo,
  readCustody,
  seatOf,
  writeCustody,
  type Custody,
  type Holder,
  type Place,
} from '../participants/custody.ts';
import { decryptSums, signStatement, type ToDecrypt } from '../participants/decrypt.ts';
import { readText } from '../participants/member.ts';
import { advanceSeat, exchangedMessages, messagesOf, type Table } from '../participants/seat.ts';
import { Trouble } from '../participants/trouble.ts';
import { openVault, sealVault, workOf } from '../participants/vault.ts';
import { noteMarks, readMarks } from './marks.ts';

/** How far a key has come in its ceremony. All of it is public. */
export interface Progress {
  /** The own messages that may leave, by round. */
  readonly messages: readonly string[];
  /** Digest of all certificates, once they are there. */
  readonly certificates?: string | undefined;
  /** The item of the list of trustees, once the key is made. */
  readonly item?: string | undefined;
}

/** Hands a new version of the key file to its owner. */
type Keep = (file: Uint8Array) => void;

export class Key {
  #custody: Custody;
  readonly #passphrase: string;
  readonly #work: number | undefined;
  readonly #identity: string;
  /** Whether the file had a lock when it was opened. */
  readonly #cameLocked: boolean;
  readonly name: string;
  readonly place: Place | undefined;

  private constructor(custody: Custody, passphrase: string, work: number | undefined) {
    const seat = seatOf(custody);
    this.#custody = custody;
    this.#passphrase = passphrase;
    this.#work = work;
    this.#identity = identityOf(custody);
    this.#cameLocked = custody.lock !== undefined;
    this.name = custody.name;
    this.place = seat && { index: seat.index, members: seat.members, threshold: seat.threshold };
  }

  static async open(file: Uint8Array, passphrase: string): Promise<Key> {
    return new Key(await openVault(file, passphrase, readCustody), passphrase, workOf(file));
  }

  get isLocked(): boolean {
    return this.#custody.lock !== undefined;
  }

  /** Whether it has answered in a ceremony or signed, as far as file and browser know. */
  get wasUsed(): boolean {
    const { lock, answered } = readMarks(this.#identity);
    return Boolean(lock ?? answered ?? this.#custody.lock ?? seatOf(this.#custody)?.polynomial);
  }

  /**
   * Whether a message of round 1 is this key's. The program draws the proof of a Single key afresh, so there only the
   * key is compared.
   */
  wrote(message: string): boolean {
    if (this.place) return message === firstMessage(this.#custody);
    const { value } = attempt(() => readText(message, item));
    return value?.[0] === 'Single' && value[1].public_key === this.#identity;
  }

  /** The key file as it is now. */
  seal(): Promise<Uint8Array> {
    return sealVault(writeCustody(this.#custody), this.#passphrase, this.#work);
  }

  /**
   * Goes on with the ceremony. Nothing of round 2 leaves before the digest of the certificates was `compared` by
   * telephone.
   */
  advance(table: Table, compared: string | undefined): Progress {
    const [before, first] = [seatOf(this.#custody), firstMessage(this.#custody)];
    if (!before) return { messages: [first], item: first };
    const seat = advanceSeat(before, table);
    const answered = [seat.polynomial, seat.key].flatMap((own) => own?.to ?? []);
    const { answered: noted = [] } = readMarks(this.#identity);
    const exchanged = answered.findIndex((digest, at) => digest !== (noted[at] ?? digest));
    if (exchanged >= 0) throw exchangedMessages(exchanged + 1);

    const [certificates] = answered;
    // The own polynomial on the table is signed for these certificates, and has only left after a comparison.
    const wasCompared = before.polynomial ?? noted[0] ?? table(2, seat.index);
    if (certificates && !wasCompared && compared !== certificates) return { messages: [first], certificates };
    // Without storage the ceremony goes on: other certificates would have to be compared again, and would get another
    // polynomial.
    if (answered.length > noted.length) noteMarks(this.#identity, { answered });
    this.#custody = { ...this.#custody, secret: { member: seat } };
    return { messages: messagesOf(seat), certificates, item: seat.joint?.item };
  }

  /** The own number in a record. Throws if the key is not in it, or is locked to another. */
  ownerIn(what: ToDecrypt): number {
    lockTo(what.statement, this.#custody.lock, readMarks(this.#identity).lock);
    return findHolder(this.#custody, what.trustees).owner;
  }

  async sign(what: ToDecrypt, keep: Keep): Promise<string> {
    return signStatement(await this.#lock(what, keep), what.statement);
  }

  async decrypt(what: ToDecrypt, keep: Keep): Promise<string> {
    const holder = await this.#lock(what, keep);
    const given = this.#custody.given ?? decryptSums(holder, what);
    this.#custody = { ...this.#custody, given };
    return given;
  }

  /**
   * Locks the key to the statement, in the browser and in a new key file, before anything is made with it (protocol.md
   * Part I, 7).
   */
  async #lock({ statement, trustees }: ToDecrypt, keep: Keep): Promise<Holder> {
    const holder = findHolder(this.#custody, trustees);
    const lock = lockTo(statement, this.#custody.lock, readMarks(this.#identity).lock);
    const isNoted = noteMarks(this.#identity, { lock });
    if (!this.isLocked) {
      const locked = { ...this.#custody, lock };
      keep(await sealVault(writeCustody(locked), this.#passphrase, this.#work));
      this.#custody = locked;
    }
    // A page does not learn whether a file was saved.
    if (isNoted || this.#cameLocked) return holder;
    throw new Trouble(
      said(
        '这个浏览器记不住您签过什么。请点“收起钥匙”，打开刚刚存下的、名字里有“已签名”的钥匙文件，再做一次。',
        'This browser cannot remember what you sign. Press “Put the key away”, open the key file with “signed” in its name that was just saved, and do this again.',
      ),
    );
  }
}
