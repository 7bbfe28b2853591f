/**
 * Parses a typed or pasted amount of money. `tests/vectors/typed-v1.json` checks that the server parses it the same
 * way.
 */
import { chineseOnly } from '../../i18n/text.ts';

/** The largest amount that a ballot package allows, in fen. */
const MAX_FEN = 10n ** 12n;

/** Currency symbols and names that are ignored before and after the number. */
const CURRENCY_PREFIXES = chineseOnly('人民币|RMB|CNY|¥');
const CURRENCY_SUFFIXES = chineseOnly('元整|圆整|元|圆|块|yuan|RMB|CNY');
/** The power of ten that each unit represents. */
const POWERS: Readonly<Record<string, number>> = {
  '': 0,
  w: 4,
  [chineseOnly('万')]: 4,
  [chineseOnly('亿')]: 8,
};
const AMOUNT_PATTERN = new RegExp(
  `^(?:${CURRENCY_PREFIXES})*(\\d{1,3}(?:,\\d{3})+|\\d+)(?:\\.(\\d*))?(${Object.keys(POWERS).join('|')})(?:${CURRENCY_SUFFIXES})?$`,
  'i',
);

export type Reading = { readonly fen: number | null } | { readonly fault: 'form' | 'fraction' | 'zero' | 'large' };

/** Parses an amount in yuan. For empty input, `fen` is `null`. */
export function readAmount(input: string): Reading {
  // NFKC converts full-width digits and symbols to ASCII. Chinese input methods may also produce U+3002 for the decimal
  // point, and traditional characters for the units.
  const text = input
    .normalize('NFKC')
    .replace(/[\s\u200b\ufeff]/g, '')
    .replace(/\u3002/g, '.')
    .replace('\u842c', '\u4e07')
    .replace('\u5104', '\u4ebf');
  if (text === '') return { fen: null };

  const [, whole, decimals = '', unit = ''] = AMOUNT_PATTERN.exec(text) ?? [];
  if (whole === undefined) return { fault: 'form' };

  const places = 2 + (POWERS[unit.toLowerCase()] ?? 0);
  if (/[1-9]/.test(decimals.slice(places))) return { fault: 'fraction' };

  const fen = BigInt(whole.replace(/,/g, '') + decimals.slice(0, places).padEnd(places, '0'));
  return fen === 0n ? { fault: 'zero' } : fen > MAX_FEN ? { fault: 'large' } : { fen: Number(fen) };
}

/** Like `readAmount`, but accepts a negative balance that starts with a minus sign or 负. */
export function readBalance(input: string): Reading {
  const figure = input.replace(/^\s*[-\u2212\uff0d\u2013\u2014\u8d1f]/, '');
  const reading = readAmount(figure);
  if (figure === input || 'fault' in reading) return reading;
  return reading.fen === null ? { fault: 'form' } : { fen: -reading.fen };
}

/** Formats an amount for an input field, such as `12000` or `12000.50`. */
export function writeAmount(fen: number | null): string {
  if (fen === null) return '';
  if (fen < 0) return `-${writeAmount(-fen)}`;

  const digits = String(fen).padStart(3, '0');
  return `${digits.slice(0, -2)}.${digits.slice(-2)}`.replace(/\.00$/, '');
}
