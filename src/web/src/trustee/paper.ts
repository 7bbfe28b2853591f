/** Backs up an encrypted key file on paper, as QR codes in the format `YPK1.<number>.<count>.<check>.<base64url>.` */
import { base64url, fromBase64url } from '../crypto/bytes.ts';
import { bilingual } from '../i18n/text.ts';
import { digestOf } from '../participants/digits.ts';
import { ParticipantError } from '../participants/trouble.ts';

/** Small enough for a QR code to be readable in a handheld photo. */
const CHARACTERS_PER_CODE = 450;
/** The number of QR codes that fit on one sheet. */
const MAX_CODES = 3;

/** Detects typing mistakes, and codes that belong to different files. */
const checksumOf = (text: string): string => digestOf(text).slice(0, 8);

/**
 * Splits a file into codes. Returns none if the file is too long, as it is once it contains the ceremony's messages.
 */
export function writeCodes(file: Uint8Array): string[] {
  const text = base64url(file);
  const count = Math.ceil(text.length / CHARACTERS_PER_CODE);
  const length = Math.ceil(text.length / count);
  return count > MAX_CODES
    ? []
    : Array.from(
        { length: count },
        (_, at) => `YPK1.${at + 1}.${count}.${checksumOf(text)}.${text.slice(at * length, (at + 1) * length)}.`,
      );
}

/** Rebuilds the file from codes in any order, or returns the numbers of the missing codes. */
export function readCodes(scanned: string): Uint8Array | number[] {
  const codes = [...scanned.replace(/\s/g, '').matchAll(/YPK1\.([1-9])\.([1-9])\.([0-9a-f]{8})\.([\w-]+)\./g)];
  const [, , count, check] = codes[0] ?? [];
  if (!count)
    throw new ParticipantError(
      bilingual(
        '这不是备份纸上的码。每个码以 YPK1 开头，以一个点结尾。',
        'This code is not from the paper copy. Each begins with YPK1 and ends with a full stop.',
      ),
    );
  if (codes.some((code) => code[3] !== check))
    throw new ParticipantError(
      bilingual(
        '这些码不是同一张备份纸上的。请清空下面的框，重新来。',
        'These codes come from different sheets. Clear the box below and start again.',
      ),
    );

  const pieces = new Map(codes.map(([, number, , , piece]) => [Number(number), piece]));
  const numbers = Array.from({ length: Number(count) }, (_, at) => at + 1);
  const missing = numbers.filter((number) => !pieces.has(number));
  if (missing.length > 0) return missing;

  const text = numbers.map((number) => pieces.get(number)).join('');
  const file = checksumOf(text) === check && fromBase64url(text);
  if (!file)
    throw new ParticipantError(
      bilingual(
        '有的字输错了。请对着备份纸再看一遍，或者改用照片。',
        'A character is wrong. Compare with the sheet, or use photos.',
      ),
    );
  return file;
}
