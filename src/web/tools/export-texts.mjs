// `npm run texts -- FILE.csv` writes the pages' Chinese and English texts side by side, for review in a spreadsheet.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve, sep } from 'node:path';
import { findTextPairs, toCsv } from './text-pairs.ts';

const [, , output] = process.argv;
if (!output?.endsWith('.csv')) {
  console.error('Name the CSV file to write: npm run texts --prefix src/web -- texts.csv');
  process.exit(2);
}

const sources = join(import.meta.dirname, '../src');
const pairs = readdirSync(sources, { recursive: true, encoding: 'utf8' })
  .map((name) => name.replaceAll(sep, '/'))
  .filter((file) => /\.(ts|js|vue)$/.test(file) && file !== 'api/types.ts')
  .sort()
  .flatMap((file) => findTextPairs(file, readFileSync(join(sources, file), 'utf8')));

// npm runs this script in src/web, and passes the caller's directory in INIT_CWD.
const path = resolve(process.env['INIT_CWD'] ?? '.', output);
writeFileSync(path, toCsv(pairs));
console.log(`Wrote ${pairs.length} pairs to ${path}`);
