/** Types for the receipt (回执) for a consultation response or petition signature. */
import type { Schema } from '../../base/query.ts';

export type Receipt = Schema<'ListReceipt'>;

/** The fields of a hashed response that the web app checks (see docs/spec/evidence.md). */
export interface ReceiptLine {
  readonly number: number;
  readonly answers: readonly (readonly number[])[];
  readonly comment: { readonly text: string } | null;
  readonly is_withdrawal: boolean;
}

export interface CheckedReceipt {
  readonly number: number;
  /** When the response was recorded. Unset if the signature is invalid. */
  readonly time: number | undefined;
  /** Opens `/verify` with the whole receipt. */
  readonly link: string;
  readonly fingerprint: string;
  /** Whether the signature is valid and covers the response on screen. */
  readonly isValid: boolean;
}
