/** Tests `npm run texts`. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it, onTestFinished } from 'vitest';
import { findTextPairs, toCsv } from '../tools/text-pairs.ts';

it('finds each form of pair in a component, with its line', () => {
  const source = [
    '<script setup lang="ts">',
    "// bilingual('注释', 'A comment')",
    "const save = bilingual('保存', 'Don\\'t lose it');",
    'const count = said(`${n} 户`, `${n} flats`);',
    "const table = [['签名', 'Signature'], ['同意', '反对'], { zh: '是', en: 'Yes' }, bilingual(name, name)];",
    "const no = locale.value === 'zh' ? '否' : 'No';",
    '</script>',
    `<template><p :title="t(bilingual('标题', 'Title'))">`,
    "  {{ t(bilingual('：', ': ')) }}",
    '</p></template>',
  ].join('\n');

  expect(findTextPairs('Example.vue', source).map(({ line, zh, en }) => [line, zh, en])).toEqual([
    [3, '保存', "Don't lose it"],
    [4, '${n} 户', '${n} flats'],
    [5, '签名', 'Signature'],
    [5, '是', 'Yes'],
    [6, '否', 'No'],
    [8, '标题', 'Title'],
    [9, '：', ': '],
  ]);
});

it('escapes quotes, line breaks and formulas for a spreadsheet', () => {
  expect(toCsv([{ file: 'a.ts', line: 1, zh: '+ 添加', en: 'Say "yes",\nor no' }])).toBe(
    `\uFEFFSource,Chinese,English\r\n"a.ts:1","'+ 添加","Say ""yes"",\nor no"\r\n`,
  );
});

it('exports all pages, which use one English term each for the tracking code and the résumé', () => {
  const folder = mkdtempSync(join(tmpdir(), 'yepiao-texts-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));

  const command = fileURLToPath(new URL('../tools/export-texts.mjs', import.meta.url));
  execFileSync(process.execPath, [command, 'texts.csv'], { env: { ...process.env, INIT_CWD: folder } });
  const rows = readFileSync(join(folder, 'texts.csv'), 'utf8').split('\r\n');

  expect(rows.length).toBeGreaterThan(7000);
  expect(rows).toContainEqual(expect.stringMatching(/^"vote\/words\.ts:\d+","查票码","Tracking code"$/));
  expect(rows.filter((row) => /\b(?:trackers?|CVs?)\b/i.test(row.replace(/\$\{[^}]*\}/g, '')))).toEqual([]);
});
