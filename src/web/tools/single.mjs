/**
 * Builds the single-file pages, `dist/yepiao-NAME.html`, which work offline, including their workers. Each page's
 * content security policy allows only its inline script and style, and no network access. The build is reproducible.
 */
import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { build, normalizePath } from 'vite';

const root = fileURLToPath(new URL('..', import.meta.url));
const SINGLES = ['verify', 'trustee', 'credentials'];

/** Builds a page and returns its HTML. @param {string} name */
async function singleFile(name) {
  const built = await build({
    root,
    logLevel: 'warn',
    worker: { format: 'iife' },
    plugins: [
      {
        name: 'start-inline',
        enforce: 'pre',
        resolveId: (source, importer) =>
          source.endsWith('/start.ts') || source === './start.ts'
            ? normalizePath(join(root, 'src/verify/work/start-inline.ts'))
            : null,
      },
      {
        // Our age files have only passphrases. The library's post-quantum recipients would only make the page
        // larger.
        name: 'no-post-quantum',
        enforce: 'pre',
        resolveId: (source) => (source === '@noble/post-quantum/hybrid.js' ? '\0no-post-quantum' : null),
        load: (id) =>
          id === '\0no-post-quantum' ? 'export const ml_kem768_p256 = null, ml_kem768_x25519 = null;' : null,
      },
      {
        // An offline page has no service, so it needs no service banner and no part of the tour.
        name: 'no-banner',
        enforce: 'pre',
        resolveId: (source) =>
          /\/(?:ServiceBanner\.vue|lazy-verdict\.ts|tour\/auditor\.ts)$/.test(source) ? '\0no-banner' : null,
        load: (id) => (id === '\0no-banner' ? 'export default () => null;' : null),
      },
    ],
    build: {
      write: false,
      cssCodeSplit: false,
      chunkSizeWarningLimit: Infinity,
      rolldownOptions: { input: `src/${name}/main.ts`, output: { format: 'iife' } },
    },
  });
  const files = (Array.isArray(built) ? built : [built]).flatMap(({ output }) => output);

  // Vue's error messages contain its manual's URL. It is never fetched, but removing it saves reviewers from checking.
  const code = only(files.filter((file) => file.type === 'chunk'))
    .code.trim()
    .replace('https://vuejs.org/error-reference/#', 'Vue ');
  // Escape sequences that would close the script element or start an HTML comment.
  const script = code.replace(/<(?=!--|\/script)/gi, '\\x3c');

  const style = String(
    only(files.filter((file) => file.type === 'asset' && file.fileName.endsWith('.css'))).source,
  ).trim();
  if (/<\/style/i.test(style)) throw new Error('the style ends its own element');

  const digest = (text) => `'sha256-${createHash('sha256').update(text).digest('base64')}'`;
  // Only pages that check a record have workers, which compute in WebAssembly. Safari before 15.5 reads `child-src` for
  // them.
  const workers = name === 'credentials' ? '' : " 'wasm-unsafe-eval'; worker-src blob:; child-src blob:";
  const policy = `default-src 'none'; script-src ${digest(script)}${workers}; style-src ${digest(style)}; img-src data:; base-uri 'none'; form-action 'none'`;

  const page = readFileSync(new URL(`../${name}.html`, import.meta.url), 'utf8');
  const replaced = (text, from, to) => {
    if (!from.test(text)) throw new Error(`${name}.html has no ${from}`);
    // Use a replacer function, because the text may contain `$&`.
    return text.replace(from, () => to);
  };

  const withPolicy = replaced(page, /content="default-src[^"]*"/, `content="${policy}"`);
  const logo = readFileSync(new URL('../src/base/logo.svg', import.meta.url), 'base64');
  const withIcon = replaced(withPolicy, /\/src\/base\/logo\.svg\?inline/, `data:image/svg+xml;base64,${logo}`);
  const withStyle = replaced(withIcon, / *<\/head>/, `    <style>${style}</style>\n  </head>`);
  // Inline scripts are not deferred, so this one must come after the element that it mounts to.
  return replaced(withStyle, / *<script type="module".*<\/script>/, `    <script>${script}</script>`);
}

/** @template T @param {T[]} items */
function only(items) {
  if (items.length !== 1) throw new Error(`${items.length} files instead of one`);
  return items[0];
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) {
  mkdirSync(new URL('../dist', import.meta.url), { recursive: true });
  for (const name of SINGLES) {
    const text = await singleFile(name);
    writeFileSync(new URL(`../dist/yepiao-${name}.html`, import.meta.url), text);
    console.log(`${createHash('sha256').update(text).digest('hex')}  yepiao-${name}.html`);
  }
}
