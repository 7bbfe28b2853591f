/**
 * Signs the closing statement, and makes a trustee's part of the decryption of both sums (protocol.md Part I, 7 and 8).
 */
import { checkShare, type Rows, type Share } from '../audit/election/tally.ts';
import { Trustees } from '../audit/election/trustees.ts';
import { attempt } from '../audit/faults.ts';
import { wholeNumber } from '../audit/json.ts';
import { closingFaults, closingText, readClosing, type Closing } from '../audit/record/closing.ts';
import type { Sums } from '../audit/record/report.ts';
import { reducePairs, strongFault } from '../audit/record/strong.ts';
import { said } from '../audit/said.ts';
import { utf8 } from '../crypto/bytes.ts';
import type { Ciphertext, CiphertextText } from '../crypto/elgamal.ts';
import { decode, decodeMultiplied, encode, encodeAll, GENERATOR_BASE, type Point } from '../crypto/group.ts';
import { writeInOrder } from '../crypto/json.ts';
import { challengeOf, proofOfText, proofText, type ProofText } from '../crypto/proof.ts';
import { randomScalar, type Random } from '../crypto/random.ts';
import { reduce, type Scalar } from '../crypto/scalar.ts';
import { sign, verify } from '../crypto/signature.ts';
import type { Holder } from './custody.ts';
import { digestOf } from './digits.ts';
import { deriveRandom } from './draw.ts';
import { publicKeyOf, readText } from './member.ts';
import { Trouble } from './trouble.ts';

type Signature = Closing['signatures'][number];

/** What a valid record asks its trustees to sign and decrypt. */
export interface ToDecrypt extends Pick<Sums, 'people' | 'area'> {
  readonly statement: string;
  readonly trustees: Trustees;
  /** By ascending owner, each checked. */
  readonly signatures: readonly Signature[];
}

export const toDecrypt = (statement: string, { trustees, people, area, closing }: Sums): ToDecrypt => ({
  statement,
  trustees: Trustees.read(trustees).trustees,
  people,
  area,
  signatures: closing ? readClosing(closing).signatures : [],
});

/** The signature as it is sent. The caller has stored the lock. */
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

/** Checks a signature as it is sent, and adds it. `sender` names the trustee or the file. */
export function addSignature(what: ToDecrypt, sender: string, text: string): ToDecrypt {
  const { value: signed } = attempt(() => readSigned(text));
  if (signed && signed.statement !== what.statement) {
    throw new Trouble(
      said(
        `${sender}：签的是另一份档案，不能开票。请马上告诉其他保管人和监督人。`,
        `${sender}: signs another record, so nothing is opened. Tell the other trustees and the supervisor at once.`,
      ),
    );
  }
  const { key, keyText = '' } = what.trustees.owner(signed?.signature.owner ?? 0) ?? {};
  if (
    !signed ||
    !key ||
    !attempt(() => verify(key, closingText(what.statement, keyText), proofOfText(signed.signature))).value
  ) {
    throw new Trouble(
      said(`${sender}：签名不对。请打电话问他本人。`, `${sender}: the signature is false. Ring this trustee.`),
    );
  }
  const others = what.signatures.filter(({ owner }) => owner !== signed.signature.owner);
  return { ...what, signatures: [...others, signed.signature].sort((a, b) => a.owner - b.owner) };
}

export const isSignedEnough = (what: ToDecrypt): boolean =>
  closingFaults(what, what.trustees, what.statement).length === 0;

/** Proves that a factor is alpha times the secret of a public key (Chaum and Pedersen, CRYPTO 1992). */
function proveFactor(x: Scalar, prefix: string, alpha: Point, random: Random): ProofText {
  const w = randomScalar(random);
  const challenge = challengeOf(prefix, encodeAll([GENERATOR_BASE.timesSecret(w), alpha.multiply(w)]));
  return proofText({ challenge, response: reduce(w - x * challenge) });
}

const mapRows = <T, U>(rows: Rows<T>, map: (entry: T) => U): U[][] => rows.map((row) => row.map(map));

/** The shares of both sums with their proofs, as they are sent. The caller has stored the lock. */
export function decryptSums(
  { x, owner }: Holder,
  what: ToDecrypt,
  random = deriveRandom(
    String(x),
    `decrypt|${digestOf(writeInOrder([what.statement, owner, what.people, what.area]))}`,
  ),
): string {
  if (!isSignedEnough(what))
    throw new Trouble(said('签名的人还不够，不能开票。', 'Not enough trustees have signed to open the sums.'));
  const { statement } = what;
  const [, phi = '', , , peopleEvent = '', areaEvent = ''] = statement.split('|');
  const keyText = publicKeyOf(x);
  const key = decodeMultiplied(keyText);
  const openSide = (event: string, texts: Rows<CiphertextText>) => {
    const tally: Rows<Ciphertext> = mapRows(texts, ({ alpha, beta }) => ({ alpha: decode(alpha), beta: decode(beta) }));
    const pairs = mapRows(tally, ({ alpha }) => ({ alpha, factor: alpha.multiply(x) }));
    const share: Share = {
      decryption_factors: mapRows(pairs, ({ factor }) => encode(factor)),
      decryption_proofs: mapRows(pairs, ({ alpha }) => proveFactor(x, `decrypt|${phi}|${keyText}|`, alpha, random)),
    };
    return { event, tally, share, pairs: pairs.flat() };
  };
  const [people, area] = [openSide(peopleEvent, what.people), openSide(areaEvent, what.area)];
  const decryption = { phi, owner, key, keyText, people, area };
  const { prefix, alpha } = reducePairs(decryption, [...people.pairs, ...area.pairs]);
  const strong = { owner, proof: proveFactor(x, prefix, alpha, random) };

  // Checked as every recipient will: a miscalculated proof beside a right one with the same nonce would give the key
  // away.
  const isFalse = [people, area].some(({ tally, share }) => 'zh' in checkShare(phi, key, keyText, tally, share));
  if (isFalse || strongFault(decryption, utf8(writeInOrder(strong)))) throw new Error('the own proofs do not hold');
  return writeInOrder({ statement, owner, people: people.share, area: area.share, strong });
}
