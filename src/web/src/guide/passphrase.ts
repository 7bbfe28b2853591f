/** Detects weak passphrases, using the same rule as the CLI. */

/** Keyboard sequences and common passwords. */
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
 * Whether a passphrase has few distinct characters, or is a keyboard sequence or common password. Under 20 characters,
 * adding digits and punctuation to such a password does not make it acceptable.
 */
export function isTrivial(passphrase: string): boolean {
  const characters = Array.from(passphrase.toLowerCase());
  const letters = characters.filter((character) => character > '\x7f' || /[a-z]/.test(character));
  const isCommon = (text: readonly string[]): boolean =>
    COMMON.some((run) => run.repeat(text.length).includes(text.join('')));
  return new Set(characters).size < 5 || isCommon(characters) || (characters.length < 20 && isCommon(letters));
}
