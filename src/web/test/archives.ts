/** Archives and records that others made: the reference archives, and those that `tests/vectors/README.md` describes. */
import type { Checked, Checker } from '../src/audit/checker.ts';
import { HERE } from '../src/audit/checker.ts';
import { hex } from '../src/crypto/bytes.ts';
import { useCompiled } from '../src/crypto/compiled.ts';
import { digest } from '../src/crypto/hash.ts';

export { unpack } from './unpack.ts';

// Whoever audits them computes as the page does, or with YEPIAO_PLAIN=1 as a browser without WebAssembly.
if (!process.env['YEPIAO_PLAIN'] && !useCompiled()) throw new Error('the compiled arithmetic does not run');

/**
 * A checker that remembers: of a hundred tampered archives most ballots are the same, and what a ballot is worth follows from its
 * bytes and the election's alone.
 */
export class Remembering implements Checker {
  readonly #ballots = new Map<string, Checked>();
  readonly #points = new Map<string, Awaited<ReturnType<Checker['points']>>[number]>();

  readonly ballots: Checker['ballots'] = async (of, ballots) => {
    const checked: Checked[] = [];
    for (const bytes of ballots) {
      const key = hex(digest(of.bytes, Uint8Array.of(0xff), bytes));
      const known = this.#ballots.get(key) ?? ((await HERE.ballots(of, [bytes]))[0] as Checked);
      this.#ballots.set(key, known);
      checked.push(known);
    }
    return checked;
  };

  readonly points: Checker['points'] = async (texts) => {
    const open = texts.filter((text) => !this.#points.has(text));
    (await HERE.points(open)).forEach((fault, index) => this.#points.set(open[index] as string, fault));
    return texts.map((text) => this.#points.get(text));
  };
}
