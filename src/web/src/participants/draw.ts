/** Generates random secret strings, and derives deterministic randomness from a key. */
import { hkdf } from '@noble/hashes/hkdf.js';
import { sha512 } from '@noble/hashes/sha2.js';
import { utf8 } from '../crypto/bytes.ts';
import type { Random } from '../crypto/random.ts';

const BASE58 = '123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz';

export const isBase58 = (text: string): boolean => [...text].every((character) => BASE58.includes(character));

/** Generates uniformly random Base58 characters by rejection sampling of six-bit values. */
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
 * Derives the randomness for one trustee message (protocol.md Part I, 15). A page cannot update the key file before
 * sending a message, so it must be able to reproduce the same bytes from the original file.
 *
 * `purpose` must cover everything that the message depends on, because using one nonce with two challenges reveals the
 * key. For the same reason, any change to how a message is built needs a new tag.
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
