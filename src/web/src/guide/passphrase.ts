/** Which passphrases are refused as too easy, by the same rule as in the program. */

/** Runs of keys, and words that many choose. */
const COMMON = [
  '1234567890',
  '0987654321',
  'abcdefghijklmnopqrstuvwxyz',
  'qwertyuiopasdfghjklzxcvbnm',
  'qazwsxedcrfv',
  'qweasdzxc',
  'password',
  'iloveyou',
  'woaini',
  'mima',
  'admin',
  'yepiao',
];

/**
 * A few characters repeated, a run of keys or a well-known word, or, unless it is long, only that with digits and
 * punctuation.
 */
export function isTrivial(passphrase: string): boolean {
  const folded = Array.from(passphrase.toLowerCase());
  const letters = folded.filter((one) => one > '\x7f' || /[a-z]/.test(one));
  const isCommon = (text: readonly string[]): boolean =>
    COMMON.some((run) => run.repeat(text.length).includes(text.join('')));
  return new Set(folded).size < 5 || isCommon(folded) || (folded.length < 20 && isCommon(letters));
}
