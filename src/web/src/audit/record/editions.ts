/**
 * Reads the documents of a record of version 4 in the form that the other checks need: the exact documents of a full
 * record, or those of a public record with an area of 1 for each voter.
 */
import { hex, textOf, utf8 } from '../../crypto/bytes.ts';
import { digestOfText } from '../../crypto/hash.ts';
import { Reader, writeSorted, type Json } from '../../crypto/json.ts';
import { openJws } from '../../crypto/jws.ts';
import { bilingual } from '../../i18n/text.ts';
import { readFacts, readStatement, type Facts } from '../disclosure/facts.ts';
import { attempt, Finding } from '../faults.ts';
import { hasSameHeadCounts, readInHeadCounts } from '../head-counts.ts';
import { digestText, type DigestText } from '../json.ts';
import { nth } from '../said.ts';
import { lineProblem, readAnnex, type Line } from './annex.ts';
import { hasApprovals, readEntry } from './approvals.ts';
import type { Setup, Work } from './audit.ts';
import { ANNEX, APPROVALS, CERTIFICATE, DOCUMENTS, isExact, MANIFEST, RULINGS } from './files.ts';
import { inLine } from './lines.ts';
import { readManifest } from './manifest.ts';
import type { Opening } from './opening.ts';
import { readSheet, toSheet, type Sheet } from './paper.ts';
import { openPublicCertificate } from './public/shape.ts';
import { readPublicRulings, readRulings, type PublicRuling, type Ruling } from './rulings.ts';

type Keys = Opening['keys'];
type JsonObject = Readonly<Record<string, Json>>;

/** This is far more than 100 rulings and the facts in any log need. */
const MAX_DOCUMENTS = 100_000;

const UNSORTED = bilingual('各行应按顺序排列，不能重复', 'expected sorted lines without repeats');
const NO_DOCUMENT = bilingual('少了它的精确版本', 'exact: the document is missing');
const UNNAMED = bilingual('有一份文件是档案里没有提到的', 'has a document that the record does not name');
const EDITIONS_DIFFER = bilingual('与它的精确版本不符', 'does not match its exact document');

/** The lines of `exact/documents.jsonl` by their digests. */
export class ExactDocuments {
  private readonly documents: ReadonlyMap<DigestText, string>;
  private readonly named = new Set<DigestText>();

  constructor(lines: readonly string[] = []) {
    this.documents = new Map(lines.map((line) => [hex(digestOfText(line)), line]));
  }

  get areAllNamed(): boolean {
    return this.named.size === this.documents.size;
  }

  /** Throws a `Finding` if the record lacks the document. */
  take(digest: DigestText): string {
    const document = this.documents.get(digest);
    if (document === undefined) throw new Finding(NO_DOCUMENT);
    this.named.add(digest);
    return document;
  }
}

function readDocuments(bytes: Uint8Array): ExactDocuments {
  const text = textOf(bytes) ?? '';
  const lines = text.slice(0, -1).split('\n', MAX_DOCUMENTS + 1);
  const isSorted = lines.every((line, index) => index === 0 || (lines[index - 1] ?? '') < line);
  if (!text.endsWith('\n') || lines.length > MAX_DOCUMENTS || !isSorted) throw new Finding(UNSORTED);
  return new ExactDocuments(lines);
}

/** Finds out the format and the edition. A manifest that does not parse is reported later. */
export function findEdition(work: Work): void {
  const manifest = readManifest(work.files.get(MANIFEST) ?? new Uint8Array());
  if (!('value' in manifest) || !manifest.value.has(APPROVALS)) return;
  work.hasEditions = true;

  if (work.container.names.some(isExact)) {
    work.documents = work.parse('certificate', DOCUMENTS, readDocuments) ?? work.documents;
  } else {
    work.edition = 'public';
    work.withheld = new Map([...manifest.value].filter(([name]) => isExact(name)));
  }
}

/** A document that nothing names would be in the record without any check. */
export function checkDocumentsAreNamed(work: Work): void {
  if (!work.documents.areAllNamed) work.fail('certificate', DOCUMENTS, UNNAMED);
}

/** Opens the exact copy of a document in head counts, and checks that the two agree. */
function openExact<T>(
  work: Work,
  headCounts: Json,
  exact: DigestText,
  open: (bytes: Uint8Array) => Json,
  read: (reader: Reader) => T,
): { readonly text: string; readonly json: Json; readonly content: T } {
  const text = work.documents.take(exact);
  const json = open(utf8(text));
  const content = read(new Reader(json));
  if (!hasSameHeadCounts(json, headCounts)) throw new Finding(EDITIONS_DIFFER);
  return { text, json, content };
}

const openExactFacts = (work: Work, keys: Keys, headCounts: Json, exact: DigestText) =>
  openExact(work, headCounts, exact, (bytes) => openJws('facts', keys.certificate, bytes), readStatement);

/** Returns the facts of a log entry or the supplement, with the areas that this edition has. */
export const resolveFacts = (work: Work, keys: Keys, headCounts: Json, exact: DigestText): Facts =>
  work.edition === 'public'
    ? readInHeadCounts(headCounts, readStatement)
    : openExactFacts(work, keys, headCounts, exact).content;

function openPublicSheet(bytes: Uint8Array, keys: Keys): { sheet: Sheet; headCounts: Json; exact: DigestText } {
  const payload = openJws('public-paper', keys.paper, bytes);
  const exact = digestText(new Reader(payload).field('exact'));
  const headCounts = Object.fromEntries(Object.entries(payload as JsonObject).filter(([name]) => name !== 'exact'));
  return { sheet: readInHeadCounts(headCounts, toSheet), headCounts, exact };
}

function openExactSheet(work: Work, keys: Keys, publicSheet: Uint8Array) {
  const { headCounts, exact } = openPublicSheet(publicSheet, keys);
  return openExact(work, headCounts, exact, (bytes) => openJws('paper', keys.paper, bytes), toSheet);
}

/** Opens the sheet of a recount in {@link Work.rulings}, which is the exact one if the record has it. */
export const openRecount = (work: Work, keys: Keys, bytes: Uint8Array): Sheet =>
  work.edition === 'public' ? openPublicSheet(bytes, keys).sheet : readSheet(bytes, keys.paper);

/** Opens `paper.json`, with the areas that this edition has. */
export const openPaper = (work: Work, keys: Keys, bytes: Uint8Array): Sheet =>
  work.hasEditions && work.edition === 'full'
    ? openExactSheet(work, keys, bytes).content
    : openRecount(work, keys, bytes);

function findExactCertificate(work: Work, keys: Keys, publicCertificate: Uint8Array): string {
  const payload = openPublicCertificate(publicCertificate, keys.certificate);
  return work.documents.take(digestText(payload.field('exact')));
}

/** Returns the ruling as an earlier format would have written it, which is what the exact certificate signs. */
function toExactRuling(work: Work, keys: Keys, ruling: PublicRuling): Ruling {
  const facts = openExactFacts(work, keys, ruling.headCounts, ruling.exact).json;
  const superseded = findExactCertificate(work, keys, utf8(ruling.superseded));
  const remedy =
    ruling.remedy.type === 'recount'
      ? { ...ruling.remedy, sheet: openExactSheet(work, keys, utf8(ruling.remedy.sheet)).text }
      : ruling.remedy;

  const line = { remedy, by: ruling.by, reason: ruling.reason, time: ruling.time, facts, superseded };
  return {
    ...line,
    facts: readFacts(new Reader(facts)),
    supersededDigest: hex(digestOfText(superseded)),
    digest: hex(digestOfText(writeSorted(line))),
  };
}

/** Reads the rulings, if there are any, and finds the exact certificate that follows them. */
export function loadRulings(work: Work, { opening }: Setup): void {
  if (!work.hasEditions) {
    work.rulings = work.writtenRulings = work.take('certificate', RULINGS, readRulings) ?? [];
    work.exactCertificate = work.files.get(CERTIFICATE);
    return;
  }
  if (!opening) return;

  const { keys } = opening;
  const written = work.take('certificate', RULINGS, readPublicRulings) ?? [];
  if (work.edition === 'public') {
    work.rulings = work.writtenRulings = written;
    return;
  }

  const exact = attempt(() => written.map((ruling) => toExactRuling(work, keys, ruling)));
  if (exact.fault) {
    work.fail('certificate', RULINGS, exact.fault);
  } else {
    work.rulings = exact.value;
    work.writtenRulings = written;
  }
  work.exactCertificate = work.parse('certificate', CERTIFICATE, (bytes) =>
    utf8(findExactCertificate(work, keys, bytes)),
  );
}

function addApprovals(lines: readonly Line[], payload: Json): Line[] {
  const entries = new Reader(payload).list(readEntry);

  let next = 0;
  const attested = lines.map((line) => {
    const entry = entries[next];
    if (entry?.index !== line.index || (entry.attestedBy.length === 0 && !hasApprovals(entry.approvals))) return line;
    next += 1;
    return { ...line, ...entry };
  });

  const unused = entries[next]?.index;
  if (unused !== undefined) {
    throw new Finding(
      bilingual(
        `第 ${unused} 条的见证人与 ballots.jsonl 的下一行对不上`,
        `the approval of entry ${unused} does not belong to the next line of ballots.jsonl`,
      ),
    );
  }

  for (const [index, line] of attested.entries()) {
    const problem = lineProblem(line);
    if (problem) throw new Finding(inLine(nth(index), problem));
  }
  return attested;
}

/** Reads `ballots.jsonl`. In version 4, its witnesses are in a file that only the full record has. */
export function loadAnnex(work: Work, { opening }: Setup): readonly Line[] | undefined {
  const lines = work.take('annex', ANNEX, (bytes) => readAnnex(bytes, work.hasEditions ? 'apart' : 'inline'));
  if (!work.hasEditions) return lines;
  if (!lines || !opening) return undefined;

  const key = opening.keys.certificate;
  return work.parse('annex', APPROVALS, (bytes) => addApprovals(lines, openJws('approvals', key, bytes))) ?? lines;
}
