/** Events in the conduct of a poll that readers should know about, but that have no weight of their own. */
import type { Reader } from '../../crypto/json.ts';
import { oneOf } from '../json.ts';

const WARNINGS = [
  'staff_invited',
  'staff_reset',
  'boxes_unchecked',
  'boxes_delayed',
  'box_sealed_late',
  'box_raised',
  'box_lowered',
  'box_retimed',
  'seal_broken',
  'unlisted',
] as const;
const NOTES = [
  'weights_kept',
  'rejection_reversed',
  'double_settled',
  'envelope_unsigned',
  'envelope_not_the_voter',
  'envelope_torn',
  'envelope_spoiled',
  'envelope_faulty',
  'envelope_late',
  'envelope_superseded',
  'envelope_duplicate',
] as const;
const ROUTINE = ['owners_changed', 'opened_late', 'staff_added', 'service_trustee'] as const;
const MAX_COUNT = 0xffff_ffff;

export interface Incident {
  readonly kind: (typeof WARNINGS | typeof NOTES | typeof ROUTINE)[number];
  /** A number whose meaning depends on the kind, or zero if the kind needs none. */
  readonly count: number;
  /** The staff who were involved. */
  readonly names: readonly string[];
  readonly box: string | undefined;
  readonly reason: string | undefined;
}

export const isWarning = (incident: Incident): boolean => WARNINGS.some((kind) => kind === incident.kind);

/** Whether this also happens in a well-run poll, whose disclosure then still counts as clean. */
export const isRoutine = (incident: Incident): boolean => ROUTINE.some((kind) => kind === incident.kind);

export function readIncident(reader: Reader): Incident {
  const fields = reader.fields(['count', 'kind', 'names'], ['box', 'reason']);
  return {
    kind: oneOf(...WARNINGS, ...NOTES, ...ROUTINE)(fields.kind),
    count: fields.count.count(MAX_COUNT),
    names: fields.names.list((name) => name.text()),
    box: fields.box?.text(),
    reason: fields.reason?.text(),
  };
}
