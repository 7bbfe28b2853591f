/** Secret texts drawn at random, and randomness that follows from a key. */
import { hkdf } from '@noble/hashes/hkdf.js';
import { sha512 } from '@noble/hashes/sha2.js';
import { utf8 } from '../crypto/bytes.ts';
import type { Random } from '../crypto/random.ts';

const BASE58 = '123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz';

export const isBase58 = (text: string): boolean => [...text].every((character) => BASE58.includes(character));

/** Uniform characters: six bits each, drawn again if they are 58 or more. */
export function drawBase58(length: number, random: Random): string {
  let text = '';
  while (text.length < length) {
    const bytes = random(length - text.length);
    for (const byte of bytes) text += BASE58[byte & 0x3f] ?? '';
    bytes.fill(0);
  }
  return text;
}

/**
 * The randomness of one message of a trustee (protocol.md Part I, 15). A page cannot write into the key file before a
 * message leaves, so it must be able to make the same bytes again from the file as it was first saved.
 *
 * `purpose` has to fix everything that the message depends on: one nonce under two challenges gives the key away. For
 * the same reason a change in how a message is made needs a new tag.
 */
export function deriveRandom(secret: string, purpose: string): Random {
  let draw = 0;
  return (length) => {
    const key = utf8(secret);
    const bytes = hkdf(sha512, key, undefined, utf8(`yepiao/trustee-draw/v1|${purpose}|${draw}`), length);
    key.fill(0);
    draw += 1;
    return bytes;
  };
}
