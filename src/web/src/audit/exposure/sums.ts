/** Which sums so many of some numbers can have: the table of the subset-sum problem, one bit for each sum. */

/** So many numbers with this sum. */
export interface Target {
  readonly count: number;
  readonly sum: number;
}

/** The smallest target whose table also answers for both. */
export const cover = (one: Target, other: Target): Target => ({
  count: Math.max(one.count, other.count),
  sum: Math.max(one.sum, other.sum),
});

export class Sums {
  /** Row j has bit s set if j of the numbers added so far have the sum s. */
  private readonly rows: Int32Array[];
  /** The words of each row that may have a bit set. */
  private readonly lengths: number[];

  /** For targets up to `limit`: the table of no numbers, or a copy of a table that is at least as large. */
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
    const [words, bits] = [Math.floor(number / 32), number % 32];
    // From the last row down, so that the number is used once.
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
        // In two steps, because a shift by 32 shifts by nothing.
        carry = (word >>> 1) >>> (31 - bits);
      }
      lengths[count] = Math.max(lengths[count] as number, length + words);
    }
  }
}
