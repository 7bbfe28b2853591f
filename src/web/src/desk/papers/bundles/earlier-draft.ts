/** Takes over a count that version 0.5.0 or earlier left unencrypted in this tab. */
import { forgetDraft, readDraft } from '../../draft.ts';
import type { Item, Paper } from '../tally.ts';
import { BUNDLE_SIZE, listEntered, withPapers } from './bundle.ts';
import type { CountDraft } from './count-draft.ts';

interface EarlierDraft {
  readonly papers?: readonly Paper[];
  readonly totals?: Readonly<Record<string, string>>;
}

/** Returns `unusable` if the earlier draft has only totals, or if it would overwrite newer entries. */
export function importEarlierDraft(
  name: string,
  items: readonly Item[],
  draft: CountDraft,
): 'imported' | 'unusable' | undefined {
  const { papers = [], totals = {} }: EarlierDraft = readDraft(name);
  if (papers.length === 0) return Object.keys(totals).length > 0 ? 'unusable' : undefined;
  if (draft.bundles.some((bundle) => listEntered(bundle).length > 0)) return 'unusable';

  // Candidates could be separated by spaces, which now separate the items.
  const converted = papers.map((paper) => paper.map((part) => part.trim().replace(/\s+/g, '.')));
  for (const [index, bundle] of draft.bundles.entries()) {
    const own = bundle.papers.map((_, position) => converted[index * BUNDLE_SIZE + position] ?? null);
    draft.save(index, withPapers(items, bundle, own));
  }

  if (draft.unsaved.size === 0) forgetDraft(name);
  return 'imported';
}
