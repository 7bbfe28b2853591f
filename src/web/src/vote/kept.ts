/**
 * What the tab stores of an interrupted ballot: for 30 minutes after the last touch, until the ballot is cast, or until the voter leaves. It has the
 * credential and the choices, so it is in `sessionStorage` only: no other tab sees it, and it goes when the tab is closed. Once a ballot
 * is signed its choices are dropped; once it counts only the receipt stays, which is no secret.
 */
import type { Address } from '../base/identity/identity.ts';
import type { Cast } from '../crypto/ballot/seal.ts';
import { forget, parseStored, remember, remembered } from '../base/memory.ts';
import type { Choice } from './asks.ts';
import type { Approval } from './owners.ts';
import type { Slip } from './slip.ts';

/** Where a real-name service looks at the voter, and the session that it confirms. */
export interface Referred {
  readonly session: string;
  readonly address: string;
}

/** A code on its way to the voter's phone. */
export interface SentCode {
  /** Masked. */
  readonly phone: string;
  /** When another one may be asked for, by the phone's clock. */
  readonly again: number;
}

/** Seconds from when a code is sent until another one may be asked for. */
export const APART = 60;

export interface Kept {
  readonly slip: Slip;
  readonly flat?: Address | undefined;
  /** A session in which the voter was recognised. */
  readonly session?: string;
  /** Present if an approval of this phone confirmed that session. */
  readonly approval?: Approval | undefined;
  /** A session that waits for a real-name service. */
  readonly referred?: Referred;
  readonly sent?: SentCode;
  readonly choices: readonly (Choice | null)[];
  /** The question that was on the screen, from 0. The review comes after the last. */
  readonly place?: number;
  /** Signed, and perhaps sent. */
  readonly cast?: Cast;
}

/** What counts, for a page that is opened again in this tab. */
export interface Counted {
  readonly poll: string;
  readonly flat?: Address | undefined;
  readonly tracker: string;
  readonly receipt: string;
  /** Unix milliseconds, by the service's clock. */
  readonly time: number;
  /** Whether the log was seen to hold it. */
  readonly seen: boolean;
  /** Estate and title, as the picture has them: a page that is opened again may have no connection. */
  readonly about: string;
}

const BALLOT = 'yepiao.ballot';
const RECEIPT = 'yepiao.receipt';
/** Milliseconds. */
export const KEPT_FOR = 30 * 60_000;

export function keep(kept: Kept): void {
  remember(BALLOT, JSON.stringify({ ...kept, at: Date.now() }));
}

/** What was kept of a ballot in this poll, unless it is too old. A clock that went back does not make it younger. */
export function kept(poll: string): Kept | undefined {
  const own = read(BALLOT) as (Kept & { readonly at: number }) | undefined;
  if (!own) return undefined;
  const age = Date.now() - own.at;
  if (own.slip?.poll === poll && age >= 0 && age < KEPT_FOR && Array.isArray(own.choices)) return own;
  forgetBallot();
  return undefined;
}

/** Whether this tab has gone on to another slip, or to a receipt, since this slip was opened. */
export function isSuperseded({ credential }: Slip): boolean {
  const ballot = read(BALLOT) as Kept | undefined;
  return ballot ? ballot.slip?.credential !== credential : read(RECEIPT) !== undefined;
}

export const forgetBallot = (): void => forget(BALLOT);

export function keepReceipt(counted: Counted): void {
  forgetBallot();
  remember(RECEIPT, JSON.stringify(counted));
}

export function keptReceipt(poll: string): Counted | undefined {
  const own = read(RECEIPT) as Counted | undefined;
  return own?.poll === poll ? own : undefined;
}

export const forgetReceipt = (): void => forget(RECEIPT);

const read = (key: string): unknown => parseStored(remembered(key));
