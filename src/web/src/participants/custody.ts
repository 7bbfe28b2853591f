/** A trustee's secret state for one poll. Key files are byte-for-byte compatible with `yepiao trustee`. */
import { item, type Pedersen, type TrusteeGroup, type Trustees } from '../audit/election/trustees.ts';
import { attempt } from '../audit/faults.ts';
import { digestText, oneOf, readInOrder, wholeNumber, type DigestText } from '../audit/json.ts';
import { utf8 } from '../crypto/bytes.ts';
import { Reader, writeInOrder, type Json } from '../crypto/json.ts';
import { randomScalar, type Random } from '../crypto/random.ts';
import { needScalar, type Scalar } from '../crypto/scalar.ts';
import { bilingual } from '../i18n/text.ts';
import { certify, isShape, openShare, proveKey, type Shape } from './ceremony.ts';
import { digestOf } from './digits.ts';
import { deriveRandom, drawBase58, isBase58 } from './draw.ts';
import { Member, publicKeyOf, readText } from './member.ts';
import { ParticipantError } from './trouble.ts';

const FORMAT = 'yepiao/trustee/v1';
/** The length of a member's seed in characters, which gives 128.9 bits. */
const SEED_LENGTH = 22;

/** A message, with the digest of the previous round's messages. */
export interface Answer {
  readonly to: DigestText;
  readonly message: string;
}

/** A member's position in a joint key. `index` starts at 1. */
export interface Place extends Shape {
  readonly index: number;
}

export interface Seat extends Place {
  readonly seed: string;
  readonly certificate: string;
  readonly polynomial?: Answer;
  readonly key?: Answer;
  /** The joint key's entry in the list of trustees, and this member's encrypted share. */
  readonly joint?: { readonly item: string; readonly share: string };
}

/** The one statement that a key signs and decrypts. */
export interface Lock {
  readonly phi: string;
  readonly statement: DigestText;
}

export interface Custody {
  readonly format: typeof FORMAT;
  readonly name: string;
  readonly secret: { readonly single: string } | { readonly member: Seat };
  readonly lock?: Lock;
  /** The partial decryption, once it has been produced. */
  readonly given?: string;
}

export const isPlace = (place: Place): boolean => isShape(place) && place.index >= 1 && place.index <= place.members;

/** Generates a member's key if `place` is given, and otherwise a standalone key. */
export function makeCustody(name: string, place: Place | undefined, random: Random): Custody {
  if (!place) return { format: FORMAT, name, secret: { single: String(randomScalar(random)) } };

  const seed = drawBase58(SEED_LENGTH, random);
  return {
    format: FORMAT,
    name,
    secret: { member: { seed, ...place, certificate: certify(new Member(seed), place, place.index, random) } },
  };
}

const answer = (reader: Reader): Answer => ({
  to: digestText(reader.field('to')),
  message: reader.field('message').text(),
});

function seat(reader: Reader): Seat {
  const fields = reader.fields(
    ['seed', 'index', 'members', 'threshold', 'certificate'],
    ['polynomial', 'key', 'joint'],
  );
  const { polynomial, key, joint } = fields;
  const read = {
    seed: fields.seed.text(),
    index: wholeNumber(fields.index),
    members: wholeNumber(fields.members),
    threshold: wholeNumber(fields.threshold),
    certificate: fields.certificate.text(),
    ...(polynomial && { polynomial: answer(polynomial) }),
    ...(key && { key: answer(key) }),
    ...(joint && { joint: { item: joint.field('item').text(), share: joint.field('share').text() } }),
  };

  return isPlace(read) && read.seed.length === SEED_LENGTH && isBase58(read.seed)
    ? read
    : reader.refuse('a place in a joint key');
}

function custody(reader: Reader): Custody {
  const { format, name, secret, lock, given } = reader.fields(['format', 'name', 'secret'], ['lock', 'given']);
  const { single } = secret.fields([], ['single', 'member']);
  // Zero is not a secret key, since anyone could guess it.
  if (single && needScalar(single.text()) === 0n) single.refuse('a key');

  return {
    format: oneOf(FORMAT)(format),
    name: name.text(),
    secret: single ? { single: single.text() } : { member: seat(secret.field('member')) },
    ...(lock && { lock: { phi: lock.field('phi').text(), statement: digestText(lock.field('statement')) } }),
    ...(given && { given: given.text() }),
  };
}

export function readCustody(bytes: Uint8Array): Custody {
  const { value } = attempt(() => readInOrder(bytes, custody));
  if (!value)
    throw new ParticipantError(
      bilingual(
        '口令是对的，但这不是保管人的钥匙文件。请换一个文件。',
        'The passphrase is correct, but this is not a trustee’s key file. Choose another file.',
      ),
    );
  return value;
}

/** Serialises the secret state. Passing it through the reader puts the fields in canonical order. */
export const writeCustody = (own: Custody): Uint8Array =>
  utf8(writeInOrder(custody(new Reader(own as unknown as Json))));

export const seatOf = ({ secret }: Custody): Seat | undefined => ('member' in secret ? secret.member : undefined);

/** Returns the round 1 message, which is a member's certificate or a standalone key's entry in the list of trustees. */
export function firstMessage({ name, secret }: Custody): string {
  if ('member' in secret) return secret.member.certificate;
  return writeInOrder([
    'Single',
    { ...proveKey(needScalar(secret.single), deriveRandom(secret.single, 'round 1')), ...(name && { name }) },
  ]);
}

/** Returns the public key that identifies all copies of a key file. */
export const identityOf = ({ secret }: Custody): string =>
  'member' in secret ? new Member(secret.member.seed).verification : publicKeyOf(needScalar(secret.single));

function getJointKey({ joint }: Seat): Pedersen {
  const read = joint && readText(joint.item, item);
  if (read?.[0] === 'Pedersen') return read[1];
  throw new ParticipantError(bilingual('这把共管钥匙还没有做完。', 'This joint key is not finished yet.'));
}

/** A decryption key and its owner's number among the poll's trustees. */
export interface Holder {
  readonly x: Scalar;
  readonly owner: number;
}

/**
 * Finds the key among the trustees. A member never matches a Single trustee, because that would let one person decrypt
 * what should need several.
 */
export function findHolder({ secret }: Custody, trustees: Trustees): Holder {
  const own = 'member' in secret ? { ...secret.member, made: getJointKey(secret.member) } : secret;
  const x =
    'single' in own
      ? needScalar(own.single)
      : openShare(new Member(own.seed), own.index, own.made, own.joint?.share ?? '');

  const placeIn = (group: TrusteeGroup): number => {
    if (group.kind === 'single') return 'single' in own ? group.owner : 0;
    if ('single' in own) return 0;
    const { threshold, verification_keys: keys } = own.made;
    const isSame = keys.every((key, at) => key.public_key === trustees.owner(group.first + at)?.keyText);
    return isSame && group.size === keys.length && group.threshold === threshold ? group.first + own.index - 1 : 0;
  };

  const key = publicKeyOf(x);
  const owner = trustees.groups.map(placeIn).find((number) => trustees.owner(number)?.keyText === key);
  if (owner) return { x, owner };

  throw new ParticipantError(
    bilingual(
      '这份档案里没有您的钥匙。请看看钥匙和档案是不是同一次表决的；如果是，请告诉监督人。',
      'Your key is not in this record. Check that the key and the record belong to the same poll. If they do, tell the supervisor.',
    ),
  );
}

/** Creates the lock for a statement. Throws if an `earlier` lock is for another statement (protocol.md Part I, 7). */
export function lockTo(statement: string, ...earlier: readonly (Lock | undefined)[]): Lock {
  const lock = { phi: statement.split('|')[1] ?? '', statement: digestOf(statement) };
  const other = earlier.find((previous) => previous && previous.statement !== lock.statement);
  if (!other) return lock;

  throw new ParticipantError(
    other.phi === lock.phi
      ? bilingual(
          '这把钥匙已经为这次表决的另一份档案签过名，不会再签第二份：开两次票，就可能看出某一户选了什么。请马上告诉其他保管人和监督人。',
          'This key has signed another record for this poll and will not sign a second one, because decrypting twice could reveal how a household voted. Tell the other trustees and the supervisor at once.',
        )
      : bilingual(
          '这把钥匙已经在另一次表决里用过。每次表决都要做新的钥匙。',
          'This key was used in another poll. Each poll needs a new key.',
        ),
  );
}
