/** Recognises the files that a trustee receives, by their content or by their standard names. */
import { attempt } from '../audit/faults.ts';
import { oneOf, wholeNumber } from '../audit/json.ts';
import { shown } from '../audit/said.ts';
import { Reader, writeInOrder } from '../crypto/json.ts';
import { isZip, readFile } from '../guide/files.ts';
import { readSavedJson, readSavedText } from '../guide/text.ts';
import { bilingual, t } from '../i18n/index.ts';
import type { Place } from '../participants/custody.ts';
import { ParticipantError } from '../participants/trouble.ts';
import { readWorkFactor } from '../participants/vault.ts';
import { BOARD_FORMAT, type Board, type Colleague } from './board.ts';
import { describeDamagedMessage } from './words.ts';

type Received =
  | { readonly kind: 'record' | 'joint' }
  | { readonly kind: 'key'; readonly bytes: Uint8Array }
  | { readonly kind: 'board'; readonly board: Board }
  | { readonly kind: 'signature' | 'checkpoint'; readonly text: string }
  | { readonly kind: 'message'; readonly round: number; readonly member: number; readonly text: string };

function readBoard(reader: Reader): Board {
  const colleague = (trustee: Reader): Colleague => ({
    place: wholeNumber(trustee.field('place')),
    name: shown(trustee.field('name').text()),
    member: wholeNumber(trustee.field('member')),
    messages: trustee.field('messages').list((message) => message.text()),
    signature: trustee.field('signature').text(),
    shared: trustee.field('shared').bool(),
  });

  oneOf(BOARD_FORMAT)(reader.field('format'));
  const place = wholeNumber(reader.field('place'));
  const trustees = reader.field('trustees').list(colleague);
  if (!trustees.some((trustee) => trustee.place === place)) reader.refuse('for one of its trustees');

  const stage = oneOf(
    'voting',
    'paper',
    'adding',
    'signing',
    'decrypting',
    'opening',
    'counted',
    'cancelled',
  )(reader.field('stage'));
  return {
    poll: reader.field('poll').text(),
    title: shown(reader.field('title').text()),
    place,
    threshold: wholeNumber(reader.field('threshold')),
    trustees,
    stage,
  };
}

export async function recognizeFile(file: File): Promise<Received> {
  if (await isZip(file)) return { kind: 'record' };

  const bytes = await readFile(file);
  if (readWorkFactor(bytes)) return { kind: 'key', bytes };

  const name = shown(file.name);
  const saved = readSavedText(bytes);
  const json = readSavedJson(saved);
  const text = json ? writeInOrder(json) : saved;

  // Browsers and file managers may add a prefix or suffix to the name.
  const [, round, member] = /([123])-(?:certificate|polynomial|key)-(\d+)/.exec(file.name) ?? [];
  if (json && round) return { kind: 'message', round: Number(round), member: Number(member), text };
  if (json && text.startsWith('{"signature"')) return { kind: 'signature', text };
  if (text.startsWith('["Pedersen"')) return { kind: 'joint' };
  if ((json && text.startsWith('{"items"')) || text.includes('\n— ')) return { kind: 'checkpoint', text };

  const { value: board } = attempt(() => json && readBoard(new Reader(json)));
  if (board) return { kind: 'board', board };

  // The file was most likely damaged in transit, so the error does not blame the sender.
  if (round || text.includes(BOARD_FORMAT) || file.name.startsWith('signature-'))
    throw new ParticipantError(describeDamagedMessage(name));
  throw new ParticipantError(
    bilingual(
      `不认识 ${name} 这个文件。请看看是不是选错了；收到的文件不要改名，full-record.zip 不要解压。`,
      `${name} was not recognised. Check that it is the right file. Do not rename files or unzip full-record.zip.`,
    ),
  );
}

/** Builds a board from a key's parameters alone. The members' names are unknown, so it shows their numbers. */
export function plainBoard(name: string, place: Place | undefined): Board {
  const idle = { signature: '', shared: false };
  const member = (number: number): Colleague => ({
    ...idle,
    place: number,
    member: number,
    name: t(bilingual(`第 ${number} 号`, `Member ${number}`)),
    messages: ['', '', ''],
  });
  const trustees = place
    ? Array.from({ length: place.members }, (_, at) => member(at + 1))
    : [{ ...idle, place: 1, member: 0, name, messages: [''] }];
  return { poll: '', title: '', place: place?.index ?? 1, threshold: place?.threshold ?? 0, trustees, stage: 'voting' };
}
