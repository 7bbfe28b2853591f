/** Checks that the amount and contact fields parse input as the service does. */
import { expect, it } from 'vitest';
import { readAmount } from '../src/desk/items/amount.ts';
import { isMistypedPhone, readMobile } from '../src/public/objections/phone.ts';
import { vectors } from './support.ts';

const { sums, contacts } = vectors<{
  sums: { typed: string; fen: number | null }[];
  contacts: { typed: string; mobile: string | null; is_mistyped: boolean }[];
}>('typed-v1.json');

it('an amount is parsed as the service parses it', () => {
  for (const { typed, fen } of sums) {
    const reading = readAmount(typed);
    expect('fen' in reading ? reading.fen : null, typed).toBe(fen);
  }
});

it('a mobile number is found as the service finds it, and never inside an ID number', () => {
  for (const { typed, mobile } of contacts) expect(readMobile(typed) ?? null, typed).toBe(mobile);
  for (const typed of ['130102195102021075', '220102 19510202 107X']) expect(readMobile(typed), typed).toBeUndefined();
});

it('a contact is not flagged as mistyped if the service finds a number in it', () => {
  for (const { typed, is_mistyped: isMistyped } of contacts) expect(isMistypedPhone(typed), typed).toBe(isMistyped);
});
