/** The query parameters that `ListFrame` sends. */
export interface ListQuery {
  readonly q?: string;
  readonly state?: string;
  readonly order?: string;
  readonly cursor?: string;
  /** Requests the total number of matching rows. */
  readonly count?: boolean;
}
