/** Tells owners and staff whether a check is still valid. */
import { said, type Said } from '../../../audit/said.ts';
import type { Schema } from '../../asked.ts';
import { day } from '../../figures.ts';

/** Explains why a valid check does not open the owner's ballot, if it does not. */
export const findHindrance = (check: Schema<'AdvanceCheck'> | undefined): Said | undefined =>
  check?.ballots?.find(({ hindrance }) => hindrance)?.advice;

export function describeCheckState(check: Schema<'AdvanceCheck'>): Said {
  const hindrance = findHindrance(check);
  if (hindrance) return said(`现在不能用来投票：${hindrance.zh}`, `It cannot be used to vote now. ${hindrance.en}`);

  const { zh, en } = day(check.ended_at ?? check.expires_at);
  const by = check.ended_by ?? '';
  switch (check.state) {
    case 'valid':
      return said(`有效期到 ${zh}`, `Valid until ${en}`);
    case 'expired':
      return said(`${zh}已到期`, `Expired on ${en}`);
    case 'replaced':
      return said(`${zh}被${by}做的新核验取代`, `Replaced by a new ID check by ${by} on ${en}`);
    case 'revoked':
      return said(`${zh}被${by}撤销`, `Revoked by ${by} on ${en}`);
    case 'signed_out':
      return said(`${zh}已在所有手机上退出`, `Signed out everywhere on ${en}`);
    case 'roll_changed':
      return said('名册上的业主变了，已失效', 'Ended because the owners on the roll changed');
  }
}

export function describeEndedCheck(name: string, check: Schema<'AdvanceCheck'>): Said {
  const { zh, en } = describeCheckState(check);
  return said(
    `${name}在这部手机上的核验：${zh}。请重新核验。您不知道这件事的话，请马上告诉居委会或街道。`,
    `${name} needs a new ID check on this phone. ${en}. If you did not expect this, tell the residents’ committee or the subdistrict office now.`,
  );
}
