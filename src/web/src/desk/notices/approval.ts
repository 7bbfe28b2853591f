/**
 * Carries the chair's approval from a step's dialog to the drafts that the step leads to. It covers only the exact
 * texts and locations that she saw there.
 */
import type { NoticePart } from '../../base/notice.ts';

interface ShownNotice {
  readonly kind: string;
  readonly parts: readonly NoticePart[];
}

let approved: string | undefined;

export function describeRound(notices: readonly ShownNotice[], places: readonly string[]): string {
  const texts = notices.map(({ kind, parts }) => [kind, ...parts.map(({ text }) => text)].join('\n'));
  return JSON.stringify([texts.sort(), places]);
}

export function approveRound(round: string | undefined): void {
  approved = round;
}

/** Returns whether this round was approved. An approval can be used only once. */
export function takeApproval(round: string): boolean {
  const isApproved = round === approved;
  approved = undefined;
  return isApproved;
}
