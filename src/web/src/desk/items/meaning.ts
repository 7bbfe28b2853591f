/** The meaning of a question, independent of its wording. The server derives duties and cost shares from it. */
import type { Schema } from '../../base/query.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';

export type CompanyDecision = NonNullable<Schema<'ItemMeaning'>['company_decision']>;
export type ShareBasis = NonNullable<Schema<'ItemMeaning'>['share_basis']>;

export const COMPANY_DECISIONS: Readonly<Record<CompanyDecision, Bilingual>> = {
  hire: bilingual('定下聘哪一家', 'Hire a company'),
  renewal: bilingual('继续用现在这一家', 'Keep the current company'),
  dismissal: bilingual('辞退现在这一家', 'Dismiss the current company'),
  plan: bilingual('只定怎么选，比如招不招标', 'Agree on a selection method, such as a tender'),
  other: bilingual('其他', 'Something else'),
};

export const SHARE_BASES: Readonly<Record<ShareBasis, Bilingual>> = {
  area: bilingual('按面积', 'By area'),
  agreement: bilingual('按业主的约定', 'As the owners agreed'),
};
