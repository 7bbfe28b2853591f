/**
 * What version 2 of `package.json` adds: a choice among offers, amounts, annexes and the extent (protocol.md Part I
 * section 3).
 */
import type { DigestText } from '../json.ts';
import type { Subject } from '../outcome/law.ts';

/** A file that is part of what is voted on. It lies outside the record. */
export interface Annex {
  readonly title: string;
  readonly sha256: DigestText;
  readonly bytes: number;
}

/** A building 楼栋, or one stair 单元 of it. */
export interface Part {
  readonly building: string;
  readonly stair?: string;
}

export interface Offer {
  readonly name: string;
  /** One for each of the item's `columns`. */
  readonly cells: readonly string[];
  /** In fen. */
  readonly amount?: number;
  readonly annexes?: readonly Annex[];
}

/** One of several offers. */
export interface ChoiceItem {
  readonly type: 'choice';
  readonly subject: Subject;
  readonly title: string;
  readonly text: string;
  readonly annexes?: readonly Annex[];
  /** What the offers are compared by: price, services, term. */
  readonly columns: readonly string[];
  /** In the published order. */
  readonly offers: readonly Offer[];
}

/** `3栋、5栋2单元`, also where the roll has only `3` and `2`. Certificates have this text, so it must never change. */
export function labelExtent(extent: readonly Part[]): string {
  const withWord = (name: string, word: string): string => (/[0-9A-Za-z]$/.test(name) ? name + word : name);
  return extent.map(({ building, stair = '' }) => withWord(building, '栋') + withWord(stair, '单元')).join('、');
}

/** The answers that follow the offers, on the ballot and in every total. */
export const NONE_ABSTAIN: readonly string[] = ['都不同意', '弃权'];

/** Whether a unit is among those that decide. An empty extent is the whole estate. */
export const covers = (extent: readonly Part[], unit: Part): boolean =>
  extent.length === 0 ||
  extent.some(({ building, stair }) => building === unit.building && (stair === undefined || stair === unit.stair));
