/** Reads JSON Lines files in which each line is a canonical document whose digest was logged. */
import { hex } from '../../crypto/bytes.ts';
import { digest } from '../../crypto/hash.ts';
import type { Reader } from '../../crypto/json.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import { attempt } from '../faults.ts';
import { readCanonical, type DigestText } from '../json.ts';
import { nth } from '../said.ts';

export const inLine = (number: number, { zh, en }: Bilingual): Bilingual =>
  bilingual(`第 ${number} 行：${zh}`, `line ${number}: ${en}`);

/** Reads the documents and computes their SHA-256 digests, stopping at the first error. */
export function readLines<T extends object>(
  bytes: Uint8Array,
  readOne: (reader: Reader) => T,
  findFault?: (document: T) => Bilingual | undefined,
): { readonly value: readonly (T & { readonly digest: DigestText })[] } | { readonly fault: Bilingual } {
  const value = [];
  for (let from = 0; from < bytes.length;) {
    const number = nth(value.length);
    const lineEnd = bytes.indexOf(0x0a, from);
    if (lineEnd < 0) return { fault: inLine(number, bilingual('没有换行结尾', 'no line feed')) };

    const text = bytes.subarray(from, lineEnd);
    const read = attempt(() => readCanonical(text, readOne));
    if (read.fault) return { fault: inLine(number, read.fault) };
    const fault = findFault?.(read.value);
    if (fault) return { fault: inLine(number, fault) };

    value.push({ ...read.value, digest: hex(digest(text)) });
    from = lineEnd + 1;
  }
  return { value };
}
