/**
 * Distributed key generation for n members (Pedersen, EUROCRYPT 1991; protocol.md Part II section 6). The messages and
 * the order of random draws match crates/election/src/participants/ceremony. Every member checks every message, and
 * errors identify the sender.
 */
import {
  certificate,
  certificateKey,
  certificatesText,
  coefficients,
  evaluateInExponent,
  isSigned,
  knowledgeText,
  signedMessage,
  trusteeKey,
  type Pedersen,
  type SignedMessage,
  type TrusteeKey,
} from '../audit/election/trustees.ts';
import { attempt } from '../audit/faults.ts';
import { proof } from '../crypto/ballot/format.ts';
import {
  decodeMultiplied,
  encode,
  GENERATOR_BASE,
  IDENTITY,
  Multiplied,
  type Point,
  type PointText,
} from '../crypto/group.ts';
import { writeInOrder, type Reader } from '../crypto/json.ts';
import { proofOfText, proofText } from '../crypto/proof.ts';
import { randomScalar, type Random } from '../crypto/random.ts';
import { needScalar, reduce, type Scalar } from '../crypto/scalar.ts';
import { sign, verify } from '../crypto/signature.ts';
import { bilingual, type Bilingual } from '../i18n/text.ts';
import { publicKeyOf, readSealed, readText, type Member } from './member.ts';
import { FalseMessageError } from './trouble.ts';

/** n members, of whom `threshold` can decrypt. */
export interface Shape {
  readonly members: number;
  readonly threshold: number;
}

/**
 * The threshold must be below the number of members. It must also be a majority, so that two conflicting statements can
 * pass only if someone signs both.
 */
export const isShape = ({ members, threshold }: Shape): boolean =>
  members <= 255 && threshold < members && 2 * threshold > members;

const FAULTS = {
  form: bilingual('不是程序写出的原样', 'it is not in its original format'),
  certificate: bilingual(
    '是为别的位置做的，或者里面的公钥、签名不对',
    'the certificate is for another trustee, or its keys or signature are invalid',
  ),
  twice: bilingual('用了另一位保管人的公钥', 'it uses another trustee’s key'),
  polynomial: bilingual('公开的系数或者它们的签名不对', 'the public coefficients or their signature are invalid'),
  others: bilingual('他看到的第 1 轮材料和您的不一样', 'the sender saw different messages in round 1 than you did'),
  sealed: bilingual('密封的部分不全，或者打不开', 'an encrypted part is missing or cannot be decrypted'),
  secret: bilingual('密封给您的那一份与公开的系数不符', 'your encrypted share does not match the public coefficients'),
  key: bilingual('得出的钥匙与公开的系数不符', 'the key does not match the public coefficients'),
  keyProof: bilingual('钥匙的证明或者签名不对', 'the key’s proof or signature is invalid'),
} satisfies Record<string, Bilingual>;

/** Returns the result of `check`. If the check fails or throws, blames the member at this zero-based position. */
function ensure<T>(position: number, fault: keyof typeof FAULTS, check: () => T | false | undefined): T {
  const { value } = attempt(check);
  if (value === undefined || value === false) throw new FalseMessageError(position + 1, FAULTS[fault]);
  return value;
}

/** Step 1: creates the certificate of member `index`, counted from 1. */
export function certify(member: Member, { members, threshold }: Shape, index: number, random: Random): string {
  const { verification, encryption } = member;
  return writeInOrder(
    member.signJson(
      { context: { group: 'Ed25519', size: members, threshold, index }, verification, encryption },
      random,
    ),
  );
}

/** A member whose certificate was checked. */
interface Sender {
  readonly cert: SignedMessage;
  readonly signing: Multiplied;
  readonly encryption: PointText;
}

/** Step 2: checks all certificates, in the order of the members. */
export function checkCertificates({ members, threshold }: Shape, messages: readonly string[]): Sender[] {
  const seen = new Set<PointText>();
  return messages.map((message, at) => {
    const cert = ensure(at, 'form', () => readText(message, signedMessage));
    const signing = ensure(at, 'certificate', () => certificateKey(cert, members, threshold, at + 1));

    const { verification, encryption } = readText(cert.message, certificate);
    ensure(at, 'twice', () => !seen.has(verification) && !seen.has(encryption));
    seen.add(verification).add(encryption);
    return { cert, signing, encryption };
  });
}

const answerText = (senders: readonly Sender[], coefexps: readonly PointText[]): string =>
  certificatesText(writeInOrder(senders.map(({ cert }) => cert)), coefexps);

/** Step 3: picks a random polynomial, commits to it, and encrypts each member's share. */
export function deal(member: Member, { threshold }: Shape, senders: readonly Sender[], random: Random): string {
  const secretCoefficients = Array.from({ length: threshold }, () => randomScalar(random));
  const valueAt = (index: number): Scalar =>
    secretCoefficients.reduceRight((value, a) => reduce(value * BigInt(index) + a), 0n);
  const coefexps = secretCoefficients.map(publicKeyOf);

  return writeInOrder({
    polynomial: member.seal(member.encryption, { polynomial: secretCoefficients.map(String) }, random),
    secrets: senders.map(({ encryption }, at) => member.seal(encryption, { secret: String(valueAt(at + 1)) }, random)),
    coefexps: member.signJson({ coefexps }, random),
    signature: member.sign(answerText(senders, coefexps), random),
  });
}

function dealtPolynomial(reader: Reader) {
  const fields = reader.fields(['polynomial', 'secrets', 'coefexps', 'signature']);
  return {
    polynomial: fields.polynomial.text(),
    secrets: fields.secrets.list((secret) => secret.text()),
    coefexps: signedMessage(fields.coefexps),
    signature: proof(fields.signature),
  };
}

/** A member whose public polynomial commitments have been checked. */
type Dealer = Sender & ReturnType<typeof dealtPolynomial> & { readonly points: readonly Point[] };

/** Step 4: checks all messages of step 3. */
export const checkPolynomials = (
  { members, threshold }: Shape,
  senders: readonly Sender[],
  messages: readonly string[],
): Dealer[] =>
  senders.map((sender, at) => {
    const dealt = ensure(at, 'form', () => readText(messages[at] ?? '', dealtPolynomial));
    ensure(
      at,
      'sealed',
      () => dealt.secrets.length === members && [dealt.polynomial, ...dealt.secrets].map(readSealed),
    );

    const { texts, points } = ensure(at, 'polynomial', () => coefficients(dealt.coefexps, sender.signing, threshold));
    ensure(at, 'polynomial', () => !points.some((point) => point.is0()));
    ensure(at, 'others', () => isSigned(answerText(senders, texts), sender.signing, dealt.signature));
    return { ...sender, ...dealt, points };
  });

/** Returns the public key with a proof of knowledge of its secret key. */
export function proveKey(x: Scalar, random: Random): TrusteeKey {
  const key = publicKeyOf(x);
  return { pok: proofText(sign(x, knowledgeText(key), random)), public_key: key };
}

/** Opens a sealed `{"<field>":scalar}`. */
const openScalar = (member: Member, sender: Multiplied, sealed: string, field: string): Scalar =>
  needScalar(member.open(sender, sealed, (reader) => ({ [field]: reader.field(field).text() }))[field] ?? '');

/** Step 5: checks the values encrypted for member `index`, and adds them up to get the share S = Σ f_i(index). */
export function receive(member: Member, index: number, dealers: readonly Dealer[], random: Random): string {
  const share = dealers.reduce((sum, { signing, secrets, points }, at) => {
    const secret = ensure(at, 'sealed', () => openScalar(member, signing, secrets[index - 1] ?? '', 'secret'));
    ensure(at, 'secret', () => GENERATOR_BASE.timesSecret(secret).equals(evaluateInExponent(points, index)));
    return reduce(sum + secret);
  }, 0n);

  const sealed = member.seal(member.encryption, { decryption_key: String(share) }, random);
  const key = proveKey(share, random);
  return writeInOrder({ private_key: sealed, public_key: { ...key, signature: member.sign(key.public_key, random) } });
}

function memberKey(reader: Reader): { private_key: string; public_key: TrusteeKey } {
  const fields = reader.fields(['private_key', 'public_key']);
  return { private_key: fields.private_key.text(), public_key: trusteeKey(fields.public_key) };
}

/** Step 6: checks all messages of step 5. Returns the joint key and the members' sealed shares. */
export function assemble(
  { threshold }: Shape,
  dealers: readonly Dealer[],
  messages: readonly string[],
): { joint: Pedersen; shares: string[] } {
  const sum = Array.from({ length: threshold }, (_, k) =>
    dealers.reduce((total, { points }) => total.add(points[k] as Point), IDENTITY),
  );

  const keys = dealers.map(({ signing }, at) => {
    const sent = ensure(at, 'form', () => readText(messages[at] ?? '', memberKey));
    const { pok, public_key: key, signature } = sent.public_key;
    const expected = evaluateInExponent(sum, at + 1);

    ensure(at, 'sealed', () => readSealed(sent.private_key));
    ensure(at, 'key', () => key === encode(expected) && !expected.is0());
    ensure(at, 'keyProof', () => verify(new Multiplied(expected), knowledgeText(key), proofOfText(pok)));
    ensure(at, 'keyProof', () => signature && isSigned(key, signing, signature));
    return sent;
  });

  const joint = {
    threshold,
    certs: dealers.map(({ cert }) => cert),
    coefexps: dealers.map(({ coefexps }) => coefexps),
    signatures: dealers.map(({ signature }) => signature),
    verification_keys: keys.map((key) => key.public_key),
  };
  return { joint, shares: keys.map((key) => key.private_key) };
}

/** Opens the sealed share of member `index`, and checks that it belongs to the joint key. */
export function openShare(member: Member, index: number, joint: Pedersen, sealed: string): Scalar {
  const share = ensure(index - 1, 'sealed', () =>
    openScalar(member, decodeMultiplied(member.verification), sealed, 'decryption_key'),
  );
  ensure(index - 1, 'key', () => publicKeyOf(share) === joint.verification_keys[index - 1]?.public_key);
  return share;
}
