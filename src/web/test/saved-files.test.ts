/** Tests trustee and registrar files that editors, email or chat apps have altered. */
import { readFileSync } from 'node:fs';
import { describe, expect, it, vi } from 'vitest';
import { readFile } from '../src/guide/files.ts';
import { readSavedJson, readSavedText } from '../src/guide/text.ts';
import { readVoters } from '../src/participants/registrar.ts';
import { BOARD_FORMAT } from '../src/trustee/board.ts';
import { plainBoard, recognizeFile } from '../src/trustee/inbox.ts';
import { vectorPath, vectors } from './support.ts';

// The real module reads the browser's language.
vi.mock('../src/base/lang.ts', () => ({ say: ({ en }: { en: string }) => en }));

const [{ polynomial }] = vectors<{ members: [{ polynomial: string }] }>('ceremony-v1.json').members;
const { signature, authority } = vectors<{ signature: { file: string }; authority: { voters: string } }>(
  'custody-v1.json',
);
const key = readFileSync(vectorPath('age/two-parts.age'));
const recognize = (content: string | Uint8Array, name = 'file') => recognizeFile(new File([content as BlobPart], name));
const indent = (text: string): string => JSON.stringify(JSON.parse(text), null, '\t');

describe.each<[string, (text: string) => Buffer]>([
  ['with a byte order mark', (text) => Buffer.from(`\ufeff${text}`)],
  ['with other line ends and blanks', (text) => Buffer.from(`\n${text}\n\n`.replace(/\n/g, ' \r\n'))],
  ['as UTF-16 LE', (text) => Buffer.from(`\ufeff${text}`, 'utf16le')],
  ['as UTF-16 BE', (text) => Buffer.from(`\ufeff${text}`, 'utf16le').swap16()],
])('saved %s', (_, save) => {
  it('a trustee’s files parse to their original content', async () => {
    const board = plainBoard('王阿姨', undefined);
    const note = 'origin\n2\nroot\n\n— origin signature';
    expect(await recognize(save(indent(polynomial)), '副本 2-polynomial-1 (1).json.txt')).toEqual({
      kind: 'message',
      round: 2,
      member: 1,
      text: polynomial,
    });
    expect(await recognize(save(indent(signature.file)))).toEqual({ kind: 'signature', text: signature.file });
    expect(await recognize(save(JSON.stringify({ format: BOARD_FORMAT, ...board })))).toEqual({ kind: 'board', board });
    expect(await recognize(save(note))).toEqual({ kind: 'checkpoint', text: note });
  });

  it('the voter list parses to the same voters', () => {
    expect(JSON.parse(authority.voters)).toMatchObject(
      readVoters(readSavedJson(readSavedText(save(indent(authority.voters))))),
    );
  });

  it('an encrypted file is reported as damaged', () =>
    expect(recognize(save(key.toString()), 'my.key')).rejects.toThrow('my.key is damaged'));
});

it('reads files in the legacy Chinese Windows encoding', () =>
  expect(readSavedText(Uint8Array.of(0xcd, 0xf5, 0x2a))).toBe('王*'));

it.each([
  ['2-polynomial-1.json', polynomial.slice(0, 999), 'is incomplete'],
  ['for-Li.json', `{"format":"${BOARD_FORMAT}"}`, 'is incomplete'],
  ['signature-1.json', `Here it is: ${signature.file}`, 'is incomplete'],
  ['record.zip', '', 'is empty'],
  ['voters.json', authority.voters, 'was not recognised'],
])('says what is wrong with %s', (name, content, words) =>
  expect(recognize(content, name)).rejects.toThrow(`${name} ${words}`),
);

it('asks for a zip to be unpacked', () =>
  expect(readFile(new File(['PK\x03\x04'], 'voters.zip'))).rejects.toThrow('extract it'));
