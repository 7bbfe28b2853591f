/**
 * Parsers for a consultation's files, as defined in docs/spec/evidence.md. Each throws a `Fault` on malformed input.
 */
import { textOf, utf8 } from '../../crypto/bytes.ts';
import { Fault } from '../../crypto/fault.ts';
import type { Reader } from '../../crypto/json.ts';
import { digestText, oneOf, readCanonical, readTexts, wholeNumber, type DigestText } from '../json.ts';
import { SUBJECTS } from '../outcome/law.ts';
import { readWeight } from '../outcome/weight.ts';
import { splitLines } from './board.ts';

const MAX_LEAVES = 1_000_000;

export const orNull = <T>(reader: Reader, read: (reader: Reader) => T): T | undefined =>
  reader.isNull() ? undefined : read(reader);
const readText = (reader: Reader): string => reader.text();

export type Flat = ReturnType<typeof readFlat>;
function readFlat(reader: Reader) {
  const { building, room, stair } = reader.fields(['building', 'room', 'stair']);
  return { building: building.text(), stair: stair.text(), room: room.text() };
}

export type Opening = ReturnType<typeof readOpening>;
export const readOpening = (bytes: Uint8Array) =>
  readCanonical(bytes, (reader) => {
    const fields = reader.fields([
      'closes_at',
      'extent',
      'list',
      'opens_at',
      'purpose',
      'questions',
      'subject',
      'text',
    ]);
    return {
      list: fields.list.text(),
      purpose: oneOf('opinion', 'comments', 'petition', 'signed_vote')(fields.purpose),
      subject: orNull(fields.subject, oneOf(...SUBJECTS)),
      extent: fields.extent.list((part) => {
        const { building, stair } = part.fields(['building'], ['stair']);
        return { building: building.text(), ...(stair && { stair: stair.text() }) };
      }),
      questions: fields.questions.list((question) => {
        const { allows_several, options } = question.fields(['allows_several', 'options']);
        return { allowsSeveral: allows_several.bool(), options: wholeNumber(options) };
      }),
      opensAt: wholeNumber(fields.opens_at),
      closesAt: wholeNumber(fields.closes_at),
      text: digestText(fields.text),
    };
  });

export type Wording = ReturnType<typeof readWording>;
export const readWording = (bytes: Uint8Array) =>
  readCanonical(bytes, (reader) => {
    const { annexes, questions, text, title } = reader.fields(['annexes', 'questions', 'text', 'title']);
    return {
      title: title.text(),
      text: text.text(),
      questions: questions.list((question) => {
        const fields = question.fields(['options', 'text']);
        return { text: fields.text.text(), options: readTexts(fields.options) };
      }),
      annexes: annexes.list((annex) => {
        const fields = annex.fields(['bytes', 'sha256', 'title']);
        return { title: fields.title.text(), bytes: wholeNumber(fields.bytes), sha256: digestText(fields.sha256) };
      }),
    };
  });

const RESPONSE_FIELDS = [
  'agent',
  'answers',
  'area',
  'comment',
  'corrects',
  'entered_by',
  'holders',
  'is_withdrawal',
  'names',
  'number',
  'petition',
  'recorded_at',
  'salt',
  'scan',
  'sender',
  'signature',
  'signed_at',
  'units',
  'voter',
  'way',
] as const;

export type Line = ReturnType<typeof readLine>;
export const readLine = (bytes: Uint8Array) =>
  readCanonical(bytes, (reader) => {
    const fields = reader.fields(RESPONSE_FIELDS);
    return {
      number: wholeNumber(fields.number),
      salt: fields.salt.text(),
      voter: fields.voter.text(),
      units: fields.units.list(readFlat),
      names: readTexts(fields.names),
      holders: readTexts(fields.holders),
      area: wholeNumber(fields.area),
      answers: fields.answers.list((answer) => answer.list(wholeNumber)),
      comment: orNull(fields.comment, (comment) => {
        const { paragraph, text } = comment.fields(['paragraph', 'text']);
        return { paragraph: orNull(paragraph, wholeNumber), text: text.text() };
      }),
      isWithdrawal: fields.is_withdrawal.bool(),
      way: oneOf('phone', 'door', 'paper', 'mandate')(fields.way),
      signedAt: wholeNumber(fields.signed_at),
      recordedAt: wholeNumber(fields.recorded_at),
      enteredBy: orNull(fields.entered_by, readText),
      corrects: orNull(fields.corrects, wholeNumber),
      sender: orNull(fields.sender, (sender) => {
        const person = sender.fields(['holder', 'is_number_changed', 'name', 'phone']);
        return {
          holder: person.holder.text(),
          name: person.name.text(),
          phone: person.phone.text(),
          isNumberChanged: person.is_number_changed.bool(),
        };
      }),
      agent: orNull(fields.agent, readText),
      scan: orNull(fields.scan, digestText),
      signature: orNull(fields.signature, digestText),
      petition: orNull(fields.petition, (petition) => {
        const typed = petition.fields(['is_entered_again', 'is_from_changed_number', 'name', 'unit']);
        return {
          name: typed.name.text(),
          unit: readFlat(typed.unit),
          isEnteredAgain: typed.is_entered_again.bool(),
          isFromChangedNumber: typed.is_from_changed_number.bool(),
        };
      }),
    };
  });

export type Totals = ReturnType<typeof readTotals>;
function readTotals(reader: Reader) {
  const fields = reader.fields(['answered', 'entitled', 'lapsed', 'questions', 'silent', 'verdict']);
  return {
    entitled: readWeight(fields.entitled),
    answered: readWeight(fields.answered),
    silent: readWeight(fields.silent),
    lapsed: wholeNumber(fields.lapsed),
    questions: fields.questions.list((question) => {
      const { options, skipped } = question.fields(['options', 'skipped']);
      return { options: options.list(readWeight), skipped: readWeight(skipped) };
    }),
    verdict: orNull(fields.verdict, oneOf('too_few_took_part', 'carried', 'rejected', 'no_decision')),
  };
}

/** A restore at time `at`, from a backup that contained the first `kept` responses. */
export interface Restore {
  readonly at: number;
  readonly kept: number;
}

export type End = ReturnType<typeof readEnd>;
/** Parses the text of the signed tally. */
export function readEnd(text: string) {
  const json = /^yepiao\/list-end\/v1\n([^\n]*)\n$/.exec(text)?.[1];
  if (json === undefined) throw new Fault('note', 'not the two lines of an end');

  return readCanonical(utf8(json), (reader) => {
    const fields = reader.fields([
      'ended_at',
      'estate',
      'joined',
      'list',
      'opening',
      'proved_from',
      'restores',
      'root',
      'size',
      'state',
      'table',
      'totals',
      'voters',
    ]);
    const state = oneOf('closed', 'cancelled')(fields.state);
    const readIfClosed = <T>(field: Reader, read: (reader: Reader) => T): T | undefined =>
      state === 'closed' ? read(field) : orNull(field, (given) => given.refuse('null'));

    return {
      list: fields.list.text(),
      estate: fields.estate.text(),
      state,
      endedAt: wholeNumber(fields.ended_at),
      opening: digestText(fields.opening),
      size: fields.size.count(MAX_LEAVES) || fields.size.refuse('at least 1'),
      root: digestText(fields.root),
      provedFrom: wholeNumber(fields.proved_from),
      joined: wholeNumber(fields.joined),
      restores: fields.restores.list((restore): Restore => {
        const { at, kept } = restore.fields(['at', 'kept']);
        return { at: wholeNumber(at), kept: wholeNumber(kept) };
      }),
      totals: readIfClosed(fields.totals, readTotals),
      voters: readIfClosed(fields.voters, digestText),
      table: readIfClosed(fields.table, digestText),
    };
  });
}

export type Electorate = ReturnType<typeof readElectorate>;
export type Voter = Electorate['voters'][number];
export const readElectorate = (bytes: Uint8Array) =>
  readCanonical(bytes, (reader) => {
    const fields = reader.fields(['has_roll', 'others', 'salt', 'spellings', 'voters']);
    return {
      salt: fields.salt.text(),
      hasRoll: fields.has_roll.bool(),
      others: readWeight(fields.others),
      spellings: fields.spellings.map(readText),
      voters: fields.voters.list((voter) => {
        const { area, holders, key, names, units } = voter.fields(['area', 'holders', 'key', 'names', 'units']);
        return {
          key: key.text(),
          area: wholeNumber(area),
          holders: readTexts(holders),
          names: readTexts(names),
          units: units.list(readFlat),
        };
      }),
    };
  });

/** Reads `list/hashes.txt`. */
export const readHashes = (bytes: Uint8Array): { readonly number: number; readonly hash: DigestText }[] =>
  splitLines(bytes).map((line) => {
    const [, number, hash] = /^(0|[1-9]\d*) ([0-9a-f]{64})$/.exec(textOf(line) ?? '') ?? [];
    if (hash === undefined || !Number.isSafeInteger(Number(number))) throw new Fault('json', 'not a number and a hash');
    return { number: Number(number), hash };
  });
