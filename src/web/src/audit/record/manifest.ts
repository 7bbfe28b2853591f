/** `manifest.json`: the SHA-256 of every other file. */
import { Fault } from '../../crypto/fault.ts';
import { saidOf } from '../faults.ts';
import { digestText, readCanonical, type DigestText } from '../json.ts';
import { said, type Said } from '../said.ts';
import { APPROVALS, RULINGS, STRIKES } from './files.ts';

const FORMAT = 'yepiao/record/v1';
/** Of a record with {@link STRIKES}: older programs would name the wrong people as elected, and are told so by it. */
const FORMAT_2 = 'yepiao/record/v2';
/** The format of a record that a ruling corrected. */
const FORMAT_3 = 'yepiao/record/v3';
/** The format of both editions of a record that keeps exact areas apart. */
const FORMAT_4 = 'yepiao/record/v4';

/** Reads the bytes of `manifest.json`: the digests by the names of the files. */
export function readManifest(bytes: Uint8Array): { readonly value: ReadonlyMap<string, DigestText> } | { readonly fault: Said } {
  try {
    const { format, files } = readCanonical(bytes, (reader) => {
      const fields = reader.fields(['files', 'format']);
      return { format: fields.format.text(), files: fields.files.map(digestText) };
    });
    const own = files.has(APPROVALS) ? FORMAT_4 : files.has(RULINGS) ? FORMAT_3 : files.has(STRIKES) ? FORMAT_2 : FORMAT;
    return format === own ? { value: files } : { fault: said('不是这种格式的清单', `format: not ${own}`) };
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
    return { fault: saidOf(error) };
  }
}
