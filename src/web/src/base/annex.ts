/** An annex 附件: a PDF or a picture that a poll names by its digest. */
export interface Annex {
  readonly title: string;
  /** Of the file as the service stores it, hexadecimal. */
  readonly sha256: string;
  readonly bytes: number;
}

/** Where everybody can open an annex of an announced poll. */
export const annexPath = (poll: string, { sha256 }: Annex): string => `/api/v1/public/polls/${poll}/annexes/${sha256}`;

interface WithAnnexes {
  readonly annexes?: readonly Annex[];
}

/**
 * All annexes of a poll, in the order of its notice: its own, then each question's, followed by those of its offers.
 */
export function listAnnexes(
  poll: WithAnnexes & {
    readonly items: readonly (WithAnnexes & { readonly title: string; readonly offers?: readonly WithAnnexes[] })[];
  },
): Annex[] {
  return [poll, ...poll.items.flatMap((item) => [item, ...(item.offers ?? [])])].flatMap(({ annexes = [] }) => annexes);
}
