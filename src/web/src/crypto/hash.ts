/** SHA-256 as the protocol writes it: H and Hq at the head of protocol.md Part II. */
import { sha256 } from '@noble/hashes/sha2.js';
import { base64, utf8 } from './bytes.ts';
import { scalarOfBytes, type Scalar } from './scalar.ts';

/** 32 bytes. */
export type Digest = Uint8Array;

/** A SHA-256 under way. */
export interface Sha256 {
  update(bytes: Uint8Array): unknown;
  digest(): Digest;
}

/** An implementation of SHA-256. */
export interface Hashing {
  begin(): Sha256;
  digestText(text: string): Digest;
}

let hashing: Hashing = { begin: () => sha256.create(), digestText: (text) => sha256(utf8(text)) };

/** Chooses how this page or worker hashes from now on. */
export function useSha256(chosen: Hashing): void {
  hashing = chosen;
}

/** SHA-256 of the parts one after another. */
export function digest(...parts: readonly Uint8Array[]): Digest {
  const hash = hashing.begin();
  for (const part of parts) hash.update(part);
  return hash.digest();
}

/** `H(s)`: SHA-256 of a text's UTF-8 bytes. */
export const digestOfText = (text: string): Digest => hashing.digestText(text);

/** `b64`: 43 characters, base64 without its one `=`. So are φ, a ballot's hash and its tracker written. */
export const base64Digest = (value: Digest): string => base64(value).slice(0, 43);

/** `Hq(s)`: `H(s)` as a big-endian number, mod q. The challenge of every proof. */
export const hashToScalar = (text: string): Scalar => scalarOfBytes(digestOfText(text));

/** SHA-256 of bytes that come piece by piece. */
export class Hasher {
  private readonly hash = hashing.begin();

  update(bytes: Uint8Array): void {
    this.hash.update(bytes);
  }

  finish(): Digest {
    return this.hash.digest();
  }
}
