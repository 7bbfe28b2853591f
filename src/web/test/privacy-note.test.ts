/** Checks that users can read the privacy notice before they enter personal data. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { listFiles } from './list-files.ts';

const SOURCES = fileURLToPath(new URL('../src/', import.meta.url));

/** These forms only look up or compare their input and never store it, so the link in the footer is enough. */
const LOOKUPS = [
  'public/check/CheckScreen.vue',
  'public/log/LogScreen.vue',
  'public/register/MoveForm.vue',
  'public/roll/VoterList.vue',
  'vote/parts/FactorScreen.vue',
];

it('each form that takes an owner’s data links to the privacy notice', () => {
  const names = listFiles(SOURCES).filter((name) => /^(?:base|public|vote)\/.*\.vue$/.test(name));
  const withoutLink = names.filter((name) => {
    const source = readFileSync(join(SOURCES, name), 'utf8');
    return source.includes('<form') && !source.includes('<PrivacyNote');
  });
  expect(new Set(withoutLink)).toEqual(new Set(LOOKUPS));
});
