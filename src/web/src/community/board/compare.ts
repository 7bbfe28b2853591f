/**
 * Compares a saved checkpoint with the current board. Import it lazily, because it pulls in the elliptic curve library.
 */
import { judgeCheckpoint, readBoard, type Board } from '../../audit/evidence/board.ts';
import { findLinkedNote, openBoardCheckpoint, parseKey, type BoardCheckpoint } from '../../audit/evidence/notes.ts';
import { fetchJson } from '../../base/api.ts';
import type { Schema } from '../../base/query.ts';
import { utf8 } from '../../crypto/bytes.ts';
import { Fault } from '../../crypto/fault.ts';
import { path } from '../community.ts';

/** `lost` means lost in a declared restore. `unsigned` means that the community's key did not sign the checkpoint. */
export type Outcome = 'included' | 'lost' | 'fork' | 'unsigned';

interface Comparison {
  readonly outcome: Outcome;
  readonly board: Board;
  readonly checkpoint?: BoardCheckpoint;
}

function tryOpen(note: string, key: string): BoardCheckpoint | undefined {
  try {
    return openBoardCheckpoint(note, parseKey(key));
  } catch (reason) {
    if (reason instanceof Fault) return undefined;
    throw reason;
  }
}

async function compare(note: string): Promise<Comparison> {
  const log = await fetchJson(path('board/log'), { fresh: true });
  // Narrow the type, because this path also matches the route for a single entry.
  if (!('leaves' in log)) throw new TypeError('not a log');

  const { head, leaves } = log;
  const board = readBoard(utf8(leaves.map((leaf) => `${leaf}\n`).join('')));
  const checkpoint = tryOpen(note, head.key);
  if (!checkpoint) return { outcome: 'unsigned', board };

  // The board was just fetched, so no saved checkpoint can be newer.
  const outcome = judgeCheckpoint(checkpoint, board, Infinity);
  return { outcome: outcome === 'included' || outcome === 'lost' ? outcome : 'fork', board, checkpoint };
}

/** Compares the checkpoint of the last visit. */
export const compareVisit = async (note: string): Promise<Outcome> => (await compare(note)).outcome;

/**
 * Compares the checkpoint in a notice's QR code. It must end with the entry that the page shows, if there still is one.
 */
export async function compareNotice(
  parameter: string,
  entry: Pick<Schema<'BoardEntry'>, 'number' | 'digest'> | undefined,
): Promise<Outcome> {
  const { outcome, board, checkpoint } = await compare(findLinkedNote(`#${parameter}`) ?? '');
  if (outcome !== 'included' || !checkpoint) return outcome;

  const last = board.leaves[checkpoint.size - 1];
  return last?.type === 'entry' && last.number === entry?.number && last.digest === entry.digest
    ? 'included'
    : 'unsigned';
}
