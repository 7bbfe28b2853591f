/** How a voter's registration was approved, and where their ballot link came from (protocol.md section 22). */
import type { Reader } from '../../crypto/json.ts';
import { oneOf, wholeNumber } from '../json.ts';
import type { Identification } from './identification.ts';

const METHODS = ['in_person', 'video', 'call', 'photo'] as const;
/** Follows the name of an approver who checked the voter before the session. */
const IN_ADVANCE = /（事先核验）$/;

export interface Approvals {
  /** The method of each approver. They are the first names in `attested_by`. */
  readonly methods: readonly (typeof METHODS)[number][];
  readonly link: 'slip' | 'service';
}

/** An entry of `exact/approvals.jws`. */
interface Entry {
  readonly index: number;
  readonly attestedBy: readonly string[];
  readonly approvals: Approvals;
}

export const NO_APPROVALS: Approvals = { methods: [], link: 'slip' };

export const hasApprovals = ({ methods, link }: Approvals): boolean => methods.length > 0 || link !== 'slip';

/** Whether this ID method exists only through a registration's approvals. */
export const needsApprovals = (level: Identification): boolean => level === 'photo' || level === 'two_witnesses';

/** Refuses an empty `methods` and the link `slip`, because the canonical text omits both. */
export function readEntry(reader: Reader): Entry {
  const fields = reader.fields(['attested_by', 'index'], ['link', 'methods']);
  const methods = fields.methods?.list(oneOf(...METHODS));
  if (methods?.length === 0) reader.refuse('in its one form');

  return {
    index: wholeNumber(fields.index),
    attestedBy: fields.attested_by.list((name) => name.text()),
    approvals: { methods: methods ?? [], link: fields.link ? oneOf('service')(fields.link) : 'slip' },
  };
}

/** Whether these approvals are what a ballot with this ID method needs. */
export function supportsLevel({ methods, link }: Approvals, level: Identification): boolean {
  if (methods.length === 0) return !needsApprovals(level) && (link === 'slip' || level === 'sms');

  const hasPhoto = methods.includes('photo');
  if (link === 'service') return level === 'two_witnesses' && methods.length === 2 && !hasPhoto;
  return methods.length === 1 && level === (hasPhoto ? 'photo' : 'witness');
}

/** Whether `names` begins with a different person for each method. */
export function namesApprovers({ methods }: Approvals, names: readonly string[]): boolean {
  const people = names.slice(0, methods.length).map((name) => name.replace(IN_ADVANCE, ''));
  return new Set(people).size === methods.length;
}
