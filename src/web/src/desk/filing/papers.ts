/** The papers of a filing: what each is called, who signs it, and where it comes from. */
import type { operations } from '../../api/types.ts';
import { said, type Said } from '../../audit/said.ts';
import type { Schema } from '../../base/asked.ts';
import { api, read } from '../client.ts';

/** `shares` is the table of each flat's share, which has a route of its own. */
export type Sheet = operations['filing_print_sheet']['parameters']['path']['sheet'] | 'shares';

export interface Paper {
  /** Its folder. */
  readonly key: string;
  readonly name: Said;
  readonly note?: Said;
  /** Missing if the service cannot print it. */
  readonly sheet?: Sheet;
  /** Where to get it instead. */
  readonly source?: Said;
  readonly files: number;
}

const FROM_COMPANIES = said('向各家要', 'from the companies');

/** The service's names are written for the printed checklist; a row has less room. */
const KNOWN: Readonly<Record<string, Partial<Paper>>> = {
  application: { name: said('备案申请表', 'Application'), source: said('用街道的表', 'the office’s own form') },
  minutes: {
    name: said('会议记录和决定', 'Minutes and decisions'),
    note: said('主持人、记录人签字', 'signed by the chair and the minute-taker'),
    sheet: 'minutes',
  },
  summary: {
    name: said('表决结果汇总表', 'Summary of the result'),
    note: said('监票人、计票人签字', 'signed by the tellers'),
    sheet: 'summary',
  },
  procedure: { sheet: 'procedure' },
  covenant: { sheet: 'covenant' },
  members: {
    name: said('当选名单', 'Elected members'),
    note: said('分工空着的请手填；主任签字', 'write in missing offices; the head signs'),
    sheet: 'members',
  },
  pledges: { note: said('每位委员签名', 'signed by each member'), sheet: 'pledge_form' },
  bids: { source: FROM_COMPANIES },
  fund_plan: {
    name: said('维修资金使用方案', 'Plan for the fund'),
    note: said(
      '项目、范围、预算、由谁分摊、怎样选施工单位、验收办法、工期',
      'work, extent, budget, who pays, choice of contractor, acceptance, dates',
    ),
  },
  fund_offers: { source: FROM_COMPANIES },
  fund_shares: { name: said('各户分摊表', 'Each flat’s share'), note: said('盖章', 'stamped') },
};
const ASKED = said('街道：请另交这一份', 'The office asks for this too');

export function listPapers({ checklist, dealings }: Schema<'Filing'>, hasShares: boolean): Paper[] {
  return checklist.map(({ key, zh, en, files }) => ({
    key,
    name: said(zh, en),
    files,
    ...KNOWN[key],
    ...(key === 'fund_shares' && hasShares && { sheet: 'shares' as const }),
    ...(dealings.some(({ id }) => id === key) && { note: ASKED }),
  }));
}

const STYLE = /<style>[^]*?<\/style>/g;
const BODY = /<body[^>]*>([^]*)<\/body>/;

/** Fetches sheets as one document. Each style has a class of its own, so they can share it. */
export async function fetchSheets(
  path: { community: string; poll: string },
  sheets: readonly Sheet[],
): Promise<string> {
  const pages = await Promise.all(
    sheets.map((sheet) =>
      sheet === 'shares'
        ? read(
            api.GET('/api/v1/communities/{community}/polls/{poll}/shares/sheet', { params: { path }, parseAs: 'text' }),
          )
        : read(
            api.GET('/api/v1/communities/{community}/polls/{poll}/sheets/{sheet}', {
              params: { path: { ...path, sheet } },
              parseAs: 'text',
            }),
          ),
    ),
  );
  const styles = new Set(pages.flatMap((page) => page.match(STYLE) ?? []));
  return `${[...styles].join('')}<body>${pages.map((page) => BODY.exec(page)?.[1] ?? '').join('')}</body>`;
}
