/**
 * Undoes the changes that editors, email clients and chat apps make to text files. All checks run on the restored text.
 */
import { attempt } from '../audit/faults.ts';
import type { Json } from '../crypto/json.ts';

export { readSavedText } from '../audit/saved.ts';

/** Parses a JSON object or array with any indentation. Returns `undefined` for anything else. */
export function readSavedJson(text: string): (Json & object) | undefined {
  const { value } = attempt(() => JSON.parse(text) as Json);
  return typeof value === 'object' && value !== null ? value : undefined;
}
