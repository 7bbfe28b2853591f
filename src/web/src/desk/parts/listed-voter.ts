/** A voter whom the user has picked by flat. */
export interface ListedVoter {
  /** The voter's number on the poll's roll. */
  readonly number: number;
  /** The flat and the owner's masked name. */
  readonly words: string;
}
