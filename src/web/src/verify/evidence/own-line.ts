/**
 * The public form has only hashes. An owner's own page hands over the line behind one, so that his report can say what
 * it is.
 */
import type { Judged, KeptNote } from '../../audit/evidence/kept.ts';
import { readLine } from '../../audit/evidence/list.ts';
import { forget, OWN_LINE_KEY, remembered } from '../../base/memory.ts';
import { same, utf8 } from '../../crypto/bytes.ts';
import { Fault } from '../../crypto/fault.ts';
import { leafHash } from '../../crypto/log/merkle.ts';

/** It has a name and a choice, so it does not stay in the tab's storage. */
export function takeOwnLine(): string | undefined {
  const text = remembered(OWN_LINE_KEY);
  forget(OWN_LINE_KEY);
  return text;
}

/** Adds the line only if it has the hash that the receipt and the file agree on. */
export function addOwnLine(judged: Judged, kept: KeptNote, text: string | undefined): Judged {
  if (text === undefined || kept.kind !== 'receipt' || judged.outcome !== 'included' || judged.line) return judged;
  const bytes = utf8(text);
  if (!same(leafHash(bytes), kept.hash)) return judged;
  try {
    return { ...judged, line: readLine(bytes) };
  } catch (error) {
    if (error instanceof Fault) return judged;
    throw error;
  }
}
