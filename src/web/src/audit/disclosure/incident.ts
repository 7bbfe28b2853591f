/** Events in the conduct of a poll that readers should know about. */
import type { Reader } from '../../crypto/json.ts';
import { oneOf } from '../json.ts';

const UNCOUNTED_ENVELOPES = [
  'envelope_unsigned',
  'envelope_not_the_voter',
  'envelope_torn',
  'envelope_spoiled',
  'envelope_faulty',
  'envelope_late',
  'envelope_superseded',
  'envelope_duplicate',
] as const;
const KINDS = [
  ...UNCOUNTED_ENVELOPES,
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
  'weights_kept',
  'rejection_reversed',
  'double_settled',
  'owners_changed',
  'opened_late',
  'staff_added',
  'service_trustee',
] as const;
export const MAX_COUNT = 0xffff_ffff;

export interface Incident {
  readonly kind: (typeof KINDS)[number];
  /** A number whose meaning depends on the kind, or zero if the kind needs none. */
  readonly count: number;
  /** The staff who were involved. */
  readonly names: readonly string[];
  readonly box: string | undefined;
  readonly reason: string | undefined;
}

export const isUncountedEnvelope = (incident: Incident): boolean =>
  UNCOUNTED_ENVELOPES.some((kind) => kind === incident.kind);

export function readIncident(reader: Reader): Incident {
  const fields = reader.fields(['count', 'kind', 'names'], ['box', 'reason']);
  return {
    kind: oneOf(...KINDS)(fields.kind),
    count: fields.count.count(MAX_COUNT),
    names: fields.names.list((name) => name.text()),
    box: fields.box?.text(),
    reason: fields.reason?.text(),
  };
}
