/** Tests records that a recount or an annulment corrected, and what the log says after a record was made. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { NO_FACTS } from '../src/audit/disclosure/facts.ts';
import { sourceOf, type Source } from '../src/audit/input.ts';
import { auditRecord } from '../src/audit/record/audit.ts';
import { compare } from '../src/audit/record/compare.ts';
import { discloseRecord } from '../src/audit/record/disclosure.ts';
import { holdExtract } from '../src/audit/record/extract.ts';
import { CERTIFICATE, limitOf, MANIFEST, README_EN, RULINGS } from '../src/audit/record/files.ts';
import { isRecordValid, type RecordReport } from '../src/audit/record/report.ts';
import { Container } from '../src/audit/zip/container.ts';
import { base64url, concat, hex, utf8 } from '../src/crypto/bytes.ts';
import { digest, digestOfText } from '../src/crypto/hash.ts';
import { writeSorted, type Json } from '../src/crypto/json.ts';
import { receiptKey } from '../src/audit/record/opening.ts';
import { applyLater } from '../src/verify/work/auditor.ts';
import { Remembering } from './archives.ts';
import { fileLines, fileText } from './record-files.ts';
import { jws, note } from './signed.ts';
import { vectorPath } from './support.ts';

type Fields = Record<string, Json>;

const RECEIPT_KEY = 2;
const CERTIFICATE_KEY = 3;
const PAPER_KEY = 4;

/** This record has a recount, an order, the revocation of that order, and an annulment. */
const record = new Uint8Array(readFileSync(vectorPath('record-annulled.zip')));
const lines = fileLines(record, RULINGS);
const rulings = lines.map((line) => JSON.parse(line) as { superseded: string; remedy: { sheet: string } });
const certificates = [...rulings.map(({ superseded }) => superseded), fileText(record, CERTIFICATE)];
const checker = new Remembering();

/** Replaces the record's rulings and certificate, and repairs its manifest. */
function repack(newLines: readonly string[], certificate = fileText(record, CERTIFICATE), readme?: string): Source {
  const container = Container.open(sourceOf(record), limitOf);
  const names = container.names.filter((name) => name !== MANIFEST && name !== RULINGS);
  const files = new Map(names.map((name) => [name, container.stream(name)?.takeAll() ?? new Uint8Array()]));
  files.set(CERTIFICATE, utf8(certificate));
  if (readme !== undefined) files.set(README_EN, utf8(readme));
  if (newLines.length > 0) files.set(RULINGS, utf8(`${newLines.join('\n')}\n`));

  const digests = Object.fromEntries([...files].map(([name, bytes]) => [name, hex(digest(bytes))]));
  files.set(MANIFEST, utf8(writeSorted({ files: digests, format: `yepiao/record/v${files.has(RULINGS) ? 3 : 1}` })));

  const listing = [...files].map(([path, bytes]) => ({ path, size: bytes.length }));
  return { ...sourceOf(concat(...files.values())), listing };
}

/** Returns the record as it was after this many rulings. */
const rollBack = (count: number): Source => repack(lines.slice(0, count), certificates[count]);

const readPayload = (signed = ''): Fields =>
  JSON.parse(Buffer.from(signed.split('.')[1] ?? '', 'base64url').toString()) as Fields;

function signAgain(key: number, signed: string | undefined, changes: Fields): string {
  const payload = writeSorted({ ...readPayload(signed), ...changes });
  return jws(key, signed?.split('.')[0] ?? '', base64url(utf8(payload)));
}

/** Changes a ruling and the certificate after it, as a dishonest service could, and ends the record there. */
function forge(position: number, inRuling: Fields, inCertificate: Fields = {}): Source {
  const line = writeSorted({ ...rulings[position], ...inRuling });
  const changes = { ruling: hex(digestOfText(line)), ...inCertificate };
  return repack([...lines.slice(0, position), line], signAgain(CERTIFICATE_KEY, certificates[position + 1], changes));
}

const forgeSheet = (key: number, changes: Fields): Source =>
  forge(0, { remedy: { type: 'recount', sheet: signAgain(key, rulings[0]?.remedy.sheet, changes) } });

async function audit(source: Source): Promise<RecordReport> {
  const report = await auditRecord(source, checker);
  if (typeof report === 'string') throw new Error(report);
  return report;
}

it.each([
  [0, 'carried', false],
  [1, 'no_decision', false],
  [2, 'no_decision', true],
  [3, 'no_decision', false],
  [4, 'no_decision', true],
])('gives the result after %i rulings', async (count, verdict, isAnnulled) => {
  const report = await audit(rollBack(count));
  expect(isRecordValid(report)).toBe(true);
  expect(report.items).toMatchObject([{ isAnnulled, readings: { byRule: { verdict } } }]);
});

it.each<[string, Source, string]>([
  ['all rulings removed', repack([]), 'annulled: the record says nothing'],
  ['the last ruling removed', repack(lines.slice(0, -1)), 'ruling: the record says'],
  ['the first ruling removed', repack(lines.slice(1)), 'supersedes: the record says nothing'],
  [
    'a name changed in the first ruling',
    repack(lines.join('\n').replace('周敏', '别人').split('\n')),
    'ruling: the record says',
  ],
  ['the original certificate put back', repack(lines, certificates[0]), 'ruling: the record says'],
  ['too many rulings', repack(Array<string>(101).fill('{}')), 'expected 1 to 100'],
  ['the old result signed again', forge(0, {}, { items: readPayload(certificates[0])['items'] ?? [] }), 'items[0]'],
  ['an order that the certificate ignores', forge(1, {}, { annulled: [] }), 'annulled[0]'],
  ['one person named twice', forge(0, { by: ['周敏', '周敏'] }), 'by: expected'],
  ['no reason', forge(0, { reason: '' }), 'reason: is empty'],
  ['an unknown item', forge(3, { remedy: { type: 'annul', items: [1] } }, { annulled: [1] }), 'items: expected'],
  ['a revoked recount', forge(2, { remedy: { type: 'revoke', ruling: 0 } }, { annulled: [0] }), 'still in force'],
  ['a sheet signed with another key', forgeSheet(CERTIFICATE_KEY, {}), 'sheet: '],
  ['the sheet of another poll', forgeSheet(PAPER_KEY, { phi: 'other' }), 'another election'],
])('refuses a record with %s', async (_, source, message) => {
  const report = await audit(source);
  const findings = report.checks.flatMap((check) => check.findings.map(({ said }) => said.en));

  expect(findings.join('\n')).toContain(message);
  expect([isRecordValid(report), report.disclosure]).toEqual([false, undefined]);
});

it('a saved copy reveals that a ruling was withdrawn or replaced', async () => {
  const report = await audit(rollBack(2));
  const copies = [rollBack(0), rollBack(1), rollBack(3), forge(1, { reason: '别的理由' })];
  expect(copies.map((copy) => compare(copy, report))).toMatchObject(
    [true, true, false, false].map((holds) => ({ holds })),
  );
});

it('a proof of participation survives a recount', async () => {
  const report = await audit(rollBack(1));
  const { opening } = report;
  if (!opening) throw new Error('The record has no opening');

  const holds = certificates.slice(0, 3).map((certificate) => {
    const statement = '这一户有一张表决票计入了结果。A ballot of this household was counted.';
    const text = `yepiao/extract/v1\n${opening.origin}\n${hex(digestOfText(certificate))}\n1\n["101"]\n${statement}\n`;
    return holdExtract(note(receiptKey(opening), RECEIPT_KEY, text), report)?.holds;
  });
  expect(holds).toEqual([true, true, false]);
});

/** Returns the conclusion after a later log entry has stated these facts. */
function concludeAfter(report: RecordReport, changes: Fields): string | undefined {
  const facts = writeSorted({ corrections: 0, doubts: {}, miscount: false, periods: [], ...changes });
  const leaf = writeSorted({
    index: report.log.leaves,
    nonce: '0'.repeat(32),
    reason: `yepiao/disclosure/v1 ${facts}`,
    state: 'published',
    time: report.end?.time ?? 0,
    type: 'state',
  });
  return applyLater(report, [utf8(leaf)], 'record.zip')?.conclusion.en;
}

it('later log entries can add doubts, but cannot clear any', async () => {
  const original = await audit(rollBack(0));
  // The warning is about this poll's short notice period.
  expect(concludeAfter(original, {})).toContain('has a warning');
  expect(concludeAfter(original, { miscount: true })).toContain('in doubt');
  expect(concludeAfter(original, { corrections: 1 })).toContain('out of date');
  expect(concludeAfter(original, { miscount: 'yes' })).toBeUndefined();
  expect(concludeAfter({ ...original, statedFacts: { ...NO_FACTS, miscount: true } }, {})).toContain('in doubt');
});

/** Returns the original record with a supplement that admits a miscount and lets the result stand. */
function addSupplement(key: number, changes: Fields = {}): Source {
  const [certificate = ''] = certificates;
  const stands = { by: ['周五', '吴六'], reason: '只差一票' };
  const facts = writeSorted({ corrections: 0, doubts: {}, miscount: true, periods: [], stands });
  const reasons = [`yepiao/disclosure/v1 ${facts}`];
  const payload = writeSorted({ certificate: hex(digestOfText(certificate)), reasons, size: 999, ...changes });

  const header = Buffer.from(certificate.split('.')[0] ?? '', 'base64url').toString();
  const signed = jws(key, base64url(utf8(header.replace('certificate', 'supplement'))), base64url(utf8(payload)));
  return repack([], certificate, `Read me.\nyepiao/supplement/v1 ${signed}\n`);
}

it('a supplement discloses what happened after the count', async () => {
  const report = await audit(addSupplement(CERTIFICATE_KEY));
  expect(report.disclosure?.facts).toMatchObject({ miscount: true, stands: { reason: '只差一票' } });
  // The shortened period stays, and an entry that is older than the supplement changes nothing.
  expect(report.disclosure?.facts.periods).toHaveLength(1);
  expect(concludeAfter(report, { corrections: 1 })).not.toContain('out of date');
});

it.each<[number, Fields]>([
  [PAPER_KEY, {}],
  [CERTIFICATE_KEY, { certificate: '0'.repeat(64) }],
  [CERTIFICATE_KEY, { reasons: [] }],
])('rejects a supplement with key %i and %o', async (key, changes) => {
  expect(isRecordValid(await audit(addSupplement(key, changes)))).toBe(false);
});

it('a saved copy reveals that a supplement was removed or weakened', async () => {
  const saved = addSupplement(CERTIFICATE_KEY);
  const clean = writeSorted({ corrections: 0, doubts: {}, miscount: false, periods: [] });
  const cases: [Source, boolean][] = [
    [addSupplement(CERTIFICATE_KEY, { size: 1000 }), true],
    [addSupplement(CERTIFICATE_KEY, { size: 998 }), false],
    [addSupplement(CERTIFICATE_KEY, { size: 1000, reasons: [`yepiao/disclosure/v1 ${clean}`] }), false],
    [rollBack(0), false],
  ];
  for (const [newer, holds] of cases) expect(compare(saved, await audit(newer))).toMatchObject({ holds });
});

it('a miscount that was admitted before the recount no longer applies', async () => {
  const corrected = await audit(rollBack(1));
  expect(concludeAfter(corrected, { miscount: true })).toContain('has a warning');
  expect(concludeAfter(corrected, { miscount: true, corrections: 1 })).toContain('in doubt');
});

it('does not call an outcome safe while its totals may be miscounted', async () => {
  const report = await audit(rollBack(0));
  const doubts = { rejected: { people: 1n, area: 6000n } };
  const countAssurances = (miscount: boolean): number | undefined =>
    discloseRecord(report, { ...NO_FACTS, doubts, miscount })?.lines.filter(({ en }) => en.includes('could not'))
      .length;

  expect([false, true].map(countAssurances)).toEqual([2, 0]);
});
