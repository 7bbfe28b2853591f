/** Compares the WebAssembly arithmetic with the plain JavaScript implementation. */
import { createHash } from 'node:crypto';
import { ed25519, ED25519_TORSION_SUBGROUP } from '@noble/curves/ed25519.js';
import { afterEach, expect, it, vi } from 'vitest';
import { checkOne } from '../src/audit/checker.ts';
import { BallotBox } from '../src/audit/election/ballot-box.ts';
import { hex, utf8 } from '../src/crypto/bytes.ts';
import { compileArithmetic, compileSha256, useCompiled } from '../src/crypto/compiled.ts';
import { Election } from '../src/crypto/election.ts';
import {
  decode,
  encode,
  FixedBase,
  GENERATOR,
  GENERATOR_BASE,
  IDENTITY,
  Multiplied,
  packPoints,
  PLAIN,
  useArithmetic,
} from '../src/crypto/group.ts';
import type { Point, Term } from '../src/crypto/group.ts';
import { randomScalar } from '../src/crypto/random.ts';
import { Q } from '../src/crypto/scalar.ts';
import { namedSource, vectors } from './support.ts';

const P = 2n ** 255n - 19n;
const compiled = compileArithmetic();
const random = namedSource('compiled');
const drawPoint = (): Point => GENERATOR_BASE.times(randomScalar(random));
const SMALL = ED25519_TORSION_SUBGROUP.map((text) => ed25519.Point.fromHex(text));
/** Adding G uses all four coordinates, so a wrong T shows too. */
const describePoint = (point: Point | undefined) => point && [point.toAffine(), point.add(GENERATOR).toAffine()];

function expectSame(...terms: Term[]): void {
  expect(describePoint(compiled.sum(terms))).toEqual(describePoint(PLAIN.sum(terms)));
  expect(compiled.encodeSums([terms])).toEqual(PLAIN.encodeSums([terms]));
}

afterEach(() => {
  useArithmetic(PLAIN);
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

it('recovers the same x from y as the plain arithmetic, or fails when it does', () => {
  const edges = Array.from({ length: 30 }, (_, n) => [BigInt(n), P - 1n - BigInt(n)]).flat();
  const drawn = Array.from({ length: 200 }, () => randomScalar(random) ** 2n % P);
  for (const y of [...edges, ...drawn, ...SMALL.map((point) => point.y)]) {
    for (const isXOdd of [false, true])
      expect(describePoint(compiled.decompress(y, isXOdd))).toEqual(describePoint(PLAIN.decompress(y, isXOdd)));
  }
});

it('detects each of the seven small-order components', () => {
  for (const inside of [IDENTITY, GENERATOR, ...Array.from({ length: 20 }, drawPoint)]) {
    expect(SMALL.map((part) => compiled.hasPrimeOrder(new Multiplied(inside.add(part))))).toEqual(
      SMALL.map((part) => part.is0()),
    );
  }
});

it('matches plain multiplication for every digit at every position', () => {
  const point = drawPoint();
  const fixed = new FixedBase(point);
  const multiplied = new Multiplied(point);
  const repeated = Array.from({ length: 256 }, (_, byte) => BigInt.asUintN(252, BigInt(byte) * (2n ** 256n / 255n)));
  for (const n of [1n, 8n, 128n, 2n ** 252n, Q - 1n, ...repeated]) {
    const expected = encode(fixed.times(n));
    expect([encode(compiled.sum([[n, fixed]])), encode(compiled.sum([[n, multiplied]]))]).toEqual([expected, expected]);
  }
  for (const n of [-1n, 2n ** 253n]) expect(() => compiled.sum([[n, fixed]])).toThrow(RangeError);
});

it('computes every table multiple of a fixed base correctly', () => {
  const ones = 2n ** 250n / 1023n;
  const step = new Multiplied(GENERATOR).times(ones);
  for (let [digit, expected] = [0n, IDENTITY]; digit < 1024n; digit += 1n, expected = expected.add(step)) {
    expect(encode(compiled.sum([[digit * ones, GENERATOR_BASE]]))).toBe(encode(expected));
  }
});

it('handles empty sums, the identity, and equal and opposite points', () => {
  const n = randomScalar(random);
  const base = new Multiplied(drawPoint());
  expectSame();
  expectSame([n, new Multiplied(IDENTITY)]);
  expectSame([n, base], [n, base]);
  expectSame([n, base], [Q - n, base]);
});

it('does not mix up tables when there are more points than slots', () => {
  const logarithms = Array.from({ length: 300 }, () => randomScalar(random));
  const bases = logarithms.map((x, index) => new (index % 30 === 0 ? FixedBase : Multiplied)(GENERATOR_BASE.times(x)));
  const indices = [...bases.keys()];
  let total = 0n;
  const terms = [...indices, ...indices.toReversed(), ...indices].map((index): Term => {
    const n = randomScalar(random);
    total += n * (logarithms[index] as bigint);
    return [n, bases[index] as Term[1]];
  });
  expect(encode(compiled.sum(terms))).toBe(encode(GENERATOR_BASE.times(total % Q)));
});

it('matches the plain encoding for any number of sums, including the identity', () => {
  const sums = Array.from({ length: 300 }, (_, index): Term[] =>
    index % 50 === 1 ? [] : [[randomScalar(random), GENERATOR_BASE]],
  );
  const expected = PLAIN.encodeSums(sums);
  for (const count of [300, 0, 1, 2, 127, 128, 129, 256])
    expect(compiled.encodeSums(sums.slice(0, count))).toEqual(expected.slice(0, count));
});

it.each([[[]], [[0n]], [[1n]], [[0n, 1024n]], [[1n, 1n, 8956n, 2n ** 62n - 1n, 2n ** 61n]]])(
  'counts the last ballots with the weights %s',
  (weights) => {
    const election = Election.parse(
      utf8(vectors<{ attacked: { election: string } }>('ballots-by-typescript.json').attacked.election),
    );
    const box = new BallotBox(election);
    const tally = () =>
      box
        .tally()
        .flat()
        .flatMap(({ alpha, beta }) => [encode(alpha), encode(beta)]);
    const columns = tally().map((_, column) => BigInt(column));
    const multiplyColumns = (x: bigint) => columns.map((column) => GENERATOR_BASE.times((x * column) % Q));
    let total = 0n;
    weights.forEach((weight, position) => {
      const last = BigInt(position + 1);
      for (const x of [99n, last]) box.count(position, weight, packPoints(multiplyColumns(x)));
      total += weight * last;
    });
    for (const arithmetic of [PLAIN, compiled]) {
      useArithmetic(arithmetic);
      expect(tally()).toEqual(multiplyColumns(total).map(encode));
    }
  },
);

it('hashes text as Node.js does, even when a chunk ends inside a character', () => {
  const sha256 = compileSha256();
  const long = Array.from({ length: 14 }, (_, shift) => 'a'.repeat(shift) + 'é业𠮷\ud800a'.repeat(4000));
  for (const text of [...Array.from({ length: 130 }, (_, length) => 'a'.repeat(length)), 'a'.repeat(16_384), ...long]) {
    expect(hex(sha256.digestText(text))).toBe(createHash('sha256').update(text).digest('hex'));
  }
});

it('hashes input of any length as Node.js does, in any chunks and with interleaved hashes', () => {
  const sha256 = compileSha256();
  const bytes = createHash('shake256', { outputLength: 70_000 }).digest();
  for (const length of [...new Array<number>(200).keys(), 16_383, 16_384, 16_385, 16_447, 16_448, bytes.length]) {
    const message = bytes.subarray(0, length);
    const hashes = [0, 1, 55, 63, 64, 65, 20_001].map((cut) => ({ cut, hash: sha256.begin() }));
    for (const { cut, hash } of hashes) hash.update(message.subarray(0, cut));
    for (const { cut, hash } of hashes) hash.update(message.subarray(cut));
    expect(new Set(hashes.map(({ hash }) => hex(hash.digest())))).toEqual(
      new Set([createHash('sha256').update(message).digest('hex')]),
    );
  }
});

it('gives the same verdict as the plain arithmetic on every forged ballot', () => {
  const { election, good, refused } = vectors<{
    attacked: { election: string; good: string; refused: { keep: [number, number]; middle: string }[] };
  }>('ballots-by-typescript.json').attacked;
  const ballots = [
    good,
    ...refused.map(({ keep: [first, last], middle }) => good.slice(0, first) + middle + good.slice(good.length - last)),
  ];
  const parsed = Election.parse(utf8(election));
  const judge = () => ballots.map((ballot) => checkOne(parsed, utf8(ballot)));
  const expected = judge();
  const plainSum = vi.spyOn(PLAIN, 'sum');
  expect(useCompiled()).toBe(true);
  expect(judge()).toEqual(expected);
  expect(plainSum).not.toHaveBeenCalled();
});

it('falls back to plain arithmetic without WebAssembly', () => {
  vi.stubGlobal('WebAssembly', undefined);
  expect(useCompiled()).toBe(false);
  expect(decode(encode(GENERATOR)).equals(GENERATOR)).toBe(true);
});
