/**
 * Compares the WebAssembly field arithmetic with BigInt at the limb bounds, because random points rarely trigger carry
 * errors.
 */
import { expect, it } from 'vitest';
import code from '../wasm/field.ts?assembly';
import { randomScalar } from '../src/crypto/random.ts';
import { namedSource } from './support.ts';

type Name = 'add' | 'subtract' | 'multiply' | 'square' | 'invert' | 'areEqual' | 'isOdd' | 'read' | 'write';
type Field = Record<Name, (...addresses: number[]) => number> & { memory: WebAssembly.Memory };
const field = new WebAssembly.Instance(new WebAssembly.Module(Buffer.from(code, 'hex'))).exports as Field;

const P = 2n ** 255n - 19n;
const MIN_LIMB = 1 - 2 ** 16;
const MAX_LIMB = 2 ** 29 + 2 ** 16 - 1;
const A = 32_000;
const B = 33_000;
const limbsAt = (address: number) => new BigInt64Array(field.memory.buffer, address, 9);
const setLimbs = (address: number, limbs: number[]) => limbsAt(address).set(limbs.map(BigInt));
const reduce = (n: bigint): bigint => ((n % P) + P) % P;
const valueAt = (address: number): bigint =>
  reduce(limbsAt(address).reduceRight((sum, limb) => (sum << 29n) + limb, 0n));
const limbsOf = (n: bigint): number[] =>
  Array.from({ length: 9 }, (_, i) => Number(i < 8 ? BigInt.asUintN(29, n >> BigInt(29 * i)) : n >> 232n));

const random = namedSource('field');
const EDGES = [MIN_LIMB, -1, 0, 1, 2 ** 23, 2 ** 29 - 1, 2 ** 29, MAX_LIMB];
const elements = [
  ...EDGES.map((edge) => new Array<number>(9).fill(edge)),
  ...[0n, P, 2n * P, 64n * P].flatMap((n) => [-20n, -19n, -1n, 0n, 1n, 18n, 19n, 38n].map((near) => limbsOf(n + near))),
  ...Array.from({ length: 90 }, () => limbsOf(randomScalar(random)).map((limb) => EDGES[limb % 10] ?? limb)),
];

/** Returns elements whose limbs are at the bounds for `weight`, with uniform and mixed signs. */
function createBoundaryElements(weight: number): number[][] {
  const most = weight * (2 ** 29 + 2 ** 17) - 1;
  const signs = [0, 511, ...Array.from({ length: 40 }, () => Number(randomScalar(random) % 512n))];
  return [...elements, ...signs.map((bits) => Array.from({ length: 9 }, (_, i) => ((bits >> i) & 1 ? -most : most)))];
}

it.each([
  ['add', (a: bigint, b: bigint) => a + b, elements, elements],
  ['subtract', (a: bigint, b: bigint) => a - b, elements, elements],
  ['multiply', (a: bigint, b: bigint) => a * b, createBoundaryElements(1), createBoundaryElements(3)],
  ['multiply', (a: bigint, b: bigint) => a * b, createBoundaryElements(3), createBoundaryElements(1)],
  ['square', (a: bigint) => a * a, createBoundaryElements(1), elements.slice(0, 1)],
] as const)('%s gives the correct value, with limbs within bounds', (name, compute, left, right) => {
  const isWrong = (a: number[], b: number[]): boolean => {
    setLimbs(A, a);
    setLimbs(B, b);
    const expected = reduce(compute(valueAt(A), valueAt(B)));
    field[name](A, A, B);
    return valueAt(A) !== expected || limbsAt(A).some((limb) => limb < MIN_LIMB || limb > MAX_LIMB);
  };
  expect(left.filter((a) => right.some((b) => isWrong(a, b)))).toEqual([]);
});

it('inverts every element but 0', () => {
  for (const element of elements) {
    setLimbs(A, element);
    const value = valueAt(A);
    field.invert(A, A);
    expect(reduce(value * valueAt(A))).toBe(value === 0n ? 0n : 1n);
  }
});

it('all representations of a number are equal, and have the same sign and bytes', () => {
  for (const element of elements) {
    setLimbs(A, element);
    const value = valueAt(A);
    for (const more of [0n, ...element.map((_, i) => 1n << BigInt(29 * i))]) {
      setLimbs(B, limbsOf(value + more));
      expect(field.areEqual(A, B)).toBe(Number(more === 0n));
    }
    expect(field.isOdd(A)).toBe(Number(value & 1n));
    setLimbs(A, element);
    field.write(B, A);
    expect(
      Buffer.from(field.memory.buffer.slice(B, B + 32))
        .reverse()
        .toString('hex'),
    ).toBe(value.toString(16).padStart(64, '0'));
    limbsAt(A).fill(7n);
    field.read(A, B);
    expect(valueAt(A)).toBe(value);
  }
});
