/** The fields of a public certificate, which have no place for the area of an answer or a channel. */
import type { VerifyingKey } from '../../../crypto/ed25519.ts';
import { Reader } from '../../../crypto/json.ts';
import { openJws } from '../../../crypto/jws.ts';
import { digestText, oneOf, wholeNumber } from '../../json.ts';
import { SUBJECTS } from '../../outcome/law.ts';
import { readWeight as weight } from '../../outcome/weight.ts';
import { readExtent } from '../additions.ts';

/** Throws a `Fault` unless a value has this shape. */
type Shape = (reader: Reader) => unknown;
type Shapes = Readonly<Record<string, Shape>>;

const text: Shape = (reader) => reader.text();
const bool: Shape = (reader) => reader.bool();
const list =
  (item: Shape): Shape =>
  (reader) =>
    reader.list(item);
const object =
  (required: Shapes, optional: Shapes = {}): Shape =>
  (reader) => {
    const fields = reader.fields(Object.keys(required), Object.keys(optional));
    for (const [name, field] of Object.entries(fields)) (required[name] ?? optional[name])?.(field);
  };

export const readMatterVerdict = oneOf('too_few_took_part', 'carried', 'rejected', 'no_decision');
export const readCommitteeVerdict = oneOf('too_few_took_part', 'too_few_elected', 'tied', 'seats_empty', 'complete');

const standing = oneOf('below', 'exactly', 'above');
const positions = list(wholeNumber);
const named = object({ position: wholeNumber, name: text });
const headCount = object({ people: wholeNumber });
const range = object({ least: wholeNumber, most: wholeNumber });
const ballots = object({ total: weight, valid: headCount, blank: headCount, invalid: headCount });
const approval = object({ standing: object({ people: standing }), carried: bool });

function readings(required: Shapes, optional?: Shapes): Shape {
  const quorum = {
    took_part: object({ people: wholeNumber }, { area: wholeNumber, area_range: range }),
    participation: object({ people: standing }, { area: standing }),
  };
  const reading = object({ ...quorum, ...required }, optional);
  return object({ by_rule: reading, otherwise: reading });
}

const ANY_ITEM: Shapes = {
  type: text,
  title: text,
  turnout: object({ electronic: ballots, paper: ballots, both: ballots }),
  options: list(
    object({
      name: text,
      electronic: headCount,
      paper: headCount,
      both: object({ people: wholeNumber, area_range: range }),
    }),
  ),
  sentences: list(object({ zh: text, en: text })),
};
const PROPOSAL: Shapes = { ...ANY_ITEM, subject: oneOf(...SUBJECTS), majority: oneOf('ordinary', 'special') };

const ITEMS = {
  matter: object({ ...PROPOSAL, readings: readings({ approval, verdict: readMatterVerdict }) }),
  choice: object(
    {
      ...PROPOSAL,
      readings: readings(
        { approvals: list(approval), verdict: readMatterVerdict, run_off: positions },
        { winner: wholeNumber },
      ),
      run_off: list(named),
    },
    { winner: named },
  ),
  committee: object({
    ...ANY_ITEM,
    seats: wholeNumber,
    least: wholeNumber,
    alternate_places: wholeNumber,
    each: bool,
    readings: readings({
      approvals: list(approval),
      elected: positions,
      alternates: positions,
      ties: list(object({ candidates: positions, seats: wholeNumber, alternates: wholeNumber })),
      verdict: readCommitteeVerdict,
    }),
    elected: list(named),
    alternates: list(named),
  }),
};

const checkCertificate = object(
  {
    phi: text,
    uuid: text,
    origin: text,
    files: (reader) => reader.map(digestText),
    rules: digestText,
    roll: object({ parking_counts: bool, with_parking: weight, without_parking: weight }),
    participation: object({
      entitled: weight,
      took_part: weight,
      electronic: headCount,
      paper: headCount,
      assisted: headCount,
    }),
    items: list((item) => ITEMS[oneOf('matter', 'choice', 'committee')(item.field('type'))](item)),
    checkpoint: object({ size: wholeNumber, root: digestText }),
    exact: digestText,
  },
  { extent: readExtent, supersedes: digestText, ruling: digestText, annulled: positions },
);

/** Returns a public certificate's payload. Throws a `Fault` if it is malformed or wrongly signed. */
export function openPublicCertificate(bytes: Uint8Array, key: VerifyingKey): Reader {
  const payload = new Reader(openJws('public-certificate', key, bytes));
  checkCertificate(payload);
  return payload;
}
