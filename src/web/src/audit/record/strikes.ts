/**
 * Checks `strikes.jsonl`, which lists candidates removed after the announcement. They stay on the ballot, but their
 * seats go to the next candidates by rank. Each removal must be logged before the paper tally sheet.
 */
import type { Reader } from '../../crypto/json.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import { oneOf, wholeNumber, type DigestText } from '../json.ts';
import { at as locate, nth } from '../said.ts';
import type { Setup, Work } from './audit.ts';
import { STRIKES } from './files.ts';
import { inLine, readLines } from './lines.ts';
import type { History } from './log.ts';
import { labelsOf } from './package.ts';
import { lineFault } from './text.ts';

const FORMAT = 'yepiao/strike/v1';
/** The maximum lengths of the reason and the deciding authority's name, in characters. */
const MAX_REASON_LENGTH = 200;
const MAX_AUTHORITY_LENGTH = 100;

export interface Strike {
  /** Position of the election among the announced items. */
  readonly item: number;
  /** Position in the published order. */
  readonly candidate: number;
  readonly name: string;
  readonly cause: 'withdrew' | 'ineligible' | 'died';
  readonly reason: string | undefined;
  readonly authority: string;
  readonly uuid: string;
  /** SHA-256 of the document. */
  readonly digest: DigestText;
}

function readStrike(reader: Reader): Omit<Strike, 'digest'> {
  const fields = reader.fields(['authority', 'candidate', 'cause', 'format', 'item', 'name', 'uuid'], ['reason']);
  if (fields.format.text() !== FORMAT) fields.format.refuse(FORMAT);
  return {
    item: wholeNumber(fields.item),
    candidate: wholeNumber(fields.candidate),
    name: fields.name.text(),
    cause: oneOf('withdrew', 'ineligible', 'died')(fields.cause),
    reason: fields.reason?.text(),
    authority: fields.authority.text(),
    uuid: fields.uuid.text(),
  };
}

const findInvalidText = ({ reason, authority }: Omit<Strike, 'digest'>): Bilingual | undefined =>
  (reason !== undefined && lineFault(reason, MAX_REASON_LENGTH)) || lineFault(authority, MAX_AUTHORITY_LENGTH);

/** Checks the strikes of the record against what was announced and logged, and returns them. */
export function checkStrikes(
  work: Work,
  { opening, package: announced }: Setup,
  history: History | undefined,
): readonly Strike[] {
  const strikes = work.take('log', STRIKES, (bytes) => readLines(bytes, readStrike, findInvalidText));
  if (!strikes) return [];

  work.trays.examine('log', strikes.length);
  if (!opening || !announced || !history) return strikes;
  if (strikes.length === 0) work.fail('log', STRIKES, bilingual('没有人退出或被除名', '.: nobody was struck off'));

  const until = history.sheet?.size ?? history.leafHashes.length;
  strikes.forEach((strike, at) => {
    const item = announced.items[strike.item];
    const label = item?.type === 'committee' ? labelsOf(item)[strike.candidate] : undefined;
    const index = history.notices.get(strike.digest);
    const inField = (field: string, what: Bilingual): Bilingual =>
      locate(`第 ${nth(at)} 行`, `line ${nth(at)}.${field}`, what);
    const fault =
      strike.uuid !== opening.uuid
        ? inField('uuid', bilingual('是另一次表决的', 'another poll'))
        : label !== strike.name
          ? inField(
              'name',
              bilingual(
                '公告的候选人里，这个位置不是这个人',
                'does not match the candidate announced at this position',
              ),
            )
          : strikes.slice(0, at).some((other) => other.item === strike.item && other.candidate === strike.candidate)
            ? inField('candidate', bilingual('前面已经写过', 'already struck off'))
            : index === undefined || index >= until
              ? inLine(nth(at), bilingual('公开记录里没有，或在计票单以后', 'not logged before the paper tally sheet'))
              : undefined;
    if (fault) work.fail('log', STRIKES, fault);
  });

  return strikes;
}
