/** Works out how many of the entries that a restore lost could have affected the count. */
import type { Addendum } from '../disclosure/addendum.ts';
import { MAX_COUNT } from '../disclosure/incident.ts';
import type { Setup, Work } from './audit.ts';
import { counting, type History } from './log.ts';
import type { Loss } from './losses.ts';

function countEntries(losses: readonly Loss[]): number {
  const count = losses.reduce((sum, { size, kept }) => sum + size - kept, 0);
  return Math.min(count, MAX_COUNT);
}

/** Counts the ballots among the first `kept` entries that count, although the rules allowed a later one to replace them. */
function countReplaceable(history: History, { revote, conflict }: NonNullable<Setup['rules']>, kept: number): number {
  const older = counting(history).filter(({ index }) => index < kept);
  if (conflict === 'paper' || revote === 'until_close') return older.length;
  if (revote === 'no') return 0;

  const cast = new Map<string, number>();
  for (const { credential, fate } of history.ballots) {
    if (fate.became !== 'void') cast.set(credential, (cast.get(credential) ?? 0) + 1);
  }
  return older.filter(({ credential }) => cast.get(credential) === 1).length;
}

export function findLostEntries(work: Work, { rules }: Setup, history: History | undefined): Addendum[] {
  const losses = work.losses.filter(({ kept }) => kept < (history?.sheet?.size ?? Infinity));
  if (losses.length === 0 || !history || !rules) return [];

  const beforeClose = losses.filter(({ kept }) => kept <= (history.closeIndex ?? Infinity)).reverse();
  const counted = new Map<string, number>(
    [...counting(history), ...history.papers].map(({ credential, index }) => [credential, index]),
  );
  const recast = work.lostReceipts.filter(({ credential, index }) => {
    const loss = beforeClose.find(({ kept, size }) => kept <= index && index < size);
    return loss !== undefined && (counted.get(credential) ?? -1) >= loss.kept;
  });
  const votes = Math.max(0, countEntries(beforeClose) - recast.length);

  const mostKept = Math.max(0, ...beforeClose.map(({ kept }) => kept));
  const changes = Math.min(votes, countReplaceable(history, rules, mostKept));
  return [{ kind: 'entries_lost', count: countEntries(losses), votes, changes }];
}
