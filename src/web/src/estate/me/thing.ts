import type { Said } from '../../audit/said.ts';

/** One row of a card: a name, a few lines under it, and a state or a way on. */
export interface Thing {
  readonly title: Said;
  /** When the owner did it (RFC 3339). Newer things come first. */
  readonly at?: string | undefined;
  /** The tone `warn` marks what is not settled yet; such things stand at the top. */
  readonly tag?: { readonly words: Said; readonly tone: 'warn' | 'good' | '' } | undefined;
  readonly lines: readonly Said[];
  /** The latest answer of the staff. */
  readonly reply?: Said | undefined;
  readonly href?: string | undefined;
  /** The words of the link. Without them, and without a tag, the row has a chevron. */
  readonly action?: Said | undefined;
}
