/**
 * The public evidence file contains only hashes. The owner's page passes their response to the verifier so that the
 * report can show its content.
 */
import type { Judged, KeptNote } from '../../audit/evidence/kept.ts';
import { readLine } from '../../audit/evidence/list.ts';
import { forget, OWN_LINE_KEY, remembered } from '../../base/memory.ts';
import { same, utf8 } from '../../crypto/bytes.ts';
import { Fault } from '../../crypto/fault.ts';
import { leafHash } from '../../crypto/log/merkle.ts';

/** Reads the response and removes it from the tab's storage, because it contains a name and a choice. */
export function takeOwnResponse(): string | undefined {
  const text = remembered(OWN_LINE_KEY);
  forget(OWN_LINE_KEY);
  return text;
}

/** Adds the response only if its hash matches both the receipt and the file. */
export function addOwnResponse(judged: Judged, kept: KeptNote, text: string | undefined): Judged {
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
