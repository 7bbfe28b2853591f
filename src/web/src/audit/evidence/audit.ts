/**
 * Audits `evidence.zip`, independently of the Rust verifier. Step numbers refer to the table in docs/spec/evidence.md.
 */
import { fromHex, hex } from '../../crypto/bytes.ts';
import { Fault } from '../../crypto/fault.ts';
import { digestOfText } from '../../crypto/hash.ts';
import { leafHash, rootOf } from '../../crypto/log/merkle.ts';
import type { NoteKey } from '../../crypto/log/note.ts';
import type { Source } from '../input.ts';
import type { DigestText } from '../json.ts';
import { openStamp, type Stamp } from '../stamp.ts';
import {
  areNumbersConsecutive,
  deriveCheckpointText,
  readBoard,
  splitLines,
  type Board,
  type EntryLeaf,
} from './board.ts';
import { areTotalsEqual, tallyResponses, decideConsultation, type Conduct, type ResponseStatus } from './count.ts';
import type { Disclosure } from './disclosure.ts';
import { agreesWithResponses, isPossibleElectorate } from './electorate.ts';
import { isConsistentEntry, readEntry, type Entry } from './entry.ts';
import { EvidenceError, type EvidenceFault } from './fault.ts';
import * as F from './files.ts';
import { findImpossibleResponse } from './lines.ts';
import {
  readElectorate,
  readEnd,
  readHashes,
  readLine,
  readOpening,
  readWording,
  type Electorate,
  type End,
  type Line,
  type Opening,
  type Wording,
} from './list.ts';
import { parseKey } from './notes.ts';
import { isPossibleOpening } from './opening.ts';
import { checkResult } from './posted.ts';
import { agreesWithCount } from './table.ts';
import { areRestoresPossible, isInOrder, isPossibleEnd } from './times.ts';
import { areTotalsPossible } from './totals.ts';

export interface BoardEvidence extends Board {
  /** The leaf of the post that this evidence file covers. */
  readonly leaf: EntryLeaf;
  /** Undefined if the post was taken down. */
  readonly entry: Entry | undefined;
  readonly attachments: readonly string[];
  /** Whether the file has an attachment for each digest that the post names. */
  readonly hasEveryAttachment: boolean;
}

export interface ConsultationEvidence {
  readonly opening: Opening;
  /** Undefined if the consultation's text was taken down. */
  readonly wording: Wording | undefined;
  readonly end: End;
  /** The digest of the signed tally. */
  readonly digest: DigestText;
  /** The response hashes. Index 0 is response 1, as in `lines` and `statuses`. */
  readonly hashes: readonly DigestText[];
  /** The responses, which only the full evidence file includes. */
  readonly lines: readonly Line[] | undefined;
  /** The status of each response, if the responses were recounted. */
  readonly statuses: readonly ResponseStatus[] | undefined;
  readonly conduct: Conduct | undefined;
  /** False for a petition whose signers declared their own flats. */
  readonly hasRoll: boolean;
  /** The disclosures in the posted result, if the file includes its text. */
  readonly disclosure: Disclosure | undefined;
}

/** A file that passed every check, as plain data. */
export interface Evidence extends Pick<F.Index, 'form' | 'key' | 'madeAt'> {
  readonly board: BoardEvidence | undefined;
  readonly list: ConsultationEvidence | undefined;
  readonly stamps: readonly (Stamp & { readonly file: string })[];
}

export type EvidenceReport =
  | { readonly evidence: Evidence; readonly fault?: never }
  | { readonly fault: EvidenceFault; readonly evidence?: never };

/** The placeholder hash for a response that was missing from the database. */
const MISSING_RESPONSE_HASH = '0'.repeat(64);

/** Returns undefined unless the source is a zip that contains `evidence.json`. */
export function auditEvidence(source: Source): EvidenceReport | undefined {
  const container = F.openEvidenceContainer(source);
  try {
    return container && { evidence: checkAll(new F.Files(container)) };
  } catch (error) {
    if (error instanceof EvidenceError) return { fault: error.fault };
    throw error;
  }
}

function checkAll(files: F.Files): Evidence {
  const { index, key } = files.read(F.INDEX, (bytes) => {
    const parsed = F.readIndex(bytes);
    return { index: parsed, key: parseKey(parsed.key) };
  });
  const hasConsultation = index.entry === undefined || [F.OPENING, F.HASHES, F.END].some((name) => files.has(name));
  checkPresence(files, index, hasConsultation);

  const board = index.entry === undefined ? undefined : checkBoard(files, key, index.entry);
  const list = hasConsultation
    ? checkConsultation(files, readConsultation(files, key, index.form === 'full'), board)
    : undefined;
  const stamps = checkStamps(files, key, board, list);

  checkSeal(files, key, index);
  if (!isInOrder(list?.end.endedAt ?? board?.leaf.at ?? 0, index.madeAt))
    throw new EvidenceError('impossible_time', F.INDEX);

  return { form: index.form, key: index.key, madeAt: index.madeAt, board, list, stamps };
}

/** Checks that no file is missing or unexpected (step 2). */
function checkPresence(files: F.Files, { entry, form, files: named }: F.Index, hasConsultation: boolean): void {
  const hasBoard = entry !== undefined;
  const isFull = form === 'full';

  const required = [
    F.INDEX,
    F.SEAL,
    F.README,
    ...(hasBoard ? [F.LEAVES, F.CHECKPOINT] : []),
    ...(hasConsultation ? [F.OPENING, F.HASHES, F.END] : []),
    ...(hasConsultation && isFull ? [F.LINES] : []),
  ];
  const missing = [...required, ...named.keys()].find((name) => !files.has(name));
  if (missing !== undefined) throw new EvidenceError('file_missing', missing);

  const isAllowed = (name: string): boolean => {
    if (name === F.ENTRY || F.BOARD_STAMP.test(name)) return hasBoard;
    if (name === F.WORDING || name === F.END_STAMP) return hasConsultation;
    if (name === F.VOTERS || name === F.TABLE) return hasConsultation && isFull;
    return F.ATTACHMENT.test(name) ? isFull && files.has(F.ENTRY) : required.includes(name);
  };
  const unknown = files.names.find(
    (name) => !isAllowed(name) || !(named.has(name) || name === F.INDEX || name === F.SEAL),
  );
  if (unknown !== undefined) throw new EvidenceError('file_unknown', unknown);
}

/** Checks the board against its checkpoint, and the post against its leaf (step 3). */
function checkBoard(files: F.Files, key: NoteKey, number: number): BoardEvidence {
  const signed = files.readNote(F.CHECKPOINT, key, (text) => text);
  const board = files.read(F.LEAVES, readBoard);
  if (deriveCheckpointText(key.name, board) !== signed) throw new EvidenceError('board_rewritten', F.LEAVES);

  const leaf = board.leaves.find((item): item is EntryLeaf => item.type === 'entry' && item.number === number);
  if (!leaf || !areNumbersConsecutive(board.leaves)) throw new EvidenceError('entry_dropped', F.LEAVES);
  if (!files.has(F.ENTRY)) return { ...board, leaf, entry: undefined, attachments: [], hasEveryAttachment: false };

  const entry = files.digests.get(F.ENTRY) === leaf.digest ? files.read(F.ENTRY, readEntry) : undefined;
  if (entry?.number !== number || entry.kind !== leaf.kind || !key.name.endsWith(`/${entry.community}`)) {
    throw new EvidenceError('entry_rewritten', F.ENTRY, number);
  }

  const attachments = files.names.filter((name) => F.ATTACHMENT.test(name));
  const foreign = attachments.find((name) => !entry.names.includes(files.digests.get(name) ?? ''));
  if (foreign !== undefined) throw new EvidenceError('other_attachment', foreign);
  if (!isConsistentEntry(entry, leaf.at)) throw new EvidenceError('entry_contradicts', F.ENTRY);

  const attached = new Set(attachments.map((name) => files.digests.get(name)));
  const hasEveryAttachment = entry.names.every((digest) => attached.has(digest));
  return { ...board, leaf, entry, attachments, hasEveryAttachment };
}

/** Reads the consultation's files and checks their hashes against the signed tally (steps 4 to 6). */
function readConsultation(files: F.Files, key: NoteKey, isFull: boolean): ConsultationEvidence {
  const { end, digest } = files.readNote(F.END, key, (text, noteDigest) => ({
    end: readEnd(text),
    digest: noteDigest,
  }));
  const { opening, openingHash } = files.read(F.OPENING, (bytes) => ({
    opening: readOpening(bytes),
    openingHash: leafHash(bytes),
  }));

  const isRecounted = isFull && end.state === 'closed';
  const misplaced = [F.VOTERS, F.TABLE].find((name) => files.has(name) !== isRecounted);
  if (misplaced !== undefined) throw new EvidenceError(isRecounted ? 'file_missing' : 'file_unknown', misplaced);

  if (end.list !== opening.list) throw new EvidenceError('other_end', F.END);
  if (hex(openingHash) !== end.opening) throw new EvidenceError('text_changed', F.OPENING);
  if (files.has(F.WORDING) && files.digests.get(F.WORDING) !== opening.text)
    throw new EvidenceError('text_changed', F.WORDING);
  const wording = files.has(F.WORDING) ? files.read(F.WORDING, readWording) : undefined;

  const listed = files.read(F.HASHES, readHashes);
  checkNumbers(listed, end.size, F.HASHES);
  const hashes = listed.map(({ hash }) => hash);
  if (hex(rootOf([openingHash, ...hashes.flatMap((hash) => fromHex(hash) ?? [])])) !== end.root)
    throw new EvidenceError('line_changed', F.HASHES);

  const lines = isFull ? checkResponses(files, hashes) : undefined;
  return {
    opening,
    wording,
    end,
    digest,
    hashes,
    lines,
    statuses: undefined,
    conduct: undefined,
    hasRoll: true,
    disclosure: undefined,
  };
}

/** Checks that the items are numbered consecutively from 1 to `size` − 1. */
function checkNumbers(
  items: readonly { readonly number: number; readonly hash?: DigestText }[],
  size: number,
  file: string,
): void {
  const isPresent = new Map<number, boolean>();
  for (const { number, hash } of items) {
    if (number < 1 || number >= size || isPresent.has(number)) throw new EvidenceError('line_added', file, number);
    isPresent.set(number, hash !== MISSING_RESPONSE_HASH);
  }

  for (let number = 1; number < size; number += 1)
    if (!isPresent.get(number)) throw new EvidenceError('line_dropped', file, number);

  const moved = items.find(({ number }, index) => number !== index + 1);
  if (moved) throw new EvidenceError('line_reordered', file, moved.number);
}

/** Reads the responses and checks each one against its hash (step 6). */
function checkResponses(files: F.Files, hashes: readonly DigestText[]): Line[] {
  const read = files.read(F.LINES, (bytes) =>
    splitLines(bytes).map((line) => ({ line: readLine(line), hash: hex(leafHash(line)) })),
  );
  const lines = read.map(({ line }) => line);
  checkNumbers(lines, hashes.length + 1, F.LINES);

  const changed = read.find(({ hash }, index) => hash !== hashes[index]);
  if (changed) throw new EvidenceError('line_changed', F.LINES, changed.line.number);
  return lines;
}

/** Checks that the consultation's responses, totals and posted result are consistent (steps 7 to 9). */
function checkConsultation(
  files: F.Files,
  list: ConsultationEvidence,
  board: BoardEvidence | undefined,
): ConsultationEvidence {
  const { opening, wording, end } = list;
  const electorate = files.has(F.VOTERS) ? readSignedElectorate(files, end) : undefined;

  if (!isPossibleOpening(opening, wording)) throw new EvidenceError('impossible_opening', F.OPENING);
  if (!isPossibleEnd(opening, end)) throw new EvidenceError('impossible_end', F.END);
  checkParts(files, list);
  const impossible = findImpossibleResponse(list);
  if (impossible) throw new EvidenceError('impossible_line', F.LINES, impossible.number);
  if (!areRestoresPossible(list, board)) throw new EvidenceError('false_restore', F.END);
  checkTotals(opening, end);

  const counted = electorate ? checkCount(files, list, electorate) : list;
  const checked = { ...counted, disclosure: board && checkResult(board, counted) };
  if (electorate && !agreesWithResponses(electorate, checked))
    throw new EvidenceError('impossible_electorate', F.VOTERS);
  return checked;
}

function readSignedElectorate(files: F.Files, end: End): Electorate {
  if (files.digests.get(F.VOTERS) !== end.voters) throw new EvidenceError('other_electorate', F.VOTERS);
  const electorate = files.read(F.VOTERS, readElectorate);
  if (files.digests.get(F.TABLE) !== end.table) throw new EvidenceError('other_table', F.TABLE);
  return electorate;
}

/** Requires the board whenever a result must have been posted, so that a forger cannot skip checks by omitting it. */
function checkParts(files: F.Files, { opening: { purpose }, end }: ConsultationEvidence): void {
  const isPosted = end.state === 'closed' ? purpose !== 'petition' : purpose === 'signed_vote' && end.size > 1;
  if (files.has(F.LEAVES) !== isPosted) throw new EvidenceError(isPosted ? 'file_missing' : 'file_unknown', F.LEAVES);
  if (purpose === 'petition' && !files.has(F.LINES)) throw new EvidenceError('file_missing', F.LINES);
}

function checkTotals(opening: Opening, { totals, size }: End): void {
  if (!totals) return;
  if (!areTotalsPossible(opening, totals, size - 1)) throw new EvidenceError('other_totals', F.END);
  if (totals.verdict !== (opening.subject && decideConsultation(opening.subject, totals)))
    throw new EvidenceError('other_verdict', F.END);
}

/** Recounts the responses, checks the totals and the table, and adds the findings to the returned evidence. */
function checkCount(files: F.Files, list: ConsultationEvidence, electorate: Electorate): ConsultationEvidence {
  const { opening, end, lines = [] } = list;
  if (!isPossibleElectorate(electorate, opening)) throw new EvidenceError('impossible_electorate', F.VOTERS);

  const { totals, statuses, counted, conduct } = tallyResponses(opening, lines, electorate);
  if (!end.totals || !areTotalsEqual(totals, end.totals)) throw new EvidenceError('other_totals', F.END);
  if (!files.read(F.TABLE, (csv) => agreesWithCount(csv, list, counted)))
    throw new EvidenceError('table_contradicts', F.TABLE);
  return { ...list, statuses, conduct, hasRoll: electorate.hasRoll };
}

/** Checks that each timestamp covers the expected digest (step 10). */
function checkStamps(
  files: F.Files,
  key: NoteKey,
  board: Board | undefined,
  list: ConsultationEvidence | undefined,
): Evidence['stamps'] {
  const findDigest = (file: string): DigestText | undefined => {
    if (file === F.END_STAMP) return list?.digest;
    const text = board && deriveCheckpointText(key.name, board, Number(F.BOARD_STAMP.exec(file)?.[1]));
    return text && hex(digestOfText(text));
  };

  return files.names
    .filter((file) => file.startsWith('stamps/'))
    .map((file) => {
      const stamp = files.read(file, (bytes) => openStamp(bytes, findDigest(file) ?? ''));
      if (typeof stamp === 'string') throw new EvidenceError('other_stamp', file);
      return { file, ...stamp };
    });
}

/** Checks every file against the signed index (step 11). */
function checkSeal(files: F.Files, key: NoteKey, index: F.Index): void {
  const sealed = files.readNote(F.SEAL, key, (text) => {
    const named = /^yepiao\/evidence\/v1\n([0-9a-f]{64})\n$/.exec(text)?.[1];
    if (named === undefined) throw new Fault('note', 'not the two lines of evidence.txt');
    return named;
  });

  const changed = [[F.INDEX, sealed] as const, ...index.files].find(
    ([name, digest]) => files.digests.get(name) !== digest,
  );
  if (changed) throw new EvidenceError('file_changed', changed[0]);
}
