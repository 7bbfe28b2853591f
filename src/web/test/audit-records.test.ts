/**
 * Checks that reports match `yepiao verify --json` exactly for records with disqualified candidates, choices, a
 * limited scope, a disclosure or rulings.
 */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { sourceOf } from '../src/audit/input.ts';
import { recordObject } from '../src/audit/machine.ts';
import { auditRecord } from '../src/audit/record/audit.ts';
import { findReservation, isRecordValid } from '../src/audit/record/report.ts';
import { detailsOf, keyFactsOf, notesOf, warningsOf } from '../src/audit/record/warnings.ts';
import { Remembering } from './archives.ts';
import { vectorPath } from './support.ts';
import { unpack } from './unpack.ts';

async function audit(name: string) {
  const bytes = new Uint8Array(readFileSync(vectorPath(`${name}.zip`)));
  const report = await auditRecord(sourceOf(bytes), new Remembering());
  if (typeof report === 'string') throw new Error(report);
  return report;
}

it('finds nothing to remark on in a close but faultless election', async () => {
  const report = await audit('record-faultless');

  expect(report.envelopes?.box).toBe(15);
  expect(findReservation(report)).toBeUndefined();
  expect([...warningsOf(report), ...notesOf(report), ...detailsOf(report)]).toEqual([]);
  expect(keyFactsOf(report).map(({ zh }) => zh)).toEqual([
    '计票时没有未计入或有争议的选票，各项期限没有缩短。',
    '领了纸质选票，没有交回：7 人、面积 560.00 ㎡。',
  ]);
});

it.each([
  ['record-struck', '本人已退出，不能当选'],
  ['record-choice', '可以就“平改坡”、“光伏屋面”再次表决'],
  ['record-disclosed', '"verdict":"carried"'],
  ['record-supplemented', '"verdict":'],
  ['record-corrected', '未形成有效决定'],
  ['record-annulled', '"sentences":[]'],
  ['record-v4-full', '"area_check":"verified"'],
  ['record-v4-public', '"area_check":"attested"'],
  ['record-formation', '"verdict":"too_few_elected"'],
])('%s gets the same report from both verifiers', async (name, sentence) => {
  const report = await audit(name);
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

it.each([
  ['count.zip', true],
  ['recount.zip', true],
  ['undeclared.zip', false],
])('accepts the misdated tally sheet in %s only with a note', async (name, isDeclared) => {
  const bytes = unpack('misdated.tar.zst').get(name) ?? new Uint8Array();
  const report = await auditRecord(sourceOf(bytes), new Remembering());
  if (typeof report === 'string') throw new Error(report);

  expect(isRecordValid(report)).toBe(isDeclared);
  expect(notesOf(report).some(({ en }) => en.includes('dated before voting closed'))).toBe(isDeclared);
});
