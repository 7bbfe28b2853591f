/** An attachment (附件): a PDF or image that a poll refers to by its digest. */
export interface Annex {
  readonly title: string;
  /** The digest of the stored file, in hexadecimal. */
  readonly sha256: string;
  readonly bytes: number;
}

/** Returns the public URL of an announced poll's attachment. */
export const annexPath = (poll: string, { sha256 }: Annex): string => `/api/v1/public/polls/${poll}/annexes/${sha256}`;

interface WithAnnexes {
  readonly annexes?: readonly Annex[];
}

/** Lists a poll's attachments in notice order: the poll's first, then each item's, followed by those of its offers. */
export function listAnnexes(
  poll: WithAnnexes & {
    readonly items: readonly (WithAnnexes & { readonly title: string; readonly offers?: readonly WithAnnexes[] })[];
  },
): Annex[] {
  return [poll, ...poll.items.flatMap((item) => [item, ...(item.offers ?? [])])].flatMap(({ annexes = [] }) => annexes);
}
