/**
 * Generates voters' credentials outside the service. The files are byte-for-byte compatible with `yepiao credentials`
 * (protocol.md Part I, 11).
 */
import { attempt } from '../audit/faults.ts';
import { oneOf, readInOrder, wholeNumber } from '../audit/json.ts';
import { utf8 } from '../crypto/bytes.ts';
import { CREDENTIAL, VotingKey } from '../crypto/credential.ts';
import { Reader, writeInOrder, writeSorted, type Json } from '../crypto/json.ts';
import type { Random } from '../crypto/random.ts';
import { bilingual } from '../i18n/text.ts';
import { readSerial } from '../vote/serial.ts';
import { drawBase58, isBase58 } from './draw.ts';
import { ParticipantError } from './trouble.ts';

const PRIVATE = 'yepiao/credentials/v1';

/** The poll and site that the slips link to. */
export interface Destination {
  readonly uuid: string;
  readonly weborigin: string;
}

interface Voter {
  /** The voter's ID in the service. */
  readonly voter: string;
  readonly room: string;
  /** The masked name. */
  readonly name: string;
  readonly serial: string;
}

export interface Voters extends Destination {
  readonly voters: readonly Voter[];
}

export interface Slip extends Voter {
  readonly credential: string;
}

/** All voters' credentials. Anyone who obtains this list can vote for everybody. */
export interface PrivateList extends Destination {
  readonly format: typeof PRIVATE;
  readonly slips: readonly Slip[];
}

const validatedText = (reader: Reader, what: string, isValid: (text: string) => boolean): string =>
  isValid(reader.text()) ? reader.text() : reader.refuse(what);
const line = (reader: Reader): string =>
  validatedText(reader, 'a line of 1 to 400 characters', (text) => /^\P{Cc}{1,400}$/u.test(text));

const destination = (reader: Reader): Destination => ({
  uuid: validatedText(
    reader.field('uuid'),
    'at least 14 characters of Base58',
    (text) => text.length >= 14 && isBase58(text),
  ),
  weborigin: validatedText(reader.field('weborigin'), 'a host behind https, with or without a port', (text) =>
    /^https:\/\/[A-Za-z0-9.:-]+$/.test(text),
  ),
});

const voter = (reader: Reader): Voter => ({
  voter: line(reader.field('voter')),
  room: line(reader.field('room')),
  name: line(reader.field('name')),
  serial: validatedText(reader.field('serial'), 'a serial', (text) => readSerial(text) === text),
});

/** Reads a non-empty list in which each field named in `unique` has no duplicate values. */
function distinctList<T>(reader: Reader, unique: readonly string[], entry: (reader: Reader) => T): T[] {
  const seen = new Set<string>();
  const all = reader.list((item) => {
    for (const name of unique)
      seen.add(name + validatedText(item.field(name), 'different from all before', (text) => !seen.has(name + text)));
    return entry(item);
  });
  return all.length > 0 ? all : reader.refuse('a list with somebody in it');
}

function readListedVoter(reader: Reader): Voter {
  const { weight } = reader.fields(['name', 'room', 'serial', 'voter', 'weight']);
  const { area, people } = weight.fields(['area', 'people']);
  return wholeNumber(people) === 1 && wholeNumber(area) > 0 ? voter(reader) : weight.refuse('one person and an area');
}

/**
 * Reads `voters.json`. Pass `undefined` if the file is not JSON. It is neither signed nor hashed, so any formatting is
 * accepted.
 */
export function readVoters(json: Json | undefined): Voters {
  const { value, fault } = attempt(() => {
    const reader = new Reader(json);
    const { format, voters } = reader.fields(['format', 'uuid', 'voters', 'weborigin']);
    oneOf('yepiao/voters/v1')(format);
    return { ...destination(reader), voters: distinctList(voters, ['voter', 'serial'], readListedVoter) };
  });
  if (!fault) return value;

  const where = json === undefined ? bilingual('', '') : bilingual(fault.zh, ` (${fault.en})`);
  throw new ParticipantError(
    bilingual(
      `这不是系统导出的业主名单 voters.json，或者被改动过。请负责人重新导出。${where.zh}`,
      `This is not voters.json, or it has been edited. Ask the chair to export it again.${where.en}`,
    ),
  );
}

/** Makes a fresh credential for every voter; returns the secret bytes of the list. */
export function makePrivateList({ uuid, weborigin, voters }: Voters, random: Random): Uint8Array {
  const slips = voters.map((item) => ({
    ...item,
    credential: drawBase58(22, random).replace(/(.{5})(.{6})(.{5})/, '$1-$2-$3-'),
  }));
  return utf8(writeInOrder({ format: PRIVATE, uuid, weborigin, slips } satisfies PrivateList));
}

export function readPrivateList(bytes: Uint8Array): PrivateList {
  const slip = (reader: Reader): Slip => ({
    ...voter(reader),
    credential: validatedText(reader.field('credential'), 'a credential', (text) => CREDENTIAL.test(text)),
  });
  const list = (reader: Reader): PrivateList => ({
    format: oneOf(PRIVATE)(reader.field('format')),
    ...destination(reader),
    slips: distinctList(reader.field('slips'), ['credential'], slip),
  });

  const { value } = attempt(() => readInOrder(bytes, list));
  if (!value)
    throw new ParticipantError(
      bilingual(
        '口令是对的，但这不是资格码文件。请选 credentials.age。',
        'The passphrase is correct, but this is not a credentials file. Choose credentials.age.',
      ),
    );
  return value;
}

/** Returns the content of `points.json`. Calls `pause` periodically with the number of voters processed. */
export async function writePoints(
  { uuid, slips }: PrivateList,
  pause: (done: number) => Promise<void>,
): Promise<string> {
  const points = [];
  for (const slip of slips) {
    if (points.length % 250 === 0) await pause(points.length);
    points.push({ point: VotingKey.derive(slip.credential, uuid).credential, voter: slip.voter });
  }
  return writeSorted({ format: 'yepiao/points/v1', points, uuid });
}

/**
 * Updates the slips from a newer `voters.json`. Replaced slips get a new serial number but keep their credential, and
 * voided slips are dropped.
 */
export function renewSlips(list: PrivateList, newer: Voters): Slip[] {
  const known = new Map(list.slips.map((slip) => [slip.voter, slip]));
  return newer.voters.map(({ voter: id, serial }) => {
    const slip = newer.uuid === list.uuid && known.get(id);
    if (!slip)
      throw new ParticipantError(
        bilingual(
          '这份名单和资格码文件对不上，不是同一次表决的同一批业主。请问负责人。',
          'This list does not match the credentials: the poll or the voters are different. Ask the chair.',
        ),
      );

    // Copy only the serial number. A changed flat would send the credential to the wrong home.
    return { ...slip, serial };
  });
}

/** Returns the link in a slip's QR code. */
export const linkOf = ({ weborigin, uuid }: Destination, { credential, serial }: Slip): string =>
  `${weborigin}/v/${uuid}#${credential}.${serial}`;
