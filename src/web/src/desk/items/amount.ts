/** Reads a sum of money as people type or paste it. `tests/vectors/typed-v1.json` holds it to the service's reader. */
import { said } from '../../audit/said.ts';

/** The most that a package takes, in fen. */
const MAX_FEN = 10n ** 12n;

/** Words before and after the figure that change nothing. */
const BEFORE = said('人民币|RMB|CNY|¥', 'signs of the currency');
const AFTER = said('元整|圆整|元|圆|块|yuan|RMB|CNY', 'names of the currency');
/** Each multiplies by ten to this power. */
const POWERS: Readonly<Record<string, number>> = {
  '': 0,
  w: 4,
  [said('万', 'ten thousand').zh]: 4,
  [said('亿', 'hundred million').zh]: 8,
};
const FORM = new RegExp(
  `^(?:${BEFORE.zh})*(\\d{1,3}(?:,\\d{3})+|\\d+)(?:\\.(\\d*))?(${Object.keys(POWERS).join('|')})(?:${AFTER.zh})?$`,
  'i',
);

export type Reading = { readonly fen: number | null } | { readonly fault: 'form' | 'fraction' | 'zero' | 'large' };

/** `fen` is `null` for an empty text. */
export function readAmount(typed: string): Reading {
  // NFKC makes full-width digits and signs ordinary. A Chinese keyboard writes the point as U+3002, and perhaps
  // traditional units.
  const text = typed
    .normalize('NFKC')
    .replace(/[\s\u200b\ufeff]/g, '')
    .replace(/\u3002/g, '.')
    .replace('\u842c', '\u4e07')
    .replace('\u5104', '\u4ebf');
  if (text === '') return { fen: null };
  const [, whole, decimals = '', unit = ''] = FORM.exec(text) ?? [];
  if (whole === undefined) return { fault: 'form' };
  const places = 2 + (POWERS[unit.toLowerCase()] ?? 0);
  if (/[1-9]/.test(decimals.slice(places))) return { fault: 'fraction' };
  const fen = BigInt(whole.replace(/,/g, '') + decimals.slice(0, places).padEnd(places, '0'));
  return fen === 0n ? { fault: 'zero' } : fen > MAX_FEN ? { fault: 'large' } : { fen: Number(fen) };
}

/** Like `readAmount`, for a balance: after a minus or the word for it, it is a deficit. */
export function readBalance(typed: string): Reading {
  const figure = typed.replace(/^\s*[-\u2212\uff0d\u2013\u2014\u8d1f]/, '');
  const reading = readAmount(figure);
  if (figure === typed || 'fault' in reading) return reading;
  return reading.fen === null ? { fault: 'form' } : { fen: -reading.fen };
}

/** As it would be typed: `12000`, `12000.50`. */
export function writeAmount(fen: number | null): string {
  if (fen === null) return '';
  if (fen < 0) return `-${writeAmount(-fen)}`;
  const digits = String(fen).padStart(3, '0');
  return `${digits.slice(0, -2)}.${digits.slice(-2)}`.replace(/\.00$/, '');
}
