/** Tracks the order that the chair chooses for the candidates. */
import { computed, ref, shallowRef, watch } from 'vue';
import type { Schema } from '../../base/query.ts';
import { chineseOnly } from '../../i18n/text.ts';
import { listAccepted, type Election } from './nominations.ts';
import { drawnOrder, includesAllCandidates, type ListedCandidate } from './order.ts';

/** These reasons describe how the service orders the names that strokes cannot. They are published. */
const BY_AGE = chineseOnly('按笔画分不出先后的，先报名的在前。');
const BY_DATA_THEN_AGE = chineseOnly('查不到笔画或笔顺的字排在查得到的字后面；仍分不出先后的，先报名的在前。');

function explainDefault(groups: readonly Schema<'StrokeGroup'>[]): string {
  const doubts = groups.flatMap(({ doubt }) => doubt ?? []);
  if (doubts.length === 0) return '';

  return doubts.every((doubt) => doubt === 'same_name' || doubt === 'same_strokes') ? BY_AGE : BY_DATA_THEN_AGE;
}

const listNumbers = (candidates: readonly ListedCandidate[]): string[] => candidates.map(({ number }) => number);

export function useBallotOrder(getElection: () => Election) {
  const proposed = computed(() => listAccepted(getElection()));
  const proposedKey = computed<string>(() => listNumbers(proposed.value).join());

  const rule = ref<'strokes' | 'draw'>(getElection().proposal.lots.length > 0 ? 'draw' : 'strokes');
  /** The stroke order, after the chair has moved a name that the strokes cannot place. */
  const manualOrder = shallowRef<readonly ListedCandidate[]>();
  watch(proposedKey, () => (manualOrder.value = undefined));

  /** The candidates in their order. It is empty until a draw has taken place. */
  const order = computed<readonly ListedCandidate[]>(() => {
    if (rule.value === 'strokes') return manualOrder.value ?? proposed.value;

    const [lot] = getElection().proposal.lots.slice(-1);
    return lot && includesAllCandidates(lot, proposed.value) ? drawnOrder(lot, proposed.value) : [];
  });

  // The default reason is true only of the proposed order.
  const isReordered = computed<boolean>(
    () => listNumbers(manualOrder.value ?? proposed.value).join() !== proposedKey.value,
  );
  const defaultReason = computed<string>(() =>
    isReordered.value ? '' : explainDefault(getElection().proposal.groups),
  );
  const reason = ref<string>(defaultReason.value);
  watch(defaultReason, (text) => (reason.value = text));

  const needsReason = computed<boolean>(
    () => rule.value === 'strokes' && (isReordered.value || defaultReason.value !== ''),
  );
  const publication = computed<Schema<'CandidatePublication'>>(() => ({
    rule: rule.value,
    ...(needsReason.value && { order: listNumbers(order.value), reason: reason.value.trim() }),
  }));

  return { rule, order, manualOrder, reason, needsReason, publication };
}
