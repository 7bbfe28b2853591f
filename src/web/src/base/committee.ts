/** Committee labels shared by the staff console and the community page. */
import { bilingual, type Bilingual } from '../i18n/text.ts';
import { dayNamed } from './figures.ts';
import type { Schema } from './query.ts';

export const OFFICES: Readonly<Record<Schema<'TermMember'>['office'], Bilingual>> = {
  director: bilingual('主任', 'Director'),
  deputy: bilingual('副主任', 'Deputy'),
  member: bilingual('委员', 'Member'),
};

export const COMMITTEE = bilingual('业委会', 'Committee');
export const UNCONFIRMED = bilingual('未经街道确认', 'Not confirmed by the subdistrict office');
export const TERM_ENDED = bilingual('任期已结束', 'Term ended');
export const describeEnded = ({ annulled }: { readonly annulled?: boolean }): Bilingual =>
  annulled ? bilingual('选举已撤销', 'Election annulled') : TERM_ENDED;
export const TERM_ANNULLED = bilingual(
  '本届的选举已被依法撤销，委员不再任职，要重新选举。',
  'This committee’s election was annulled. Its members have left office, and a new election is needed.',
);
export const BELOW_MINIMUM = bilingual(
  '委员还不到法定的最少人数，剩下的席位要补足。',
  'The committee has not reached the legal minimum number of members. The remaining seats must be filled.',
);

export const describeAlternate = (rank: number): Bilingual => bilingual(`第 ${rank} 候补`, `Alternate ${rank}`);

export function describeTerm({ starts_on, ends_on }: Pick<Schema<'PublicTerm'>, 'starts_on' | 'ends_on'>): Bilingual {
  const from = dayNamed(starts_on);
  const until = dayNamed(ends_on);
  return bilingual(`任期 ${from.zh}至${until.zh}`, `Term from ${from.en} to ${until.en}`);
}

export const describeSeats = (seats: number, sitting: number): Bilingual =>
  bilingual(`设委员 ${seats} 名，现有 ${sitting} 名`, `${sitting} of ${seats} seats are filled`);

/** Introduces a term's `election_warning`, which speaks of the poll. */
export const ABOUT_ELECTION = bilingual('关于选出本届业委会的表决：', 'About the poll that elected this committee: ');
