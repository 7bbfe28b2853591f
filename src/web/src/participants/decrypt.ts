/**
 * Signs the closing statement and computes a trustee's partial decryption of both tallies (protocol.md Part I, 7 and
 * 8).
 */
import { checkShare, type Rows, type Share } from '../audit/election/tally.ts';
import { Trustees } from '../audit/election/trustees.ts';
import { attempt } from '../audit/faults.ts';
import { wholeNumber } from '../audit/json.ts';
import { closingFaults, closingText, readClosing, type Closing } from '../audit/record/closing.ts';
import type { Sums } from '../audit/record/report.ts';
import { reducePairs, strongFault, type Decryption } from '../audit/record/strong.ts';
import { utf8 } from '../crypto/bytes.ts';
import type { Ciphertext, CiphertextText } from '../crypto/elgamal.ts';
import { decode, decodeMultiplied, encode, encodeAll, GENERATOR_BASE, type Point } from '../crypto/group.ts';
import { writeInOrder } from '../crypto/json.ts';
import { challengeOf, proofOfText, proofText, type ProofText } from '../crypto/proof.ts';
import { randomScalar, type Random } from '../crypto/random.ts';
import { reduce, type Scalar } from '../crypto/scalar.ts';
import { sign, verify } from '../crypto/signature.ts';
import { bilingual } from '../i18n/text.ts';
import type { Holder } from './custody.ts';
import { digestOf } from './digits.ts';
import { deriveRandom } from './draw.ts';
import { publicKeyOf, readText } from './member.ts';
import { ParticipantError } from './trouble.ts';

type Signature = Closing['signatures'][number];

/** The statement to sign and the tallies to decrypt, taken from a verified record. */
export interface ToDecrypt extends Pick<Sums, 'people' | 'area' | 'needsPeopleProof'> {
  readonly statement: string;
  readonly trustees: Trustees;
  /** The verified signatures, sorted by trustee number. */
  readonly signatures: readonly Signature[];
}

export const toDecrypt = (statement: string, { trustees, closing, ...tallies }: Sums): ToDecrypt => ({
  ...tallies,
  statement,
  trustees: Trustees.read(trustees).trustees,
  signatures: closing ? readClosing(closing).signatures : [],
});

/** Returns the serialised signature. The caller must store the lock first. */
export function signStatement(
  { x, owner }: Holder,
  statement: string,
  random = deriveRandom(String(x), `sign|${digestOf(statement)}`),
): string {
  const { challenge, response } = proofText(sign(x, closingText(statement, publicKeyOf(x)), random));
  return writeInOrder({ signature: { challenge, owner, response }, statement });
}

const readSigned = (text: string): { signature: Signature; statement: string } =>
  readText(text, (reader) => {
    const { challenge, owner, response } = reader.field('signature').fields(['challenge', 'owner', 'response']);
    return {
      signature: { challenge: challenge.text(), owner: wholeNumber(owner), response: response.text() },
      statement: reader.field('statement').text(),
    };
  });

/** Verifies a serialised signature and adds it. `sender` names the trustee or the file in errors. */
export function addSignature(request: ToDecrypt, sender: string, text: string): ToDecrypt {
  const { value: signed } = attempt(() => readSigned(text));
  if (signed && signed.statement !== request.statement) {
    throw new ParticipantError(
      bilingual(
        `${sender}：签的是另一份档案，不能开票。请马上告诉其他保管人和监督人。`,
        `${sender}: this signature is for another record, so the totals cannot be decrypted. Tell the other trustees and the supervisor at once.`,
      ),
    );
  }

  const { key, keyText = '' } = request.trustees.owner(signed?.signature.owner ?? 0) ?? {};
  if (
    !signed ||
    !key ||
    !attempt(() => verify(key, closingText(request.statement, keyText), proofOfText(signed.signature))).value
  ) {
    throw new ParticipantError(
      bilingual(
        `${sender}：签名不对。请打电话问他本人。`,
        `${sender}: the signature is invalid. Please call this trustee.`,
      ),
    );
  }

  const others = request.signatures.filter(({ owner }) => owner !== signed.signature.owner);
  return { ...request, signatures: [...others, signed.signature].sort((a, b) => a.owner - b.owner) };
}

export const hasEnoughSignatures = (request: ToDecrypt): boolean =>
  closingFaults(request, request.trustees, request.statement).length === 0;

/** Proves that a factor is alpha times the secret of a public key (Chaum and Pedersen, CRYPTO 1992). */
function proveFactor(x: Scalar, prefix: string, alpha: Point, random: Random): ProofText {
  const w = randomScalar(random);
  const challenge = challengeOf(prefix, encodeAll([GENERATOR_BASE.timesSecret(w), alpha.multiply(w)]));
  return proofText({ challenge, response: reduce(w - x * challenge) });
}

const FAULTY_PROOF = 'the generated proofs failed verification';

const mapRows = <T, U>(rows: Rows<T>, map: (entry: T) => U): U[][] => rows.map((row) => row.map(map));

/** Returns the serialised partial decryptions of both tallies, with proofs. The caller must store the lock first. */
export function decryptSums(
  { x, owner }: Holder,
  request: ToDecrypt,
  random = deriveRandom(
    String(x),
    `decrypt|${digestOf(writeInOrder([request.statement, owner, request.people, request.area]))}`,
  ),
): string {
  if (!hasEnoughSignatures(request))
    throw new ParticipantError(
      bilingual('签名的人还不够，不能开票。', 'Not enough trustees have signed to decrypt the totals.'),
    );

  const { statement } = request;
  const [, phi = '', , , peopleEvent = '', areaEvent = ''] = statement.split('|');
  const keyText = publicKeyOf(x);
  const key = decodeMultiplied(keyText);

  const decryptTally = (event: string, texts: Rows<CiphertextText>) => {
    const tally: Rows<Ciphertext> = mapRows(texts, ({ alpha, beta }) => ({ alpha: decode(alpha), beta: decode(beta) }));
    const pairs = mapRows(tally, ({ alpha }) => ({ alpha, factor: alpha.multiply(x) }));
    const share: Share = {
      decryption_factors: mapRows(pairs, ({ factor }) => encode(factor)),
      decryption_proofs: mapRows(pairs, ({ alpha }) => proveFactor(x, `decrypt|${phi}|${keyText}|`, alpha, random)),
    };
    return { event, tally, share, pairs: pairs.flat() };
  };

  const people = decryptTally(peopleEvent, request.people);
  const area = decryptTally(areaEvent, request.area);

  // Verify the proofs before sending them. A faulty proof and a correct one with the same nonce would reveal the key.
  if ([people, area].some(({ tally, share }) => 'zh' in checkShare(phi, key, keyText, tally, share)))
    throw new Error(FAULTY_PROOF);

  const proveStrongly = (decryption: Decryption, pairs: typeof people.pairs) => {
    const { prefix, alpha } = reducePairs(decryption, pairs);
    const strong = { owner, proof: proveFactor(x, prefix, alpha, random) };
    if (strongFault(decryption, utf8(writeInOrder(strong)))) throw new Error(FAULTY_PROOF);
    return strong;
  };

  const ofPeople = { phi, owner, key, keyText, people };
  return writeInOrder({
    statement,
    owner,
    people: people.share,
    area: area.share,
    strong: proveStrongly({ ...ofPeople, area }, [...people.pairs, ...area.pairs]),
    ...(request.needsPeopleProof && { strong_people: proveStrongly(ofPeople, people.pairs) }),
  });
}
