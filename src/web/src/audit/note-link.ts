/** Links that carry a signed receipt or checkpoint. It goes in the fragment, which browsers never send. */
import { base64url, fromBase64url, textOf, utf8 } from '../crypto/bytes.ts';

/** Encodes a note for a link's fragment. */
export const toLinkParameter = (note: string): string => `note=${base64url(utf8(note))}`;

/** Extracts the note from a link or URL fragment. */
export function findLinkedNote(link: string): string | undefined {
  const encoded = /[#?&]note=([\w-]+)/.exec(link.replace(/^[^#]*/, ''))?.[1];
  const bytes = encoded === undefined ? undefined : fromBase64url(encoded);
  return bytes && textOf(bytes);
}
