/** SHA-256 (FIPS 180-4, sections 5.1.1 and 6.2): an audit hashes some ten times the bytes of each ballot. */

/** The maximum number of new bytes per call of `hashInput`. */
export const inputSize = 1 << 14;
/**
 * Holds the hash value as eight big-endian words, then the bytes of an incomplete block, then the new input. To
 * interleave several hashes, save and restore the first 96 bytes.
 */
export const hashState = memory.data(32 + 64 + inputSize, 8);
const INPUT = hashState + 32;

const INITIAL = memory.data<u32>([
  0x6a09e667, 0xbb67ae85, 0x3c6ef372, 0xa54ff53a, 0x510e527f, 0x9b05688c, 0x1f83d9ab, 0x5be0cd19,
]);
const K = memory.data<u32>([
  0x428a2f98, 0x71374491, 0xb5c0fbcf, 0xe9b5dba5, 0x3956c25b, 0x59f111f1, 0x923f82a4, 0xab1c5ed5,
  0xd807aa98, 0x12835b01, 0x243185be, 0x550c7dc3, 0x72be5d74, 0x80deb1fe, 0x9bdc06a7, 0xc19bf174,
  0xe49b69c1, 0xefbe4786, 0x0fc19dc6, 0x240ca1cc, 0x2de92c6f, 0x4a7484aa, 0x5cb0a9dc, 0x76f988da,
  0x983e5152, 0xa831c66d, 0xb00327c8, 0xbf597fc7, 0xc6e00bf3, 0xd5a79147, 0x06ca6351, 0x14292967,
  0x27b70a85, 0x2e1b2138, 0x4d2c6dfc, 0x53380d13, 0x650a7354, 0x766a0abb, 0x81c2c92e, 0x92722c85,
  0xa2bfe8a1, 0xa81a664b, 0xc24b8b70, 0xc76c51a3, 0xd192e819, 0xd6990624, 0xf40e3585, 0x106aa070,
  0x19a4c116, 0x1e376c08, 0x2748774c, 0x34b0bcb5, 0x391c0cb3, 0x4ed8aa4a, 0x5b9cca4f, 0x682e6ff3,
  0x748f82ee, 0x78a5636f, 0x84c87814, 0x8cc70208, 0x90befffa, 0xa4506ceb, 0xbef9a3f7, 0xc67178f2,
]);
const W = memory.data(4 * 64, 4);

export function beginHash(): void {
  for (let at: usize = 0; at < 32; at += 4) store<u32>(hashState + at, bswap(load<u32>(INITIAL + at)));
}

/** Hashes the complete blocks in the first `length` bytes of the input, and moves the remainder to the front. */
export function hashInput(length: usize): void {
  const whole = length & ~63;
  for (let at: usize = 0; at < whole; at += 64) hashBlock(INPUT + at);
  for (let at = whole; at < length; at++) store<u8>(INPUT + at - whole, load<u8>(INPUT + at));
}

/** Pads the message, after which the hash value is its digest. `length` is the total size, as a JavaScript number. */
export function endHash(length: f64): void {
  let at = usize(u64(length) & 63);
  store<u8>(INPUT + at++, 0x80);
  while (at % 64 != 56) store<u8>(INPUT + at++, 0);
  store<u64>(INPUT + at, bswap(u64(length) << 3));
  hashInput(at + 8);
}

function readWord(index: usize): u32 {
  return bswap(load<u32>(hashState + 4 * index));
}

function addWord(index: usize, word: u32): void {
  store<u32>(hashState + 4 * index, bswap(readWord(index) + word));
}

function hashBlock(block: usize): void {
  let a = readWord(0), b = readWord(1), c = readWord(2), d = readWord(3);
  let e = readWord(4), f = readWord(5), g = readWord(6), h = readWord(7);

  for (let at: usize = 0; at < 4 * 64; at += 4) {
    const w = at < 64 ? bswap(load<u32>(block + at)) : scheduleWord(at);
    store<u32>(at, w, W);
    const t1 = h + load<u32>(at, K) + w + (rotr(e, 6) ^ rotr(e, 11) ^ rotr(e, 25)) + (g ^ (e & (f ^ g)));
    const t2 = (rotr(a, 2) ^ rotr(a, 13) ^ rotr(a, 22)) + ((a & b) | (c & (a | b)));
    h = g;
    g = f;
    f = e;
    e = d + t1;
    d = c;
    c = b;
    b = a;
    a = t1 + t2;
  }

  addWord(0, a);
  addWord(1, b);
  addWord(2, c);
  addWord(3, d);
  addWord(4, e);
  addWord(5, f);
  addWord(6, g);
  addWord(7, h);
}

/** W_t for t = at/4, from 16 on. */
function scheduleWord(at: usize): u32 {
  const x = load<u32>(at, W - 4 * 15), y = load<u32>(at, W - 4 * 2);
  const sigmas = (rotr(x, 7) ^ rotr(x, 18) ^ (x >> 3)) + (rotr(y, 17) ^ rotr(y, 19) ^ (y >> 10));
  return sigmas + load<u32>(at, W - 4 * 7) + load<u32>(at, W - 4 * 16);
}
