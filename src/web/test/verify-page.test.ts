/** Tests how the verifier page presents a record, including paper ballot totals and damaged downloads. */
import { readFileSync } from 'node:fs';
import { expect, it, vi } from 'vitest';
import { createSSRApp, type Component } from 'vue';
import { renderToString } from 'vue/server-renderer';
import { sourceOf } from '../src/audit/input.ts';
import type { Weight } from '../src/audit/outcome/weight.ts';
import { auditRecord } from '../src/audit/record/audit.ts';
import { findFiledRecord } from '../src/audit/record/reader.ts';
import { isDamaged, isRecordValid, recordConclusion, type RecordReport } from '../src/audit/record/report.ts';
import { Remembering, unpack } from './archives.ts';
import { vectorPath } from './support.ts';

const record = new Uint8Array(readFileSync(vectorPath('record.zip')));
const checker = new Remembering();
async function runAudit(bytes: Uint8Array): Promise<RecordReport> {
  const report = await auditRecord(sourceOf(bytes), checker);
  if (typeof report === 'string') throw new Error(report);
  return report;
}

it('shows the numbers of blank and invalid paper ballots from the tally sheet', async () => {
  const report = await runAudit(record);
  const [item] = report.items ?? [];
  if (!item) throw new Error('the record decides nothing');
  const { turnout } = item;
  const weight = (people: bigint): Weight => ({ people, area: people * 9_000n });
  const both = { ...turnout.both, blank: weight(3n), invalid: weight(2n) };
  const paper = { ...turnout.paper, blank: weight(1n), invalid: weight(2n) };
  // The app reads the browser's language and sets the document's.
  vi.stubGlobal('navigator', { language: 'zh-CN' });
  vi.stubGlobal('document', { documentElement: {} });
  const part: { readonly default: unknown } = await import('../src/verify/parts/ItemPart.vue');
  const page = await renderToString(
    createSSRApp(part.default as Component, {
      report,
      item: { ...item, turnout: { ...turnout, both, paper } },
      number: 1,
    }),
  );
  const cells = (name: string): (string | undefined)[] =>
    [...(page.split(name)[1]?.split('</tr>')[0] ?? '').matchAll(/<td>([^<]*)/g)].map(([, text]) => text);
  expect([cells('（空白票）'), cells('（无效票）')]).toEqual([
    ['3 人', '270.00 ㎡'],
    ['2 人', '180.00 ㎡'],
  ]);
});

it('shows a warning about forged votes next to the verdict when the service generated the credentials', async () => {
  vi.stubGlobal('navigator', { language: 'zh-CN' });
  vi.stubGlobal('document', { documentElement: {} });
  const part: { readonly default: unknown } = await import('../src/verify/parts/VerdictCard.vue');
  const report = await runAudit(record);
  const render = (madeBy: string, log = report.log): Promise<string> => {
    const opened = { kind: 'record', report: { ...report, madeBy, log } };
    return renderToString(
      createSSRApp(part.default as Component, { opened, holds: true, verdict: { zh: '', en: '' }, failing: [] }),
    );
  };
  expect(await render('service')).toMatch(/能替没投票的业主投票[^]*#\/participants/);
  expect(await render('authority')).not.toContain('能替');
  expect(await render('service', { ...report.log, ballots: 0, papers: 9 })).not.toContain('能替');
});

it('finds the record inside a filing bundle, and none inside a record', () => {
  const name = Buffer.from('record.zip');
  const local = Buffer.alloc(30);
  const central = Buffer.alloc(46);
  const end = Buffer.alloc(22);
  local.writeUInt32LE(0x04034b50);
  local.writeUInt16LE(name.length, 26);
  central.writeUInt32LE(0x02014b50);
  central.writeUInt32LE(record.length, 20);
  central.writeUInt16LE(name.length, 28);
  end.writeUInt32LE(0x06054b50);
  end.writeUInt32LE(central.length + name.length, 12);
  end.writeUInt32LE(local.length + name.length + record.length, 16);
  const found = findFiledRecord(sourceOf(Buffer.concat([local, name, record, central, name, end])))?.source;
  expect(found && Buffer.from(found.read(0, found.size)).equals(record)).toBe(true);
  expect(findFiledRecord(sourceOf(record))).toBeUndefined();
});

it('reports a flipped bit anywhere as a damaged file', async () => {
  expect(isDamaged((await runAudit(record)).checks)).toBe(false);
  for (let at = 5_000; at < record.length - 2_000; at += 12_347) {
    const flipped = record.slice();
    flipped[at] = (flipped[at] as number) ^ 4;
    const report = await runAudit(flipped);
    expect([at, isRecordValid(report), isDamaged(report.checks)]).toEqual([at, false, true]);
    const { zh, en } = recordConclusion(report);
    expect([
      zh.indexOf('重新下载') < zh.indexOf('有人改过'),
      en.indexOf('Download it again') < en.indexOf('altered'),
    ]).toEqual([true, true]);
  }
});

it('suggests upgrading only when a newer format could have caused the error', async () => {
  const forged = unpack('forged.tar.zst');
  const suggestsUpgrade = async (name: string) =>
    recordConclusion(await runAudit(forged.get(name) as Uint8Array)).zh.includes('本程序太旧');
  expect([
    await suggestsUpgrade('choice-a_new_field_under_version_1.zip'),
    await suggestsUpgrade('choice-a_wrong_winner.zip'),
  ]).toEqual([true, false]);
});
