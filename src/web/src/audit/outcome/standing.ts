/** Says what an item's signed result amounts to. Its `leaders` are the elected candidates or the chosen option. */
export function standingOf<T>(
  verdict: string,
  leaders: readonly T[],
  isAnnulled: boolean,
): { status: string; winners: readonly T[] } {
  if (isAnnulled) return { status: 'annulled', winners: [] };
  return { status: verdict, winners: verdict === 'too_few_elected' ? [] : leaders };
}
