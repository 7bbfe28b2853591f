/**
 * What the log lost when the service was restored from a backup (protocol.md Part I section 6). The log says so in a
 * `notice`; the file `losses.json` says what the digest of the notice stands for.
 */
import { hex, utf8 } from '../../crypto/bytes.ts';
import { digest } from '../../crypto/hash.ts';
import { reread, writeSorted, type Json, Reader } from '../../crypto/json.ts';
import type { Checkpoint } from '../../crypto/log/checkpoint.ts';
import { readLeaf } from '../../crypto/log/leaf.ts';
import { attempt } from '../faults.ts';

export interface Loss {
  /** The `notice`, from 0. */
  readonly index: number;
  /** The log has the first `kept` entries of a signed tree of `size`. */
  readonly kept: number;
  readonly size: number;
  readonly root: string;
}

const count = (reader: Reader): number => reader.count(Number.MAX_SAFE_INTEGER);

/** Reads the exact bytes of `losses.json`. */
export const readLosses = (bytes: Uint8Array): readonly Loss[] =>
  reread(bytes, shape, (losses) => writeSorted(losses as unknown as Json));

const shape = (value: Json): readonly Loss[] =>
  new Reader(value).list((loss) => {
    const fields = loss.fields(['index', 'kept', 'root', 'size']);
    return { index: count(fields.index), kept: count(fields.kept), root: fields.root.text(), size: count(fields.size) };
  });

/** Whether the bytes of a leaf say that these entries were lost. */
export function says(bytes: Uint8Array, { index, kept, root, size }: Loss): boolean {
  const leaf = attempt(() => readLeaf(bytes)).value;
  const stated = hex(digest(utf8(`yepiao/loss/v1|${kept}|${size}|${root}`)));
  return leaf?.type === 'notice' && leaf.index === index && kept < size && kept <= index && leaf.sha256 === stated;
}

/** Whether a loss explains that the log does not have the entry of a receipt. */
export const explainsEntry = ({ kept, size }: Loss, index: number): boolean => kept <= index && index < size;

/** Whether it explains that the log is another one than when a head was signed. */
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
