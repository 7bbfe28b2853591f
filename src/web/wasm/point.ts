/**
 * Points of the curve −x² + y² = 1 + d·x²·y², with the formulas and notation of RFC 8032, sections 5.1.3 and 5.1.4. The
 * formulas are complete, so they also hold for equal points and points of small order.
 *
 * A point is the address of four elements X, Y, Z, T with x = X/Z, y = Y/Z and x·y = T/Z. An addend is a point prepared
 * for addition, and stores Y − X, Y + X, 2·Z and 2·d·T instead. All of these are tight. Where a result is not tight, a
 * trailing comment gives its weight.
 */
import { add, addLoosely, invert, multiply, raiseForRoot, square, subtract, subtractLoosely } from './field';
import { areEqual, copy, ELEMENT, isOdd, ONE, write, ZERO } from './field';

/** The size of a point or an addend in bytes. */
export const POINT: usize = 4 * ELEMENT;
const X: usize = 0;
export const Y: usize = ELEMENT;
const Z: usize = 2 * ELEMENT;
const T: usize = 3 * ELEMENT;

/** d = −121665/121666. */
const CURVE_D = memory.data<i64>([
  0x135978a3, 0x0f5a6e50, 0x10762add, 0x00149a82, 0x1e898007, 0x003cbbbc, 0x19ce331d, 0x1dc56dff, 0x0052036c,
]);
const TWICE_D = memory.data<i64>([
  0x06b2f159, 0x1eb4dca1, 0x00ec55ba, 0x00293505, 0x1d13000e, 0x00797779, 0x139c663a, 0x1b8adbff, 0x002406d9,
]);
/** 2^((p − 1)/4). */
const ROOT_OF_MINUS_ONE = memory.data<i64>([
  0x0a0ea0b0, 0x0770d93a, 0x0bf91e31, 0x06300d5a, 0x1d7a72f4, 0x004c9efd, 0x1c2cad34, 0x1009f83b, 0x002b8324,
]);

const A = memory.data(i32(ELEMENT), 8);
const B = memory.data(i32(ELEMENT), 8);
const C = memory.data(i32(ELEMENT), 8);
const D = memory.data(i32(ELEMENT), 8);
const E = memory.data(i32(ELEMENT), 8);
const F = memory.data(i32(ELEMENT), 8);
const G = memory.data(i32(ELEMENT), 8);
const H = memory.data(i32(ELEMENT), 8);
const U = memory.data(i32(ELEMENT), 8);
const V = memory.data(i32(ELEMENT), 8);

export function setIdentity(point: usize): void {
  copy(point + X, ZERO);
  copy(point + Y, ONE);
  copy(point + Z, ONE);
  copy(point + T, ZERO);
}

export function isIdentity(point: usize): bool {
  return areEqual(point + X, ZERO) && areEqual(point + Y, point + Z) && !areEqual(point + Z, ZERO);
}

export function prepareAddend(addend: usize, point: usize): void {
  subtract(addend + X, point + Y, point + X);
  add(addend + Y, point + Y, point + X);
  add(addend + Z, point + Z, point + Z);
  multiply(addend + T, point + T, TWICE_D);
}

/** Adds an addend to a point, or subtracts it. Negating a point flips the signs of X and T. */
export function addTo(point: usize, addend: usize, isNegative: bool): void {
  subtractLoosely(A, point + Y, point + X); // 1
  addLoosely(B, point + Y, point + X); // 2
  multiply(A, A, addend + (isNegative ? Y : X));
  multiply(B, B, addend + (isNegative ? X : Y));
  multiply(C, point + T, addend + T);
  multiply(D, point + Z, addend + Z);
  subtractLoosely(E, B, A); // 1
  add(H, B, A);
  subtractLoosely(isNegative ? G : F, D, C); // 1
  addLoosely(isNegative ? F : G, D, C); // 2
  multiply(point + X, E, F);
  multiply(point + Y, G, H);
  multiply(point + Z, F, G);
  multiply(point + T, E, H);
}

/** Doubles a point at least once. Doubling does not read T, so only the last one computes it. */
export function double(point: usize, times: i32): void {
  for (let i = 0; i < times; i++) {
    // E = −2·X·Y comes from (X − Y)², because X + Y is too heavy to be squared.
    subtractLoosely(E, point + X, point + Y); // 1
    square(A, point + X);
    square(B, point + Y);
    square(C, point + Z);
    square(E, E);
    add(H, A, B);
    subtractLoosely(G, A, B); // 1
    addLoosely(C, C, C); // 2
    subtractLoosely(E, E, H); // 1
    addLoosely(F, C, G); // 3
    multiply(point + Y, G, H);
    multiply(point + X, E, F);
    multiply(point + Z, F, G);
  }
  multiply(point + T, E, H);
}

/**
 * Compresses an array of points to 32 bytes each (section 5.1.2), overwriting the points. It uses batch inversion: T
 * stores the product of the preceding Z values, and in the backward pass A is the inverse of T·Z. Z is never 0, because
 * the formulas are complete.
 */
export function compressAll(bytes: usize, points: usize, count: usize): void {
  copy(A, ONE);
  for (let point = points; point < points + count * POINT; point += POINT) {
    copy(point + T, A);
    multiply(A, A, point + Z);
  }

  invert(A, A);
  while (count-- > 0) {
    const point = points + count * POINT, out = bytes + 32 * count;
    multiply(B, A, point + T);
    multiply(A, A, point + Z);
    multiply(C, B, point + Y);
    write(out, C);
    multiply(C, B, point + X);
    if (isOdd(C)) store<u8>(out + 31, load<u8>(out + 31) | 0x80);
  }
}

/** Computes T from X and Y, with Z = 1. */
export function extendAffine(point: usize): void {
  copy(point + Z, ONE);
  multiply(point + T, point + X, point + Y);
}

/** Recovers a point from Y and the parity of x, with Z = 1. Returns false if no such point exists. */
export function recoverX(point: usize, isXOdd: bool): bool {
  const x = point + X;
  // x² = u/v with u = y² − 1 and v = d·y² + 1.
  square(A, point + Y);
  subtract(U, A, ONE);
  multiply(V, A, CURVE_D);
  add(V, V, ONE);

  // The candidate u·v³·(u·v⁷)^((p − 5)/8).
  square(A, V);
  multiply(B, A, V);
  multiply(B, B, U);
  square(A, A);
  multiply(A, A, B);
  raiseForRoot(A, A);
  multiply(x, A, B);

  if (!isRoot(x)) multiply(x, x, ROOT_OF_MINUS_ONE);
  if (isOdd(x) != isXOdd) subtract(x, ZERO, x);
  extendAffine(point);
  return isRoot(x) && isOdd(x) == isXOdd;
}

/** Whether v·x² = u, which is the equation of the curve. */
function isRoot(x: usize): bool {
  square(A, x);
  multiply(A, A, V);
  return areEqual(A, U);
}
