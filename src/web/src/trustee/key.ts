/** An open key file. The key and passphrase exist only in this object's private fields, and are dropped with it. */
import { item } from '../audit/election/trustees.ts';
import { attempt } from '../audit/faults.ts';
import { bilingual } from '../i18n/text.ts';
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
import { ParticipantError } from '../participants/trouble.ts';
import { openVault, sealVault, readWorkFactor } from '../participants/vault.ts';
import { saveMarks, readMarks } from './marks.ts';

/** A key's progress in the ceremony. It contains no secrets. */
export interface Progress {
  /** This trustee's messages that are ready to send, one per round. */
  readonly messages: readonly string[];
  /** The digest of all certificates, once they have arrived. */
  readonly certificates?: string | undefined;
  /** The key's entry in the list of trustees, once the ceremony is complete. */
  readonly item?: string | undefined;
}

/** Hands a new version of the key file to its owner. */
type SaveKeyFile = (file: Uint8Array) => void;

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
    return new Key(await openVault(file, passphrase, readCustody), passphrase, readWorkFactor(file));
  }

  get isLocked(): boolean {
    return this.#custody.lock !== undefined;
  }

  /** Whether the key file or this browser shows that the key has replied in a ceremony or signed a record. */
  get wasUsed(): boolean {
    const { lock, answered } = readMarks(this.#identity);
    return Boolean(lock ?? answered ?? this.#custody.lock ?? seatOf(this.#custody)?.polynomial);
  }

  /**
   * Whether this key produced a round 1 message. For a Single key, only the public key is compared, because the
   * command-line tool generates a new proof each time.
   */
  wrote(message: string): boolean {
    if (this.place) return message === firstMessage(this.#custody);
    const { value } = attempt(() => readText(message, item));
    return value?.[0] === 'Single' && value[1].public_key === this.#identity;
  }

  /** Encrypts the current state as a key file. */
  seal(): Promise<Uint8Array> {
    return sealVault(writeCustody(this.#custody), this.#passphrase, this.#work);
  }

  /**
   * Continues the ceremony. The round 2 message is withheld until the trustees have `compared` the certificates'
   * digest.
   */
  advance(table: Table, compared: string | undefined): Progress {
    const before = seatOf(this.#custody);
    const first = firstMessage(this.#custody);
    if (!before) return { messages: [first], item: first };

    const seat = advanceSeat(before, table);
    const answered = [seat.polynomial, seat.key].flatMap((own) => own?.to ?? []);
    const { answered: remembered = [] } = readMarks(this.#identity);
    const exchanged = answered.findIndex((digest, at) => digest !== (remembered[at] ?? digest));
    if (exchanged >= 0) throw exchangedMessages(exchanged + 1);

    const [certificates] = answered;
    // If this trustee's polynomial is already published, the certificates that it signs must have been compared.
    const wasCompared = before.polynomial ?? remembered[0] ?? table(2, seat.index);
    if (certificates && !wasCompared && compared !== certificates) return { messages: [first], certificates };

    // It is safe to continue if storage fails. Different certificates would need a new comparison, and would produce a
    // different polynomial.
    if (answered.length > remembered.length) saveMarks(this.#identity, { answered });
    this.#custody = { ...this.#custody, secret: { member: seat } };
    return { messages: messagesOf(seat), certificates, item: seat.joint?.item };
  }

  /** Returns this trustee's number in a record. Throws if the key is not in it, or is locked to another record. */
  ownerIn(request: ToDecrypt): number {
    lockTo(request.statement, this.#custody.lock, readMarks(this.#identity).lock);
    return findHolder(this.#custody, request.trustees).owner;
  }

  async sign(request: ToDecrypt, save: SaveKeyFile): Promise<string> {
    return signStatement(await this.#lock(request, save), request.statement);
  }

  async decrypt(request: ToDecrypt, save: SaveKeyFile): Promise<string> {
    const holder = await this.#lock(request, save);
    const given = this.#custody.given ?? decryptSums(holder, request);
    this.#custody = { ...this.#custody, given };
    return given;
  }

  /**
   * Locks the key to the statement before it is used, both in the browser and in a new key file (protocol.md Part I,
   * 7).
   */
  async #lock({ statement, trustees }: ToDecrypt, save: SaveKeyFile): Promise<Holder> {
    const holder = findHolder(this.#custody, trustees);
    const lock = lockTo(statement, this.#custody.lock, readMarks(this.#identity).lock);
    const isRemembered = saveMarks(this.#identity, { lock });

    if (!this.isLocked) {
      const locked = { ...this.#custody, lock };
      save(await sealVault(writeCustody(locked), this.#passphrase, this.#work));
      this.#custody = locked;
    }

    // A page cannot tell whether a download was saved, so the new file alone is not enough.
    if (isRemembered || this.#cameLocked) return holder;
    throw new ParticipantError(
      bilingual(
        '这个浏览器记不住您签过什么。请点“收起钥匙”，打开刚刚存下的、名字里有“已签名”的钥匙文件，再做一次。',
        'This browser cannot remember what you sign. Press “Close the key”, open the newly saved key file with “signed” in its name, and try again.',
      ),
    );
  }
}
