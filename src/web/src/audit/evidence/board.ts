/** The board's leaves, and a kept checkpoint held against them. The estate's page loads this too. */
import { base64 } from '../../crypto/bytes.ts';
import { Fault } from '../../crypto/fault.ts';
import type { Digest } from '../../crypto/hash.ts';
import type { Reader } from '../../crypto/json.ts';
import { leafHash, rootOf } from '../../crypto/log/merkle.ts';
import { digestText, oneOf, readCanonical, wholeNumber, type DigestText } from '../json.ts';
import type { BoardCheckpoint } from './notes.ts';

export interface EntryLeaf {
  readonly type: 'entry';
  readonly number: number;
  readonly kind: string;
  readonly digest: DigestText;
  /** When it was posted. */
  readonly at: number;
}

export type BoardLeaf = EntryLeaf | { readonly type: 'start' | 'restore'; readonly at: number; readonly next: number };

export interface Board {
  readonly leaves: readonly BoardLeaf[];
  readonly hashes: readonly Digest[];
}

/** How far the clocks of two instances may differ. */
const CLOCK_TOLERANCE = 60_000;

/** The items of a file that ends each with a line feed. */
export function splitLines(bytes: Uint8Array): Uint8Array[] {
  const lines: Uint8Array[] = [];
  for (let from = 0; from < bytes.length; ) {
    const end = bytes.indexOf(0x0a, from);
    if (end < 0) throw new Fault('json', 'the last line has no line feed');
    lines.push(bytes.subarray(from, end));
    from = end + 1;
  }
  return lines;
}

function readLeaf(reader: Reader): BoardLeaf {
  const type = oneOf('start', 'entry', 'restore')(reader.field('type'));
  if (type !== 'entry') {
    const { at, next } = reader.fields(['at', 'next', 'type']);
    return { type, at: wholeNumber(at), next: wholeNumber(next) };
  }
  const { digest, kind, number, posted_at } = reader.fields(['digest', 'kind', 'number', 'posted_at', 'type']);
  return {
    type,
    number: wholeNumber(number),
    kind: kind.text(),
    digest: digestText(digest),
    at: wholeNumber(posted_at),
  };
}

/** Reads `board/leaves.jsonl`. Throws a `Fault`. */
export function readBoard(bytes: Uint8Array): Board {
  const lines = splitLines(bytes);
  return { leaves: lines.map((line) => readCanonical(line, readLeaf)), hashes: lines.map(leafHash) };
}

const findNewestNumber = (leaves: readonly BoardLeaf[]): number =>
  leaves.reduce((newest, leaf) => (leaf.type === 'entry' ? leaf.number : newest), 0);

function writeText({ origin, size, root, number, time }: BoardCheckpoint): string {
  return `${origin}\n${size}\n${base64(root)}\nlast ${number} ${time}\n`;
}

/** The text of the checkpoint of the first `size` leaves; nothing if there are not as many. */
export function deriveCheckpointText(
  origin: string,
  { leaves, hashes }: Board,
  size = leaves.length,
): string | undefined {
  const last = leaves[size - 1];
  return (
    last &&
    writeText({
      origin,
      size,
      root: rootOf(hashes.slice(0, size)),
      number: findNewestNumber(leaves.slice(0, size)),
      time: last.at,
    })
  );
}

/** Whether no number is left out, except where a restore or the start says so. */
export function areNumbersRunning([start, ...rest]: readonly BoardLeaf[]): boolean {
  if (start?.type !== 'start') return false;
  let [expected, newest, isRestored] = [start.next, 0, false];
  for (const leaf of rest) {
    if (leaf.type === 'entry') {
      const isJoined = leaf.number < start.next && !isRestored;
      if (leaf.number <= newest || (!isJoined && leaf.number !== expected)) return false;
      newest = leaf.number;
      if (!isJoined) expected += 1;
    } else {
      if (leaf.type === 'start' || leaf.next < expected) return false;
      [expected, isRestored] = [leaf.next, true];
    }
  }
  return true;
}

export type CheckpointOutcome = 'included' | 'lost' | 'newer' | 'checkpoint_fork';

/** Holds a checkpoint whose signature was checked against the board as it was at `madeAt`. */
export function judgeCheckpoint(kept: BoardCheckpoint, board: Board, madeAt: number): CheckpointOutcome {
  if (deriveCheckpointText(kept.origin, board, kept.size) === writeText(kept)) return 'included';
  const { leaves } = board;
  const isLost = leaves.some((leaf, index) => {
    // A backup from before the board was proved brings a new leaf 0, of the same time as its restore.
    if (leaf.type !== 'restore' || (index >= kept.size && leaf.at !== leaves[0]?.at)) return false;
    // An entry that was posted after the restore cannot have been lost in it.
    if (leaves.slice(index).some((later) => later.type === 'entry' && later.number === kept.number)) return false;
    return kept.time < leaf.at || (kept.number < leaf.next && kept.number > findNewestNumber(leaves.slice(0, index)));
  });
  if (isLost) return 'lost';
  const isAhead = kept.size > leaves.length || kept.number > findNewestNumber(leaves);
  return isAhead && kept.time + CLOCK_TOLERANCE >= madeAt ? 'newer' : 'checkpoint_fork';
}
