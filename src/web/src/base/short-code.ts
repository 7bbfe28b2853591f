/**
 * The short 查票码: the first 60 bits of a ballot's tracker in Crockford's base32, `K7P4-92XD-M3TA`. It only finds a
 * ballot; the receipt keeps the whole tracker.
 */
const BASE64 = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';
const BASE32 = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';

const withDashes = (code: string): string => code.replace(/.{4}(?=.)/g, '$&-');

export function shortCode(tracker: string): string {
  const bits = [...tracker.slice(0, 10)].map((letter) => BASE64.indexOf(letter).toString(2).padStart(6, '0')).join('');
  return withDashes(bits.replace(/.{5}/g, (five) => BASE32.charAt(parseInt(five, 2))));
}

/** A short code as somebody typed it: in any case and width, with blanks or dashes, with I or L for 1 and O for 0. */
export function parseShortCode(typed: string): string | undefined {
  const code = typed
    .normalize('NFKC')
    .toUpperCase()
    .replace(/[\s\p{Pd}]/gu, '')
    .replace(/[IL]/g, '1')
    .replace(/O/g, '0');
  return /^[0-9A-HJKMNP-TV-Z]{12}$/.test(code) ? withDashes(code) : undefined;
}
