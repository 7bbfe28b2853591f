/**
 * Reports the gzipped sizes of the built pages, and fails if the first load of an owner-facing page exceeds its budget.
 * Run `npm run sizes --prefix src/web [-- FOLDER]`. The folder defaults to `dist`, and is only read.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';

const WITH_CRYPTOGRAPHY = 'vote.html with its cryptography';
/** Budgets in bytes, because owners have old phones and slow connections. Each was set with 10% headroom. */
const BUDGETS = new Map([
  ['vote.html', 65_600],
  [WITH_CRYPTOGRAPHY, 95_000],
  ['public.html', 64_000],
  ['estate.html', 51_800],
  ['start.html', 58_000],
]);
/** Smaller files are left out of the report. */
const LARGE_FILE = 10_000;

// npm runs this script in src/web, and passes the caller's directory in INIT_CWD.
const [, , given] = process.argv;
const dist = given
  ? resolve(process.env['INIT_CWD'] ?? '.', given)
  : fileURLToPath(new URL('../dist', import.meta.url));
const read = (/** @type {string} */ file) => readFileSync(join(dist, file));
const sizeOf = (/** @type {string[]} */ files) =>
  [...new Set(files)].reduce((sum, file) => sum + gzipSync(read(file), { level: 9 }).length, 0);
const print = (/** @type {number} */ bytes, /** @type {string} */ what) =>
  console.log(`${String(bytes).padStart(8)}  ${what}`);

/** Lists a page and the scripts and styles that it references. @param {string} page */
function findNamedFiles(page) {
  const files = [...String(read(page)).matchAll(/(?:src|href)="\/(assets\/[^"]+\.(?:js|css))"/g)].map(
    ([, file = '']) => file,
  );
  if (files.length === 0 && BUDGETS.has(page)) throw new Error(`${page} names no script`);
  return [page, ...files];
}

/**
 * The voting page needs its screens at once, but imports them from its script. Vite writes there which files that
 * import loads, as indexes into a list of names.
 * @param {string[]} named
 */
function findVotingScreens(named) {
  const entry = named.find((file) => /^assets\/vote-.*\.js$/.test(file));
  const script = entry ? String(read(entry)) : '';
  const names = /\["assets\/[^\]]+\]/.exec(script)?.[0];
  const indexes = /import\(.\.\/ballot-screens-[^;]*?__vite__mapDeps\((\[[\d,]+\])\)/.exec(script)?.[1];
  if (!names || !indexes) throw new Error("the import of the voting page's screens was not found in its script");
  return JSON.parse(indexes).map((/** @type {number} */ index) => JSON.parse(names)[index]);
}

const missing = [...BUDGETS.keys()].filter((page) => page.endsWith('.html') && !existsSync(join(dist, page)));
if (missing.length > 0) {
  console.error(`${dist} has no ${missing.join(', ')}. Build the pages first: npm run build --prefix src/web`);
  process.exit(1);
}

const pages = readdirSync(dist).filter((file) => file.endsWith('.html'));
const firstLoads = new Map(pages.map((page) => [page, findNamedFiles(page)]));
const named = findNamedFiles('vote.html');
const voting = [...named, ...findVotingScreens(named)];
// The worker that encrypts is fetched at once, but the first screen does not wait for it.
const withoutWorker = voting.filter((file) => !file.startsWith('assets/sealer-'));
if (withoutWorker.length === voting.length) throw new Error('vote.html does not name the worker that encrypts');
firstLoads.set('vote.html', withoutWorker).set(WITH_CRYPTOGRAPHY, voting);

console.log('Large scripts and styles, in gzipped bytes:');
for (const name of readdirSync(join(dist, 'assets')).filter((file) => /\.(?:js|css)$/.test(file))) {
  const bytes = sizeOf([`assets/${name}`]);
  if (bytes >= LARGE_FILE) print(bytes, name);
}

console.log('\nFirst loads without a budget:');
for (const [page, files] of firstLoads) {
  if (!BUDGETS.has(page)) print(sizeOf(files), page);
}

console.log("\nFirst loads of the owners' pages:");
for (const [page, budget] of BUDGETS) {
  const bytes = sizeOf(firstLoads.get(page) ?? []);
  print(bytes, `${page}: ${bytes > budget ? 'ABOVE' : 'within'} its budget of ${budget}`);
  if (bytes > budget) process.exitCode = 1;
}
