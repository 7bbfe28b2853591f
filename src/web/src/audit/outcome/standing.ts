/** Says what an item's signed result amounts to. Its `leaders` are the elected candidates or the chosen option. */
export function standingOf<T>(
  verdict: string,
  leaders: readonly T[],
  isAnnulled: boolean,
): { status: string; winners: readonly T[] } {
  if (isAnnulled) return { status: 'annulled', winners: [] };
  return { status: verdict, winners: verdict === 'too_few_elected' ? [] : leaders };
}

/** The parts of an item in a certificate that state its outcome. */
export interface SignedItem {
  readonly type: string;
  readonly readings: { readonly by_rule: { readonly verdict: string }; readonly otherwise: object };
}

const NO_OUTCOME: Readonly<Record<string, object>> = {
  committee: { elected: [], alternates: [] },
  choice: { winner: undefined, run_off: [] },
};

/** Returns a certificate's item as reports show it, without any outcome that has no effect. */
export function itemInForce(item: SignedItem, isAnnulled: boolean): object {
  const { by_rule: byRule, otherwise } = item.readings;
  if (!isAnnulled) return byRule.verdict === 'too_few_elected' ? { ...item, elected: [] } : item;

  const none = NO_OUTCOME[item.type];
  const readings = { by_rule: { ...byRule, ...none }, otherwise: { ...otherwise, ...none } };
  return { ...item, ...none, readings, sentences: [] };
}
