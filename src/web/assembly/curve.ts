/**
 * Sums of multiples of public points.
 *
 * There is one point in hand, of which tables are made, and one sum, to which multiples are added from tables. The caller says where
 * in the memory a table stands, from `free` on.
 */
import { ELEMENT, read, write } from './field';
import { addTo, double, isIdentity, POINT, prepareAddend, recoverX, setIdentity, Y } from './point';

/** Bits of a digit for a table of multiples, digits of a scalar, and multiples for each. */
const WINDOW = 11;
const ROWS: usize = 24;
const ROW: usize = 1 << (WINDOW - 1);

/** Four numbers of 32 little-endian bytes, in and out: a scalar below 2^253, or y, or X, Y, Z and T. */
export const numbers = memory.data(4 * 32, 8);
export const free = (__heap_base + 63) & ~63;
/** Bytes of the tables. */
export const powersSize: usize = 64 * POINT;
export const multiplesSize: usize = ROWS * ROW * POINT;

const HAND = memory.data(i32(POINT));
const SUM = memory.data(i32(POINT));
const RUNNING = memory.data(i32(POINT));
const ADDEND = memory.data(i32(POINT));
const DIGITS = memory.data(2 * 64, 2);

/** Takes the point in `numbers` in hand. */
export function takePoint(): void {
  for (let i: usize = 0; i < 4; i++) read(HAND + i * ELEMENT, numbers + 32 * i);
}

/** Takes the point with the y in `numbers` in hand, and writes it there. False if the curve has none. */
export function decompress(isXOdd: bool): bool {
  read(HAND + Y, numbers);
  if (!recoverX(HAND, isXOdd)) return false;
  writePoint(HAND);
  return true;
}

/** The table of 16^i·P for i < 64. Uses up the point in hand. */
export function makePowers(table: usize): void {
  for (let i: usize = 0; i < 64; i++) {
    if (i > 0) double(HAND, 4);
    prepareAddend(table + i * POINT, HAND);
  }
}

/** The table of k·2048^i·P for i < 24 and k from 1 to 1024. Uses up the point in hand. */
export function makeMultiples(table: usize): void {
  for (let i: usize = 0; i < ROWS; i++) {
    const row = table + i * ROW * POINT;
    prepareAddend(row, HAND);
    for (let k: usize = 1; k < ROW; k++) {
      addTo(HAND, row, false);
      prepareAddend(row + k * POINT, HAND);
    }
    double(HAND, 1);
  }
}

export function clearSum(): void {
  setIdentity(SUM);
}

/** Adds n·P for the n in `numbers`. A power whose digit is ±k enters the running sum when that will be added k more times. */
export function addByPowers(table: usize): void {
  cutDigits(4);
  setIdentity(RUNNING);
  for (let k = 8; k > 0; k--) {
    for (let i: usize = 0; i < 64; i++) {
      const digit = i32(load<i16>(DIGITS + 2 * i));
      if (abs(digit) == k) addTo(RUNNING, table + i * POINT, digit < 0);
    }
    prepareAddend(ADDEND, RUNNING);
    addTo(SUM, ADDEND, false);
  }
}

/** Adds n·P for the n in `numbers`, with one addition for each of its digits. */
export function addByMultiples(table: usize): void {
  cutDigits(WINDOW);
  for (let i: usize = 0; i < ROWS; i++) {
    const digit = i32(load<i16>(DIGITS + 2 * i));
    if (digit != 0) addTo(SUM, table + (i * ROW + usize(abs(digit) - 1)) * POINT, digit < 0);
  }
}

export function isSumIdentity(): bool {
  return isIdentity(SUM);
}

export function writeSum(): void {
  writePoint(SUM);
}

function writePoint(point: usize): void {
  for (let i: usize = 0; i < 4; i++) write(numbers + 32 * i, point + i * ELEMENT);
}

/** The scalar in digits from −2^(bits − 1) to 2^(bits − 1) − 1. It is below 2^253, so the last one leaves no carry. */
function cutDigits(bits: i32): void {
  // The last digit reaches beyond the 32 bytes.
  store<i32>(numbers + 32, 0);
  let carry = 0;
  for (let i = 0, at = 0; at < 256; i++, at += bits) {
    const digit = ((load<i32>(numbers + (at >> 3)) >> (at & 7)) & ((1 << bits) - 1)) + carry;
    carry = i32(digit >= 1 << (bits - 1));
    store<i16>(DIGITS + 2 * i, digit - (carry << bits));
  }
}
