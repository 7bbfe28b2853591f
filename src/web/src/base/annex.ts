/** An annex 附件: a PDF or a picture that a poll names by its digest. */
export interface Annex {
  readonly title: string;
  /** Of the file as the service stores it, hexadecimal. */
  readonly sha256: string;
  readonly bytes: number;
}

/** Where everybody can open an annex of an announced poll. */
export const annexPath = (poll: string, { sha256 }: Annex): string => `/api/v1/public/polls/${poll}/annexes/${sha256}`;
