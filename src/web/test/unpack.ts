/** Reads the compressed test vectors. The browser tests use this too, so it must load without Vite. */
import { readFileSync } from 'node:fs';
import { zstdDecompressSync } from 'node:zlib';
import { vectorPath } from './support.ts';

/** The files of a `.tar.zst` by their names. */
export function unpack(name: string): Map<string, Uint8Array> {
  // A Buffer's slices would share their bytes.
  const tar = new Uint8Array(zstdDecompressSync(readFileSync(vectorPath(name))));
  const files = new Map<string, Uint8Array>();
  const text = (from: number, length: number): string =>
    new TextDecoder().decode(tar.subarray(from, from + length)).replace(/\0[^]*$/, '');
  for (let at = 0; at + 512 <= tar.length && tar[at] !== 0;) {
    const size = Number.parseInt(text(at + 124, 12), 8);
    const path = [text(at + 345, 155), text(at, 100)].filter((part) => part !== '').join('/');
    if (tar[at + 156] === 0x30) files.set(path.replace(/^\.\//, ''), tar.slice(at + 512, at + 512 + size));
    at += 512 + Math.ceil(size / 512) * 512;
  }
  return files;
}
