/**
 * What a browser has to load, built as for the pages and compressed as a server would: `npm run sizes --prefix src/web`. Fails
 * above a budget. Nothing is written.
 */
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';
import { build } from 'vite';
import { SINGLES, singleFile } from './single.mjs';

/** Bytes, gzip, by the name of the file without its digest. What has no budget fails too: somebody has to decide one. */
const BUDGETS = new Map([
  // The cryptography by itself, as the owner's page will load it.
  ['crypto.js', 30_000],
  // Vue, and what all pages share.
  ['assets/vue.js', 30_000],
  // What runs before all else, also in a browser that is too old.
  ['assets/first.js', 1_000],
  // The style of all pages.
  ['assets/base.css', 3_000],
  ['vote.html', 1_500],
  ['assets/vote.js', 25_000],
  ['assets/vote.css', 4_000],
  // The ballot cryptography in its worker, and once more for browsers without one.
  ['assets/sealer.js', 32_000],
  ['assets/engine.js', 32_000],
  ['public.html', 1_500],
  // The logo for the card of a shared link; no page loads it.
  ['assets/base.png', 3_000],
  ['assets/public.js', 20_000],
  ['assets/public.css', 4_000],
  ['estate.html', 1_500],
  ['assets/estate.js', 15_000],
  ['assets/estate.css', 6_000],
  ['assets/estate-vue.js', 32_000],
  ['assets/estate-base.png', 3_000],
  ['verify.html', 1_500],
  ['assets/verify.js', 43_000],
  ['assets/verify.css', 3_000],
  // The auditor and its checkers: cryptography, audit, and all its words in two languages. 6 kB are the compiled arithmetic.
  ['assets/worker.js', 98_000],
  ['yepiao-verify.html', 161_000],
  ['start.html', 1_500],
  ['assets/start.js', 8_000],
  // On a computer, twice for a vote. It has the libraries for age files and for reading QR codes.
  ['trustee.html', 1_500],
  ['assets/trustee.js', 164_000],
  ['assets/trustee.css', 5_000],
  ['yepiao-trustee.html', 242_000],
  ['yepiao-credentials.html', 92_000],
  ['desk.html', 1_500],
  ['assets/desk.js', 25_000],
  ['assets/desk.css', 6_000],
  // It checks the result's signature.
  ['assets/desk-ResultScreen.js', 26_000],
  ['assets/desk-vue.js', 33_000],
  ['doors.html', 1_500],
  // With its own Vue.
  ['assets/doors.js', 55_000],
  ['doors-worker.js', 1_500],
]);

/**
 * What is loaded before anything shows, in all: the page, and what it names. The owner's page is opened on an old phone on the stairs.
 * @type {ReadonlyMap<string, number>}
 */
const FIRST_LOADS = new Map([
  ['vote.html', 60_000],
  ['public.html', 60_000],
  ['estate.html', 60_000],
  ['start.html', 60_000],
  ['doors.html', 60_000],
  // On a laptop, once: browsers keep it.
  ['desk.html', 250_000],
]);

/** For a piece that several pages share, or that is loaded when somebody opens a part of one: code, and style. */
const [PIECE, STYLE] = [20_000, 4_000];

const root = fileURLToPath(new URL('..', import.meta.url));
const size = (/** @type {string | Uint8Array} */ content) => gzipSync(content, { level: 9 }).length;
/** @type {[string, number][]} */
const found = [];
/** Sizes by whole names: several files have the same name but for their digests. @type {Map<string, number>} */
const written = new Map();
/** Budgets of pieces by their names. @type {Map<string, number>} */
const pieces = new Map();
/** Texts of pages, by name. @type {Map<string, string>} */
const pages = new Map();
/** The owner's screens with what they import: the page does not name them, but needs them at once. @type {string[]} */
const screens = [];
for (const configFile of [
  'vite.config.ts',
  'vite.vote.config.ts',
  'vite.desk.config.ts',
  'vite.doors.config.ts',
  'vite.estate.config.ts',
  'vite.trustee.config.ts',
  'vite.crypto.config.ts',
]) {
  const built = await build({ root, configFile: `${root}${configFile}`, logLevel: 'warn', build: { write: false } });
  for (const file of (Array.isArray(built) ? built : [built]).flatMap(({ output }) => output)) {
    const name = file.fileName.replace(/-[\w-]{8}(?=\.\w+$)/, '');
    if (file.type === 'chunk' ? !file.isEntry : name.endsWith('.css')) pieces.set(name, file.type === 'chunk' ? PIECE : STYLE);
    // Several builds write the first script.
    if (name === 'assets/first.js' && configFile !== 'vite.config.ts') continue;
    const bytes = size(file.type === 'chunk' ? file.code : file.source);
    found.push([name, bytes]);
    written.set(file.fileName, bytes);
    if (file.type === 'chunk' && file.facadeModuleId?.endsWith('vote/screens.ts')) screens.push(file.fileName, ...file.imports);
    if (name.endsWith('.html')) pages.set(name, String(file.source));
  }
}
for (const name of SINGLES) found.push([`yepiao-${name}.html`, size(await singleFile(name))]);

for (const [name, bytes] of found) {
  const budget = BUDGETS.get(name) ?? pieces.get(name);
  const verdict = budget === undefined ? 'has no budget' : bytes > budget ? `is above ${budget}` : `of ${budget}`;
  console.log(`${name}: ${bytes} bytes ${verdict}`);
  if (budget === undefined || bytes > budget) process.exitCode = 1;
}
/** What a page names itself, with it. @param {string} page */
const named = (page) => {
  const names = [...(pages.get(page) ?? '').matchAll(/(?:src|href)="\/(assets\/[^"]+)"/g)].map(([, name = '']) => name);
  if (page === 'vote.html') names.push(...screens);
  return [...written].filter(([name]) => name === page || (names.includes(name) && !name.startsWith('assets/sealer-')));
};
/** @param {[string, number][]} files */
const sum = (files) => files.reduce((all, [, bytes]) => all + bytes, 0);
for (const [page, budget] of FIRST_LOADS) {
  const files = named(page);
  console.log(`${page} with all it names: ${sum(files)} bytes of ${budget}`);
  if (files.length < 2 || sum(files) > budget) process.exitCode = 1;
}
// The same with the worker that encrypts.
const whole = sum([...named('vote.html'), ...found.filter(([name]) => name === 'assets/sealer.js')]);
console.log(`the owner's page with its cryptography: ${whole} bytes of 90000`);
if (whole > 90_000) process.exitCode = 1;
for (const name of BUDGETS.keys()) {
  // A page need not have a style of its own.
  if (found.some(([own]) => own === name) || name.endsWith('.css')) continue;
  console.error(`${name} was not built`);
  process.exitCode = 1;
}
