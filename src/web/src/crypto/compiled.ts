/**
 * Speeds up verification with WebAssembly (`wasm/`). Only {@link Arithmetic} and SHA-256 are replaced, so the same
 * code checks the proofs with or without it.
 */
import code from '../../wasm/index.ts?assembly';
import { fromHex, hex, same, textOf } from './bytes.ts';
import {
  encode,
  FixedBase,
  GENERATOR,
  GENERATOR_EIGHTH,
  Multiplied,
  pointOfCoordinates,
  useArithmetic,
} from './group.ts';
import type { Arithmetic, Point, PointText, Term } from './group.ts';
import { digestOfText, useSha256, type Hashing, type Sha256 } from './hash.ts';
import { Q } from './scalar.ts';

/** The exports of `wasm/curve.ts`, which describes them. */
interface Curve
  extends Record<
    'numbers' | 'free' | 'powersSize' | 'multiplesSize' | 'mostKept' | 'texts',
    { readonly value: number }
  > {
  readonly memory: WebAssembly.Memory;
  readonly takePoint: () => void;
  readonly decompress: (isXOdd: boolean) => 0 | 1;
  readonly makePowers: (table: number) => void;
  readonly makeMultiples: (table: number) => void;
  readonly clearSum: () => void;
  readonly addByPowers: (table: number) => void;
  readonly addByMultiples: (table: number) => void;
  readonly addAffine: () => void;
  readonly isSumIdentity: () => 0 | 1;
  readonly writeSum: () => void;
  readonly keepSum: (index: number) => void;
  readonly encodeKept: (count: number) => void;
}

/** The exports of `wasm/sha256.ts`. */
interface Hash extends Record<'hashState' | 'inputSize', { readonly value: number }> {
  readonly memory: WebAssembly.Memory;
  readonly beginHash: () => void;
  readonly hashInput: (length: number) => void;
  readonly endHash: (length: number) => void;
}

const CODE = fromHex(code) as Uint8Array<ArrayBuffer>;
/** Each instance has a memory of its own. */
const instantiate = (): unknown => new WebAssembly.Instance(new WebAssembly.Module(CODE)).exports;

/**
 * The number of cached tables. Powers cover a ballot with over a hundred answers, and multiples cover G and the
 * election keys.
 */
const POWERS = 256;
const MULTIPLES = 4;
/** The size of a WebAssembly memory page in bytes. */
const PAGE = 1 << 16;

/** Switches this worker to WebAssembly. Returns false, and changes nothing, if the browser cannot run it. */
export function useCompiled(): boolean {
  try {
    const compiled = compileArithmetic();
    const sha256 = compileSha256();

    // Run self-tests with known results. The first throws in Safari 14, whose DataView has no 64-bit integers.
    if (encode(compiled.sum([[Q + 8n, new Multiplied(GENERATOR_EIGHTH)]])) !== encode(GENERATOR)) return false;
    const text = hex(CODE);
    if (!same(sha256.digestText(text), digestOfText(text))) return false;

    useArithmetic(compiled);
    useSha256(sha256);
    return true;
  } catch {
    return false;
  }
}

/** Throws where WebAssembly cannot run. */
export function compileArithmetic(): Arithmetic {
  const curve = instantiate() as Curve;
  let free = curve.free.value;

  /**
   * Allocates a cache and returns a function that finds or builds a point's table. The oldest table is evicted first.
   */
  function createTableCache(count: number, size: number, make: (table: number) => void): (point: Point) => number {
    const first = free;
    free += count * size;
    curve.memory.grow(Math.ceil((count * size) / PAGE) + 1);

    const tables = new Map<Point | undefined, number>();
    const owners: Point[] = [];
    let next = 0;
    return (point) => {
      let table = tables.get(point);
      if (table !== undefined) return table;

      table = first + next * size;
      tables.delete(owners[next]);
      [point.X, point.Y, point.Z, point.T].forEach((coordinate, index) => writeNumber(numbers, index, coordinate));
      curve.takePoint();
      make(table);

      tables.set(point, table);
      owners[next] = point;
      next = (next + 1) % count;
      return table;
    };
  }

  const findPowers = createTableCache(POWERS, curve.powersSize.value, curve.makePowers);
  const findMultiples = createTableCache(MULTIPLES, curve.multiplesSize.value, curve.makeMultiples);

  // Growing the memory replaces its buffer, so these views must be created afterwards.
  const numbers = new DataView(curve.memory.buffer, curve.numbers.value);
  const numberBytes = new Uint8Array(curve.memory.buffer, curve.numbers.value);
  const readPoint = (): Point =>
    pointOfCoordinates(readNumber(numbers, 0), readNumber(numbers, 1), readNumber(numbers, 2), readNumber(numbers, 3));

  function addMultiple(n: bigint, table: number, add: (table: number) => void): void {
    if (n >> 253n !== 0n) throw new RangeError('not a number below 2^253');
    writeNumber(numbers, 0, n);
    add(table);
  }

  function computeSum(terms: readonly Term[]): void {
    curve.clearSum();
    for (const [n, base] of terms) {
      if (base instanceof FixedBase) addMultiple(n, findMultiples(base.point), curve.addByMultiples);
      else addMultiple(n, findPowers(base.point), curve.addByPowers);
    }
  }

  return {
    decompress(y, isXOdd) {
      writeNumber(numbers, 0, y);
      return curve.decompress(isXOdd) ? readPoint() : undefined;
    },
    hasPrimeOrder({ point }) {
      curve.clearSum();
      addMultiple(Q, findPowers(point), curve.addByPowers);
      return curve.isSumIdentity() === 1;
    },
    encodeSums(sums) {
      const texts: PointText[] = [];
      while (texts.length < sums.length) {
        const batch = sums.slice(texts.length, texts.length + curve.mostKept.value);
        batch.forEach((terms, index) => {
          computeSum(terms);
          curve.keepSum(index);
        });

        curve.encodeKept(batch.length);
        const all = textOf(new Uint8Array(curve.memory.buffer, curve.texts.value, 64 * batch.length)) as string;
        texts.push(...batch.map((_, index) => all.slice(64 * index, 64 * (index + 1))));
      }
      return texts;
    },
    sum(terms) {
      computeSum(terms);
      curve.writeSum();
      return readPoint();
    },
    sumPacked(packed) {
      curve.clearSum();
      for (const point of packed) {
        numberBytes.set(point);
        curve.addAffine();
      }
      curve.writeSum();
      return readPoint();
    },
  };
}

/** Throws where WebAssembly cannot run. */
export function compileSha256(): Hashing {
  const hash = instantiate() as Hash;
  const size = hash.inputSize.value;
  const memory = new Uint8Array(hash.memory.buffer, hash.hashState.value);
  // The state is saved in two parts, because browsers allocate arrays of up to 64 bytes much faster than longer ones.
  const saveState = () => [memory.slice(0, 32), memory.slice(32, 96)] as const;
  hash.beginHash();
  const initial = saveState();
  const encoder = new TextEncoder();

  /** Encodes directly into the input buffer, because allocating an array for a short text is slower than hashing it. */
  function digestText(text: string): Uint8Array {
    hash.beginHash();
    let length = 0;
    while (text) {
      const buffered = length % 64;
      const { read, written } = encoder.encodeInto(text, memory.subarray(32 + buffered, 32 + size));
      hash.hashInput(buffered + written);
      length += written;
      text = text.slice(read);
    }

    hash.endHash(length);
    return memory.slice(0, 32);
  }

  function begin(): Sha256 {
    let state = initial;
    let length = 0;
    const restoreState = (): void => state.forEach((part, index) => memory.set(part, 32 * index));
    return {
      update(bytes) {
        restoreState();
        for (let at = 0; at < bytes.length; at += size) {
          const piece = bytes.subarray(at, at + size);
          const buffered = length % 64;
          memory.set(piece, 32 + buffered);
          hash.hashInput(buffered + piece.length);
          length += piece.length;
        }
        state = saveState();
      },
      digest() {
        restoreState();
        hash.endHash(length);
        return memory.slice(0, 32);
      },
    };
  }

  return { begin, digestText };
}

/** Reads the number at `index` from an array of 32-byte little-endian numbers. */
function readNumber(row: DataView, index: number): bigint {
  let n = 0n;
  for (let at = 24; at >= 0; at -= 8) n = (n << 64n) | row.getBigUint64(32 * index + at, true);
  return n;
}

/** Writes what {@link readNumber} reads. */
function writeNumber(row: DataView, index: number, n: bigint): void {
  for (let at = 0; at < 32; at += 8, n >>= 64n) row.setBigUint64(32 * index + at, n, true);
}
