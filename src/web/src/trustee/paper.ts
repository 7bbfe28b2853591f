/** A key file on paper: its encrypted bytes in a few codes, `YPK1.<number>.<count>.<check>.<base64url>.` each. */
import { said } from '../audit/said.ts';
import { base64url, fromBase64url } from '../crypto/bytes.ts';
import { digestOf } from '../participants/digits.ts';
import { Trouble } from '../participants/trouble.ts';

/** Characters of the file in one code: few enough for a photo by hand. */
const PIECE = 450;
/** Codes on a sheet. */
const MOST = 3;

/** Tells the codes of one file from those of another, and finds a slip of the hand. */
const checkOf = (text: string): string => digestOf(text).slice(0, 8);

/** The codes of a file; none if it is too long, as one is that holds the messages of its ceremony. */
export function writeCodes(file: Uint8Array): string[] {
  const text = base64url(file);
  const count = Math.ceil(text.length / PIECE);
  const length = Math.ceil(text.length / count);
  return count > MOST
    ? []
    : Array.from(
        { length: count },
        (_, at) => `YPK1.${at + 1}.${count}.${checkOf(text)}.${text.slice(at * length, (at + 1) * length)}.`,
      );
}

/** The file of the codes in a text, in any order, or the numbers of those that are missing. */
export function readCodes(scanned: string): Uint8Array | number[] {
  const codes = [...scanned.replace(/\s/g, '').matchAll(/YPK1\.([1-9])\.([1-9])\.([0-9a-f]{8})\.([\w-]+)\./g)];
  const [, , count, check] = codes[0] ?? [];
  if (!count)
    throw new Trouble(
      said(
        '这不是备份纸上的码。每个码以 YPK1 开头，以一个点结尾。',
        'This code is not from the paper copy. Each begins with YPK1 and ends with a full stop.',
      ),
    );
  if (codes.some((code) => code[3] !== check))
    throw new Trouble(
      said(
        '这些码不是同一张备份纸上的。请清空下面的框，重新来。',
        'These codes are not from one sheet. Empty the box below and begin again.',
      ),
    );
  const pieces = new Map(codes.map(([, number, , , piece]) => [Number(number), piece]));
  const numbers = Array.from({ length: Number(count) }, (_, at) => at + 1);
  const missing = numbers.filter((number) => !pieces.has(number));
  if (missing.length > 0) return missing;
  const text = numbers.map((number) => pieces.get(number)).join('');
  const file = checkOf(text) === check && fromBase64url(text);
  if (!file)
    throw new Trouble(
      said(
        '有的字输错了。请对着备份纸再看一遍，或者改用照片。',
        'A character is wrong. Compare with the sheet, or use photos.',
      ),
    );
  return file;
}
