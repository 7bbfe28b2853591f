/**
 * Undoes the changes that editors, email clients and chat apps make to saved text. All checks run on the normalised
 * text.
 */

/** Decodes any encoding that Notepad offers on Chinese Windows. Returns an empty string if decoding fails. */
export function readSavedText(bytes: Uint8Array): string {
  const decode = (encoding: string): string | undefined => {
    try {
      return new TextDecoder(encoding, { fatal: true }).decode(bytes);
    } catch {
      return undefined;
    }
  };

  const utf16Encoding = { '255,254': 'utf-16le', '254,255': 'utf-16be' }[bytes.subarray(0, 2).join()];
  const text = utf16Encoding ? decode(utf16Encoding) : (decode('utf-8') ?? decode('gb18030'));

  return (text ?? '')
    .replace(/\r\n?/g, '\n')
    .replace(/[^\n]+/g, (line) => line.trim())
    .trim();
}

/**
 * Normalises a receipt or checkpoint by trimming lines, removing invisible characters and restoring the blank line
 * before the signatures. This is safe because the signatures are verified against the result.
 */
export function noteAsSent(copy: string): string {
  const lines = copy.split(/[\n\r]/).map((line) =>
    line
      .replace(/[\u200b-\u200f\u202a-\u202e\u2060-\u206f]/g, '')
      .replace(/\u00a0/g, ' ')
      .trim(),
  );

  // Older GBK tables map the em dash to U+2015.
  return `${lines.filter(Boolean).join('\n').replace(/^―/gm, '—').replace('\n—', '\n\n—')}\n`;
}

/** Whether a text is a signed note that has the poll's ID neither in its body nor in a signature. */
export const namesOtherPoll = (text: string, poll: string): boolean =>
  noteAsSent(text).includes('\n\n— ') && !text.includes(poll);
