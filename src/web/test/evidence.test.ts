/** Checks the evidence verifier against the test vectors, and the page's message for each result. */
import { expect, it } from 'vitest';
import { auditEvidence } from '../src/audit/evidence/audit.ts';
import { judgeKeptNote, readKeptNote, decideVerdict, type Judged } from '../src/audit/evidence/kept.ts';
import { findLinkedNote, formatFingerprint, toLinkParameter } from '../src/audit/evidence/notes.ts';
import { listOmissions } from '../src/audit/evidence/omissions.ts';
import { sourceOf } from '../src/audit/input.ts';
import { describeEvidence } from '../src/verify/evidence/describe.ts';
import { decodeZip, EVIDENCE, type EvidenceCase } from './evidence-vectors.ts';

function verify(vector: EvidenceCase) {
  const report = auditEvidence(sourceOf(decodeZip(vector)));
  if (!report) throw new Error('no evidence file');
  const { evidence } = report;
  const kept = vector.kept.flatMap(({ text }): Judged[] => {
    const note = readKeptNote(text);
    return note && evidence ? [judgeKeptNote(note, evidence)] : [];
  });
  return { report, kept, sheet: describeEvidence({ kind: 'evidence', report, digest: '0'.repeat(64) }, kept, '') };
}

it.each(EVIDENCE.cases)('$name', (vector) => {
  const { report, kept, sheet } = verify(vector);
  expect(report.fault ? { check: report.fault.check, number: report.fault.number ?? null } : null).toEqual(
    vector.fault,
  );
  expect(kept.map(({ outcome, status }) => [outcome, status ?? null])).toEqual(
    vector.kept.map(({ outcome, status }) => [outcome, status]),
  );
  expect(report.fault ? 'invalid' : decideVerdict(report.evidence, kept)).toBe(vector.verdict);
  expect(report.evidence ? listOmissions(report.evidence) : []).toEqual(vector.omitted ?? []);
  // A valid file gets no green tick if the staff's changes decided the vote.
  const list = report.evidence?.list;
  const otherVerdict = (list?.conduct ?? list?.disclosure)?.verdictByOwnLines ?? list?.disclosure?.verdictAsPublished;
  const tones: Record<string, string> = {
    valid: otherVerdict ? 'open' : 'passed',
    invalid: 'failed',
    incomplete: 'open',
  };
  expect(sheet.tone).toBe(tones[vector.verdict]);
  // A file that failed shows no figures, and only a contradiction is a reason to object.
  if (report.fault) expect(sheet.result).toBeUndefined();
  else
    expect(sheet.kept.map(({ text }) => text.zh.includes('提出异议'))).toEqual(
      kept.map(({ outcome }) => outcome.endsWith('_fork')),
    );
});

it('the fingerprint matches the test vectors', () => {
  expect(formatFingerprint(EVIDENCE.key)).toBe(EVIDENCE.fingerprint);
});

it('a note is found in the fragment of a link, and nowhere else', () => {
  const parameter = toLinkParameter('回执\n');
  const links = [
    `https://a.example/verify#${parameter}`,
    `/e/x#/board/y?${parameter}`,
    `https://a.example/verify?${parameter}`,
    `#key${parameter}`,
  ];
  expect(links.map(findLinkedNote)).toEqual(['回执\n', '回执\n', undefined, undefined]);
});

it('every flipped bit that changes a file is detected', () => {
  const good = EVIDENCE.cases.find(({ verdict }) => verdict === 'valid');
  const bytes = good ? decodeZip(good) : new Uint8Array();
  const expected = auditEvidence(sourceOf(bytes));
  expect(expected?.evidence).toBeDefined();
  for (let at = 0; at < bytes.length; at += 23) {
    const report = auditEvidence(sourceOf(bytes.map((byte, index) => (index === at ? byte ^ 4 : byte))));
    if (report?.evidence) expect(report, `byte ${at}`).toEqual(expected);
  }
});
