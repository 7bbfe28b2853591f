/** The form for a board entry: its initial values, its validation and its request body. */
import type { Annex } from '../../base/annex.ts';
import type { Accounts, BoardEntry, EntryKind } from '../../base/board.ts';
import { CONVENERS, type Convener } from '../../base/conveners.ts';
import { dayNamed } from '../../base/figures.ts';
import { money } from '../../base/money.ts';
import type { Schema } from '../../base/query.ts';
import { withRelay } from '../../base/relay.ts';
import { chineseOnly, type Bilingual } from '../../i18n/text.ts';
import { addDays } from '../meetings/meeting.ts';
import { VALIDATION_ERRORS } from './words.ts';

export type Defaults = Schema<'BoardDefaults'>;
export type Repair = Defaults['works'][number];

export interface Fields extends Record<Exclude<keyof Accounts, 'closing'> | 'finalSum', number | null> {
  kind: EntryKind;
  title: string;
  text: string;
  signer: Convener;
  from: string;
  until: string;
  annexes: readonly Annex[];
  /** The key of the repair whose final cost this entry reports, or empty if there is none. */
  work: string;
  /** Whether the user has confirmed that the final sum is above the voted one. */
  isAboveVote: boolean;
}

export const toRepairKey = ({ poll, item }: { poll: string; item: number }): string => `${poll}/${String(item)}`;

/** For a correction, the form is prefilled with the entry being corrected. */
export function initialFields({ signer, street_signature: street }: Defaults, entryToCorrect?: BoardEntry): Fields {
  const { title = '', text = '', signature = '', annexes = [] } = entryToCorrect?.content ?? {};
  const { period, accounts, settlement } = entryToCorrect?.content ?? entryToCorrect?.remainder ?? {};
  const hasSigned = (convener: Convener): boolean =>
    signature.endsWith(withRelay(CONVENERS[convener], entryToCorrect?.relayed_by).zh) ||
    (convener === 'street_office' && signature.startsWith(street));

  return {
    kind: entryToCorrect?.kind ?? 'notice',
    title,
    text,
    signer: (Object.keys(CONVENERS) as Convener[]).find(hasSigned) ?? signer,
    ...(period ?? { from: '', until: '' }),
    annexes,
    opening: accounts?.opening ?? null,
    income: accounts?.income ?? null,
    spent: accounts?.spent ?? null,
    work: settlement ? toRepairKey(settlement) : '',
    finalSum: settlement?.final_sum ?? null,
    isAboveVote: false,
  };
}

/** Names a period of days (`YYYY-MM-DD`) by its months, for a title. Titles are in Chinese. */
export function namePeriod(from: string, until: string): string {
  const formatYear = (day: string): string => chineseOnly(`${day.slice(0, 4)}年`);
  const formatMonth = (day: string): string => chineseOnly(`${Number(day.slice(5, 7))}月`);

  const first = formatYear(from) + formatMonth(from);
  const last = formatYear(until) + formatMonth(until);
  if (first === last) return first;

  return chineseOnly(`${first}至${formatYear(from) === formatYear(until) ? formatMonth(until) : last}`);
}

/**
 * Proposes the period that is due. It starts the day after the previous accounts end, and opens with their closing
 * balance.
 */
export const initialAccounts = (
  lastAccounts: Defaults['last_accounts'],
  due: Schema<'BoardPeriod'> | undefined,
): Pick<Fields, 'from' | 'until' | 'opening'> => ({
  from: lastAccounts ? addDays(lastAccounts.period.until, 1) : (due?.from ?? ''),
  until: due?.until ?? '',
  opening: lastAccounts?.accounts.closing ?? null,
});

/** Returns opening balance + income - spending, or `undefined` if one of them is missing. */
export const computeClosing = ({ opening, income, spent }: Fields): number | undefined =>
  opening === null || income === null || spent === null ? undefined : opening + income - spent;

type FieldErrors = Record<string, Bilingual>;

function validateAccounts(fields: Fields, lastAccounts: Defaults['last_accounts'], today: string): FieldErrors {
  const errors: FieldErrors = {};
  if (fields.until > today) errors['period/until'] = VALIDATION_ERRORS.periodNotOver;
  // Accounts for earlier periods are checked only by the service, because the page has not loaded those periods.
  if (lastAccounts && fields.until > lastAccounts.period.until) {
    if (fields.from !== addDays(lastAccounts.period.until, 1))
      errors['period/from'] = VALIDATION_ERRORS.gapAfterLastPeriod(dayNamed(lastAccounts.period.until));
    if (fields.opening !== lastAccounts.accounts.closing)
      errors['accounts/opening'] = VALIDATION_ERRORS.openingMismatch(money(lastAccounts.accounts.closing));
  }
  if (fields.annexes.length === 0) errors['annexes'] = VALIDATION_ERRORS.noDetails;
  return errors;
}

/**
 * Runs the server's checks that are possible in the browser. Errors are keyed by field. `lastAccounts` is the previous
 * period's accounts.
 */
export const validateEntry = (
  fields: Fields,
  repair: Repair | undefined,
  lastAccounts: Defaults['last_accounts'],
  today: string,
): FieldErrors => ({
  ...(fields.kind === 'accounts' && validateAccounts(fields, lastAccounts, today)),
  ...(fields.until < fields.from && { 'period/until': VALIDATION_ERRORS.endBeforeStart }),
  ...(repair &&
    (fields.finalSum ?? 0) > repair.voted_sum &&
    !fields.isAboveVote && { final_sum: VALIDATION_ERRORS.excessUnconfirmed }),
});

/** Omits fields that do not belong to the selected kind of entry. */
export function toRequestBody(
  fields: Fields,
  repair: Repair | undefined,
  corrects: string | undefined,
): Schema<'NewBoardEntry'> {
  const { kind, title, text, signer, from, until, annexes, opening, income, spent, finalSum, isAboveVote } = fields;
  return {
    kind,
    title,
    text,
    signer,
    annexes: [...annexes],
    ...((from !== '' || until !== '') && { period: { from, until } }),
    ...(kind === 'accounts' && {
      accounts: { opening: opening ?? 0, income: income ?? 0, spent: spent ?? 0, closing: computeClosing(fields) ?? 0 },
    }),
    ...(repair && {
      final_sum: { poll: repair.poll, item: repair.item, amount: finalSum ?? 0, above_vote: isAboveVote },
    }),
    ...(corrects !== undefined && { corrects }),
  };
}
