import type { Bilingual } from '../../i18n/text.ts';

/** A row in a card, with a title, a few detail lines, and a status or link. */
export interface CardRow {
  readonly title: Bilingual;
  /** The time of the owner's action (RFC 3339). Newer rows come first. */
  readonly at?: string | undefined;
  /** The status tag. Unresolved items have the tone `warn` and are listed first. */
  readonly tag?: { readonly words: Bilingual; readonly tone: 'warn' | 'good' | '' } | undefined;
  readonly lines: readonly Bilingual[];
  /** The latest reply from staff. */
  readonly reply?: Bilingual | undefined;
  readonly href?: string | undefined;
  /** The link text. A row with neither this nor a tag shows a chevron. */
  readonly action?: Bilingual | undefined;
}
