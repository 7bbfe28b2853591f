/**
 * Texts as they were sent, without what editors, mail programs and chats do to them. Every check runs on what comes out
 * here.
 */

/** The text in any encoding that Notepad offers on a Chinese Windows; empty if the bytes are no text. */
export function readSavedText(bytes: Uint8Array): string {
  const decode = (encoding: string): string | undefined => {
    try {
      return new TextDecoder(encoding, { fatal: true }).decode(bytes);
    } catch {
      return undefined;
    }
  };
  const wide = { '255,254': 'utf-16le', '254,255': 'utf-16be' }[bytes.subarray(0, 2).join()];
  const text = wide ? decode(wide) : (decode('utf-8') ?? decode('gb18030'));
  return (text ?? '')
    .replace(/\r\n?/g, '\n')
    .replace(/[^\n]+/g, (line) => line.trim())
    .trim();
}

/**
 * A receipt or a checkpoint without blanks and invisible marks around its lines, and with one empty line, before the
 * signatures. These are of the text as it was sent, so nothing can be smuggled in so.
 */
export function noteAsSent(copy: string): string {
  const lines = copy.split(/[\n\r]/).map((line) =>
    line
      .replace(/[\u200b-\u200f\u202a-\u202e\u2060-\u206f]/g, '')
      .replace(/\u00a0/g, ' ')
      .trim(),
  );
  // Old tables of GBK give U+2015 for the dash.
  return `${lines.filter(Boolean).join('\n').replace(/^―/gm, '—').replace('\n—', '\n\n—')}\n`;
}

/** Whether a text is a signed note that has the poll's ID neither in its body nor in a signature. */
export const namesOtherPoll = (text: string, poll: string): boolean =>
  noteAsSent(text).includes('\n\n— ') && !text.includes(poll);
