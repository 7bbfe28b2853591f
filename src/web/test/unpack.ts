/** Reads the compressed test vectors. The browser tests use this too, so it must load without Vite. */
import { randomUUID } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import * as zlib from 'node:zlib';
import { decompress } from 'fzstd';
import { hex } from '../src/crypto/bytes.ts';
import { digest } from '../src/crypto/hash.ts';
import { vectorPath } from './support.ts';

/** Caches the result, because several test files read the same vectors and older Node.js takes seconds over them. */
function decompressOnce(packed: Uint8Array): Uint8Array {
  // Of Node.js since 22.15; ten times as fast.
  const native = (zlib as { zstdDecompressSync?: (bytes: Uint8Array) => Uint8Array }).zstdDecompressSync;
  if (native) return native(packed);
  const folder = fileURLToPath(new URL('../node_modules/.cache/vectors/', import.meta.url));
  const kept = `${folder}${hex(digest(packed))}.tar`;
  if (!existsSync(kept)) {
    mkdirSync(folder, { recursive: true });
    // Under another name first: a test beside this one must not read half a file.
    const fresh = `${kept}.${randomUUID()}`;
    writeFileSync(fresh, decompress(packed));
    renameSync(fresh, kept);
  }
  const { buffer, byteOffset, length } = readFileSync(kept);
  return new Uint8Array(buffer, byteOffset, length);
}

/** The files of a `.tar.zst` by their names. */
export function unpack(name: string): Map<string, Uint8Array> {
  const tar = decompressOnce(readFileSync(vectorPath(name)));
  const files = new Map<string, Uint8Array>();
  const text = (from: number, length: number): string =>
    new TextDecoder().decode(tar.subarray(from, from + length)).replace(/\0[^]*$/, '');
  for (let at = 0; at + 512 <= tar.length && tar[at] !== 0; ) {
    const size = Number.parseInt(text(at + 124, 12), 8);
    const path = [text(at + 345, 155), text(at, 100)].filter((part) => part !== '').join('/');
    if (tar[at + 156] === 0x30) files.set(path.replace(/^\.\//, ''), tar.slice(at + 512, at + 512 + size));
    at += 512 + Math.ceil(size / 512) * 512;
  }
  return files;
}
