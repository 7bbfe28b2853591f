/**
 * Holds a checkpoint that somebody kept against the board as it is now. It brings the curve, so pages import it only
 * when they need it.
 */
import { judgeCheckpoint, readBoard, type Board } from '../../audit/evidence/board.ts';
import { findLinkedNote, openBoardCheckpoint, parseKey, type BoardCheckpoint } from '../../audit/evidence/notes.ts';
import { fetchJson } from '../../base/api.ts';
import type { Schema } from '../../base/asked.ts';
import { utf8 } from '../../crypto/bytes.ts';
import { Fault } from '../../crypto/fault.ts';
import { path } from '../estate.ts';

/** `lost`: in a restore that the service declared. `unsigned`: the estate's key did not sign what was kept. */
export type Outcome = 'included' | 'lost' | 'fork' | 'unsigned';

interface Comparison {
  readonly outcome: Outcome;
  readonly board: Board;
  readonly kept?: BoardCheckpoint;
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
  // By its type, the path could also be that of an entry.
  if (!('leaves' in log)) throw new TypeError('not a log');
  const { head, leaves } = log;
  const [board, kept] = [readBoard(utf8(leaves.map((leaf) => `${leaf}\n`).join(''))), tryOpen(note, head.key)];
  if (!kept) return { outcome: 'unsigned', board };
  // The board was read just now, so nothing that was kept can be newer.
  const outcome = judgeCheckpoint(kept, board, Infinity);
  return { outcome: outcome === 'included' || outcome === 'lost' ? outcome : 'fork', board, kept };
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
  const { outcome, board, kept } = await compare(findLinkedNote(`#${parameter}`) ?? '');
  if (outcome !== 'included' || !kept) return outcome;
  const last = board.leaves[kept.size - 1];
  return last?.type === 'entry' && last.number === entry?.number && last.digest === entry.digest
    ? 'included'
    : 'unsigned';
}
