/** Loads the forms that were sent without a code, and holds their texts. */
import type { Answer, RowOf } from '../../base/query.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import { api, read } from '../client.ts';
import type { Nomination, Place } from './nominations.ts';

const ROUTE = '/api/v1/communities/{community}/polls/{poll}/nominations/forms';
const PAGE_SIZE = 20;

export type FormPage = Answer<typeof ROUTE>;
export type FormState = RowOf<typeof ROUTE>['state'];

/** Loads one page, with the most plausible forms first. There may be thousands, so nothing loads them all. */
export function loadForms({ community, poll }: Place, filter: { q?: string; cursor?: string } = {}): Promise<FormPage> {
  const query = { order: 'priority', count: true, limit: PAGE_SIZE, ...filter } as const;
  return read(api.GET(ROUTE, { params: { path: { community, poll }, query } }));
}

/** Returns the forms that belong in the reviewers' queue. */
export function selectReady({ items }: FormPage): Nomination[] {
  return items.filter(({ state }) => state === 'ready').map(({ nomination }) => nomination);
}

export const FORM_STATES: Readonly<Record<FormState, Bilingual>> = {
  ready: bilingual('等待核对本人', 'Waiting for an ID check'),
  bulk: bilingual('同一网络交了很多份', 'One of many forms sent from the same network'),
  unmatched: bilingual('和名册对不上', 'Does not match the roll'),
  duplicate: bilingual('这位业主已有报名', 'Already nominated'),
  dismissed: bilingual('已退回', 'Dismissed'),
};

/** Why a form cannot be reviewed, and what to do instead. */
export const FORM_OBSTACLES: Readonly<Partial<Record<FormState, Bilingual>>> = {
  unmatched: bilingual(
    '名册上这一户没有这个人。表填错了，请本人再交一份；名册错了，请先更正名册。',
    'The roll does not list this person as an owner of this flat. Ask the sender for a new form, or correct the roll if it is wrong.',
  ),
  duplicate: bilingual(
    '这位业主已经有一份报名，请到“全部报名”里办那一份。',
    'This owner already has a nomination. Open it under “All nominations”.',
  ),
};

export function describeOmittedForms(count: number): Bilingual {
  return bilingual(
    `有 ${count} 份网上报名表没有进入审查，不在名单里。《候选人公示》会写明份数。`,
    `Online forms that were not reviewed and are left out: ${count}. The notice will give this number.`,
  );
}
