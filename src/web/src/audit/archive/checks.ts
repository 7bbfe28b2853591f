/** The checks of an archive. Order and names are those of `yepiao verify`. */

/** Stable names for machines. */
export const ARCHIVE_ORDER = [
  'bytes',
  'digests',
  'chain',
  'grammar',
  'election',
  'trustees',
  'election_key',
  'credentials',
  'ballots',
  'ballot_credentials',
  'ballot_copies',
  'encrypted_tally',
  'tally_size',
  'shares',
  'quorum',
  'result',
] as const;
export type ArchiveCheck = (typeof ARCHIVE_ORDER)[number];
