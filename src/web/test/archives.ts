/** Archives and records that others made: the reference archives, and those that `tests/vectors/README.md` describes. */
import { randomUUID } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import * as zlib from 'node:zlib';
import { decompress } from 'fzstd';
import type { Checked, Checker } from '../src/audit/checker.ts';
import { HERE } from '../src/audit/checker.ts';
import { hex } from '../src/crypto/bytes.ts';
import { useCompiled } from '../src/crypto/compiled.ts';
import { digest } from '../src/crypto/hash.ts';
import { vectorPath } from './support.ts';

// Whoever audits them computes as the page does, or with YEPIAO_PLAIN=1 as a browser without WebAssembly.
if (!process.env['YEPIAO_PLAIN'] && !useCompiled()) throw new Error('the compiled arithmetic does not run');

/** Five test files read the same vectors, and older Node.js takes seconds to decompress them: it does so once for each content. */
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

/**
 * A checker that remembers: of a hundred tampered archives most ballots are the same, and what a ballot is worth follows from its
 * bytes and the election's alone.
 */
export class Remembering implements Checker {
  readonly #ballots = new Map<string, Checked>();
  readonly #points = new Map<string, Awaited<ReturnType<Checker['points']>>[number]>();

  readonly ballots: Checker['ballots'] = async (of, ballots) => {
    const checked: Checked[] = [];
    for (const bytes of ballots) {
      const key = hex(digest(of.bytes, Uint8Array.of(0xff), bytes));
      const known = this.#ballots.get(key) ?? ((await HERE.ballots(of, [bytes]))[0] as Checked);
      this.#ballots.set(key, known);
      checked.push(known);
    }
    return checked;
  };

  readonly points: Checker['points'] = async (texts) => {
    const open = texts.filter((text) => !this.#points.has(text));
    (await HERE.points(open)).forEach((fault, index) => this.#points.set(open[index] as string, fault));
    return texts.map((text) => this.#points.get(text));
  };
}
