/**
 * Parses a community's key, receipts and checkpoints (docs/spec/evidence.md). Keep this module small, because the owner
 * pages also load it.
 */
import { fromBase64, hex, utf8 } from '../../crypto/bytes.ts';
import { VerifyingKey } from '../../crypto/ed25519.ts';
import { Fault } from '../../crypto/fault.ts';
import { digestOfText, type Digest } from '../../crypto/hash.ts';
import { writeSorted, type Json } from '../../crypto/json.ts';
import { leafHash } from '../../crypto/log/merkle.ts';
import { Note, NoteKey } from '../../crypto/log/note.ts';

export { findLinkedNote, toLinkParameter } from '../note-link.ts';

export const RECEIPT_HEADER = 'yepiao/list-receipt/v1';

/** A signed state of the board. It can be given to `verifyConsistency` and `verifyInclusion`. */
export interface BoardCheckpoint {
  readonly origin: string;
  readonly size: number;
  readonly root: Digest;
  /** The number of the latest post, or 0 if there is none. */
  readonly number: number;
  /** The time of the last leaf. */
  readonly time: number;
}

export interface LineReceipt {
  readonly list: string;
  /** The hash of the consultation's opening (leaf 0). */
  readonly opening: Digest;
  readonly number: number;
  readonly hash: Digest;
  /** The time when the response was recorded. */
  readonly time: number;
}

/** Reads `<name>+<id>+<base64>`. Throws a `Fault` for anything else. */
export function parseKey(text: string): NoteKey {
  const [, name = '', id, encoded = ''] = /^([^+]+)\+([0-9a-f]{8})\+(.+)$/.exec(text) ?? [];
  const bytes = fromBase64(encoded);
  if (bytes?.[0] !== 1) throw new Fault('key', 'not a key: <name>+<id>+<base64>');

  const key = new NoteKey(name, 'note', VerifyingKey.fromBytes(bytes.subarray(1)));
  if (hex(key.id) !== id) throw new Fault('key', 'not a key: the id is that of another');
  return key;
}

/** Formats a key's fingerprint as it appears on the stairwell poster. */
export const formatFingerprint = (key: string): string =>
  hex(digestOfText(key))
    .slice(0, 20)
    .toUpperCase()
    .replace(/.{4}(?=.)/g, '$& ');

/** Hashes a board leaf, an opening or a response. */
export const hashLeaf = (leaf: Json): Digest => leafHash(utf8(writeSorted(leaf)));

function parseNumber(text = ''): number | undefined {
  return /^(?:0|[1-9]\d*)$/.test(text) && Number.isSafeInteger(Number(text)) ? Number(text) : undefined;
}

function parseHash(text = ''): Digest | undefined {
  const bytes = fromBase64(text);
  return bytes?.length === 32 ? bytes : undefined;
}

/** Parses a checkpoint's text without verifying its signature. */
export function parseBoardCheckpoint(text: string): BoardCheckpoint | undefined {
  const [, origin, ...fields] = /^([^\n]+)\n(\d+)\n(\S+)\nlast (\d+) (\d+)\n$/.exec(text) ?? [];
  const size = parseNumber(fields[0]);
  const root = parseHash(fields[1]);
  const number = parseNumber(fields[2]);
  const time = parseNumber(fields[3]);

  return origin && size && root && number !== undefined && time !== undefined
    ? { origin, size, root, number, time }
    : undefined;
}

/** Parses a receipt's text without verifying its signature. */
export function parseLineReceipt(text: string): LineReceipt | undefined {
  const [, header, list, ...fields] = /^(\S+)\n([^\n]+)\n(\S+)\n(\d+)\n(\S+)\n(\d+)\n$/.exec(text) ?? [];
  const opening = parseHash(fields[0]);
  const number = parseNumber(fields[1]);
  const hash = parseHash(fields[2]);
  const time = parseNumber(fields[3]);

  return header === RECEIPT_HEADER && list && opening && number && hash && time !== undefined
    ? { list, opening, number, hash, time }
    : undefined;
}

/**
 * Returns a note's verified text. Throws `note-unsigned` if the signature is missing, or `note-false` if it is invalid.
 */
function openText(note: string, key: NoteKey): string {
  const parsed = Note.parse(utf8(note));
  parsed.verifyBy(key);
  return parsed.text;
}

/** Checks the signature of a whole note and reads it. Throws a `Fault`. */
export function openBoardCheckpoint(note: string, key: NoteKey): BoardCheckpoint {
  const checkpoint = parseBoardCheckpoint(openText(note, key));
  if (checkpoint?.origin !== key.name) throw new Fault('checkpoint', 'not a checkpoint of this board');
  return checkpoint;
}

/** Checks the signature of a whole note and reads it. Throws a `Fault`. */
export function openLineReceipt(note: string, key: NoteKey): LineReceipt {
  const receipt = parseLineReceipt(openText(note, key));
  if (!receipt) throw new Fault('receipt', 'not the receipt of a line');
  return receipt;
}
