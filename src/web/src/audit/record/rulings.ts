/** Reads `rulings.jsonl`, which holds the recounts and annulments that corrected a signed result. */
import { hex } from '../../crypto/bytes.ts';
import { digestOfText } from '../../crypto/hash.ts';
import type { Json, Reader } from '../../crypto/json.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import { readFacts, type Facts } from '../disclosure/facts.ts';
import { readInHeadCounts } from '../head-counts.ts';
import { digestText, oneOf, wholeNumber, type DigestText } from '../json.ts';
import { at } from '../said.ts';
import { readLines } from './lines.ts';
import { lineFault, textFault } from './text.ts';

const MAX_RULINGS = 100;
const MAX_REASON_LENGTH = 1000;
const MAX_NAME_LENGTH = 100;

/** What a ruling does. Items and rulings are given by their positions. */
export type Remedy =
  | { readonly type: 'recount'; readonly sheet: string }
  | { readonly type: 'annul'; readonly items: readonly number[] }
  | {
      readonly type: 'order';
      readonly items: readonly number[];
      readonly issuer: string;
      readonly number: string;
      readonly scan: DigestText;
    }
  | { readonly type: 'revoke'; readonly ruling: number };

export interface Ruling {
  readonly remedy: Remedy;
  readonly by: readonly string[];
  readonly reason: string;
  readonly time: number;
  /** The facts to disclose after this ruling. */
  readonly facts: Facts;
  /** The full text of the certificate that this ruling supersedes. */
  readonly superseded: string;
  readonly supersededDigest: DigestText;
  /** The SHA-256 of the ruling's line, which the next certificate signs. */
  readonly digest: DigestText;
}

/** A line of version 4. Its sheet and certificate are the public ones, and each voter in its facts has an area of 1. */
export interface PublicRuling extends Ruling {
  /** The facts as they are written. */
  readonly headCounts: Json;
  /** The digest of the exact facts. */
  readonly exact: DigestText;
}

function readRemedy(reader: Reader): Remedy {
  const type = oneOf('recount', 'annul', 'order', 'revoke')(reader.field('type'));
  switch (type) {
    case 'recount':
      return { type, sheet: reader.fields(['sheet', 'type']).sheet.text() };
    case 'annul':
      return { type, items: reader.fields(['items', 'type']).items.list(wholeNumber) };
    case 'order': {
      const { items, issuer, number, scan } = reader.fields(['issuer', 'items', 'number', 'scan', 'type']);
      return {
        type,
        items: items.list(wholeNumber),
        issuer: issuer.text(),
        number: number.text(),
        scan: digestText(scan),
      };
    }
    case 'revoke':
      return { type, ruling: wholeNumber(reader.fields(['ruling', 'type']).ruling) };
  }
}

const FIELDS = ['by', 'facts', 'reason', 'remedy', 'superseded', 'time'] as const;

function toRuling(fields: Record<(typeof FIELDS)[number], Reader>, facts: Facts): Omit<Ruling, 'digest'> {
  const superseded = fields.superseded.text();
  return {
    remedy: readRemedy(fields.remedy),
    by: fields.by.list((name) => name.text()),
    reason: fields.reason.text(),
    time: wholeNumber(fields.time),
    facts,
    superseded,
    supersededDigest: hex(digestOfText(superseded)),
  };
}

function readRuling(reader: Reader): Omit<Ruling, 'digest'> {
  const fields = reader.fields(FIELDS);
  return toRuling(fields, readFacts(fields.facts));
}

function readPublicRuling(reader: Reader): Omit<PublicRuling, 'digest'> {
  const fields = reader.fields([...FIELDS, 'exact']);
  const headCounts = fields.facts.json();
  return { ...toRuling(fields, readInHeadCounts(headCounts, readFacts)), headCounts, exact: digestText(fields.exact) };
}

function readAll<T extends object>(bytes: Uint8Array, readOne: (reader: Reader) => T): ReturnType<typeof readLines<T>> {
  const lineCount = bytes.subarray(0, -1).reduce((count, byte) => count + Number(byte === 0x0a), 1);
  if (bytes.length === 0 || lineCount > MAX_RULINGS) {
    return { fault: bilingual(`应有 1 到 ${MAX_RULINGS} 个处理决定`, `.: expected 1 to ${MAX_RULINGS} rulings`) };
  }
  return readLines(bytes, readOne);
}

/** Reads the rulings without checking them against a poll. */
export const readRulings = (bytes: Uint8Array) => readAll(bytes, readRuling);
export const readPublicRulings = (bytes: Uint8Array) => readAll(bytes, readPublicRuling);

/** Returns the items that a remedy annuls, if it is an annulment or an order. */
export const findAnnulledBy = (remedy: Remedy | undefined): readonly number[] | undefined =>
  remedy?.type === 'annul' || remedy?.type === 'order' ? remedy.items : undefined;

const isRevoked = (rulings: readonly Ruling[], position: number): boolean =>
  rulings.some(({ remedy }) => remedy.type === 'revoke' && remedy.ruling === position);

/** Lists the items that are annulled after these rulings, in ascending order. */
export function listAnnulled(rulings: readonly Ruling[]): number[] {
  const inForce = rulings.filter((_, position) => !isRevoked(rulings, position));
  return [...new Set(inForce.flatMap(({ remedy }) => findAnnulledBy(remedy) ?? []))].sort((a, b) => a - b);
}

function findTextFault({ by, reason, remedy }: Ruling): Bilingual | undefined {
  const inField = ({ zh, en }: Bilingual, fault: Bilingual | undefined): Bilingual | undefined =>
    fault && at(zh, en, fault);
  // A reason may have several lines, but must not be empty.
  const reasonFault = reason === '' ? lineFault(reason, MAX_REASON_LENGTH) : textFault(reason, MAX_REASON_LENGTH);

  const faults = by.map((name) => inField(bilingual('决定人', 'by'), lineFault(name, MAX_NAME_LENGTH)));
  faults.push(inField(bilingual('理由', 'reason'), reasonFault));
  if (remedy.type === 'order') {
    faults.push(inField(bilingual('机关', 'issuer'), lineFault(remedy.issuer, MAX_NAME_LENGTH)));
    faults.push(inField(bilingual('文号', 'number'), lineFault(remedy.number, MAX_NAME_LENGTH)));
  }
  return faults.find(Boolean);
}

function findRemedyFault(remedy: Remedy, earlier: readonly Ruling[], itemCount: number): Bilingual | undefined {
  if (remedy.type === 'recount') return undefined;

  if (remedy.type === 'revoke') {
    const isInForce = findAnnulledBy(earlier[remedy.ruling]?.remedy) && !isRevoked(earlier, remedy.ruling);
    return isInForce
      ? undefined
      : bilingual('收回的不是仍然有效的撤销决定', 'ruling: not an earlier annulment or order that is still in force');
  }

  const { items } = remedy;
  const isValid = items.length > 0 && items.every((item, index) => item < (items[index + 1] ?? itemCount));
  return isValid
    ? undefined
    : bilingual('撤销的不是本次表决的事项，或顺序不对', 'items: expected agenda items of this poll in ascending order');
}

/** Says why a ruling cannot follow the `earlier` ones. A recount's sheet is checked separately. */
export function findRulingFault(ruling: Ruling, earlier: readonly Ruling[], itemCount: number): Bilingual | undefined {
  const { by } = ruling;
  if (new Set(by).size !== by.length || by.length < 2 || by.length > 3) {
    return bilingual('要有两位或三位不同的决定人', 'by: expected two or three different names');
  }
  return findTextFault(ruling) ?? findRemedyFault(ruling.remedy, earlier, itemCount);
}
