/** Whoever is asked for personal data can read first what happens to them. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';

const SOURCES = fileURLToPath(new URL('../src/', import.meta.url));

/**
 * These only look something up or compare it, and store nothing that is typed. The link in the page's footer serves
 * them.
 */
const LOOKUPS = [
  'public/check/CheckScreen.vue',
  'public/log/LogScreen.vue',
  'public/roll/VoterList.vue',
  'vote/parts/FactorScreen.vue',
];

it('each form that takes an owner’s data links to the privacy notice', () => {
  const names = readdirSync(SOURCES, { recursive: true, encoding: 'utf8' }).filter((name) =>
    /^(?:base|public|vote)\/.*\.vue$/.test(name),
  );
  const withoutLink = names.filter((name) => {
    const source = readFileSync(join(SOURCES, name), 'utf8');
    return source.includes('<form') && !source.includes('<PrivacyNote');
  });
  expect(new Set(withoutLink)).toEqual(new Set(LOOKUPS));
});
