/**
 * Reads `losses.json`, which describes the log entries lost in a restore from backup (protocol.md Part I section 6).
 * The log records each loss as a `notice` leaf containing its digest.
 */
import { hex, utf8 } from '../../crypto/bytes.ts';
import { digest } from '../../crypto/hash.ts';
import { reread, writeSorted, type Json, Reader } from '../../crypto/json.ts';
import type { Checkpoint } from '../../crypto/log/checkpoint.ts';
import { readLeaf } from '../../crypto/log/leaf.ts';
import { attempt } from '../faults.ts';
import { wholeNumber } from '../json.ts';

export interface Loss {
  /** The zero-based index of the `notice` leaf. */
  readonly index: number;
  /** The number of entries that survived, out of a signed tree of `size` entries. */
  readonly kept: number;
  readonly size: number;
  readonly root: string;
}

/** Parses `losses.json`, which must be canonical. */
export const readLosses = (bytes: Uint8Array): readonly Loss[] =>
  reread(bytes, parseLosses, (losses) => writeSorted(losses as unknown as Json));

const parseLosses = (value: Json): readonly Loss[] =>
  new Reader(value).list((loss) => {
    const fields = loss.fields(['index', 'kept', 'root', 'size']);
    return {
      index: wholeNumber(fields.index),
      kept: wholeNumber(fields.kept),
      root: fields.root.text(),
      size: wholeNumber(fields.size),
    };
  });

/** Whether the given leaf declares this loss. */
export function says(bytes: Uint8Array, { index, kept, root, size }: Loss): boolean {
  const leaf = attempt(() => readLeaf(bytes)).value;
  const stated = hex(digest(utf8(`yepiao/loss/v1|${kept}|${size}|${root}`)));
  return leaf?.type === 'notice' && leaf.index === index && kept < size && kept <= index && leaf.sha256 === stated;
}

/** Whether the entry at `index` is among the lost entries. */
export const explainsEntry = ({ kept, size }: Loss, index: number): boolean => kept <= index && index < size;

/** Whether the loss explains why the log differs from a signed checkpoint. */
export const explainsHead = (loss: Loss, { size, root }: Checkpoint): boolean =>
  (loss.kept < size && size < loss.size) || (size === loss.size && hex(root) === loss.root);

/** Every ballot that was logged after a restore is newer than those that the restore lost. */
export function predatesRestore(
  loss: Loss,
  time: number,
  ballots: readonly { readonly index: number; readonly time: number }[],
): boolean {
  const next = ballots.find(({ index }) => index >= loss.kept);
  return next === undefined || next.time > time;
}
