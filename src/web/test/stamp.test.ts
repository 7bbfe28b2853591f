/** Tests how the verifier page parses timestamps. The fixtures were generated with `openssl ts`. */
import { expect, it } from 'vitest';
import { holdStamp } from '../src/audit/record/extract.ts';
import { openStamp, toOpensslCommand } from '../src/audit/stamp.ts';
import { vectors } from './support.ts';

const { digest, reply, time, refused } = vectors<{
  digest: string;
  reply: string;
  time: number;
  refused: { name: string; reply: string; fault: string }[];
}>('stamp-v1.json');
const decode = (text: string): Uint8Array => new Uint8Array(Buffer.from(text, 'base64'));

it('parses OpenSSL timestamp responses, or refuses them with a specific error', () => {
  expect(openStamp(decode(reply), digest)).toEqual({ digest, time });
  for (const sample of refused) expect(openStamp(decode(sample.reply), digest), sample.name).toBe(sample.fault);
});

it('accepts a timestamp only for a record’s opening document or certificate', () => {
  const checkStampFor = (file: string) =>
    holdStamp(decode(reply), 'opening.tsr', { digests: new Map([[file, digest]]), rulings: [] });
  expect(checkStampFor('opening.json')).toMatchObject({
    holds: true,
    command: `openssl ts -verify -in opening.tsr -digest ${digest} -attime ${time / 1000} -CAfile ROOT.pem`,
  });
  expect(checkStampFor('certificate.jws')?.said.en).toMatch(/the certificate existed.*signature was not checked/);
  expect(checkStampFor('roll.json')).toMatchObject({ holds: false });
});

it('never includes an unsafe file name in a suggested command', () => {
  for (const name of ['a b.tsr', 'a;b', '$(a)', '-help'])
    expect(toOpensslCommand({ digest, time }, name), name).toContain(' -in STAMP.tsr ');
});
