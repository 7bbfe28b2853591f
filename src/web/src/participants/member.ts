/**
 * A member of a joint key derives two key pairs from a seed, and uses them to sign messages and to seal them for one
 * recipient (protocol.md Part II section 6).
 *
 * Sealing signs the text together with its recipient, encrypts a random point K with ElGamal, and encrypts the signed
 * text with AES-256-GCM under H(`key|`K).
 */
import { gcm } from '@noble/ciphers/aes.js';
import { isSigned, point, signedMessage, type SignedMessage } from '../audit/election/trustees.ts';
import { oneOf, readInOrder } from '../audit/json.ts';
import { fromHex, hex, utf8 } from '../crypto/bytes.ts';
import { Fault } from '../crypto/fault.ts';
import { decode, encode, GENERATOR_BASE, type Multiplied, type Point, type PointText } from '../crypto/group.ts';
import { digestOfText, hashToScalar } from '../crypto/hash.ts';
import { writeInOrder, type Reader } from '../crypto/json.ts';
import { proofText, type ProofText } from '../crypto/proof.ts';
import { randomScalar, type Random } from '../crypto/random.ts';
import type { Scalar } from '../crypto/scalar.ts';
import { sign } from '../crypto/signature.ts';

/** The size of GCM's authentication tag. */
const TAG_BYTES = 16;

export const publicKeyOf = (secret: Scalar): PointText => encode(GENERATOR_BASE.timesSecret(secret));

/** Parses JSON whose fields must be in the order that `shape` defines. */
export const readText = <T extends object>(text: string, shape: (reader: Reader) => T): T =>
  readInOrder(utf8(text), shape);

/** Checks the form of a sealed text without opening it. */
export function readSealed(sealed: string): { alpha: Point; beta: Point; data: Uint8Array } {
  const read = readText(sealed, (reader) => {
    const { algorithm, alpha, beta, data } = reader.fields(['algorithm', 'alpha', 'beta', 'data']);
    return { algorithm: oneOf('AES-GCM')(algorithm), alpha: point(alpha), beta: point(beta), data: data.text() };
  });

  const data = fromHex(read.data);
  if (!data || data.length < TAG_BYTES) throw new Fault('json', 'data: not hexadecimal with an authentication tag');
  return { alpha: decode(read.alpha), beta: decode(read.beta), data };
}

/** Encrypts or decrypts, and wipes key and input. */
function crypt(direction: 'encrypt' | 'decrypt', shared: Point, alpha: Point, input: Uint8Array): Uint8Array {
  const key = digestOfText(`key|${encode(shared)}`);
  try {
    return gcm(key, digestOfText(`iv|${encode(alpha)}`))[direction](input);
  } finally {
    key.fill(0);
    input.fill(0);
  }
}

export class Member {
  readonly #signing: Scalar;
  readonly #receiving: Scalar;
  readonly verification: PointText;
  readonly encryption: PointText;

  constructor(seed: string) {
    this.#signing = hashToScalar(`sk|${seed}`);
    this.#receiving = hashToScalar(`dk|${seed}`);
    this.verification = publicKeyOf(this.#signing);
    this.encryption = publicKeyOf(this.#receiving);
  }

  sign(message: string, random: Random): ProofText {
    return proofText(sign(this.#signing, `sigmsg|${message}|`, random));
  }

  signJson(value: object, random: Random): SignedMessage {
    const message = writeInOrder(value);
    return { message, signature: this.sign(message, random) };
  }

  seal(recipient: PointText, secret: object, random: Random): string {
    const signed = this.signJson({ recipient, message: writeInOrder(secret) }, random);

    const shared = GENERATOR_BASE.timesSecret(randomScalar(random));
    const r = randomScalar(random);
    const alpha = GENERATOR_BASE.timesSecret(r);
    const beta = decode(recipient).multiply(r).add(shared);

    const data = hex(crypt('encrypt', shared, alpha, utf8(writeInOrder(signed))));
    return writeInOrder({ algorithm: 'AES-GCM', alpha: encode(alpha), beta: encode(beta), data });
  }

  /** Decrypts a message. Throws unless `sender` signed it and addressed it to this member. */
  open<T extends object>(sender: Multiplied, sealed: string, shape: (reader: Reader) => T): T {
    const { alpha, beta, data } = readSealed(sealed);
    const plain = crypt('decrypt', beta.subtract(alpha.multiply(this.#receiving)), alpha, data);
    try {
      const signed = readInOrder(plain, signedMessage);
      if (!isSigned(signed.message, sender, signed.signature))
        throw new Fault('proof', 'not signed by its sender', ['unsignedBySender']);

      const addressed = readText(signed.message, (reader) => {
        const { recipient, message } = reader.fields(['recipient', 'message']);
        return { recipient: point(recipient), message: message.text() };
      });
      if (addressed.recipient !== this.encryption) throw new Fault('key', 'addressed to another recipient');
      return readText(addressed.message, shape);
    } finally {
      plain.fill(0);
    }
  }
}
