/** Checks that formatting a template never adds a space to Chinese text or removes one from English text. */
import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it, onTestFinished } from 'vitest';
import { compileTemplate } from 'vue/compiler-sfc';
import { restoreSpaces } from '../tools/template-spaces.ts';

const CONTENTS = [
  '{{ label }}{{ value }}',
  '{{ label }}<b>{{ value }}</b>{{ unit }}',
  '共<b>三</b>户',
  '<b>Two</b> <i>words</i>',
  '✓ {{ first }} · {{ second }}',
  '{{ first }}&ensp;{{ second }}\u3000{{ third }}',
  '{{ first }}<template v-if="second"> ({{ second }}) </template>',
];
/** The long attribute forces the formatter to break each line. */
const PARAGRAPHS = CONTENTS.map((content) => `<p title="${'x'.repeat(100)}">${content}</p>`);
const COMPONENT = `<template>\n${PARAGRAPHS.join('\n')}\n</template>\n`;

const compile = (source: string): string => compileTemplate({ source, filename: 'Example.vue', id: 'example' }).code;

function createProject(): { run: (script: string, ...options: string[]) => number | null; read: () => string } {
  const cwd = mkdtempSync(join(tmpdir(), 'yepiao-project-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  for (const name of ['biome.json', 'eslint.older.txt'])
    copyFileSync(new URL(`../${name}`, import.meta.url), join(cwd, name));
  writeFileSync(join(cwd, 'Example.vue'), COMPONENT);

  return {
    run: (script, ...options) =>
      spawnSync(process.execPath, [fileURLToPath(new URL(`../${script}`, import.meta.url)), ...options], { cwd })
        .status,
    read: () => readFileSync(join(cwd, 'Example.vue'), 'utf8'),
  };
}

it('the format command keeps closing tags whole and the compiled template unchanged', () => {
  const { run, read } = createProject();
  expect(run('tools/format.mjs', 'Example.vue')).toBe(1);
  expect(read()).toBe(COMPONENT);

  expect(run('tools/format.mjs', '--write', 'Example.vue')).toBe(0);
  expect(read()).toContain('>\n    {{ label }}{{ value }}\n  </p>');
  expect(read()).not.toMatch(/<\/\w+\n/);
  expect(compile(read())).toBe(compile(COMPONENT));

  expect(run('tools/format.mjs', 'Example.vue')).toBe(0);
});

it('Biome leaves components alone when it is run directly', () => {
  const { run, read } = createProject();
  expect(run('node_modules/@biomejs/biome/bin/biome', 'format', '--write')).toBe(0);
  expect(read()).toBe(COMPONENT);
});

it('a change that cannot be undone is refused', () => {
  expect(
    restoreSpaces('<template><p>共<b>三</b>户</p></template>', '<template><p>共三户</p></template>'),
  ).toBeUndefined();
});
