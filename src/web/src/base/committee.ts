/** Committee labels shared by the staff console and the community page. */
import { said, type Said } from '../audit/said.ts';
import type { Schema } from './asked.ts';
import { dayNamed } from './figures.ts';

export const OFFICES: Readonly<Record<Schema<'TermMember'>['office'], Said>> = {
  director: said('主任', 'Director'),
  deputy: said('副主任', 'Deputy'),
  member: said('委员', 'Member'),
};

export const COMMITTEE = said('业委会', 'Committee');
export const UNCONFIRMED = said('未经街道确认', 'Not confirmed by the subdistrict office');
export const TERM_ENDED = said('任期已结束', 'Term ended');

export const describeAlternate = (rank: number): Said => said(`第 ${rank} 候补`, `Alternate ${rank}`);

export function describeTerm({ starts_on, ends_on }: { readonly starts_on: string; readonly ends_on: string }): Said {
  const from = dayNamed(starts_on);
  const until = dayNamed(ends_on);
  return said(`任期 ${from.zh}至${until.zh}`, `Term from ${from.en} to ${until.en}`);
}

export const describeSeats = (seats: number, sitting: number): Said =>
  said(`设委员 ${seats} 名，现有 ${sitting} 名`, `${sitting} of ${seats} seats are filled`);
