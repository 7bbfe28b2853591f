/** Tells owners and staff whether a check is still valid. */
import { bilingual, type Bilingual } from '../../../i18n/text.ts';
import { day } from '../../figures.ts';
import type { Schema } from '../../query.ts';

/** Explains why a valid check does not open the owner's ballot, if it does not. */
export const findHindrance = (check: Schema<'AdvanceCheck'> | undefined): Bilingual | undefined =>
  check?.ballots?.find((ballot) => ballot.hindrance && !ballot.is_later)?.advice;

export function describeCheckState(check: Schema<'AdvanceCheck'>): Bilingual {
  const hindrance = findHindrance(check);
  if (hindrance)
    return bilingual(`现在不能用来投票：${hindrance.zh}`, `It cannot be used to vote now. ${hindrance.en}`);

  const { zh, en } = day(check.ended_at ?? check.expires_at);
  const by = check.ended_by ?? '';
  switch (check.state) {
    case 'valid':
      return bilingual(`有效期到 ${zh}`, `Valid until ${en}`);
    case 'expired':
      return bilingual(`${zh}已到期`, `Expired on ${en}`);
    case 'replaced':
      return bilingual(`${zh}被${by}做的新核验取代`, `Replaced by a new ID check by ${by} on ${en}`);
    case 'revoked':
      return bilingual(`${zh}被${by}撤销`, `Revoked by ${by} on ${en}`);
    case 'signed_out':
      return bilingual(`${zh}已在所有手机上退出`, `Signed out everywhere on ${en}`);
    case 'roll_changed':
      return bilingual('名册上的业主变了，已失效', 'Ended because the owners on the roll changed');
  }
}

export function describeEndedCheck(name: string, check: Schema<'AdvanceCheck'>): Bilingual {
  const { zh, en } = describeCheckState(check);
  return bilingual(
    `${name}在这部手机上的核验：${zh}。请重新核验。您不知道这件事的话，请马上告诉居委会或街道。`,
    `${name} needs a new ID check on this phone. ${en}. If you did not expect this, tell the residents’ committee or the subdistrict office now.`,
  );
}
