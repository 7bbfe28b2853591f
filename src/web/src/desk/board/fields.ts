/** The form of an entry: what it begins with, and what is sent. */
import type { Said } from '../../audit/said.ts';
import type { Annex } from '../../base/annex.ts';
import type { Schema } from '../../base/asked.ts';
import type { Accounts, Entry, Kind } from '../../base/board.ts';
import { CONVENERS, type Convener } from '../../base/conveners.ts';
import { dayNamed } from '../../base/figures.ts';
import { money } from '../../base/money.ts';
import { addDays } from '../meetings/meeting.ts';
import { FAULTS, T } from './words.ts';

export type Defaults = Schema<'BoardDefaults'>;
export type Work = Defaults['works'][number];

export interface Fields extends Record<keyof Accounts | 'finalSum', number | null> {
  kind: Kind;
  title: string;
  text: string;
  signer: Convener;
  from: string;
  until: string;
  annexes: readonly Annex[];
  /** The key of the work that is settled; empty if none is. */
  work: string;
}

export const toWorkKey = ({ poll, item }: { poll: string; item: number }): string => `${poll}/${String(item)}`;

/** A correction begins with what it corrects. */
export function beginFields({ signer }: Defaults, corrected?: Entry): Fields {
  const { title = '', text = '', signature = '', period, annexes = [], accounts, settlement } = corrected?.content ?? {};
  return {
    kind: corrected?.kind ?? 'notice',
    title,
    text,
    signer: (Object.keys(CONVENERS) as Convener[]).find((other) => signature.endsWith(CONVENERS[other].zh)) ?? signer,
    ...(period ?? { from: '', until: '' }),
    annexes,
    ...(accounts ?? { opening: null, income: null, spent: null, closing: null }),
    work: settlement ? toWorkKey(settlement) : '',
    finalSum: settlement?.final_sum ?? null,
  };
}

/** The period whose accounts 今天 asks for. Its first day stands only in the duty's words. */
export function findDuePeriod(duties: readonly Schema<'OpenDuty'>[]): Schema<'BoardPeriod'> | undefined {
  const due = duties.find(({ duty }) => duty === 'post_accounts');
  const first = due?.about?.match(/\d+/g)?.slice(0, 3);
  return due && first && { from: first.map((part) => part.padStart(2, '0')).join('-'), until: due.subject };
}

/** New accounts are those that are due. They begin on the day after the last ones, with their closing balance. */
export const beginAccounts = (last: Defaults['last_accounts'], due: Schema<'BoardPeriod'> | undefined): Pick<Fields, 'from' | 'until' | 'opening'> => ({
  from: last ? addDays(last.period.until, 1) : (due?.from ?? ''),
  until: due?.until ?? '',
  opening: last?.accounts.closing ?? null,
});

/** The closing balance that the other three figures give. */
export const computeClosing = ({ opening, income, spent }: Fields): number | undefined =>
  opening === null || income === null || spent === null ? undefined : opening + income - spent;

type Faults = Record<string, Said>;

function findAccountsFaults(fields: Fields, last: Defaults['last_accounts'], today: string): Faults {
  const [faults, closing]: [Faults, number | undefined] = [{}, computeClosing(fields)];
  if (fields.until > today) faults['period/until'] = FAULTS.notOver;
  // The service judges accounts of earlier periods, which the page does not know.
  if (last && fields.until > last.period.until) {
    if (fields.from !== addDays(last.period.until, 1)) faults['period/from'] = FAULTS.gap(dayNamed(last.period.until));
    if (fields.opening !== last.accounts.closing) faults['accounts/opening'] = FAULTS.opening(money(last.accounts.closing));
  }
  if (closing !== undefined && closing < 0) faults['accounts/spent'] = FAULTS.overspent;
  else if (closing !== undefined && closing !== fields.closing) faults['accounts/closing'] = FAULTS.closing(money(closing));
  if (fields.annexes.length === 0) faults['annexes'] = FAULTS.noDetails;
  return faults;
}

/** All that the service would refuse and the page can know, by the field's pointer. `last` are the accounts that new ones continue. */
export const findFaults = (fields: Fields, work: Work | undefined, last: Defaults['last_accounts'], today: string): Faults => ({
  ...(fields.kind === 'accounts' && findAccountsFaults(fields, last, today)),
  ...(fields.until < fields.from && { 'period/until': FAULTS.order }),
  ...(work && (fields.finalSum ?? 0) > work.voted_sum && { final_sum: T.aboveVote }),
});

/** What was typed under another kind is left out. */
export function toEntry(fields: Fields, work: Work | undefined, corrects: string | undefined): Schema<'NewBoardEntry'> {
  const { kind, title, text, signer, from, until, annexes, opening, income, spent, closing, finalSum } = fields;
  return {
    kind,
    title,
    text,
    signer,
    annexes: [...annexes],
    ...((from !== '' || until !== '') && { period: { from, until } }),
    ...(kind === 'accounts' && { accounts: { opening: opening ?? 0, income: income ?? 0, spent: spent ?? 0, closing: closing ?? 0 } }),
    ...(work && { final_sum: { poll: work.poll, item: work.item, amount: finalSum ?? 0 } }),
    ...(corrects !== undefined && { corrects }),
  };
}
