/** Checks that envelope notes get the same verdicts as in `tests/election/bundles/envelopes.rs`. */
import { expect, it } from 'vitest';
import type { Setup, Work } from '../src/audit/record/audit.ts';
import { checkEnvelopes } from '../src/audit/record/envelopes.ts';
import type { History } from '../src/audit/record/log.ts';
import { hex, utf8 } from '../src/crypto/bytes.ts';
import { digest } from '../src/crypto/hash.ts';
import type { Bilingual } from '../src/i18n/text.ts';
import { vectors } from './support.ts';

const { end, cases } = vectors<{ end: number; cases: { notes: object[]; faults: string[] }[] }>('envelopes-v1.json');
const setup = {
  opening: { closing: { at: end } },
  package: { items: [{}] },
  rules: { proxyCap: 1 },
} as unknown as Setup;

it.each(cases)('case %#: $faults', ({ notes, faults }) => {
  const lines = notes.map((note) => JSON.stringify(note));
  const history = {
    opened: end - 1_000_000,
    papers: lines.map((_, at) => ({ index: 9 + 2 * at, time: end - 100_000 })),
    notices: new Map(lines.map((line, at) => [hex(digest(utf8(line))), 10 + 2 * at])),
  };
  const found: string[] = [];
  const work = {
    take: (_check: string, _file: string, read: (bytes: Uint8Array) => { value?: unknown }) =>
      read(utf8(`${lines.join('\n')}\n`)).value,
    fail: (_check: string, _file: string, { en }: Bilingual) => found.push(en),
    trays: { examine: () => undefined },
  };
  expect(checkEnvelopes(work as unknown as Work, setup, history as unknown as History)).toBeDefined();
  expect(found).toEqual(faults);
});
