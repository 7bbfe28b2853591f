/**
 * Text files as they were sent, without what editors, mail programs and chats do to them. Every check runs on what
 * comes out here.
 */
import { attempt } from '../audit/faults.ts';
import type { Json } from '../crypto/json.ts';

export { readSavedText } from '../audit/saved.ts';

/** The object or array in such a text, however it is indented. */
export function readSavedJson(text: string): (Json & object) | undefined {
  const { value } = attempt(() => JSON.parse(text) as Json);
  return typeof value === 'object' && value !== null ? value : undefined;
}
