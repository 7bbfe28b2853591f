/** Loads the staff and location for in-person ID checks. */
import { bilingual, type Bilingual } from '../../../i18n/text.ts';
import { fetchJson } from '../../api.ts';
import type { Schema } from '../../query.ts';

export type CheckOffer = Schema<'CheckOffer'>;

export const loadOffer = (community: string): Promise<CheckOffer> =>
  fetchJson(`communities/${encodeURIComponent(community)}/check-offer`);

/** Names the people to ask, except those in `barred`, whose check did not open this owner's ballot. */
export function nameWitnesses(
  offer: Pick<CheckOffer, 'witnesses'> & Partial<CheckOffer>,
  barred: readonly string[] = [],
): Bilingual {
  const witnesses = offer.witnesses.filter((name) => !barred.includes(name));
  if (witnesses.length === 0 && offer.opens_ballot === false)
    return bilingual(
      '计票人、楼栋长，或街道社区的监督人员',
      'A teller, a canvasser or a supervisor from the subdistrict office',
    );
  if (witnesses.length === 0) return bilingual('计票人或您的楼栋长', 'A teller or your building’s canvasser');

  const separator = bilingual('或', ' or ');
  return bilingual(witnesses.join(separator.zh), witnesses.join(separator.en));
}

export const toPhoneLink = ({ phone }: Schema<'PollContact'>): string => `tel:${phone.replace(/[^+\d]/g, '')}`;

export const groupSerial = (serial: string): string => serial.replace(/\d{4}(?=\d)/g, '$& ');
