/**
 * Compiles the AssemblyScript in `wasm/` while the pages are built or tested:
 * `import code from './index.ts?assembly'` is the WebAssembly in hexadecimal digits, which compress better than base64.
 * No compiled code is kept in the repository. A configuration that builds the workers of an audit needs
 * `worker: { plugins: () => [assembly()] }`.
 */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, renameSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { Plugin } from 'vite';

const MARK = '?assembly';
const OPTIONS = [
  ['--optimizeLevel', '3', '--shrinkLevel', '1', '--runtime', 'stub'],
  // WebAssembly 1.0, for the oldest browsers.
  ['--disable', 'bulk-memory,sign-extension,nontrapping-f2i'],
].flat();

export const assembly = (): Plugin => ({
  name: 'assembly',
  enforce: 'pre',
  load: {
    filter: { id: /\?assembly$/ },
    handler: (id) => `export default '${compileOnce(id.slice(0, -MARK.length)).toString('hex')}';`,
  },
});

/**
 * Caches the output under a digest of all inputs, because compiling takes seconds and one build needs it several times.
 */
function compileOnce(entry: string): Buffer {
  const folder = dirname(entry);
  const inputs = [...readdirSync(folder), '../package-lock.json'].map((name) =>
    readFileSync(join(folder, name), 'utf8'),
  );
  const digest = createHash('sha256')
    .update(JSON.stringify([basename(entry), OPTIONS, inputs]))
    .digest('hex');

  const cachePath = join(folder, `../node_modules/.cache/assembly/${digest}.wasm`);
  if (!existsSync(cachePath)) {
    const compiler = join(folder, '../node_modules/assemblyscript/bin/asc.js');
    if (!existsSync(compiler))
      throw new Error('the package assemblyscript is missing: run `npm install --ignore-scripts` in src/web');

    // Write to a temporary file first, so that a concurrent build never reads a partial file.
    const temporaryPath = `${cachePath}.${process.pid}`;
    execFileSync(process.execPath, [compiler, basename(entry), '--outFile', temporaryPath, ...OPTIONS], {
      cwd: folder,
    });
    renameSync(temporaryPath, cachePath);
  }
  return readFileSync(cachePath);
}
