/** The facts behind a disclosure, as the log and the rulings state them. */
import { utf8 } from '../../crypto/bytes.ts';
import type { Reader } from '../../crypto/json.ts';
import type { Entry } from '../../crypto/log/leaf.ts';
import { oneOf, readCanonical, U16, wholeNumber } from '../json.ts';
import { add, equals, lessOf, readWeight, ZERO, type Weight } from '../outcome/weight.ts';
import { covers, readAddendum, type Addendum } from './addendum.ts';
import { readIncident, type Incident } from './incident.ts';
import { readEarlyEnd, readPlaceWarning, type Warnings } from './warnings.ts';

const TAG = 'yepiao/disclosure/v1 ';
const ADDENDA_TAG = 'yepiao/addenda/v1 ';
const DOUBTS = [
  'voided',
  'reverted',
  'lost',
  'replaced',
  'challenged',
  'excluded',
  'rejected',
  'unreturned',
  'doubled',
  'unrecorded',
] as const;
const PERIODS = ['roll', 'candidates', 'notice', 'vote_window', 'result_comment'] as const;

/** Why a voter's ballot may have been wrongly counted or wrongly left out. */
export type Doubt = (typeof DOUBTS)[number];
export type Doubts = Partial<Record<Doubt, Weight>>;

/** A legal period that was shorter than the rules require. */
export interface ShortPeriod {
  readonly period: (typeof PERIODS)[number];
  readonly requiredDays: number;
  readonly isWorkingDays: boolean;
  readonly actualMs: number;
  readonly reason: string;
}

export interface Facts extends Warnings {
  readonly doubts: Readonly<Doubts>;
  readonly periods: readonly ShortPeriod[];
  readonly incidents: readonly Incident[];
  /** Whether a miscount was admitted and the paper has not been recounted since. */
  readonly miscount: boolean;
  /** The ruling that the result stands despite these doubts. */
  readonly stands: { readonly by: readonly string[]; readonly reason: string } | undefined;
  /** How many rulings have corrected the result. A record with fewer is out of date. */
  readonly corrections: number;
  /** A ruling has no addenda, and none of the {@link Warnings}. */
  readonly addenda: readonly Addendum[];
}

export const NO_FACTS: Facts = {
  doubts: {},
  periods: [],
  incidents: [],
  miscount: false,
  stands: undefined,
  corrections: 0,
  addenda: [],
  earlyEnd: undefined,
  placeWarnings: [],
};

/** Whether a doubt can hold up a result. If unreturned papers could, any owner could delay it by keeping a ballot. */
export const isBlocking = (doubt: Doubt): boolean =>
  ['voided', 'reverted', 'lost', 'challenged', 'excluded'].includes(doubt);

/** Whether a period was shortened before voting ended. */
export const mayHaveLoweredTurnout = ({ periods }: Facts): boolean =>
  periods.some(({ period }) => period !== 'result_comment');

export const countIncidents = ({ incidents }: Facts, kind: Incident['kind']): number =>
  incidents.reduce((sum, incident) => sum + (incident.kind === kind ? incident.count : 0), 0);

/** Lists the doubts in the order in which reports show them. */
export function listDoubts({ doubts }: Facts): { readonly doubt: Doubt; readonly weight: Weight }[] {
  return DOUBTS.flatMap((doubt) => {
    const weight = doubts[doubt];
    return weight ? [{ doubt, weight }] : [];
  });
}

function readPeriod(reader: Reader): ShortPeriod {
  const fields = reader.fields(['actual_ms', 'period', 'reason', 'required_days', 'working_days']);
  return {
    period: oneOf(...PERIODS)(fields.period),
    requiredDays: fields.required_days.count(U16),
    isWorkingDays: fields.working_days.bool(),
    actualMs: wholeNumber(fields.actual_ms),
    reason: fields.reason.text(),
  };
}

const REQUIRED_FIELDS = ['corrections', 'doubts', 'miscount', 'periods'] as const;
const OPTIONAL_FIELDS = ['incidents', 'stands'] as const;
type FactFields = Record<(typeof REQUIRED_FIELDS)[number], Reader> &
  Partial<Record<(typeof OPTIONAL_FIELDS)[number], Reader>>;

function toFacts(fields: FactFields): Facts {
  const doubts = Object.entries(fields.doubts.fields([], DOUBTS));
  const stands = fields.stands?.fields(['by', 'reason']);

  return {
    ...NO_FACTS,
    doubts: Object.fromEntries(doubts.map(([doubt, weight]) => [doubt, readWeight(weight)])),
    periods: fields.periods.list(readPeriod),
    incidents: fields.incidents?.list(readIncident) ?? [],
    miscount: fields.miscount.bool(),
    stands: stands && { by: stands.by.list((name) => name.text()), reason: stands.reason.text() },
    corrections: wholeNumber(fields.corrections),
  };
}

/** Reads the facts of a ruling, or of a log entry in a record before version 4. */
export const readFacts = (reader: Reader): Facts => toFacts(reader.fields(REQUIRED_FIELDS, OPTIONAL_FIELDS));

/** An empty list is written by leaving its field out. */
function readOptionalList<T>(reader: Reader | undefined, readItem: (item: Reader) => T): T[] {
  const items = reader?.list(readItem) ?? [];
  return reader && items.length === 0 ? reader.refuse('in its one form') : items;
}

function readKnownAddendum(reader: Reader): Addendum {
  const addendum = readAddendum(reader);
  const isKnown = addendum.kind !== 'unknown' || reader.fields(['kind']).kind.text() === 'unknown';
  return isKnown ? addendum : reader.refuse('an addendum of a known kind');
}

/** Reads the facts as version 4 states them: one object, with every field. */
export function readStatement(reader: Reader): Facts {
  const fields = reader.fields(REQUIRED_FIELDS, [...OPTIONAL_FIELDS, 'addenda', 'early_end', 'place_warnings']);
  return {
    ...toFacts(fields),
    addenda: readOptionalList(fields.addenda, readKnownAddendum),
    earlyEnd: fields.early_end && readEarlyEnd(fields.early_end),
    placeWarnings: readOptionalList(fields.place_warnings, readPlaceWarning),
  };
}

/** Whether an entry states facts as records before version 4 do. */
export const hasFactsInReason = (entry: Entry): boolean =>
  entry.type === 'state' &&
  entry.state !== 'cancelled' &&
  [TAG, ADDENDA_TAG].some((tag) => entry.reason?.startsWith(tag));

/** Returns the `latest` facts, updated with whatever the next log entry states. Throws a `Fault` if that is malformed. */
export function updateFacts(latest: Facts | undefined, entry: Entry): Facts | undefined {
  // Staff type the reason for a cancellation, so it could imitate a tag.
  if (entry.type !== 'state' || entry.state === 'cancelled') return latest;
  if (entry.reason?.startsWith(TAG)) return readCanonical(utf8(entry.reason.slice(TAG.length)), readFacts);
  if (!entry.reason?.startsWith(ADDENDA_TAG)) return latest;

  const addenda = readCanonical(utf8(entry.reason.slice(ADDENDA_TAG.length)), (reader) => reader.list(readAddendum));
  return latest && { ...latest, addenda };
}

/** Adds whatever the `stated` facts leave out of the `proven` ones, so that the service cannot hide it. */
export function includeFacts(stated: Facts, proven: Facts): Facts {
  const doubts = { ...stated.doubts };
  for (const { doubt, weight } of listDoubts(proven)) {
    const admitted = doubts[doubt] ?? ZERO;
    const omitted = lessOf(weight, admitted);
    if (!equals(omitted, ZERO)) doubts[doubt] = add(admitted, omitted);
  }

  let { addenda } = stated;
  for (const addendum of proven.addenda) {
    if (addenda.some((own) => covers(own, addendum))) continue;
    addenda = [...addenda.filter((own) => !covers(addendum, own)), addendum];
  }

  const newPeriods = stated.periods.filter(({ period }) => proven.periods.every((other) => other.period !== period));
  const provenIncidents = new Set(proven.incidents.map((incident) => JSON.stringify(incident)));
  const newIncidents = stated.incidents.filter((incident) => !provenIncidents.has(JSON.stringify(incident)));
  return {
    ...stated,
    doubts,
    addenda,
    periods: [...proven.periods, ...newPeriods],
    incidents: [...proven.incidents, ...newIncidents],
    miscount: stated.miscount || proven.miscount,
  };
}
