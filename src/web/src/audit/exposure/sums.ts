/** A subset-sum table with one row per subset size and one bit per reachable sum. */

/** A subset size and the sum to reach. */
export interface Target {
  readonly count: number;
  readonly sum: number;
}

/** Returns the smallest target whose table covers both arguments. */
export const cover = (one: Target, other: Target): Target => ({
  count: Math.max(one.count, other.count),
  sum: Math.max(one.sum, other.sum),
});

export class Sums {
  /** Row j has bit s set if j of the numbers added so far have the sum s. */
  private readonly rows: Int32Array[];
  /** The number of words in use in each row. */
  private readonly lengths: number[];

  /**
   * Creates a table for targets up to `limit`. It starts empty or as a copy of `from`, which must be at least as large.
   */
  constructor(limit: Target, from?: Sums) {
    const width = Math.floor(limit.sum / 32) + 1;
    this.rows = Array.from(
      { length: limit.count + 1 },
      (_, count) => from?.rows[count]?.slice(0, width) ?? new Int32Array(width),
    );
    this.lengths = this.rows.map((_, count) => Math.min(from?.lengths[count] ?? Number(count === 0), width));
    this.rows[0]?.set([1]);
  }

  has({ count, sum }: Target): boolean {
    return (((this.rows[count]?.[Math.floor(sum / 32)] ?? 0) >>> (sum % 32)) & 1) === 1;
  }

  add(number: number): void {
    const { rows, lengths } = this;
    const words = Math.floor(number / 32);
    const bits = number % 32;

    // Go through the rows backwards so that the number is used only once.
    for (let count = rows.length - 1; count > 0; count--) {
      const source = rows[count - 1] as Int32Array;
      const target = rows[count] as Int32Array;
      const used = lengths[count - 1] as number;
      const length = Math.min(used + 1, target.length - words);
      if (used === 0 || length <= 0) continue;

      let carry = 0;
      for (let at = 0; at < length; at++) {
        const word = source[at] as number;
        target[at + words] = (target[at + words] as number) | (word << bits) | carry;
        // Shift in two steps, because JavaScript treats a shift by 32 as a shift by 0.
        carry = (word >>> 1) >>> (31 - bits);
      }
      lengths[count] = Math.max(lengths[count] as number, length + words);
    }
  }
}
