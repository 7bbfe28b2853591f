/**
 * Checks that reports match `yepiao verify --json` exactly for records with disqualified candidates, choices, a
 * limited scope, a disclosure or rulings.
 */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { sourceOf } from '../src/audit/input.ts';
import { recordObject } from '../src/audit/machine.ts';
import { auditRecord } from '../src/audit/record/audit.ts';
import { Remembering } from './archives.ts';
import { vectorPath } from './support.ts';

it.each([
  ['record-struck', '本人已退出，不能当选'],
  ['record-choice', '可以就“平改坡”、“光伏屋面”再次表决'],
  ['record-disclosed', '"verdict":"carried"'],
  ['record-corrected', '未形成有效决定'],
  ['record-annulled', '未形成有效决定'],
])('%s gets the same report from both verifiers', async (name, sentence) => {
  const report = await auditRecord(
    sourceOf(new Uint8Array(readFileSync(vectorPath(`${name}.zip`)))),
    new Remembering(),
  );
  if (typeof report === 'string') throw new Error(report);
  // Each verifier lists its own limitations, so those are not compared.
  const plain = (text: string): Record<string, unknown> => ({
    ...(JSON.parse(text) as Record<string, unknown>),
    not_proven: undefined,
  });
  const ours = plain(JSON.stringify(recordObject(`${name}.zip`, report)));
  const theirs = plain(readFileSync(vectorPath(`${name}.json`), 'utf8'));
  expect(ours).toEqual(theirs);
  expect(JSON.stringify(ours['items'])).toContain(sentence);
});
