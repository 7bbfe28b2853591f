/**
 * Checks a saved receipt or checkpoint against an evidence file. This is the only way to detect that the community's
 * key signed two different histories.
 */
import { hex, utf8 } from '../../crypto/bytes.ts';
import { Fault } from '../../crypto/fault.ts';
import { Note } from '../../crypto/log/note.ts';
import type { DigestText } from '../json.ts';
import { noteAsSent } from '../saved.ts';
import type { Evidence, ConsultationEvidence } from './audit.ts';
import { judgeCheckpoint, type CheckpointOutcome } from './board.ts';
import type { ResponseStatus } from './count.ts';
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
import { isIncomplete } from './omissions.ts';
import { isInOrder } from './times.ts';

/** A saved note whose signature has not been verified yet. `note` is its complete original text. */
export type KeptNote = { readonly note: string } & (
  | ({ readonly kind: 'receipt' } & LineReceipt)
  | ({ readonly kind: 'checkpoint' } & BoardCheckpoint)
);

export type KeptOutcome = 'other_key' | 'false_note' | 'unrelated' | 'receipt_fork' | CheckpointOutcome;

export interface Judged extends Pick<KeptNote, 'kind' | 'number' | 'time'> {
  readonly outcome: KeptOutcome;
  /** The response that the receipt confirms, if its content is available. */
  readonly line?: Line | undefined;
  readonly status?: ResponseStatus | undefined;
}

export type EvidenceVerdict = 'valid' | 'invalid' | 'incomplete';

/** Parses a note or a link containing one. Returns undefined unless it is a response receipt or a board checkpoint. */
export function readKeptNote(input: string): KeptNote | undefined {
  const note = noteAsSent(findLinkedNote(input) ?? input);
  try {
    const { text } = Note.parse(utf8(note));
    const receipt = parseLineReceipt(text);
    const checkpoint = parseBoardCheckpoint(text);
    return receipt ? { note, kind: 'receipt', ...receipt } : checkpoint && { note, kind: 'checkpoint', ...checkpoint };
  } catch (error) {
    if (error instanceof Fault) return undefined;
    throw error;
  }
}

/** Returns undefined if the note has a valid signature from the given key. */
export function findSignatureFault(kept: KeptNote, keyText: string): 'other_key' | 'false_note' | undefined {
  const key = parseKey(keyText);
  try {
    Note.parse(utf8(kept.note)).verifyBy(key);
  } catch (error) {
    return error instanceof Fault && error.code === 'note-unsigned' ? 'other_key' : 'false_note';
  }
  return kept.kind === 'checkpoint' && kept.origin !== key.name ? 'false_note' : undefined;
}

/** Compares a receipt with the recorded hashes of leaf 0 (`opening`) and of the response with its number (`line`). */
export function judgeReceipt(
  receipt: LineReceipt,
  opening: DigestText,
  line: DigestText | undefined,
  restores: readonly Restore[],
  lines: readonly Line[] = [],
): KeptOutcome {
  if (hex(receipt.opening) === opening && hex(receipt.hash) === line) return 'included';

  // Responses that were not in the backup were recorded after the restore, so they must be newer than a lost one.
  const lastOlder = lines.filter(({ recordedAt }) => recordedAt <= receipt.time).pop()?.number ?? 0;
  const couldHaveLost = ({ at, kept }: Restore): boolean =>
    receipt.number > kept &&
    receipt.time <= at &&
    lastOlder <= kept &&
    // The opening can only differ if the backup held a draft that was later republished. A draft has no responses.
    (hex(receipt.opening) === opening || kept === 0);
  return restores.some(couldHaveLost) ? 'lost' : 'receipt_fork';
}

/** Whether the evidence covers the receipt's consultation under a different ID. */
function isRenamed(receipt: LineReceipt, { opening, hashes, lines }: ConsultationEvidence): boolean {
  if (hashes.includes(hex(receipt.hash))) return true;

  // Recorded votes open at midnight, so two genuine openings can be identical apart from their IDs.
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

function checkSavedCheckpoint(kept: BoardCheckpoint, { board, stamps, madeAt }: Evidence): KeptOutcome {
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

  if (kept.kind === 'checkpoint') return conclude(checkSavedCheckpoint(kept, evidence));
  if (list?.end.list !== kept.list) return conclude(list && isRenamed(kept, list) ? 'receipt_fork' : 'unrelated');

  const judged = conclude(judgeReceipt(kept, list.end.opening, list.hashes[number - 1], list.end.restores, list.lines));
  return judged.outcome === 'included'
    ? { ...judged, line: list.lines?.[number - 1], status: list.statuses?.[number - 1] }
    : judged;
}

/** Gives the verdict on a file that has no fault, from its omissions and the outcomes for the saved notes. */
export function decideVerdict(evidence: Evidence, kept: readonly Pick<Judged, 'outcome'>[]): EvidenceVerdict {
  const unconfirmed = kept.filter(({ outcome }) => outcome !== 'included');
  if (unconfirmed.length === 0 && !isIncomplete(evidence)) return 'valid';
  return unconfirmed.every(({ outcome }) => ['lost', 'newer', 'unrelated'].includes(outcome))
    ? 'incomplete'
    : 'invalid';
}
