/**
 * Computes sums of multiples of public points.
 *
 * The module holds a current point, from which it builds tables, and a sum, to which it adds multiples from those
 * tables. The caller chooses each table's address, at or above `free`.
 *
 * Verification spends most of its time here. Unlike libsodium, this code can reuse a point's doublings for the order
 * check and for all branches of a proof.
 */
import { copy, ELEMENT, read, write } from './field';
import { addTo, compressAll, double, extendAffine, isIdentity, POINT, prepareAddend, recoverX, setIdentity, Y } from './point';

/** The layout of a table of multiples: bits per digit, digits per scalar, and multiples per digit. */
const WINDOW = 10;
const ROWS: usize = 26;
const ROW: usize = 1 << (WINDOW - 1);

/**
 * The input and output buffer of four 32-byte little-endian numbers. It holds a scalar below 2^253, or y, or x and y,
 * or X, Y, Z and T.
 */
export const numbers = memory.data(4 * 32, 8);
export const free = (__heap_base + 63) & ~63;
/** The table sizes in bytes. */
export const powersSize: usize = 64 * POINT;
export const multiplesSize: usize = ROWS * ROW * POINT;
/** The maximum number of sums encoded in one batch. Each encoding is 64 ASCII digits. */
export const mostKept = 128;
export const texts = memory.data(64 * mostKept);

const SAVED_SUMS = memory.data(mostKept * i32(POINT), 8);
const COMPRESSED = memory.data(32 * mostKept, 4);
const CURRENT = memory.data(i32(POINT), 8);
const SUM = memory.data(i32(POINT), 8);
const RUNNING = memory.data(i32(POINT), 8);
const ADDEND = memory.data(i32(POINT), 8);
const DIGITS = memory.data(2 * 64, 2);
/** For k from 0 to 8, a word with a bit for each digit that is ±k. */
const PLACES = memory.data(8 * 9, 8);

/** Loads the current point from `numbers`. */
export function takePoint(): void {
  for (let i: usize = 0; i < 4; i++) read(CURRENT + i * ELEMENT, numbers + 32 * i);
}

/** Recovers the current point from the y in `numbers`, and writes it back. Returns false if no such point exists. */
export function decompress(isXOdd: bool): bool {
  read(CURRENT + Y, numbers);
  if (!recoverX(CURRENT, isXOdd)) return false;
  writePoint(CURRENT);
  return true;
}

/** Builds the table of 16^i·P for i < 64. Overwrites the current point. */
export function makePowers(table: usize): void {
  for (let i: usize = 0; i < 64; i++) {
    if (i > 0) double(CURRENT, 4);
    prepareAddend(table + i * POINT, CURRENT);
  }
}

/** Builds the table of k·1024^i·P for i < 26 and k from 1 to 512. Overwrites the current point. */
export function makeMultiples(table: usize): void {
  for (let i: usize = 0; i < ROWS; i++) {
    const row = table + i * ROW * POINT;
    prepareAddend(row, CURRENT);
    for (let k: usize = 1; k < ROW; k++) {
      addTo(CURRENT, row, false);
      prepareAddend(row + k * POINT, CURRENT);
    }
    double(CURRENT, 1);
  }
}

/** Adds the point whose x and y are in `numbers`. Overwrites the current point. */
export function addAffine(): void {
  read(CURRENT, numbers);
  read(CURRENT + Y, numbers + 32);
  extendAffine(CURRENT);
  prepareAddend(ADDEND, CURRENT);
  addTo(SUM, ADDEND, false);
}

export function clearSum(): void {
  setIdentity(SUM);
}

/** Adds n·P for the n in `numbers`. A power whose digit is ±k enters the running sum when that will be added k more times. */
export function addByPowers(table: usize): void {
  splitIntoDigits(4);
  for (let k = 0; k <= 8; k++) store<u64>(PLACES + 8 * k, 0);
  for (let i: usize = 0; i < 64; i++) {
    const word = PLACES + 8 * abs(readDigit(i));
    store<u64>(word, load<u64>(word) | (u64(1) << i));
  }

  setIdentity(RUNNING);
  for (let k = 8; k > 0; k--) {
    for (let places = load<u64>(PLACES + 8 * k); places != 0; places &= places - 1) {
      const i = usize(ctz(places));
      addTo(RUNNING, table + i * POINT, readDigit(i) < 0);
    }
    prepareAddend(ADDEND, RUNNING);
    addTo(SUM, ADDEND, false);
  }
}

/** Adds n·P for the n in `numbers`, with one addition for each of its digits. */
export function addByMultiples(table: usize): void {
  splitIntoDigits(WINDOW);
  for (let i: usize = 0; i < ROWS; i++) if (readDigit(i) != 0) warmCache(findMultiple(table, i));
  for (let i: usize = 0; i < ROWS; i++) if (readDigit(i) != 0) addTo(SUM, findMultiple(table, i), readDigit(i) < 0);
}

function findMultiple(table: usize, row: usize): usize {
  return table + (row * ROW + usize(abs(readDigit(row)) - 1)) * POINT;
}

/**
 * Prefetches an addend. The tables exceed the CPU cache, and many parallel cache misses cost little more than one. The
 * data is copied to scratch space so that compilers do not remove the reads.
 */
function warmCache(addend: usize): void {
  for (let at: usize = 0; at < POINT; at += 64) store<i64>(ADDEND + at, load<i64>(addend + at));
}

export function isSumIdentity(): bool {
  return isIdentity(SUM);
}

export function writeSum(): void {
  writePoint(SUM);
}

export function keepSum(index: usize): void {
  for (let at: usize = 0; at < POINT; at += ELEMENT) copy(SAVED_SUMS + index * POINT + at, SUM + at);
}

/** Encodes the first `count` saved sums into `texts`, each as a little-endian number written in hexadecimal. */
export function encodeKept(count: usize): void {
  compressAll(COMPRESSED, SAVED_SUMS, count);
  for (let at: usize = 0; at < 64 * count; at++) {
    const digit = (u32(load<u8>(COMPRESSED + (at >> 1))) >> (4 * u32(at & 1))) & 15;
    // Each text is filled from the end. In ASCII, '0' is 48 and 'a' is 87 + 10.
    store<u8>(texts + (at ^ 63), digit + select(48, 87, digit < 10));
  }
}

function writePoint(point: usize): void {
  for (let i: usize = 0; i < 4; i++) write(numbers + 32 * i, point + i * ELEMENT);
}

function readDigit(index: usize): i32 {
  return load<i16>(DIGITS + 2 * index);
}

/** Splits the scalar into digits from −2^(bits − 1) to 2^(bits − 1) − 1. It is below 2^253, so no carry remains. */
function splitIntoDigits(bits: i32): void {
  // The last digit reaches beyond the 32 bytes.
  store<i32>(numbers + 32, 0);
  let carry = 0;
  for (let i = 0, at = 0; at < 256; i++, at += bits) {
    const digit = ((load<i32>(numbers + (at >> 3)) >> (at & 7)) & ((1 << bits) - 1)) + carry;
    carry = i32(digit >= 1 << (bits - 1));
    store<i16>(DIGITS + 2 * i, digit - (carry << bits));
  }
}
