/** The checks of a record, beyond those of its two archives. Order and names are those of `yepiao verify`. */

/** Stable names for machines. */
export const RECORD_ORDER = [
  'container',
  'files',
  'manifest',
  'rules',
  'roll',
  'package',
  'opening',
  'threshold',
  'log',
  'checkpoint',
  'cast',
  'pair',
  'rebuilt',
  'annex',
  'paper',
  'turnout',
  'closing',
  'strong',
  'outcome',
  'certificate',
] as const;
export type RecordCheck = (typeof RECORD_ORDER)[number];
