/**
 * Changes each kind of field of an honest evidence file, and gives the newly signed file to both verifiers. It needs
 * the binary, but no browser. Set `SEED` to try other changes.
 */
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { pack, type Built, type World } from '../../../../tests/tools/evidence/build.mjs';
import { petition, replacedVotes, survey } from '../../../../tests/tools/evidence/lists.mjs';
import { auditEvidence, type Evidence } from '../../src/audit/evidence/audit.ts';
import { judgeKeptNote, readKeptNote } from '../../src/audit/evidence/kept.ts';
import { sourceOf } from '../../src/audit/input.ts';
import { describeEvidence } from '../../src/verify/evidence/describe.ts';
import { describeList, forge, listFields, sign, type Field } from '../evidence-forger.ts';
import { expect, test } from './fixtures.ts';
import { programPath } from './program.ts';

const SEED = process.env['SEED'] ?? '1';
const HOUR = 3_600_000;
const DIGEST = 'ab'.repeat(32);

/** Well-formed values for the fields that are words, digests or `null`. */
const VALUES: Readonly<Record<string, readonly unknown[]>> = {
  purpose: ['opinion', 'comments', 'petition', 'signed_vote'],
  subject: [null, 'rebuilding', 'use_of_fund'],
  state: ['cancelled'],
  verdict: [null, 'carried', 'rejected'],
  way: ['phone', 'door', 'paper', 'mandate'],
  entered_by: [null, 'chair'],
  agent: ['易尔'],
  corrects: [1, 4],
  paragraph: [1],
  comment: [{ paragraph: null, text: '好' }],
  sender: [{ holder: 'h-a', name: '王安', phone: 'p', is_number_changed: false }],
  petition: [
    {
      unit: { building: '3', stair: '1', room: '101' },
      name: '王安',
      is_from_changed_number: false,
      is_entered_again: false,
    },
  ],
  digest: [DIGEST],
  scan: [DIGEST],
  signature: [DIGEST],
};

/** The specification's names for the parts of a list's description. */
const PART_NAMES: Readonly<Record<string, string>> = {
  lines: 'line',
  voters: 'electorate',
  leaves: 'leaf',
  questions: 'wording',
  madeAt: 'made_at',
};

const specification = readFileSync(new URL('../../../../docs/spec/evidence.md', import.meta.url), 'utf8');
const limits = /## What the file cannot prove\n[^]*?\n## /.exec(specification)?.[0] ?? '';
const UNPROVABLE = [...limits.matchAll(/`([\w.]+)`/g)].map(([, name]) => name);

function pick<T>(items: readonly T[], label: string): T {
  const random = createHash('sha256').update(`${SEED} ${label}`).digest().readUInt32BE();
  return items[random % items.length] as T;
}

function listOtherValues({ path, value }: Field): readonly unknown[] {
  const listed = VALUES[path.at(-1) ?? ''];
  if (listed) return listed.filter((other) => other !== value);
  if (typeof value === 'string') return [`${value}7`];
  if (typeof value !== 'number') return [!value];

  const steps = value > 1e12 ? [HOUR / 2, 30 * HOUR, 600 * HOUR] : [1, 2];
  return steps.flatMap((step) => [value + step, value - step]).filter((other) => other >= 0);
}

/** Returns a name such as `line.sender.phone`. A voter without a line is called `silent_voter`. */
function nameField({ path: [part = '', ...rest] }: Field, world: World): string {
  const members = rest.filter((name) => !/^\d+$/.test(name));
  // In these lists, the voters who have a row in the table come first.
  const isSilent = rest[0] === 'voters' && Number(rest[1]) >= (world['rows'] as unknown[]).length;
  return [isSilent ? 'silent_voter' : (PART_NAMES[part] ?? part), ...members].join('.');
}

/** Returns nothing if the file is refused. */
function verifyWithBoth(built: Built, label: string): Evidence | undefined {
  const zip = new Uint8Array(pack(built));
  const file = test.info().outputPath('evidence.zip');
  writeFileSync(file, zip);

  const { stdout } = spawnSync(programPath ?? 'yepiao', ['verify', file, '--json'], { encoding: 'utf8' });
  const { fault } = JSON.parse(stdout) as { fault: { check: string } | null };
  const report = auditEvidence(sourceOf(zip));
  expect.soft(report?.fault?.check, label).toBe(fault?.check);
  return report?.evidence;
}

/** Returns the report's text without the digests, since any change alters those. */
const printReport = (evidence: Evidence): string =>
  JSON.stringify(
    describeEvidence({ kind: 'evidence', report: { evidence }, digest: DIGEST }, [], ''),
    (name, value: unknown) => {
      if (name === 'codes') return undefined;
      return typeof value === 'bigint' ? String(value) : value;
    },
  );

/** Returns the signed note that owners could have saved for the part containing this field. */
function findSavedNote(honest: Built, { path: [part = '', index] }: Field): string | undefined {
  if (part === 'lines') return honest.receipt(Number(index) + 1);
  if (part === 'leaves') return honest.checkpoint(Number(index) + 1);
  return ['opening', 'questions', 'wording'].includes(part) ? honest.receipt(1) : undefined;
}

for (const [purpose, list] of Object.entries({ vote: replacedVotes, survey, petition })) {
  test(`a change to a ${purpose} is refused, reported, or documented as unprovable`, () => {
    const world = describeList(list);
    const honest = sign(world);
    const honestReport = printReport(verifyWithBoth(honest, 'honest') as Evidence);
    const fields = listFields(world);

    // Check the forger's recount first, since a wrong one would make every forgery fail for the wrong reason.
    expect(forge(world, fields[0] as Field).files).toEqual(honest.files);

    for (const name of new Set(fields.map((field) => nameField(field, world)))) {
      const field = pick(
        fields.filter((other) => nameField(other, world) === name),
        `${purpose} ${name}`,
      );
      const value = pick(listOtherValues(field), `${purpose} ${name} value`);
      const label = `${field.path.join('.')} = ${JSON.stringify(value)}`;
      const evidence = verifyWithBoth(forge(world, { ...field, value }), label);
      if (!evidence) continue;

      // A reader cannot spot a forgery from changed totals, so only the signed tally's own statements count as
      // reported.
      const isReported = name.startsWith('end.') && printReport(evidence) !== honestReport;
      const isDocumented = UNPROVABLE.some((prefix) => `${name}.`.startsWith(`${prefix ?? ''}.`));
      expect.soft(isReported || isDocumented, label).toBe(true);

      const saved = readKeptNote(findSavedNote(honest, field) ?? '');
      if (saved) expect.soft(judgeKeptNote(saved, evidence).outcome, label).toMatch(/_fork$/);
    }
  });
}
