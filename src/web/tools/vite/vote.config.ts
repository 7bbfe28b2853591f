import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliCompressSync } from 'node:zlib';
import { defineConfig, type Plugin } from 'vite';
import pages from '../../vite.config.ts';

/** Adds a preload link for the encryption worker, so that it starts downloading before any script runs. */
const preloadSealer = (): Plugin => ({
  name: 'preload-sealer',
  apply: 'build',
  transformIndexHtml: {
    order: 'post',
    handler(_, { bundle = {} }) {
      const sealers = Object.keys(bundle).filter((name) => name.startsWith('assets/sealer-'));
      return sealers.map((name) => ({
        tag: 'link',
        attrs: { rel: 'modulepreload', href: `/${name}` },
        injectTo: 'head',
      }));
    },
  },
});

/** Writes `NAME.br` beside each file. The service sends it to browsers that accept Brotli. */
const compress = (): Plugin => ({
  name: 'compress',
  writeBundle({ dir = '' }, bundle) {
    for (const name of Object.keys(bundle))
      writeFileSync(join(dir, `${name}.br`), brotliCompressSync(readFileSync(join(dir, name))));
  },
});

// The voting page is built separately, into few files and with only the parts of Vue that it uses. Every 5 kB adds 0.1
// s on a slow phone.
export default defineConfig({
  ...pages,
  plugins: [pages.plugins, preloadSealer(), compress()],
  build: {
    ...pages.build,
    emptyOutDir: false,
    rolldownOptions: {
      input: { vote: 'vote.html' },
      // These modules only re-export names, and would otherwise cost a request for an empty file.
      treeshake: { moduleSideEffects: [{ test: /src[\\/]i18n[\\/]/, sideEffects: false }] },
      output: {
        chunkFileNames: ({ name }) => `assets/${name === 'engine' ? '' : 'ballot-'}[name]-[hash].js`,
      },
    },
  },
});
