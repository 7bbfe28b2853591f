/** Tests the details in the verifier page's report. `yepiao verify --report` is tested with the same vectors. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { auditEvidence } from '../src/audit/evidence/audit.ts';
import { sourceOf } from '../src/audit/input.ts';
import { auditRecord } from '../src/audit/record/audit.ts';
import { isRecordValid, recordConclusion } from '../src/audit/record/report.ts';
import { shortPercent } from '../src/base/figures.ts';
import { describeEvidence } from '../src/verify/evidence/describe.ts';
import { describePoll } from '../src/verify/sheet/poll.ts';
import type { Figure, Sheet } from '../src/verify/sheet/sheet.ts';
import { Remembering, unpack } from './archives.ts';
import { decodeZip, EVIDENCE } from './evidence-vectors.ts';
import { vectors } from './support.ts';

interface Case {
  readonly source: 'evidence' | 'forged' | 'file';
  readonly name: string;
  readonly tone: string;
  readonly warnings: readonly string[];
  readonly shares: readonly string[];
  readonly phrases: readonly string[];
}

const forged = unpack('forged.tar.zst');
const checker = new Remembering();

function describeEvidenceCase(name: string): Sheet {
  const vector = EVIDENCE.cases.find((own) => own.name === name);
  const report = vector && auditEvidence(sourceOf(decodeZip(vector)));
  if (!report) throw new Error(`There is no evidence file called ${name}`);
  return describeEvidence({ kind: 'evidence', report, digest: undefined }, [], '');
}

async function describeRecord(name: string): Promise<Sheet> {
  const bytes = forged.get(name) ?? readFileSync(new URL(`../../../tests/vectors/${name}`, import.meta.url));
  const audited = await auditRecord(sourceOf(new Uint8Array(bytes)), checker);
  if (typeof audited === 'string') throw new Error(audited);

  const report = { ...audited, madeBy: audited.opening?.credentials.madeBy };
  const valid = isRecordValid(audited);
  const conclusion = recordConclusion(audited);
  const digests = { file: undefined, roll: undefined, result: undefined };
  return describePoll({ kind: 'record', name, report, valid, conclusion, machine: {}, digests }, [], false, conclusion);
}

const listShares = ({ part, whole }: Figure): string[] =>
  whole ? (['people', 'area'] as const).map((by) => shortPercent(Number(part[by]), Number(whole[by]))) : [];

it.each(vectors<Case[]>('report-v1.json'))('the report on $name has the shared facts', async (vector) => {
  const sheet = vector.source === 'evidence' ? describeEvidenceCase(vector.name) : await describeRecord(vector.name);

  expect(sheet.tone).toBe(vector.tone);
  expect(sheet.warnings.map(({ zh }) => zh)).toEqual(vector.warnings);
  expect(sheet.result?.figures.flatMap(listShares) ?? []).toEqual(vector.shares);

  const text = JSON.stringify(sheet, (_, value: unknown) => (typeof value === 'bigint' ? undefined : value));
  for (const phrase of vector.phrases) expect(text).toContain(phrase);
});
