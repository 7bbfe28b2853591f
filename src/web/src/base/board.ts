/** Types and labels for the notice board, shared by the staff console and the community page. */
import { bilingual, type Bilingual } from '../i18n/text.ts';
import { dayNamed } from './figures.ts';
import type { RowOf, Schema } from './query.ts';

export type BoardEntry = Schema<'BoardEntry'>;
export type BoardItem = RowOf<'/api/v1/public/communities/{community}/board'>;
export type EntryKind = BoardEntry['kind'];
export type Accounts = Schema<'BoardAccounts'>;

export const KINDS: Readonly<Record<EntryKind, Bilingual>> = {
  notice: bilingual('通知', 'Notice'),
  decision: bilingual('表决结果', 'Result of a poll'),
  committee: bilingual('业委会', 'Committee'),
  rules: bilingual('规约和议事规则', 'Rules'),
  service_contract: bilingual('物业服务合同', 'Property company’s contract'),
  contract: bilingual('其他合同', 'Other contract'),
  fund: bilingual('维修资金', 'Repair fund'),
  accounts: bilingual('公共收益', 'Common income'),
  expenses: bilingual('业委会经费', 'Committee’s expenses'),
};

export const CLOSING_BALANCE = bilingual('期末余额', 'Closing balance');

/** In the order of the calculation: opening + income - spent = closing. */
export const ACCOUNT_FIGURES: readonly (readonly [keyof Accounts, Bilingual])[] = [
  ['opening', bilingual('期初余额', 'Opening balance')],
  ['income', bilingual('本期收入', 'Income')],
  ['spent', bilingual('本期支出', 'Spent')],
  ['closing', CLOSING_BALANCE],
];

export const TAKEN_DOWN = bilingual('已撤下的公告', 'Removed entry');
/** The tag of a result. A survey or a consultation has totals, but no votes. */
export const tagResult = ({ kind }: BoardItem): Bilingual =>
  kind === 'decision'
    ? bilingual('系统计票', 'Counted by the service')
    : bilingual('系统汇总', 'Totalled by the service');
export const MANUAL_RESULT = bilingual('工作人员填写', 'Entered by staff');
export const CORRECTED = bilingual('已有更正', 'Corrected');
export const CORRECTION = bilingual('更正版', 'Corrected version');
export const OVER_APPROVED_AMOUNT = bilingual('超出表决金额', 'Over the approved amount');

/** Appends the poll's title, because notices from different polls often have the same title. */
export const getItemTitle = ({ title, poll_title: poll }: BoardItem): string =>
  poll && !title.includes(poll) ? `${title}\uff1a${poll}` : title;

export function describePeriod({ from, until }: Schema<'BoardPeriod'>): Bilingual {
  const first = dayNamed(from);
  const last = dayNamed(until);
  return bilingual(`${first.zh}至${last.zh}`, `${first.en} to ${last.en}`);
}

/**
 * Returns the URL of a poll's notice on the board. If the poll has no public page yet, it is the notice's print view.
 */
export const pollNoticeUrl = ({ poll, digest }: BoardItem): string =>
  poll ? `/p/${poll}#/notices/${digest}` : `/api/v1/public/notices/${digest}/print`;
