/** The types of a receipt (回执) for a line of a list or petition. */
import type { Schema } from '../../base/asked.ts';

export type Receipt = Schema<'ListReceipt'>;

/** What the pages compare of a hashed line (docs/spec/evidence.md). */
export interface ReceiptLine {
  readonly number: number;
  readonly answers: readonly (readonly number[])[];
  readonly comment: { readonly text: string } | null;
  readonly is_withdrawal: boolean;
}

export interface CheckedReceipt {
  readonly number: number;
  /** When the line was recorded. Unknown if the signature is false. */
  readonly time: number | undefined;
  /** Opens `/verify` with the whole receipt. */
  readonly link: string;
  readonly fingerprint: string;
  /** Whether the signature holds, and covers what the page shows. */
  readonly isSound: boolean;
}
