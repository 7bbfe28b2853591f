/**
 * Checks `filing.zip` as an office or a court would, by verifying the record and comparing the tables with the
 * certificate.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { inflateRawSync } from 'node:zlib';
import { expect, type Page } from '@playwright/test';
import type { Schema } from '../../src/base/asked.ts';
import { percent } from '../../src/base/figures.ts';
import { programPath, type Json } from './program.ts';

export type Files = ReadonlyMap<string, Buffer>;

/** Unpacks a zip. The local headers must contain the file sizes, as ours do. */
export function unzip(zip: Buffer): Files {
  const files = new Map<string, Buffer>();
  for (let at = 0; zip.readUInt32LE(at) === 0x04034b50;) {
    const named = at + 30 + zip.readUInt16LE(at + 26);
    const from = named + zip.readUInt16LE(at + 28);
    const bytes = zip.subarray(from, from + zip.readUInt32LE(at + 18));
    files.set(zip.toString('utf8', at + 30, named), zip.readUInt16LE(at + 8) === 8 ? inflateRawSync(bytes) : bytes);
    at = from + bytes.length;
  }
  return files;
}

export function findFile(files: Files, end: string): Buffer {
  const found = [...files].find(([name]) => name.endsWith(end));
  if (!found) throw new Error(`no ${end} among ${[...files.keys()].join(', ')}`);
  return found[1];
}

type Certificate = Schema<'Certificate'> & { readonly exact?: string };

const decode = (jws: string): Certificate =>
  JSON.parse(Buffer.from(jws.split('.')[1] ?? '', 'base64url').toString()) as Certificate;

/** Returns the public certificate. */
export const readCertificate = (files: Files): Certificate => decode(findFile(files, 'certificate.jws').toString());

/** Returns the copy with areas that the public certificate of a full record names. */
function readExactCertificate(record: Files): Certificate {
  const { exact } = readCertificate(record);
  const documents = findFile(record, 'exact/documents.jsonl').toString().split('\n');
  const found = documents.find((jws) => createHash('sha256').update(jws).digest('hex') === exact);
  if (!found) throw new Error('the record lacks the exact certificate');
  return decode(found);
}

function withTempFolder<T>(act: (folder: string) => T): T {
  const folder = mkdtempSync(join(tmpdir(), 'yepiao-bundle-'));
  try {
    return act(folder);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Returns the report of `yepiao verify --json`. Throws if the record is not valid. */
export const verifyRecord = (files: Files, verifier = programPath as string): Json =>
  withTempFolder((cwd): Json => {
    writeFileSync(join(cwd, 'record.zip'), findFile(files, 'full-record.zip'));
    return JSON.parse(
      execFileSync(verifier, ['--lang', 'en', 'verify', '--json', 'record.zip'], {
        cwd,
        encoding: 'utf8',
      }),
    ) as Json;
  });

const TOOL = process.env['BELENIOS_TOOL_30'] || 'belenios-tool';
/** Always true in CI, so that a missing tool fails the tests instead of skipping them. */
export const hasIndependentTool = Boolean(process.env['CI']) || spawnSync(TOOL, ['--version']).status === 0;

/** `belenios-tool` accepts both archives, whose results are the certificate's electronic votes. */
export function expectToolToAgree(files: Files): void {
  const record = unzip(findFile(files, 'full-record.zip'));
  withTempFolder((cwd) => {
    for (const side of ['people', 'area'] as const) {
      mkdirSync(join(cwd, side));
      writeFileSync(join(cwd, side, `${side}.bel`), findFile(record, `${side}.bel`));
      const run = (command: string): string =>
        execFileSync(TOOL, ['election', command, '--dir', side], { cwd, encoding: 'utf8', stdio: 'pipe' });
      run('verify');
      const { result } = JSON.parse(run('compute-result')) as { result: number[][] };
      // If a question allows blank votes, their count comes first.
      readExactCertificate(record).items.forEach(({ options }, at) =>
        expect(result[at]?.slice(-options.length)).toEqual(options.map(({ electronic }) => electronic[side])),
      );
    }
  });
}

/** Opens each result printout in `page` and compares its figures with the certificate in the record. */
export async function expectCertifiedFigures(page: Page, files: Files, { hasWarning = false } = {}): Promise<void> {
  const record = unzip(findFile(files, 'full-record.zip'));
  expect(findFile(files, 'certificate.jws')).toEqual(findFile(record, 'certificate.jws'));
  const { items, participation: of } = readExactCertificate(record);
  const read = async (name: string) => {
    await page.setContent(findFile(files, `${name}.html`).toString());
    const text = await page.locator('body').innerText();
    const rows = await page
      .locator('tbody tr')
      .evaluateAll((all) => all.map((row) => [...row.children].map((cell) => cell.textContent)));
    return { text, rows, weights: [...text.matchAll(/(\d+) 人、([\d.]+) ㎡/g)].map((found) => found.slice(1)) };
  };
  type Votes = Schema<'Tally'>;
  const cells = ({ people, area = NaN }: Votes): string[] => [String(people), (area / 100).toFixed(2)];
  const row = (votes: Votes, whole?: Votes) =>
    (['people', 'area'] as const).flatMap((side, at) => [
      cells(votes)[at],
      whole ? percent(votes[side] ?? NaN, whole[side] ?? NaN) : '',
    ]);

  const summary = await read('表决结果汇总表');
  const minutes = await read('会议记录和决定');
  expect(summary.rows.map((own) => own.slice(1))).toEqual(
    items.flatMap(({ options, turnout, readings: { by_rule: reading } }) => [
      row(of.entitled),
      row(reading.took_part, of.entitled),
      ...options.map(({ both }) => row(both, reading.took_part)),
      ...(['blank', 'invalid'] as const).map((kind) => row(turnout.both[kind])),
    ]),
  );
  // A result that comes with a warning is not printed as simply valid.
  const listPrinted = (certified: typeof items): string[] =>
    certified
      .flatMap(({ sentences }) => sentences)
      .map(({ zh }) => (hasWarning ? zh.replace('表决有效', '按已计入的票达到参与比例') : zh));
  for (const sentence of listPrinted(items)) expect(summary.text).toContain(sentence);

  // Only the summary has the areas of answers and channels.
  for (const sentence of listPrinted(readCertificate(files).items))
    expect(minutes.text.includes(sentence), sentence).toBe(!sentence.startsWith('对照'));
  expect(minutes.weights.slice(0, 2)).toEqual([of.entitled, of.took_part].map(cells));
  expect(minutes.text).toContain(`其中纸质选票 ${of.paper.people} 人。`);

  const details = await read('表决明细表');
  const sum = (rows: string[][]): Votes => ({
    people: rows.length,
    area: rows.reduce((all, own) => all + Number(own[3]?.replace('.', '')), 0),
  });
  expect([sum(details.rows), sum(details.rows.filter((own) => own[4] === '已参加'))]).toEqual([
    of.entitled,
    of.took_part,
  ]);
  expect(details.weights).toEqual([of.entitled, of.took_part].map(cells));
  expect(
    details.rows.filter((own) => own.length !== 5),
    'no column for the channel',
  ).toEqual([]);

  const whereabouts = await read('选票在哪里');
  expect(whereabouts.weights).toEqual([cells(of.took_part)]);
  for (const people of [of.paper.people, of.took_part.people - of.paper.people])
    expect(whereabouts.text).toContain(`：${people} 人`);

  const seated = items.flatMap((item) =>
    item.type === 'committee'
      ? [...item.elected, ...item.alternates].map(({ name, position }) => [
          name,
          String(item.options[position]?.both.people),
          '过半数',
        ])
      : [],
  );
  expect((await read('当选名单')).rows.map((own) => [own[1], own[6], own[7]])).toEqual(seated);
}
