/** Checks that an archive is read ahead while ballots are verified, and that each verdict is matched to its ballot. */
import { setImmediate } from 'node:timers/promises';
import { expect, it, vi } from 'vitest';
import { auditPair } from '../src/audit/archive/audit.ts';
import { Writer } from '../src/audit/archive/writer.ts';
import { HERE, type Checker } from '../src/audit/checker.ts';
import { inputOf, sourceOf } from '../src/audit/input.ts';
import { concat, hex, textOf, utf8 } from '../src/crypto/bytes.ts';
import { digest } from '../src/crypto/hash.ts';
import { bilingual } from '../src/i18n/text.ts';
import { vectors } from './support.ts';

const { election } = vectors<{ attacked: { election: string } }>('ballots-by-typescript.json').attacked;
const { public_key: credential } = JSON.parse(election) as { public_key: string };

/** Builds an archive with numbers in place of ballots. Those at the heights in `wrong` are marked as invalid. */
function writeArchive(count: number, wrong: readonly number[], credentials = [credential]) {
  const parts: Uint8Array[] = [];
  const setup = { election: utf8(election), trustees: utf8('[]'), credentials: utf8(JSON.stringify(credentials)) };
  const writer = new Writer({ write: (bytes) => parts.push(bytes) }, 1_800_000_000, setup);
  for (let height = 1; height <= count; height += 1) {
    const ballot = utf8(wrong.includes(height) ? `"wrong ${height}"` : `"${height}"`);
    writer.ballot(ballot, hex(digest(ballot)));
  }
  return inputOf(sourceOf(concat(...parts)));
}

it('keeps two chunks in flight, and checks ballots shared by both archives once', async () => {
  let open = 0;
  let mostOpen = 0;
  let asked = 0;
  const checker: Checker = {
    points: (texts) => HERE.points(texts),
    async ballots(_, ballots) {
      asked += ballots.length;
      mostOpen = Math.max(mostOpen, (open += ballots.length));
      // Smaller batches finish sooner.
      for (let turn = 0; turn < ballots.length; turn += 1) await setImmediate();
      open -= ballots.length;
      return ballots.map((bytes) =>
        textOf(bytes)?.includes('wrong')
          ? { fault: bilingual('假', 'false') }
          : { credential, ciphertexts: new Uint8Array() },
      );
    },
  };
  const people = writeArchive(400, [1, 128, 129, 400]);
  const area = writeArchive(520, [1, 300, 520]);
  const openMeanwhile: number[] = [];
  const sides = await auditPair(
    people,
    area,
    checker,
    () => undefined,
    () => openMeanwhile.push(open),
  );
  expect(openMeanwhile.slice(0, 2)).toEqual([128, 256]);
  const checks = sides.map(({ report }) => report.checks.find(({ check }) => check === 'ballots'));
  expect(checks.map((check) => check?.examined)).toEqual([400, 520]);
  expect(checks.map((check) => check?.findings.map(({ height }) => height))).toEqual([
    [1, 128, 129, 400],
    [1, 300, 520],
  ]);
  expect([mostOpen, asked]).toEqual([256, 520 + 4]);
});

const NO_POINT = 'f'.repeat(64);

it.each([
  [[credential], [credential], 1, [0, 0]],
  [[credential], [credential, NO_POINT], 2, [0, 1]],
  [[credential, NO_POINT], [credential, NO_POINT], 2, [1, 1]],
])(
  'checks good credentials once, and finds a bad one in each archive that lists it (%#)',
  async (people, area, asked, failures) => {
    const checker = { ...HERE };
    const points = vi.spyOn(checker, 'points');
    const sides = await auditPair(writeArchive(0, [], people), writeArchive(0, [], area), checker, () => undefined);
    expect(sides.map(({ report }) => report.checks.find(({ check }) => check === 'credentials')?.failures)).toEqual(
      failures,
    );
    expect(points).toHaveBeenCalledTimes(asked);
  },
);
