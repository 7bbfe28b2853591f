/** Files with a line of canonical JSON for each document whose digest the log has. */
import { hex } from '../../crypto/bytes.ts';
import { digest } from '../../crypto/hash.ts';
import type { Reader } from '../../crypto/json.ts';
import { attempt } from '../faults.ts';
import { readCanonical, type DigestText } from '../json.ts';
import { nth, said, type Said } from '../said.ts';

export const inLine = (number: number, { zh, en }: Said): Said =>
  said(`第 ${number} 行：${zh}`, `line ${number}: ${en}`);

/** Reads the documents, each with its SHA-256. The first fault ends it. */
export function readLines<T extends object>(
  bytes: Uint8Array,
  readOne: (reader: Reader) => T,
  findFault?: (own: T) => Said | undefined,
): { readonly value: readonly (T & { readonly digest: DigestText })[] } | { readonly fault: Said } {
  const value = [];
  for (let from = 0; from < bytes.length; ) {
    const number = nth(value.length);
    const feed = bytes.indexOf(0x0a, from);
    if (feed < 0) return { fault: inLine(number, said('没有换行结尾', 'no line feed')) };
    const text = bytes.subarray(from, feed);
    const read = attempt(() => readCanonical(text, readOne));
    if (read.fault) return { fault: inLine(number, read.fault) };
    const unfit = findFault?.(read.value);
    if (unfit) return { fault: inLine(number, unfit) };
    value.push({ ...read.value, digest: hex(digest(text)) });
    from = feed + 1;
  }
  return { value };
}
