/**
 * Finds the optional parts that an evidence file leaves out. An honest service omits text that was taken down, but a
 * dishonest one can omit the same text to skip the checks that would expose it.
 */
import type { Evidence } from './audit.ts';

export type Omission = 'entry' | 'wording' | 'list' | 'attachments';

function listBoardOmissions({ board, list, form }: Evidence): Omission[] {
  if (!board) return [];
  const { entry, leaf, leaves, hasEveryAttachment } = board;
  if (!entry) return ['entry'];
  if (list) return [];

  // A result that was posted before the board's log began has no signed tally.
  const predatesSigning = leaves.some((item) => item.type === 'start' && leaf.number < item.next);
  const isResult = typeof entry.link === 'string' && entry.link.startsWith('lists/');
  if (isResult && !predatesSigning) return ['list'];

  return form === 'full' && !hasEveryAttachment ? ['attachments'] : [];
}

export function listOmissions(evidence: Evidence): Omission[] {
  const omissions = listBoardOmissions(evidence);
  return evidence.list && !evidence.list.wording ? [...omissions, 'wording'] : omissions;
}
