/** Splits a cost between flats by area (Civil Code, article 283), to the fen. Matches `election::roll::shares`. */

export interface Address {
  readonly building: string;
  readonly stair?: string;
  readonly room: string;
}

/**
 * Returns the shares in fen, in the order of the weights, or `undefined` if all weights are zero. Shares are rounded
 * down, and the leftover fen go to the largest remainders. Ties go to the earlier entry.
 */
export function shares(amount: number, weights: readonly number[]): number[] | undefined {
  const total = weights.reduce((sum, weight) => sum + BigInt(weight), BigInt(0));
  if (!total) return undefined;

  const parts = weights.map((weight, index) => {
    const exact = BigInt(amount) * BigInt(weight);
    return { index, share: Number(exact / total), remainder: exact % total };
  });

  const leftover = parts.reduce((rest, { share }) => rest - share, amount);
  const ranked = [...parts].sort((one, other) => Number(other.remainder - one.remainder) || one.index - other.index);
  for (const part of ranked.slice(0, leftover)) part.share += 1;
  return parts.map(({ share }) => share);
}
