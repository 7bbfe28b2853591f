/**
 * Finds the optional parts that an evidence file leaves out. An honest service omits text that was taken down, but a
 * dishonest one can omit the same text to skip the checks that would expose it.
 */
import type { Evidence } from './audit.ts';

export type Omission = 'entry' | 'wording' | 'list' | 'attachments';

/**
 * The kinds of post that never carry a vote's outcome. The kind is part of the board's leaf, so relabelling a decision
 * contradicts every checkpoint printed since.
 */
const PLAIN_KINDS = new Set(['notice', 'service_contract', 'contract', 'expenses', 'accounts']);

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

/**
 * Whether the file only shows that a plain post was published, as it does after a take-down. The results of surveys and
 * cancelled votes are notices too, so the file must have no list. It then contains nothing that could have been forged.
 */
export function isPlainPostWithoutText({ board, list }: Evidence): boolean {
  return board !== undefined && !list && !board.entry && PLAIN_KINDS.has(board.leaf.kind);
}

/** Whether a missing part could concern a vote. */
export function isIncomplete(evidence: Evidence): boolean {
  return listOmissions(evidence).length > 0 && !isPlainPostWithoutText(evidence);
}
