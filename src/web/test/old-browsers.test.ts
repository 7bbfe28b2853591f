import { execFileSync } from 'node:child_process';
import { expect, it } from 'vitest';

it('a browser without Object.hasOwn is helped before the library is loaded', () => {
  // Vitest's own module loader needs Object.hasOwn, so this runs in another process.
  const script = `
    delete Object.hasOwn;
    const { VotingKey } = await import('../src/crypto/index.ts');
    const { credential } = VotingKey.derive('My9nJ-ruuhJC-Dt8gP-ZhGg1C', 'o3JHbEwRLoXJh1');
    console.log(JSON.stringify([Object.hasOwn({ a: 1 }, 'a'), Object.hasOwn({ a: 1 }, 'toString'), credential]));`;
  const output = execFileSync(process.execPath, ['--input-type=module', '--eval', script], {
    cwd: import.meta.dirname,
    encoding: 'utf8',
  });

  expect(JSON.parse(output)).toEqual([true, false, expect.stringMatching(/^edceca54/)]);
});

it('a browser without String.replaceAll reads a rule set with long numbers all the same', async () => {
  const own = Object.getOwnPropertyDescriptor(String.prototype, 'replaceAll') as PropertyDescriptor;
  try {
    Reflect.deleteProperty(String.prototype, 'replaceAll');
    await import('../src/audit/record/rules.ts');
    const { parse } = await import('smol-toml');
    expect(parse('least = 1_000')['least']).toBe(1000);
  } finally {
    Object.defineProperty(String.prototype, 'replaceAll', own);
  }
});
