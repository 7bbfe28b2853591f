/** Tests the statement of log entries lost in a restore, using bytes produced by the Rust implementation. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { sourceOf } from '../src/audit/input.ts';
import { recordObject } from '../src/audit/machine.ts';
import { auditRecord } from '../src/audit/record/audit.ts';
import { explainsEntry, explainsHead, readLosses, says, type Loss } from '../src/audit/record/losses.ts';
import { fromHex, utf8 } from '../src/crypto/bytes.ts';
import type { Digest } from '../src/crypto/hash.ts';
import { Remembering } from './archives.ts';
import { vectorPath, vectors } from './support.ts';

const { file, notice } = vectors<{ file: string; notice: string }>('losses-v1.json');
const [loss] = readLosses(utf8(file)) as [Loss];

it('a declared data loss matches only the notice that contains its digest', () => {
  expect(loss).toMatchObject({ index: 12, kept: 10, size: 15 });
  expect(says(utf8(notice), loss)).toBe(true);
  for (const other of [
    { ...loss, kept: 9 },
    { ...loss, size: 16 },
    { ...loss, index: 11 },
  ])
    expect(says(utf8(notice), other)).toBe(false);
  expect(says(utf8(notice.replace('notice', 'objection')), loss)).toBe(false);
  expect(() => readLosses(utf8(` ${file}`))).toThrow();
});

it('a declared data loss explains only signatures over the lost part of the log', () => {
  expect([9, 10, 14, 15].map((index) => explainsEntry(loss, index))).toEqual([false, true, true, false]);
  const head = (size: number, root: string) => explainsHead(loss, { origin: '', size, root: fromHex(root) as Digest });
  const other = '00'.repeat(32);
  expect([head(15, loss.root), head(11, other), head(15, other), head(10, other)]).toEqual([true, true, false, false]);
});

it('counts the receipts of lost ballots as the CLI does', async () => {
  const report = await auditRecord(
    sourceOf(new Uint8Array(readFileSync(vectorPath('record-lost.zip')))),
    new Remembering(),
  );
  if (typeof report === 'string') throw new Error(report);
  const ours = JSON.parse(JSON.stringify(recordObject('record-lost.zip', report))) as object;
  // Each verifier lists its own limitations, so those are not compared.
  expect({ ...ours, not_proven: [] }).toEqual({ ...vectors<object>('record-lost.json'), not_proven: [] });
  expect(report.lostVotes).toMatchObject({ receipts: 4, uncounted: { people: 1n } });
});
