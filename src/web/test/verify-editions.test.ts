/** Tests what the verifier page and its printed report show for each edition of a record. */
import { describe, expect, it } from 'vitest';
import { sourceOf } from '../src/audit/input.ts';
import { auditRecord } from '../src/audit/record/audit.ts';
import { compare } from '../src/audit/record/compare.ts';
import { hold } from '../src/audit/record/kept.ts';
import { isRecordValid, recordConclusion, type RecordReport } from '../src/audit/record/report.ts';
import { warningsOf } from '../src/audit/record/warnings.ts';
import { fromHex, hex, utf8 } from '../src/crypto/bytes.ts';
import { base64Digest } from '../src/crypto/hash.ts';
import { leafHash } from '../src/crypto/log/merkle.ts';
import { sortChecks } from '../src/verify/checks.ts';
import { explainSecondTally } from '../src/verify/remarks.ts';
import { describePoll } from '../src/verify/sheet/poll.ts';
import type { Sheet } from '../src/verify/sheet/sheet.ts';
import { applyLater } from '../src/verify/work/auditor.ts';
import { Remembering, unpack } from './archives.ts';
import { fileLines } from './record-files.ts';
import { note, noteKey } from './signed.ts';

const forged = unpack('forged.tar.zst');
const checker = new Remembering();
const EDITIONS = ['public', 'full'] as const;

function load(name: string): Uint8Array {
  const bytes = forged.get(`v4-${name}.zip`);
  if (!bytes) throw new Error(`There is no vector called ${name}`);
  return bytes;
}

async function audit(name: string): Promise<RecordReport> {
  const report = await auditRecord(sourceOf(load(name)), checker);
  if (typeof report === 'string') throw new Error(report);
  return report;
}

async function openRecord(name: string) {
  const audited = await audit(name);
  const report = { ...audited, madeBy: audited.opening?.credentials.madeBy };
  const conclusion = recordConclusion(audited);
  const digests = { file: undefined, roll: undefined, result: undefined };
  return {
    kind: 'record',
    name,
    report,
    valid: isRecordValid(audited),
    conclusion,
    machine: {},
    digests,
  } as const;
}

async function print(name: string, areas?: 'exact'): Promise<Sheet> {
  const opened = await openRecord(name);
  return describePoll(opened, [], false, opened.conclusion, areas);
}

const toText = (value: unknown): string =>
  JSON.stringify(value, (_, field: unknown) => (typeof field === 'bigint' ? String(field) : field));

describe('the page', () => {
  it('claims checks of the area only for the full record', async () => {
    const describeChecks = async (name: string): Promise<string> =>
      toText(
        sortChecks(await openRecord(name), false).others.flatMap(({ checks, words }) =>
          checks.map(({ check }) => words[check]),
        ),
      );
    const [fromPublic, fromFull] = [await describeChecks('proposal-public'), await describeChecks('proposal-full')];

    for (const claim of ['Both archives', '两份', '两个合计', 'by both people and area', 'recomputed under the law']) {
      expect(fromFull).toContain(claim);
      expect(fromPublic).not.toContain(claim);
    }
  });

  it('has the same note on the second tally for both editions', async () => {
    const findNote = async (name: string) => explainSecondTally((await openRecord(name)).report);
    const fromFull = await findNote('choice-full');

    expect(fromFull?.en).toContain('did not vote');
    expect(await findNote('choice-public')).toEqual(fromFull);
    expect(await findNote('proposal-public')).toBeUndefined();
  });
});

describe('the printed report', () => {
  it.each(EDITIONS)('is confident about an honest %s record, and names its edition', async (edition) => {
    const sheet = await print(`proposal-${edition}`);

    expect(sheet.tone).toBe('passed');
    // Voting lasts only minutes in every vector.
    expect(sheet.warnings.filter(({ en }) => !en.startsWith('Voting lasted'))).toEqual([]);
    expect(sheet.caveat.en).toContain(`Checked: the ${edition} record`);
  });

  it('says that the recount agrees only if the record proves the outcome', async () => {
    const attested = await print('proposal-public');
    expect(toText(attested)).not.toMatch(/recount agrees|重算结果与档案一致/);
    expect(toText(attested.notes)).toContain('Item 1: The head count is verified. Checking the area majority');

    for (const name of ['proposal-full', 'landslide-public']) {
      const proven = await print(name);
      expect(proven.headline.en, name).toContain('the recount agrees');
      expect(toText(proven), name).not.toContain('needs the full record');
    }
  });

  it.each(['proposal', 'election', 'choice', 'blank', 'contested', 'recounted', 'annulled', 'struck'])(
    'has the same figures and remarks for both editions of %s',
    async (name) => {
      const [fromPublic, fromFull] = [await print(`${name}-public`), await print(`${name}-full`)];
      const listRemarks = ({ notes }: Sheet) => notes.filter(({ en }) => !/exact areas|full record/i.test(en));

      expect(fromFull.result?.figures).toEqual(fromPublic.result?.figures);
      expect(fromFull.warnings).toEqual(fromPublic.warnings);
      expect(listRemarks(fromFull)).toEqual(listRemarks(fromPublic));
      expect(toText([fromPublic.notes, fromPublic.warnings])).not.toContain('㎡');
    },
  );

  it('has exact areas only on request, and then must not be posted', async () => {
    const favour = (await audit('contested-full')).items?.[0]?.options[0]?.both;
    const usual = await print('contested-full');
    const exact = await print('contested-full', 'exact');

    expect(usual.result?.figures[1]?.part.area).toHaveProperty('least');
    expect(usual.restriction).toBeUndefined();
    expect(exact.result?.figures[1]?.part).toEqual(favour);
    expect(exact.restriction?.zh).toContain('不得张贴');
    expect(toText(exact.warnings)).toContain('㎡');
  });

  it('starts with what the record proves about the areas', async () => {
    expect((await print('proposal-full')).caveat.zh).toMatch(/^核对的是完整档案。精确面积已经核对，与结论一致。/);
    expect((await print('landslide-public')).caveat.zh).toContain('人数已足以证明');
    expect((await print('proposal-public')).caveat.zh).not.toContain('人数已足以证明');
  });

  it('refers owners to a trustee only if the poll has any', async () => {
    expect(toText((await print('proposal-public')).notes)).toContain('请街道或钥匙保管人核对');
    expect(toText((await print('paper-only-public')).notes)).toContain('请街道核对');
  });

  it('hides nothing if the ballots are signed', async () => {
    const sheet = await print('signed-ballots-full');

    expect(sheet.result?.figures[1]?.part.area).toBeTypeOf('bigint');
    expect(sheet.restriction).toBeUndefined();
  });
});

describe('a receipt', () => {
  it.each([
    ['public', /, and counts$/],
    ['full', /, and counts with \d+\.\d\d m²$/],
  ])('holds against the %s record', async (edition, words) => {
    const name = `proposal-${edition}`;
    const report = await audit(name);
    const ballot = report.ballots.find(({ fate }) => fate.became === 'counts');
    if (!ballot || !report.opening) throw new Error('The record has no counted ballot');

    const { origin } = report.opening;
    const leaf = fileLines(load(name), 'log.jsonl')[ballot.index] ?? '';
    const tracker = base64Digest(fromHex(ballot.sha256) ?? new Uint8Array());
    const phi = report.archives[0].election?.phi;
    const lines = [
      'yepiao/receipt/v1',
      origin,
      phi,
      ballot.index,
      hex(leafHash(utf8(leaf))),
      tracker,
      ballot.time,
      leaf,
    ];
    const held = hold(note(noteKey(origin, 2), 2, `${lines.join('\n')}\n`), report);

    expect(held.holds).toBe(true);
    expect(held.said.en).toMatch(words);
  });
});

describe.each(EDITIONS.flatMap((older) => EDITIONS.map((newer) => [older, newer])))(
  'an older %s record and a newer %s one',
  (older, newer) => {
    const continues = async (earlier: string, later: string): Promise<unknown> =>
      compare(sourceOf(load(`${earlier}-${older}`)), await audit(`${later}-${newer}`));

    it.each([
      ['doubts', 'doubts'],
      ['warnings', 'warnings'],
      ['doubts', 'contested'],
      ['proposal', 'recounted'],
      ['recounted', 'annulled'],
    ])('agree if %s became %s', async (earlier, later) => {
      expect(await continues(earlier, later)).toMatchObject({ holds: true });
    });

    it.each([
      ['contested', 'doubts'],
      ['annulled', 'recounted'],
    ])('disagree if %s went back to %s', async (earlier, later) => {
      expect(await continues(earlier, later)).toMatchObject({ holds: false });
    });
  },
);

it.each(EDITIONS)('later facts add a warning to the %s record, in head counts', async (edition) => {
  const report = await audit(`proposal-${edition}`);
  const facts = { corrections: 0, doubts: { challenged: { people: 1 } }, miscount: false, periods: [] };
  const digest = '0'.repeat(64);
  const index = report.leafHashes.length;
  const time = report.end?.time;
  const leaf = { exact: digest, facts, index, nonce: '0'.repeat(32), time, turnout: digest, type: 'facts' };

  const update = applyLater(report, [utf8(JSON.stringify(leaf))], 'record.zip');
  const warnings = warningsOf({ ...report, disclosure: update?.disclosure }).map(({ en }) => en);
  expect(warnings).toContain('Ballots that are counted despite an upheld objection: 1 owner.');
  expect(warnings.join()).toContain('could change the outcome');
});
