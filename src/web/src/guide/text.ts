/** Text files as they were sent, without what editors, mail programs and chats do to them. Every check runs on what comes out here. */
import { attempt } from '../audit/faults.ts';
import type { Json } from '../crypto/json.ts';

/** The text in any encoding that Notepad offers on a Chinese Windows; empty if the bytes are no text. */
export function readSavedText(bytes: Uint8Array): string {
  const decode = (encoding: string): string | undefined => attempt(() => new TextDecoder(encoding, { fatal: true }).decode(bytes)).value;
  const wide = { '255,254': 'utf-16le', '254,255': 'utf-16be' }[bytes.subarray(0, 2).join()];
  const text = wide ? decode(wide) : (decode('utf-8') ?? decode('gb18030'));
  return (text ?? '').replace(/\r\n?/g, '\n').replace(/[^\n]+/g, (line) => line.trim()).trim();
}

/** The object or array in such a text, however it is indented. */
export function readSavedJson(text: string): (Json & object) | undefined {
  const { value } = attempt(() => JSON.parse(text) as Json);
  return typeof value === 'object' && value !== null ? value : undefined;
}
