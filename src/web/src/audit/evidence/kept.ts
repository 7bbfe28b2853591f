/**
 * Holds a receipt or a checkpoint that somebody kept against an evidence file. Only this shows that the estate's key
 * signed two histories.
 */
import { hex, utf8 } from '../../crypto/bytes.ts';
import { Fault } from '../../crypto/fault.ts';
import { Note } from '../../crypto/log/note.ts';
import type { DigestText } from '../json.ts';
import { noteAsSent } from '../saved.ts';
import type { Evidence, ListEvidence } from './audit.ts';
import { judgeCheckpoint, type CheckpointOutcome } from './board.ts';
import type { LineStatus } from './count.ts';
import type { Line, Restore } from './list.ts';
import {
  findLinkedNote,
  hashLeaf,
  parseBoardCheckpoint,
  parseKey,
  parseLineReceipt,
  type BoardCheckpoint,
  type LineReceipt,
} from './notes.ts';
import { isInOrder } from './times.ts';

/** A note whose signature is still to be checked. `note` is all of it, as it was sent. */
export type KeptNote = { readonly note: string } & (
  | ({ readonly kind: 'receipt' } & LineReceipt)
  | ({ readonly kind: 'checkpoint' } & BoardCheckpoint)
);

export type KeptOutcome = 'other_key' | 'false_note' | 'unrelated' | 'receipt_fork' | CheckpointOutcome;

export interface Judged extends Pick<KeptNote, 'kind' | 'number' | 'time'> {
  readonly outcome: KeptOutcome;
  /** Of an included receipt, in the full form. */
  readonly line?: Line | undefined;
  readonly status?: LineStatus | undefined;
}

export type EvidenceVerdict = 'valid' | 'invalid' | 'incomplete';

/** Reads a note, or a link with one. Returns nothing if it is neither a list's receipt nor a board's checkpoint. */
export function readKeptNote(given: string): KeptNote | undefined {
  const note = noteAsSent(findLinkedNote(given) ?? given);
  try {
    const { text } = Note.parse(utf8(note));
    const [receipt, checkpoint] = [parseLineReceipt(text), parseBoardCheckpoint(text)];
    return receipt ? { note, kind: 'receipt', ...receipt } : checkpoint && { note, kind: 'checkpoint', ...checkpoint };
  } catch (error) {
    if (error instanceof Fault) return undefined;
    throw error;
  }
}

/** Returns nothing if the key with this text signed the note. */
export function findSignatureFault(kept: KeptNote, keyText: string): 'other_key' | 'false_note' | undefined {
  const key = parseKey(keyText);
  try {
    Note.parse(utf8(kept.note)).verifyBy(key);
  } catch (error) {
    return error instanceof Fault && error.code === 'note-unsigned' ? 'other_key' : 'false_note';
  }
  return kept.kind === 'checkpoint' && kept.origin !== key.name ? 'false_note' : undefined;
}

/** `opening` and `line` are the hashes that the list has for leaf 0 and for the receipt's number. */
export function judgeReceipt(
  receipt: LineReceipt,
  opening: DigestText,
  line: DigestText | undefined,
  restores: readonly Restore[],
  lines: readonly Line[] = [],
): KeptOutcome {
  if (hex(receipt.opening) === opening && hex(receipt.hash) === line) return 'included';

  // Whatever follows a backup's lines was recorded after the restore, and so after a lost line.
  const lastOlder = lines.filter(({ recordedAt }) => recordedAt <= receipt.time).pop()?.number ?? 0;
  const couldHaveLost = ({ at, kept }: Restore): boolean =>
    receipt.number > kept &&
    receipt.time <= at &&
    lastOlder <= kept &&
    // Only a backup without lines can have had the list as a draft, which is then published again.
    (hex(receipt.opening) === opening || kept === 0);
  return restores.some(couldHaveLost) ? 'lost' : 'receipt_fork';
}

/** Whether this is the receipt's list under another id. */
function isRenamed(receipt: LineReceipt, { opening, hashes, lines }: ListEvidence): boolean {
  if (hashes.includes(hex(receipt.hash))) return true;

  // Signed votes open at midnight, so two honest ones can differ in nothing but their ids.
  if (opening.purpose === 'signed_vote' && lines?.[receipt.number - 1]?.recordedAt !== receipt.time) return false;

  const original = hashLeaf({
    list: receipt.list,
    purpose: opening.purpose,
    subject: opening.subject ?? null,
    extent: opening.extent,
    questions: opening.questions.map(({ allowsSeveral, options }) => ({ allows_several: allowsSeveral, options })),
    opens_at: opening.opensAt,
    closes_at: opening.closesAt,
    text: opening.text,
  });
  return hex(original) === hex(receipt.opening);
}

function judgeKeptCheckpoint(kept: BoardCheckpoint, { board, stamps, madeAt }: Evidence): KeptOutcome {
  if (!board) return 'unrelated';

  const outcome = judgeCheckpoint(kept, board, madeAt);
  const times = [...board.leaves.slice(-1).map(({ at }) => at), ...stamps.map(({ time }) => time)];
  return outcome === 'newer' && !times.every((time) => isInOrder(time, kept.time)) ? 'checkpoint_fork' : outcome;
}

export function judgeKeptNote(kept: KeptNote, evidence: Evidence): Judged {
  const { key, list } = evidence;
  const { kind, number, time } = kept;
  const conclude = (outcome: KeptOutcome): Judged => ({ kind, number, time, outcome });
  const fault = findSignatureFault(kept, key);
  if (fault) return conclude(fault);
  if (kept.kind === 'checkpoint') return conclude(judgeKeptCheckpoint(kept, evidence));
  if (list?.end.list !== kept.list) return conclude(list && isRenamed(kept, list) ? 'receipt_fork' : 'unrelated');
  const judged = conclude(judgeReceipt(kept, list.end.opening, list.hashes[number - 1], list.end.restores, list.lines));
  return judged.outcome === 'included'
    ? { ...judged, line: list.lines?.[number - 1], status: list.statuses?.[number - 1] }
    : judged;
}

/** The verdict on a file that passed, with what was kept. */
export function weighOutcomes(kept: readonly Pick<Judged, 'outcome'>[]): EvidenceVerdict {
  const open = kept.filter(({ outcome }) => outcome !== 'included');
  if (open.length === 0) return 'valid';
  return open.every(({ outcome }) => ['lost', 'newer', 'unrelated'].includes(outcome)) ? 'incomplete' : 'invalid';
}
