/**
 * The short tracker (查票码) is the first 60 bits of the tracker in Crockford's base32, such as `K7P4-92XD-M3TA`. It is
 * only used to look up a ballot. The receipt contains the full tracker.
 */
const BASE64 = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';
const BASE32 = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';

const withDashes = (code: string): string => code.replace(/.{4}(?=.)/g, '$&-');

export function shortCode(tracker: string): string {
  const bits = [...tracker.slice(0, 10)].map((letter) => BASE64.indexOf(letter).toString(2).padStart(6, '0')).join('');
  return withDashes(bits.replace(/.{5}/g, (five) => BASE32.charAt(parseInt(five, 2))));
}

/** Parses a typed short code. Ignores case, character width, spaces and dashes, and reads I or L as 1 and O as 0. */
export function parseShortCode(typed: string): string | undefined {
  const code = typed
    .normalize('NFKC')
    .toUpperCase()
    .replace(/[\s\p{Pd}]/gu, '')
    .replace(/[IL]/g, '1')
    .replace(/O/g, '0');
  return /^[0-9A-HJKMNP-TV-Z]{12}$/.test(code) ? withDashes(code) : undefined;
}
