/** Facts that `yepiao/disclosure/v1` cannot express. They keep the field names that they have in the log. */
import type { Reader } from '../../crypto/json.ts';
import { digestText, readTexts, wholeNumber, type DigestText } from '../json.ts';
import { equals, lessOf, readWeight, writeWeight, ZERO, type Weight } from '../outcome/weight.ts';
import { MAX_COUNT } from './incident.ts';

export type Addendum = Readonly<
  | { kind: 'linked_accounts'; names: readonly string[]; count: number; weight: Weight }
  | { kind: 'replacement_counted' | 'original_counted' | 'objections_upheld'; count: number; weight: Weight }
  | { kind: 'box_accepted'; box: string; names: readonly string[]; count: number; minutes: number; time: string }
  | { kind: 'boxes_excluded'; uncounted: Weight; counted: Weight }
  | { kind: 'boxes_unsafe'; unreturned: Weight }
  | { kind: 'staff_namesake'; name: string; item: number; candidate: number }
  | { kind: 'rejected_alone' | 'ticks_unmatched'; count: number }
  | { kind: 'entries_lost'; count: number; votes: number; changes: number }
  | { kind: 'notice_unproven'; reason: string }
  | { kind: 'owners_omitted'; omitted: Weight; upheld: Weight }
  | { kind: 'sheet_misdated'; sheet: DigestText }
  | { kind: 'signed_ballots' }
  | { kind: 'unknown' }
>;

const readCount = (reader: Reader): number => reader.count(MAX_COUNT);

/** Accepts unknown kinds, so that later versions can add some without making their records invalid here. */
export function readAddendum(reader: Reader): Addendum {
  const kind = reader.field('kind').text();
  switch (kind) {
    case 'linked_accounts': {
      const { names, count, weight } = reader.fields(['count', 'kind', 'names', 'weight']);
      return { kind, names: readTexts(names), count: readCount(count), weight: readWeight(weight) };
    }
    case 'replacement_counted':
    case 'objections_upheld':
    case 'original_counted': {
      const { count, weight } = reader.fields(['count', 'kind', 'weight']);
      return { kind, count: readCount(count), weight: readWeight(weight) };
    }
    case 'box_accepted': {
      const fields = reader.fields(['box', 'count', 'kind', 'minutes', 'names', 'time']);
      return {
        kind,
        box: fields.box.text(),
        names: readTexts(fields.names),
        count: readCount(fields.count),
        minutes: readCount(fields.minutes),
        time: fields.time.text(),
      };
    }
    case 'boxes_excluded': {
      const { uncounted, counted } = reader.fields(['counted', 'kind', 'uncounted']);
      return { kind, uncounted: readWeight(uncounted), counted: readWeight(counted) };
    }
    case 'boxes_unsafe':
      return { kind, unreturned: readWeight(reader.fields(['kind', 'unreturned']).unreturned) };
    case 'staff_namesake': {
      const { name, item, candidate } = reader.fields(['candidate', 'item', 'kind', 'name']);
      return { kind, name: name.text(), item: wholeNumber(item), candidate: wholeNumber(candidate) };
    }
    case 'entries_lost': {
      const { count, votes, changes } = reader.fields(['changes', 'count', 'kind', 'votes']);
      return { kind, count: readCount(count), votes: readCount(votes), changes: readCount(changes) };
    }
    case 'rejected_alone':
    case 'ticks_unmatched':
      return { kind, count: readCount(reader.fields(['count', 'kind']).count) };
    case 'notice_unproven':
      return { kind, reason: reader.fields(['kind', 'reason']).reason.text() };
    case 'owners_omitted': {
      const { omitted, upheld } = reader.fields(['kind', 'omitted', 'upheld']);
      return { kind, omitted: readWeight(omitted), upheld: readWeight(upheld) };
    }
    case 'sheet_misdated':
      return { kind, sheet: digestText(reader.fields(['kind', 'sheet']).sheet) };
    case 'signed_ballots':
      reader.fields(['kind']);
      return { kind };
    default:
      return { kind: 'unknown' };
  }
}

export function writeAddendum(addendum: Addendum): object {
  if ('weight' in addendum) return { ...addendum, weight: writeWeight(addendum.weight) };
  if (addendum.kind === 'boxes_unsafe') return { ...addendum, unreturned: writeWeight(addendum.unreturned) };
  if (addendum.kind === 'owners_omitted') {
    return { ...addendum, omitted: writeWeight(addendum.omitted), upheld: writeWeight(addendum.upheld) };
  }
  if (addendum.kind !== 'boxes_excluded') return addendum;
  return { ...addendum, uncounted: writeWeight(addendum.uncounted), counted: writeWeight(addendum.counted) };
}

/** Whether `one` admits at least as much as `other`. Some counts grow after the result. */
export function covers(one: Addendum, other: Addendum): boolean {
  if (one.kind === 'objections_upheld' && other.kind === 'objections_upheld') {
    return one.count >= other.count && equals(lessOf(other.weight, one.weight), ZERO);
  }
  if (one.kind === 'rejected_alone' && other.kind === 'rejected_alone') return one.count >= other.count;
  if (one.kind === 'entries_lost' && other.kind === 'entries_lost') {
    return one.count >= other.count && one.votes >= other.votes && one.changes >= other.changes;
  }
  if (one.kind === 'owners_omitted' && other.kind === 'owners_omitted') {
    return equals(lessOf(other.omitted, one.omitted), ZERO) && equals(lessOf(other.upheld, one.upheld), ZERO);
  }
  return JSON.stringify(writeAddendum(one)) === JSON.stringify(writeAddendum(other));
}
