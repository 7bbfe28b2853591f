/**
 * Integers modulo p = 2^255 − 19, in AssemblyScript. The code is not constant-time, so use it only for public values.
 *
 * An element is the address of nine signed limbs, and represents Σ limb_i·2^(29·i). `out` may alias an operand. A limb
 * would fit in 32 bits, but is stored in 64 because widening it for each multiplication is 5% slower.
 *
 * An element is tight if −2^16 < limb < 2^29 + 2^16, and has weight w if |limb| < w·(2^29 + 2^17). Functions take and
 * return tight elements unless stated otherwise.
 */

/** The size of an element in bytes. */
export const ELEMENT: usize = 72;

const BITS: i64 = 29;
const MASK: i64 = (1 << BITS) - 1;
/** 2^261 mod p, which is the value of a carry out of the last limb. */
const WRAP: i64 = 19 << 6;
/** Bits of the last limb that are below 2^255. */
const TOP: i64 = 23;

export const ZERO = memory.data<i64>([0, 0, 0, 0, 0, 0, 0, 0, 0]);
export const ONE = memory.data<i64>([1, 0, 0, 0, 0, 0, 0, 0, 0]);

@inline
function limb(a: usize, index: usize): i64 {
  return load<i64>(a + 8 * index);
}

/** Keeps the lowest 29 bits of a sum as a limb, and returns the carry. */
@inline
function put(out: usize, index: usize, sum: i64): i64 {
  store<i64>(out + 8 * index, sum & MASK);
  return sum >> BITS;
}

/** Adds carry·2^261. With |carry| < 2^34, limb 1 changes by less than 2^16. */
@inline
function wrap(out: usize, carry: i64): void {
  const rest = put(out, 0, limb(out, 0) + WRAP * carry);
  store<i64>(out + 8, limb(out, 1) + rest);
}

export function copy(out: usize, a: usize): void {
  for (let at: usize = 0; at < ELEMENT; at += 8) store<i64>(out + at, load<i64>(a + at));
}

/** a + b. Every carry is between −2 and 2, so the last one changes limb 0 by less than 2^12. */
export function add(out: usize, a: usize, b: usize): void {
  let carry = put(out, 0, limb(a, 0) + limb(b, 0));
  carry = put(out, 1, limb(a, 1) + limb(b, 1) + carry);
  carry = put(out, 2, limb(a, 2) + limb(b, 2) + carry);
  carry = put(out, 3, limb(a, 3) + limb(b, 3) + carry);
  carry = put(out, 4, limb(a, 4) + limb(b, 4) + carry);
  carry = put(out, 5, limb(a, 5) + limb(b, 5) + carry);
  carry = put(out, 6, limb(a, 6) + limb(b, 6) + carry);
  carry = put(out, 7, limb(a, 7) + limb(b, 7) + carry);
  carry = put(out, 8, limb(a, 8) + limb(b, 8) + carry);
  store<i64>(out, limb(out, 0) + WRAP * carry);
}

/** a − b, with the bounds of {@link add}. */
export function subtract(out: usize, a: usize, b: usize): void {
  let carry = put(out, 0, limb(a, 0) - limb(b, 0));
  carry = put(out, 1, limb(a, 1) - limb(b, 1) + carry);
  carry = put(out, 2, limb(a, 2) - limb(b, 2) + carry);
  carry = put(out, 3, limb(a, 3) - limb(b, 3) + carry);
  carry = put(out, 4, limb(a, 4) - limb(b, 4) + carry);
  carry = put(out, 5, limb(a, 5) - limb(b, 5) + carry);
  carry = put(out, 6, limb(a, 6) - limb(b, 6) + carry);
  carry = put(out, 7, limb(a, 7) - limb(b, 7) + carry);
  carry = put(out, 8, limb(a, 8) - limb(b, 8) + carry);
  store<i64>(out, limb(out, 0) + WRAP * carry);
}

/** a + b without carries: the weights add up, to 3 at most. */
@inline
export function addLoosely(out: usize, a: usize, b: usize): void {
  store<i64>(out, load<i64>(a, 0) + load<i64>(b, 0), 0);
  store<i64>(out, load<i64>(a, 8) + load<i64>(b, 8), 8);
  store<i64>(out, load<i64>(a, 16) + load<i64>(b, 16), 16);
  store<i64>(out, load<i64>(a, 24) + load<i64>(b, 24), 24);
  store<i64>(out, load<i64>(a, 32) + load<i64>(b, 32), 32);
  store<i64>(out, load<i64>(a, 40) + load<i64>(b, 40), 40);
  store<i64>(out, load<i64>(a, 48) + load<i64>(b, 48), 48);
  store<i64>(out, load<i64>(a, 56) + load<i64>(b, 56), 56);
  store<i64>(out, load<i64>(a, 64) + load<i64>(b, 64), 64);
}

/** a − b without carries. If both are tight, the result has weight 1. */
@inline
export function subtractLoosely(out: usize, a: usize, b: usize): void {
  store<i64>(out, load<i64>(a, 0) - load<i64>(b, 0), 0);
  store<i64>(out, load<i64>(a, 8) - load<i64>(b, 8), 8);
  store<i64>(out, load<i64>(a, 16) - load<i64>(b, 16), 16);
  store<i64>(out, load<i64>(a, 24) - load<i64>(b, 24), 24);
  store<i64>(out, load<i64>(a, 32) - load<i64>(b, 32), 32);
  store<i64>(out, load<i64>(a, 40) - load<i64>(b, 40), 40);
  store<i64>(out, load<i64>(a, 48) - load<i64>(b, 48), 48);
  store<i64>(out, load<i64>(a, 56) - load<i64>(b, 56), 56);
  store<i64>(out, load<i64>(a, 64) - load<i64>(b, 64), 64);
}

/**
 * a·b, where one has weight 1 and the other at most 3. Columns 9 to 16, `high`, are cut into limbs, which count WRAP times in columns
 * 0 to 8. A column has at most nine products below 3.01·2^58, and less than 2^42 beside them: it stays below 2^63, and its carry
 * below 2^34.
 */
export function multiply(out: usize, a: usize, b: usize): void {
  const a0 = limb(a, 0), a1 = limb(a, 1), a2 = limb(a, 2), a3 = limb(a, 3), a4 = limb(a, 4);
  const a5 = limb(a, 5), a6 = limb(a, 6), a7 = limb(a, 7), a8 = limb(a, 8);
  const b0 = limb(b, 0), b1 = limb(b, 1), b2 = limb(b, 2), b3 = limb(b, 3), b4 = limb(b, 4);
  const b5 = limb(b, 5), b6 = limb(b, 6), b7 = limb(b, 7), b8 = limb(b, 8);
  let high = a1 * b8 + a2 * b7 + a3 * b6 + a4 * b5 + a5 * b4 + a6 * b3 + a7 * b2 + a8 * b1;
  let carry = put(out, 0, a0 * b0 + WRAP * (high & MASK));
  high = (high >> BITS) + a2 * b8 + a3 * b7 + a4 * b6 + a5 * b5 + a6 * b4 + a7 * b3 + a8 * b2;
  carry = put(out, 1, carry + a0 * b1 + a1 * b0 + WRAP * (high & MASK));
  high = (high >> BITS) + a3 * b8 + a4 * b7 + a5 * b6 + a6 * b5 + a7 * b4 + a8 * b3;
  carry = put(out, 2, carry + a0 * b2 + a1 * b1 + a2 * b0 + WRAP * (high & MASK));
  high = (high >> BITS) + a4 * b8 + a5 * b7 + a6 * b6 + a7 * b5 + a8 * b4;
  carry = put(out, 3, carry + a0 * b3 + a1 * b2 + a2 * b1 + a3 * b0 + WRAP * (high & MASK));
  high = (high >> BITS) + a5 * b8 + a6 * b7 + a7 * b6 + a8 * b5;
  carry = put(out, 4, carry + a0 * b4 + a1 * b3 + a2 * b2 + a3 * b1 + a4 * b0 + WRAP * (high & MASK));
  high = (high >> BITS) + a6 * b8 + a7 * b7 + a8 * b6;
  carry = put(out, 5, carry + a0 * b5 + a1 * b4 + a2 * b3 + a3 * b2 + a4 * b1 + a5 * b0 + WRAP * (high & MASK));
  high = (high >> BITS) + a7 * b8 + a8 * b7;
  carry = put(out, 6, carry + a0 * b6 + a1 * b5 + a2 * b4 + a3 * b3 + a4 * b2 + a5 * b1 + a6 * b0 + WRAP * (high & MASK));
  high = (high >> BITS) + a8 * b8;
  carry = put(out, 7, carry + a0 * b7 + a1 * b6 + a2 * b5 + a3 * b4 + a4 * b3 + a5 * b2 + a6 * b1 + a7 * b0 + WRAP * (high & MASK));
  carry += a0 * b8 + a1 * b7 + a2 * b6 + a3 * b5 + a4 * b4 + a5 * b3 + a6 * b2 + a7 * b1 + a8 * b0;
  wrap(out, put(out, 8, carry + WRAP * (high >> BITS)));
}

/** a² of weight 1: the columns of {@link multiply}, with equal products computed once. */
export function square(out: usize, a: usize): void {
  const a0 = limb(a, 0), a1 = limb(a, 1), a2 = limb(a, 2), a3 = limb(a, 3), a4 = limb(a, 4);
  const a5 = limb(a, 5), a6 = limb(a, 6), a7 = limb(a, 7), a8 = limb(a, 8);
  let high = 2 * (a1 * a8 + a2 * a7 + a3 * a6 + a4 * a5);
  let carry = put(out, 0, a0 * a0 + WRAP * (high & MASK));
  high = (high >> BITS) + 2 * (a2 * a8 + a3 * a7 + a4 * a6) + a5 * a5;
  carry = put(out, 1, carry + 2 * a0 * a1 + WRAP * (high & MASK));
  high = (high >> BITS) + 2 * (a3 * a8 + a4 * a7 + a5 * a6);
  carry = put(out, 2, carry + 2 * a0 * a2 + a1 * a1 + WRAP * (high & MASK));
  high = (high >> BITS) + 2 * (a4 * a8 + a5 * a7) + a6 * a6;
  carry = put(out, 3, carry + 2 * (a0 * a3 + a1 * a2) + WRAP * (high & MASK));
  high = (high >> BITS) + 2 * (a5 * a8 + a6 * a7);
  carry = put(out, 4, carry + 2 * (a0 * a4 + a1 * a3) + a2 * a2 + WRAP * (high & MASK));
  high = (high >> BITS) + 2 * a6 * a8 + a7 * a7;
  carry = put(out, 5, carry + 2 * (a0 * a5 + a1 * a4 + a2 * a3) + WRAP * (high & MASK));
  high = (high >> BITS) + 2 * a7 * a8;
  carry = put(out, 6, carry + 2 * (a0 * a6 + a1 * a5 + a2 * a4) + a3 * a3 + WRAP * (high & MASK));
  high = (high >> BITS) + a8 * a8;
  carry = put(out, 7, carry + 2 * (a0 * a7 + a1 * a6 + a2 * a5 + a3 * a4) + WRAP * (high & MASK));
  carry += 2 * (a0 * a8 + a1 * a7 + a2 * a6 + a3 * a5) + a4 * a4;
  wrap(out, put(out, 8, carry + WRAP * (high >> BITS)));
}

const SQUARED = memory.data(i32(ELEMENT), 8);

/** a^(2^times)·b, for times ≥ 1. */
function squareAndMultiply(out: usize, a: usize, times: i32, b: usize): void {
  square(SQUARED, a);
  for (let i = 1; i < times; i++) square(SQUARED, SQUARED);
  multiply(out, SQUARED, b);
}

const POWER = memory.data(i32(ELEMENT), 8);
const SAVED = memory.data(i32(ELEMENT), 8);

/** a^((p − 5)/8). The exponent is 250 ones and then 01; the comments count the ones so far. */
export function raiseForRoot(out: usize, a: usize): void {
  squareAndMultiply(POWER, a, 1, a); // 2
  squareAndMultiply(POWER, POWER, 2, POWER); // 4
  squareAndMultiply(SAVED, POWER, 1, a); // 5
  squareAndMultiply(POWER, SAVED, 5, SAVED); // 10
  squareAndMultiply(POWER, POWER, 10, POWER); // 20
  squareAndMultiply(SAVED, POWER, 5, SAVED); // 25
  squareAndMultiply(POWER, SAVED, 25, SAVED); // 50
  squareAndMultiply(POWER, POWER, 50, POWER); // 100
  squareAndMultiply(POWER, POWER, 25, SAVED); // 125
  squareAndMultiply(POWER, POWER, 125, POWER); // 250
  squareAndMultiply(out, POWER, 2, a);
}

/** 1/a = a^(p − 2), and p − 2 is (p − 5)/8 followed by the bits 011. */
export function invert(out: usize, a: usize): void {
  raiseForRoot(POWER, a);
  squareAndMultiply(POWER, POWER, 2, a);
  squareAndMultiply(out, POWER, 1, a);
}

/** Adds a small number, keeps the lowest 255 bits, and returns how many times 2^255 was taken away. */
function addAndTruncate(a: usize, carry: i64): i64 {
  for (let i: usize = 0; i < 8; i++) carry = put(a, i, limb(a, i) + carry);
  const top = limb(a, 8) + carry;
  put(a, 8, top & ((1 << TOP) - 1));
  return top >> TOP;
}

/** Reduces an element to its canonical form, with 29-bit limbs and a value from 0 to p − 1. */
function reduce(a: usize): void {
  for (let over = addAndTruncate(a, 0); over != 0; ) over = addAndTruncate(a, 19 * over);
  // If a ≥ p, adding 19 overflows 2^255 and leaves a − p. Otherwise the addition is undone.
  if (addAndTruncate(a, 19) == 0) addAndTruncate(a, -19);
}

const DIFFERENCE = memory.data(i32(ELEMENT), 8);

export function areEqual(a: usize, b: usize): bool {
  subtract(DIFFERENCE, a, b);
  reduce(DIFFERENCE);
  for (let i: usize = 0; i < 9; i++) if (limb(DIFFERENCE, i) != 0) return false;
  return true;
}

export function isOdd(a: usize): bool {
  reduce(a);
  return (limb(a, 0) & 1) == 1;
}

/** Reads an element from 32 little-endian bytes. */
export function read(out: usize, bytes: usize): void {
  for (let i: usize = 0; i < 8; i++) put(out, i, load<i64>(bytes + ((29 * i) >> 3)) >> i64((29 * i) & 7));
  put(out, 8, i64(load<u32>(bytes + 28) >> 8));
}

/** Writes the canonical value as 32 little-endian bytes. */
export function write(bytes: usize, a: usize): void {
  reduce(a);
  for (let i: usize = 0; i < 8; i++) {
    // Word i begins at bit 32·i, which is bit 3·i of limb i.
    store<i32>(bytes + 4 * i, i32((limb(a, i) | (limb(a, i + 1) << BITS)) >> i64(3 * i)));
  }
}
