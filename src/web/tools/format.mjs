// `npm run format` checks the formatting of scripts and Vue templates with Biome, and `npm run format -- --write` fixes
// it. The files in eslint.older.txt are skipped.
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { sep } from 'node:path';
import { parse } from 'vue/compiler-sfc';

// src/api/types.ts is generated.
const exempt = new Set([...readFileSync('eslint.older.txt', 'utf8').split('\n'), 'src/api/types.ts']);
const listFiles = (folder) =>
  readdirSync(folder, { recursive: true }).map((name) => `${folder}/${name.replaceAll(sep, '/')}`);
const files = [...readdirSync('.'), ...['src', 'test', 'tools'].flatMap(listFiles)].filter(
  (file) => /\.(ts|vue|m?js)$/.test(file) && !exempt.has(file),
);

/** A template's elements and texts, with the white space that Vue keeps. Attributes and expressions are left out. */
function outline(source) {
  const describe = (node) =>
    typeof node.content === 'string' ? node.content : [node.tag, ...(node.children ?? []).map(describe)];
  return JSON.stringify(
    parse(source, {
      sourceMap: false,
      templateParseOptions: { comments: false },
    }).descriptor.template?.ast.children.map(describe),
  );
}

const originals = files.filter((file) => file.endsWith('.vue')).map((file) => [file, readFileSync(file, 'utf8')]);
process.exitCode = spawnSync('biome', ['format', ...process.argv.slice(2), ...files], { stdio: 'inherit' }).status ?? 1;

// Biome treats a space and a line break between two elements alike, as HTML does. Vue keeps the space and drops the
// line break.
for (const [file, original] of originals) {
  const formatted = readFileSync(file, 'utf8');
  if (formatted === original || outline(formatted) === outline(original)) continue;
  writeFileSync(file, original);
  console.error(
    `${file} is not formatted, because that would change white space on the page. Write a space between two elements as {{ ' ' }}.`,
  );
  process.exitCode = 1;
}
