/** The identity that an owner claims, and the SMS code that proves it. */
import { said } from '../../audit/said.ts';

export const UPDATE_PHONE = said(
  '换了手机号，或者没有登记过：请带身份证和房产证，找业委会、筹备组或居委会登记。',
  'If your number is new or was never given, take your ID card and title deed to the owners’ committee, the preparatory group or the residents’ committee.',
);

export interface ClaimedIdentity {
  readonly unit: { readonly building: string; readonly stair: string; readonly room: string };
  readonly name: string;
}

export interface IdentityProof extends ClaimedIdentity {
  readonly challenge: string;
  readonly code: string;
}
