/** The ballot box: who voted last, and the weighted sums (protocol.md Part II section 7). Of a ballot it keeps only the ciphertexts. */
import type { Ciphertext } from '../../crypto/elgamal.ts';
import { ciphertextsOf, type Election } from '../../crypto/election.ts';
import { IDENTITY, sumColumn, type Point } from '../../crypto/group.ts';

interface Vote {
  readonly weight: bigint;
  /** alpha and beta of each, questions one after another, as `packPoints` writes them. */
  readonly ciphertexts: Uint8Array;
}

export class BallotBox {
  /** By position in the list of credentials. */
  private readonly latest = new Map<number, Vote>();
  private readonly rows: readonly number[];
  /** Voters whose ballot counts. */
  voters = 0;
  /** Their weights together. */
  weight = 0n;

  constructor({ parameters }: Election) {
    this.rows = parameters.questions.map((question) => ciphertextsOf(question));
  }

  /** Counts a ballot for the credential at `position` in the list, in place of the one that counted before. */
  count(position: number, weight: bigint, ciphertexts: Uint8Array): void {
    if (!this.latest.has(position)) {
      this.voters += 1;
      this.weight += weight;
    }
    this.latest.set(position, { weight, ciphertexts });
  }

  /** The encrypted tally, question by question. Σ w_i·P_i is Σ 2^k·S_k, where S_k adds the points whose weight has bit k. */
  tally(): Ciphertext[][] {
    const votes = [...this.latest.values()];
    const byBit: Uint8Array[][] = [];
    for (let bit = 1n; bit <= this.weight; bit *= 2n) {
      byBit.push(votes.filter(({ weight }) => weight & bit).map(({ ciphertexts }) => ciphertexts));
    }
    const sum = (column: number): Point => byBit.reduceRight((total, rows) => total.double().add(sumColumn(rows, column)), IDENTITY);
    let next = 0;
    return this.rows.map((length) => Array.from({ length }, () => ({ alpha: sum(next++), beta: sum(next++) })));
  }
}
