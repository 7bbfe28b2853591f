/**
 * Checks that the manual quotes real labels, that its links and pictures exist, and that each console screen links to a
 * section.
 */
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { helpLink } from '../src/desk/frame/help.ts';
import { SCREENS } from '../src/desk/screens.ts';
import { MANUAL, readManual, renderPage, resolveLink } from '../tools/manual.ts';
import { listFiles } from './list-files.ts';

const sources = readManual();
const withoutStop = (text: string): string => text.replace(/[。：]$/, '');

/** Collects the pattern's captures from all source files under a folder. */
function findTexts(relative: string, pattern: RegExp): Set<string> {
  const folder = fileURLToPath(new URL(relative, import.meta.url));
  const names = listFiles(folder).filter((name) => /\.(?:[jt]s|vue|rs)$/.test(name));
  return new Set(
    names.flatMap((name) =>
      [...readFileSync(join(folder, name), 'utf8').matchAll(pattern)].map(([, text = '']) => withoutStop(text)),
    ),
  );
}

it('every quoted label matches a complete string in the app', () => {
  // The service writes the footer of the pages, and the tasks.
  const pages = new Set([
    ...findTexts('../src/', /\b(?:bilingual|said|chineseOnly)\(\s*'([^']*)'/g),
    // The manual uses the preparatory group's title for the chair.
    ...[...findTexts('../src/', /\b(?:bilingual|said|chineseOnly)\(\s*`([^`]*)`/g)].map((text) =>
      text.replace(/\$\{chair\.zh\}/g, '组长'),
    ),
    ...findTexts('../../../crates/server/src/render/site/', /\bselect\(\[\s*"([^"]*)"/g),
    ...findTexts('../../../crates/flows/src/upkeep/tasks/', /\[\s*"([^"]*)"/g),
  ]);
  // The operator also sees messages from the binary.
  const program = ['../../../crates/server/src/', '../../../crates/api/src/', '../../cli/'].flatMap((folder) => [
    ...findTexts(folder, /"(\p{Script=Han}[^"\n]*|[^"\n]{1,12}\p{Script=Han})"/gu),
  ]);
  const quotations = [...sources].flatMap(([name, text]) =>
    [...text.matchAll(/「([^」]*)」/g)].map(([, words = '']) => ({ name, words })),
  );
  expect(quotations.length).toBeGreaterThan(200);
  expect(
    quotations.filter(({ name, words }) => !pages.has(words) && !(name === 'operator.md' && program.includes(words))),
  ).toEqual([]);
});

it('all links resolve, all pictures are used, and the pictures total under 1 MB', () => {
  const shown = new Set<string>();
  const picture = (path: string): string => (shown.add(path), path);
  // Rendering throws on a broken link.
  const pages = [...sources.keys()].map((name) => renderPage(sources, name, { style: '', picture }));
  // Markdown leaves `**` unparsed between Chinese punctuation and a letter.
  expect(pages.flatMap((page) => page.match(/.{0,20}\*\*.{0,20}/g) ?? [])).toEqual([]);
  const files = listFiles(join(MANUAL, 'images')).map((name) => `images/${name}`);
  expect([...shown].sort()).toEqual(files.sort());
  expect(files.reduce((sum, file) => sum + statSync(join(MANUAL, file)).size, 0)).toBeLessThan(1_000_000);
});

it('links are rewritten to service URLs, and a broken link fails the build', () => {
  const resolve = (link: string): string => resolveLink(sources, 'chair.md', link);
  expect(['README.md', 'tellers.md#count', '#roll'].map(resolve)).toEqual([
    '/help',
    '/help/tellers#count',
    '/help/chair#roll',
  ]);
  for (const link of ['../desk.md', 'nobody.md', 'tellers.md#today', '#count'])
    expect(() => resolve(link), link).toThrow('leads nowhere');
});

it('each console screen links to a section that exists', () => {
  const today = [false, true].map((isOnlyOperator) => helpLink(undefined, isOnlyOperator));
  expect(today).toEqual(['/help/chair#today', '/help/operator#today']);
  for (const address of [...today, ...SCREENS.map((screen) => helpLink(screen))]) {
    expect(address).toMatch(/#[a-z]+$/);
    expect(resolveLink(sources, '', address.replace('/help/', '').replace('#', '.md#'))).toBe(address);
  }
});
