import type { Said } from '../../audit/said.ts';

/** A row in a card, with a title, a few detail lines, and a status or link. */
export interface CardRow {
  readonly title: Said;
  /** The time of the owner's action (RFC 3339). Newer rows come first. */
  readonly at?: string | undefined;
  /** The status tag. Unresolved items have the tone `warn` and are listed first. */
  readonly tag?: { readonly words: Said; readonly tone: 'warn' | 'good' | '' } | undefined;
  readonly lines: readonly Said[];
  /** The latest reply from staff. */
  readonly reply?: Said | undefined;
  readonly href?: string | undefined;
  /** The link text. A row with neither this nor a tag shows a chevron. */
  readonly action?: Said | undefined;
}
