import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { defineConfig, type Plugin } from 'vite';

const read = (name: string): string =>
  readFileSync(new URL(`../../node_modules/rapidoc/${name}`, import.meta.url), 'utf8');

/** Browsers keep assets for ever, so the name has a digest of the content. */
function asset(extension: string, source: string) {
  const digest = createHash('sha256').update(source).digest('hex').slice(0, 8);
  return { type: 'asset', fileName: `assets/rapidoc-${digest}.${extension}`, source } as const;
}

/**
 * Copies RapiDoc's finished bundle and its licences, and puts their addresses into the page. Bundling it again would
 * only take time.
 */
function viewer(): Plugin {
  const script = asset('js', read('dist/rapidoc-min.js'));
  const licences = asset('txt', `RapiDoc\n\n${read('LICENSE.txt')}\n\n${read('dist/rapidoc-min.js.LICENSE.txt')}`);
  return {
    name: 'viewer',
    buildStart() {
      this.emitFile(script);
      this.emitFile(licences);
    },
    transformIndexHtml: {
      order: 'pre',
      handler: (html) =>
        html.replace('{{viewer}}', `/${script.fileName}`).replace('{{licences}}', `/${licences.fileName}`),
    },
  };
}

// The viewer of the OpenAPI document, `/api/docs`.
export default defineConfig({
  plugins: [viewer()],
  build: {
    target: 'es2020',
    emptyOutDir: false,
    modulePreload: { polyfill: false },
    assetsInlineLimit: 0,
    rolldownOptions: { input: { 'api-docs': 'api-docs.html' } },
  },
});
