/** Loads `tests/vectors/evidence-v1.json`, which the Rust tests also use. */
import { vectors } from './support.ts';

export interface EvidenceCase {
  readonly name: string;
  readonly verdict: string;
  readonly fault: { readonly check: string; readonly number: number | null } | null;
  readonly kept: readonly { readonly text: string; readonly outcome: string; readonly status: string | null }[];
  readonly omitted?: readonly string[];
  /** In base64. */
  readonly zip: string;
}

export const EVIDENCE = vectors<{ key: string; fingerprint: string; cases: EvidenceCase[] }>('evidence-v1.json');

export const decodeZip = ({ zip }: EvidenceCase): Uint8Array => new Uint8Array(Buffer.from(zip, 'base64'));
