/**
 * The audit of `evidence.zip`, written from docs/spec/evidence.md and apart from the program's. The steps are those of
 * its table.
 */
import { fromHex, hex } from '../../crypto/bytes.ts';
import { Fault } from '../../crypto/fault.ts';
import { digestOfText } from '../../crypto/hash.ts';
import { leafHash, rootOf } from '../../crypto/log/merkle.ts';
import type { NoteKey } from '../../crypto/log/note.ts';
import type { Source } from '../input.ts';
import { digestText, readCanonical, wholeNumber, type DigestText } from '../json.ts';
import { openStamp, type Stamp } from '../stamp.ts';
import { areNumbersRunning, deriveCheckpointText, readBoard, splitLines, type Board, type EntryLeaf } from './board.ts';
import { areTotalsEqual, areTotalsPossible, countLines, decideList, type LineStatus } from './count.ts';
import { Refusal, type EvidenceFault } from './fault.ts';
import * as F from './files.ts';
import {
  readElectorate,
  readEnd,
  readHashes,
  readLine,
  readOpening,
  readWording,
  type End,
  type Line,
  type Opening,
  type Wording,
} from './list.ts';
import { parseKey } from './notes.ts';

export interface BoardEvidence extends Board {
  /** Of the entry that the file is about. */
  readonly leaf: EntryLeaf;
  /** Missing if it was taken down. */
  readonly entry: ReturnType<typeof readEntry> | undefined;
  readonly attachments: readonly string[];
}

export interface ListEvidence {
  readonly opening: Opening;
  /** Missing if it was taken down. */
  readonly wording: Wording | undefined;
  readonly end: End;
  /** Of the end. */
  readonly digest: DigestText;
  /** Line 1 is the first, here and below. */
  readonly hashes: readonly DigestText[];
  /** Only in the full form. */
  readonly lines: readonly Line[] | undefined;
  /** Only where the lines were counted again. */
  readonly statuses: readonly LineStatus[] | undefined;
}

/** A file that passed every check, as plain data. */
export interface Evidence extends Pick<F.Index, 'form' | 'key' | 'madeAt'> {
  readonly board: BoardEvidence | undefined;
  readonly list: ListEvidence | undefined;
  readonly stamps: readonly (Stamp & { readonly file: string })[];
}

export type EvidenceReport =
  | { readonly evidence: Evidence; readonly fault?: never }
  | { readonly fault: EvidenceFault; readonly evidence?: never };

/** The hash of a line that the service no longer had. */
const NO_LINE = '0'.repeat(64);

/** Returns nothing if the file is no zip with `evidence.json`. */
export function auditEvidence(source: Source): EvidenceReport | undefined {
  const container = F.openEvidenceContainer(source);
  try {
    return container && { evidence: checkAll(new F.Files(container)) };
  } catch (error) {
    if (error instanceof Refusal) return { fault: error.fault };
    throw error;
  }
}

function checkAll(files: F.Files): Evidence {
  const { index, key } = files.read(F.INDEX, (bytes) => {
    const own = F.readIndex(bytes);
    return { index: own, key: parseKey(own.key) };
  });
  const hasList = index.entry === undefined || [F.OPENING, F.HASHES, F.END].some((name) => files.has(name));
  checkPresence(files, index, hasList);
  const board = index.entry === undefined ? undefined : checkBoard(files, key, index.entry);
  const list = hasList ? checkList(files, key, index.form === 'full') : undefined;
  if (list && board?.entry && !board.entry.names.includes(list.digest)) throw new Refusal('other_end', F.ENTRY);
  const stamps = checkStamps(files, key, board, list);
  checkSeal(files, key, index);
  return { form: index.form, key: index.key, madeAt: index.madeAt, board, list, stamps };
}

/** Step 2. */
function checkPresence(files: F.Files, { entry, form, files: named }: F.Index, hasList: boolean): void {
  const [hasBoard, isFull] = [entry !== undefined, form === 'full'];
  const required = [
    F.INDEX,
    F.SEAL,
    F.README,
    ...(hasBoard ? [F.LEAVES, F.CHECKPOINT] : []),
    ...(hasList ? [F.OPENING, F.HASHES, F.END] : []),
    ...(hasList && isFull ? [F.LINES] : []),
  ];
  const missing = [...required, ...named.keys()].find((name) => !files.has(name));
  if (missing !== undefined) throw new Refusal('file_missing', missing);
  const isAllowed = (name: string): boolean => {
    if (name === F.ENTRY || F.BOARD_STAMP.test(name)) return hasBoard;
    if (name === F.WORDING || name === F.END_STAMP) return hasList;
    if (name === F.VOTERS || name === F.TABLE) return hasList && isFull;
    return F.ATTACHMENT.test(name) ? isFull && files.has(F.ENTRY) : required.includes(name);
  };
  const unknown = files.names.find(
    (name) => !isAllowed(name) || !(named.has(name) || name === F.INDEX || name === F.SEAL),
  );
  if (unknown !== undefined) throw new Refusal('file_unknown', unknown);
}

const readEntry = (bytes: Uint8Array) =>
  readCanonical(bytes, (reader) => ({
    community: reader.field('community').text(),
    number: wholeNumber(reader.field('number')),
    kind: reader.field('kind').text(),
    title: reader.field('title').text(),
    text: reader.field('text').text(),
    signature: reader.field('signature').text(),
    date: reader.field('date').text(),
    names: reader.field('names').list(digestText),
  }));

/** Step 3. */
function checkBoard(files: F.Files, key: NoteKey, number: number): BoardEvidence {
  const signed = files.readNote(F.CHECKPOINT, key, (text) => text);
  const board = files.read(F.LEAVES, readBoard);
  if (deriveCheckpointText(key.name, board) !== signed) throw new Refusal('board_rewritten', F.LEAVES);
  const leaf = board.leaves.find((own): own is EntryLeaf => own.type === 'entry' && own.number === number);
  if (!leaf || !areNumbersRunning(board.leaves)) throw new Refusal('entry_dropped', F.LEAVES);
  if (!files.has(F.ENTRY)) return { ...board, leaf, entry: undefined, attachments: [] };

  const entry = files.digests.get(F.ENTRY) === leaf.digest ? files.read(F.ENTRY, readEntry) : undefined;
  if (entry?.number !== number || entry.kind !== leaf.kind || !key.name.endsWith(`/${entry.community}`)) {
    throw new Refusal('entry_rewritten', F.ENTRY, number);
  }
  const attachments = files.names.filter((name) => F.ATTACHMENT.test(name));
  const foreign = attachments.find((name) => !entry.names.includes(files.digests.get(name) ?? ''));
  if (foreign !== undefined) throw new Refusal('other_attachment', foreign);
  return { ...board, leaf, entry, attachments };
}

/** Steps 4 to 8. */
function checkList(files: F.Files, key: NoteKey, isFull: boolean): ListEvidence {
  const { end, digest } = files.readNote(F.END, key, (text, own) => ({ end: readEnd(text), digest: own }));
  const { opening, first } = files.read(F.OPENING, (bytes) => ({
    opening: readOpening(bytes),
    first: leafHash(bytes),
  }));
  const isRecounted = isFull && end.state === 'closed';
  const misplaced = [F.VOTERS, F.TABLE].find((name) => files.has(name) !== isRecounted);
  if (misplaced !== undefined) throw new Refusal(isRecounted ? 'file_missing' : 'file_unknown', misplaced);
  if (end.list !== opening.list) throw new Refusal('other_end', F.END);
  if (hex(first) !== end.opening) throw new Refusal('text_changed', F.OPENING);
  if (files.has(F.WORDING) && files.digests.get(F.WORDING) !== opening.text)
    throw new Refusal('text_changed', F.WORDING);
  const wording = files.has(F.WORDING) ? files.read(F.WORDING, readWording) : undefined;

  const listed = files.read(F.HASHES, readHashes);
  checkNumbers(listed, end.size, F.HASHES);
  const hashes = listed.map(({ hash }) => hash);
  if (hex(rootOf([first, ...hashes.flatMap((hash) => fromHex(hash) ?? [])])) !== end.root)
    throw new Refusal('line_changed', F.HASHES);
  const lines = isFull ? checkLines(files, hashes) : undefined;
  return { opening, wording, end, digest, hashes, lines, statuses: checkTotals(files, opening, end, lines) };
}

/** Demands the numbers from 1 to `size` − 1, each once and in order. */
function checkNumbers(
  items: readonly { readonly number: number; readonly hash?: DigestText }[],
  size: number,
  file: string,
): void {
  const isThere = new Map<number, boolean>();
  for (const { number, hash } of items) {
    if (number < 1 || number >= size || isThere.has(number)) throw new Refusal('line_added', file, number);
    isThere.set(number, hash !== NO_LINE);
  }
  for (let number = 1; number < size; number += 1)
    if (!isThere.get(number)) throw new Refusal('line_dropped', file, number);
  const moved = items.find(({ number }, index) => number !== index + 1);
  if (moved) throw new Refusal('line_reordered', file, moved.number);
}

/** Step 6. */
function checkLines(files: F.Files, hashes: readonly DigestText[]): Line[] {
  const read = files.read(F.LINES, (bytes) =>
    splitLines(bytes).map((line) => ({ line: readLine(line), hash: hex(leafHash(line)) })),
  );
  const lines = read.map(({ line }) => line);
  checkNumbers(lines, hashes.length + 1, F.LINES);
  const changed = read.find(({ hash }, index) => hash !== hashes[index]);
  if (changed) throw new Refusal('line_changed', F.LINES, changed.line.number);
  return lines;
}

/** Steps 7 and 8. */
function checkTotals(
  files: F.Files,
  opening: Opening,
  end: End,
  lines: readonly Line[] | undefined,
): readonly LineStatus[] | undefined {
  const { totals } = end;
  if (!totals) return undefined;
  if (lines && files.digests.get(F.VOTERS) !== end.voters) throw new Refusal('other_electorate', F.VOTERS);
  const electorate = lines && files.read(F.VOTERS, readElectorate);
  if (lines && files.digests.get(F.TABLE) !== end.table) throw new Refusal('other_table', F.TABLE);
  if (!areTotalsPossible(opening, totals)) throw new Refusal('other_totals', F.END);
  const count = lines && electorate && countLines(opening, lines, electorate);
  if (count && !areTotalsEqual(count.totals, totals)) throw new Refusal('other_totals', F.END);
  if (totals.verdict !== (opening.subject && decideList(opening.subject, totals)))
    throw new Refusal('other_verdict', F.END);
  return count?.statuses;
}

/** Step 10. */
function checkStamps(
  files: F.Files,
  key: NoteKey,
  board: Board | undefined,
  list: ListEvidence | undefined,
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
      if (typeof stamp === 'string') throw new Refusal('other_stamp', file);
      return { file, ...stamp };
    });
}

/** Step 11. */
function checkSeal(files: F.Files, key: NoteKey, index: F.Index): void {
  const sealed = files.readNote(F.SEAL, key, (text) => {
    const named = /^yepiao\/evidence\/v1\n([0-9a-f]{64})\n$/.exec(text)?.[1];
    if (named === undefined) throw new Fault('note', 'not the two lines of evidence.txt');
    return named;
  });
  const changed = [[F.INDEX, sealed] as const, ...index.files].find(
    ([name, digest]) => files.digests.get(name) !== digest,
  );
  if (changed) throw new Refusal('file_changed', changed[0]);
}
