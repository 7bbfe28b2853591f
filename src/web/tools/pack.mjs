/** Writes `dist/embedded`, which Cargo embeds in the program. It has every built file, with text as `NAME.gz`. */
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { gzipSync } from 'node:zlib';

const ALREADY_COMPRESSED = /\.(?:br|png|webp)$/;
const dist = join(import.meta.dirname, '../dist');
const embedded = join(dist, 'embedded');

rmSync(embedded, { recursive: true, force: true });

for (const entry of readdirSync(dist, { recursive: true, withFileTypes: true })) {
  if (!entry.isFile()) continue;

  const source = join(entry.parentPath, entry.name);
  const target = join(embedded, relative(dist, source));
  const content = readFileSync(source);
  mkdirSync(dirname(target), { recursive: true });

  if (ALREADY_COMPRESSED.test(source)) writeFileSync(target, content);
  else writeFileSync(`${target}.gz`, gzipSync(content, { level: 9 }));
}
