/** Reads the board's leaves and checks saved checkpoints against them. The community page also uses this module. */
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
  /** The time of publication. */
  readonly at: number;
}

export type BoardLeaf = EntryLeaf | { readonly type: 'start' | 'restore'; readonly at: number; readonly next: number };

export interface Board {
  readonly leaves: readonly BoardLeaf[];
  readonly hashes: readonly Digest[];
}

/** The allowed clock skew between two servers, in milliseconds. */
const CLOCK_TOLERANCE = 60_000;

/** Splits a file into lines. Every line must end with a line feed. */
export function splitLines(bytes: Uint8Array): Uint8Array[] {
  const lines: Uint8Array[] = [];
  for (let from = 0; from < bytes.length;) {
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

/** Returns the checkpoint text for the first `size` leaves, or undefined if the board has fewer. */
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

/** Whether the posts are numbered consecutively, apart from gaps declared by a start or restore leaf. */
export function areNumbersConsecutive([start, ...rest]: readonly BoardLeaf[]): boolean {
  if (start?.type !== 'start') return false;

  let expected = start.next;
  let newest = 0;
  let isRestored = false;
  for (const leaf of rest) {
    if (leaf.type === 'entry') {
      const predatesSigning = leaf.number < start.next && !isRestored;
      if (leaf.number <= newest || (!predatesSigning && leaf.number !== expected)) return false;
      newest = leaf.number;
      if (!predatesSigning) expected += 1;
    } else {
      if (leaf.type === 'start' || leaf.next < expected) return false;
      expected = leaf.next;
      isRestored = true;
    }
  }
  return true;
}

export type CheckpointOutcome = 'included' | 'lost' | 'newer' | 'checkpoint_fork';

/** Compares a saved checkpoint with the board as of `madeAt`. The caller must verify the checkpoint's signature. */
export function judgeCheckpoint(saved: BoardCheckpoint, board: Board, madeAt: number): CheckpointOutcome {
  if (deriveCheckpointText(saved.origin, board, saved.size) === writeText(saved)) return 'included';

  const { leaves } = board;
  const isLost = leaves.some((leaf, index) => {
    // Restoring a backup that predates signing creates a new leaf 0 with the same time as the restore.
    if (leaf.type !== 'restore' || (index >= saved.size && leaf.at !== leaves[0]?.at)) return false;
    // An entry that was posted after the restore cannot have been lost in it.
    if (leaves.slice(index).some((later) => later.type === 'entry' && later.number === saved.number)) return false;
    return (
      saved.time < leaf.at || (saved.number < leaf.next && saved.number > findNewestNumber(leaves.slice(0, index)))
    );
  });
  if (isLost) return 'lost';

  const isAhead = saved.size > leaves.length || saved.number > findNewestNumber(leaves);
  return isAhead && saved.time + CLOCK_TOLERANCE >= madeAt ? 'newer' : 'checkpoint_fork';
}
