/** Everything that the pages say is said in both languages, and nothing is said beside `said`. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { listFiles } from './list-files.ts';

const folder = new URL('../src/', import.meta.url);
const files = listFiles(folder).filter((name) => /^(?:base|credentials|demo|desk|doors|community|guide|participants|public|start|trustee|verify|vote)\/.*\.(?:ts|vue)$/.test(name))
  // Slips and notices are in Chinese for everybody.
  .filter((name) => name !== 'credentials/SlipSheet.vue' && name !== 'base/notice.ts')
  // These say nothing: they hold patterns for what others write, and words that make a password weak.
  .filter((name) => name !== 'base/spelling.ts' && name !== 'desk/entry/strength.ts');
/** Without comments, which may be in any language. */
const sources = files.map((name) => [name, readFileSync(new URL(name, folder), 'utf8').replace(/<!--[^]*?-->|\/\*[^]*?\*\/|^\s*\/\/.*$|\s\/\/ .*$/gm, '')] as const);

const TEXT = /'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*"|`(?:[^`\\]|\\.)*`/.source;
const SAID = new RegExp(`(?:bilingual|said)\\(\\s*(${TEXT})\\s*,\\s*(${TEXT})\\s*,?\\s*\\)`, 'g');
const CHINESE_ONLY = new RegExp(`chineseOnly\\(\\s*(?:${TEXT})\\s*,?\\s*\\)`, 'g');
const han = /\p{Script=Han}/u;
/** What is put in is the other's word. */
const own = (text: string): string => text.slice(1, -1).replace(/\$\{[^}]*\}/g, '');

const pairs = sources.flatMap(([name, source]) => [...source.matchAll(SAID)].map(([, zh = '', en = '']) => ({ name, zh: own(zh), en: own(en) })));

it('there are all of them', () => {
  expect(pairs.length).toBeGreaterThan(600);
  // As many as are written, but for the few whose English is a number or put together.
  const written = sources.reduce((sum, [, source]) => sum + [...source.matchAll(/\b(?:bilingual|said)\(\s*['"`]/g)].length, 0);
  expect(written - pairs.length).toBeLessThan(6);
});

it('both languages say something, each in its own signs', () => {
  // A measure word behind a number, or its counterpart, which the other language does without.
  const alone = pairs.filter(({ zh, en }) => (zh === '') !== (en === ''));
  expect(alone.filter(({ zh, en }) => (zh + en).length > 5 && !/^Notices are in Chinese/.test(en))).toEqual([]);
  expect(pairs.filter(({ en }) => han.test(en) && !/王\*\*/.test(en))).toEqual([]);
  expect(pairs.filter(({ zh, en }) => /[A-Za-z]{3}/.test(en) && /[^、，：]/.test(zh) && !han.test(zh))).toEqual([]);
});

it('the staff are addressed in written Chinese, by the glossary’s words', () => {
  const untranslated = sources.flatMap(([name, source]) => [...source.matchAll(CHINESE_ONLY)].map(([zh]) => ({ name, zh: zh.replace(/\$\{[^}]*\}/g, '') })));
  const staff = [...pairs, ...untranslated].filter(({ name }) => /^(?:credentials|desk|doors|trustee)\//.test(name));
  const saying = (words: RegExp): string[] => [...new Set(staff.filter(({ zh }) => words.test(zh)).map(({ name }) => name.split('/').slice(0, -1).join('/')))].sort();
  expect(saying(/不做了|凭什么|他说|已经做了|共[一二三四五六七八九]步|最晚开到|Enter/)).toEqual([]);
  // Only notices are made final, and only trustees handle the log's checkpoint.
  expect(saying(/定稿/)).toEqual(['desk/notices']);
  expect(saying(/防改码/)).toEqual(['trustee']);
});

/** Lines in Chinese that choose their language themselves, or that are Chinese for everybody. */
const MEANT = [
  /(?:lang|locale)(?:\.value)? === 'zh'|\bzh \?/,
  // Of the ballot, which has its answers in Chinese in both languages.
  /THREE = |BESIDE_OFFERS = |ENGLISH: |label.*（\$\{building\}）|question: `\$\{title\}：/,
  // An objection that goes to the staff.
  /我没有投过票/,
  // Both languages at once.
  /这一页出错了 · This page failed/,
  // Both languages on one line, in another form than `said('…', '…')`.
  /\b(?:bilingual|said)\(`|\bfile\('[^']*', '[^']*', '[^']*'|const \[zh, en\] = /,
  // A pattern for what others write is no word.
  /replace\(\/|\.test\(|match\(|GAP = \//,
  // What a cell of the roll says, behind its name on the page.
  /^\s*\[, '[^']*'\],$/,
  /^\s*\p{Script=Han}+: ,$/u,
  // The reason of a decision about a row, which is stored for everybody.
  /FLAT_STAYS|return `证件号码是第/,
];

it('nothing in Chinese stands beside them', () => {
  const beside = sources.flatMap(([name, source]) =>
    source
      .replace(SAID, '')
      .replace(CHINESE_ONLY, '')
      .split('\n')
      .filter((line) => han.test(line) && !MEANT.some((meant) => meant.test(line)))
      .map((line) => `${name}: ${line.trim()}`),
  );
  expect(beside).toEqual([]);
});
