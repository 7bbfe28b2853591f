/** Whether a poll in this state can be cancelled. `tests/vectors/web-rules-v1.json` pins this to the service's rule. */
export const isCancellable = (state: string): boolean =>
  ['draft', 'roll_published', 'nominating', 'candidates_published', 'announced', 'open', 'closed'].includes(state);
