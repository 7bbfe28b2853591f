/** The meaning of a question, independent of its wording. The server derives duties and cost shares from it. */
import { said, type Said } from '../../audit/said.ts';
import type { Schema } from '../../base/asked.ts';

export type CompanyDecision = NonNullable<Schema<'ItemMeaning'>['company_decision']>;
export type ShareBasis = NonNullable<Schema<'ItemMeaning'>['share_basis']>;

export const COMPANY_DECISIONS: Readonly<Record<CompanyDecision, Said>> = {
  hire: said('定下聘哪一家', 'Hire a company'),
  renewal: said('继续用现在这一家', 'Keep the current company'),
  dismissal: said('辞退现在这一家', 'Dismiss the current company'),
  plan: said('只定怎么选，比如招不招标', 'Agree on a selection method, such as a tender'),
  other: said('其他', 'Something else'),
};

export const SHARE_BASES: Readonly<Record<ShareBasis, Said>> = {
  area: said('按面积', 'By area'),
  agreement: said('按业主的约定', 'As the owners agreed'),
};
