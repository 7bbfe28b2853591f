/** Parses a voter's saved ballot receipt, either as text or as the link in its QR code. */
import { trimLink } from '../base/link.ts';
import { findLinkedNote, toLinkParameter } from './note-link.ts';
import { noteAsSent } from './saved.ts';

/** None of these values has been verified yet. */
export interface SavedBallot {
  readonly poll: string;
  readonly tracker: string;
  /** The signed note. Pictures saved with version 0.4.0 or earlier have only the tracker. */
  readonly receipt?: string;
}

/** Captures the poll ID at the end of a receipt's second line, and the tracker on its sixth line. */
const RECEIPT = /^yepiao\/receipt\/v1\n.*\/(\w+)\n(?:.*\n){3}([A-Za-z0-9+/]{43})\n/;
const TRACKER_LINK = /\/p\/(\w+)(?:\?[^#\s]*)?#\/check\/(\S+)/;

/** Returns the path that checks this ballot on the poll's public page. */
export function toCheckPath({ poll, tracker, receipt }: SavedBallot): string {
  const ballot = receipt === undefined ? encodeURIComponent(tracker) : `?${toLinkParameter(receipt)}`;
  return `/p/${poll}#/check/${ballot}`;
}

function readReceipt(text: string): SavedBallot | undefined {
  const receipt = noteAsSent(findLinkedNote(text) ?? text);
  const [, poll, tracker] = RECEIPT.exec(receipt) ?? [];
  return poll && tracker ? { poll, tracker, receipt } : undefined;
}

function readTrackerLink(text: string): SavedBallot | undefined {
  const [, poll, rest = ''] = TRACKER_LINK.exec(text) ?? [];
  const tracker = trimLink(rest);
  return poll && /^[A-Za-z0-9+/]{43}$/.test(tracker) ? { poll, tracker } : undefined;
}

export const readSavedBallot = (text: string): SavedBallot | undefined => readReceipt(text) ?? readTrackerLink(text);
