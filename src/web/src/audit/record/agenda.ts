/**
 * The additions in version 2 of `package.json`: multiple options, amounts, attachments and a scope (protocol.md Part I
 * section 3).
 */
import type { DigestText } from '../json.ts';
import type { Subject } from '../outcome/law.ts';

/** An attachment to the agenda. The file itself is not included in the record. */
export interface Annex {
  readonly title: string;
  readonly sha256: DigestText;
  readonly bytes: number;
}

/** A building (楼栋) or one of its stairwells (单元). */
export interface Part {
  readonly building: string;
  readonly stair?: string;
}

export interface Offer {
  readonly name: string;
  /** One for each of the item's `columns`. */
  readonly cells: readonly string[];
  /** The amount in fen. */
  readonly amount?: number;
  readonly annexes?: readonly Annex[];
}

/** An agenda item that asks voters to choose one of several options. */
export interface ChoiceItem {
  readonly type: 'choice';
  readonly subject: Subject;
  readonly title: string;
  readonly text: string;
  readonly annexes?: readonly Annex[];
  /** The criteria for comparing the options, such as price, services and term. */
  readonly columns: readonly string[];
  /** The options in their published order. */
  readonly offers: readonly Offer[];
}

/**
 * Formats a scope as `3栋、5栋2单元`, adding any missing suffixes. Certificates contain this text, so it must never change.
 */
export function labelExtent(scope: readonly Part[]): string {
  const addSuffix = (name: string, suffix: string): string => (/[0-9A-Za-z]$/.test(name) ? name + suffix : name);
  return scope.map(({ building, stair = '' }) => addSuffix(building, '栋') + addSuffix(stair, '单元')).join('、');
}

/** "None of these" and "abstain", which follow the options on the ballot and in the totals. */
export const NONE_ABSTAIN: readonly string[] = ['都不同意', '弃权'];

/** Whether a unit is in scope. An empty scope covers the whole community. */
export const covers = (scope: readonly Part[], unit: Part): boolean =>
  scope.length === 0 ||
  scope.some(({ building, stair }) => building === unit.building && (stair === undefined || stair === unit.stair));
