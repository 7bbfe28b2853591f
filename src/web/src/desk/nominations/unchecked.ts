/** Loads the forms that were sent without a code, and holds their texts. */
import type { Answer, RowOf } from '../../base/query.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import { api } from '../client.ts';
import type { Place } from './nominations.ts';

const ROUTE = '/api/v1/communities/{community}/polls/{poll}/nominations/forms';
const PAGE_SIZE = 20;

export type FormPage = Answer<typeof ROUTE>;
export type FormState = RowOf<typeof ROUTE>['state'];

export interface FormFilter {
  /** `open` selects every form that has not been dismissed. */
  readonly state: 'open' | 'dismissed';
  readonly q?: string;
  readonly cursor?: string;
}

/** Loads one page, with the most plausible forms first. There may be thousands, so nothing loads them all. */
export function loadForms({ community, poll }: Place, filter: FormFilter): Promise<FormPage> {
  const query = { order: 'priority', count: true, limit: PAGE_SIZE, ...filter } as const;
  return api.GET(ROUTE, { params: { path: { community, poll }, query } });
}

export const FORM_STATES: Readonly<Record<FormState, Bilingual>> = {
  ready: bilingual('要看证件', 'Check ID'),
  bulk: bilingual('成批交的', 'Sent in bulk'),
  unmatched: bilingual('和名册对不上', 'Not on the roll'),
  duplicate: bilingual('已有报名', 'Duplicate'),
  dismissed: bilingual('已退回', 'Dismissed'),
};

/** Why a form cannot be reviewed, and what to do instead. */
export const FORM_OBSTACLES: Readonly<Partial<Record<FormState, Bilingual>>> = {
  unmatched: bilingual(
    '名册上这一户没有这个人。表填错了，请本人再交一份；名册错了，请先更正名册。',
    'The roll does not list this person as an owner of this flat. Ask the sender for a new form, or correct the roll if it is wrong.',
  ),
  duplicate: bilingual(
    '这位业主已经有一份报名，请办那一份。',
    'This owner already has a nomination. Review that one instead.',
  ),
};

/** A dismissed form's state hides its obstacle, which only shows when the server refuses a review with these codes. */
export const OBSTACLES_BY_REFUSAL: Readonly<Record<string, Bilingual | undefined>> = {
  nominee_mismatch: FORM_OBSTACLES.unmatched,
  nominated_already: FORM_OBSTACLES.duplicate,
};

export const FORM_WARNINGS: Readonly<Partial<Record<FormState, Bilingual>>> = {
  ...FORM_OBSTACLES,
  bulk: bilingual('同一网络交了很多份报名表，这是其中一份。', 'This is one of many forms sent from the same network.'),
};

export function describeOmittedForms(count: number): Bilingual {
  return bilingual(
    `${count} 份表还没见本人，不列入名单。公示上会注明份数`,
    `Forms left out because nobody has met the sender: ${count}. The notice will give this number`,
  );
}

export function describeDismissedForms(count: number): Bilingual {
  return bilingual(
    `退回了 ${count} 份表，公示上会注明份数`,
    `Dismissed forms: ${count}. The notice will give this number`,
  );
}
