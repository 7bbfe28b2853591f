/** The draft of a correction to the roll. */
import type { Sender } from '../steps/sender.ts';

export type Basis = 'certificate' | 'contract' | 'handover' | 'inheritance' | 'judgment' | 'construction';

export interface ClaimFields extends Sender {
  basis: Basis | '';
  note: string;
}

export const CLAIM_DRAFT = 'claim';
