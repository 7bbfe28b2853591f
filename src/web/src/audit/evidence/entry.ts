/** Reads `entry.json` and checks that a post's date and account figures are consistent. */
import { textOf } from '../../crypto/bytes.ts';
import { digestText, readCanonical, wholeNumber, type DigestText } from '../json.ts';
import { toLocalDate, UTC_OFFSETS } from './times.ts';

export interface Entry {
  readonly community: string;
  readonly number: number;
  readonly kind: string;
  readonly title: string;
  readonly text: string;
  readonly signature: string;
  readonly date: string;
  readonly names: readonly DigestText[];
  readonly link: unknown;
  readonly accounts: unknown;
}

export function readEntry(bytes: Uint8Array): Entry {
  const required = readCanonical(bytes, (reader) => ({
    community: reader.field('community').text(),
    number: wholeNumber(reader.field('number')),
    kind: reader.field('kind').text(),
    title: reader.field('title').text(),
    text: reader.field('text').text(),
    signature: reader.field('signature').text(),
    date: reader.field('date').text(),
    names: reader.field('names').list(digestText),
  }));
  const { link, accounts } = JSON.parse(textOf(bytes) ?? '{}') as Record<string, unknown>;
  return { ...required, link, accounts };
}

function isBalanced(accounts: unknown): boolean {
  if (accounts === undefined || accounts === null) return true;

  const { opening, income, spent, closing } = accounts as Record<string, unknown>;
  if (typeof opening !== 'number' || typeof income !== 'number') return false;
  if (typeof spent !== 'number' || typeof closing !== 'number') return false;
  return BigInt(opening) + BigInt(income) - BigInt(spent) === BigInt(closing);
}

export function isConsistentEntry({ date, accounts }: Entry, postedAt: number): boolean {
  const dates = UTC_OFFSETS.map((offset) => toLocalDate(postedAt, offset)?.replace(/-0?(\d+)-0?(\d+)/, '年$1月$2日'));
  return dates.includes(date) && isBalanced(accounts);
}
