/** The documents in a filing, with their names, signatories and sources. */
import type { operations } from '../../api/types.ts';
import type { Schema } from '../../base/query.ts';
import { withTitles } from '../../base/titles.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import { api } from '../client.ts';

/** `shares` is the table of each flat's share, which has a route of its own. */
export type Sheet = operations['filing_print_sheet']['parameters']['path']['sheet'] | 'shares';

export interface Paper {
  /** The name of the document's upload folder. */
  readonly key: string;
  readonly name: Bilingual;
  readonly note?: Bilingual;
  /** The printout to request, if the server can generate this document. */
  readonly sheet?: Sheet | undefined;
  /** Where to get the document if it cannot be printed here. */
  readonly source?: Bilingual;
  /** Whether the user may neither print the document nor open its files. */
  readonly isWithheld?: boolean;
  readonly files: number;
  /** The files that describe an earlier result, which `files` leaves out. */
  readonly outdatedFiles: number;
  readonly jointFolders: readonly string[];
  /** Whether the office asked for it in addition. Such a document cannot be uploaded with others. */
  readonly isRequested?: boolean;
}

const FROM_COMPANIES = bilingual('向各家要', 'from the companies');

/**
 * Display details for known documents. The server's names suit the printed checklist, but are too long for a table row.
 */
const KNOWN_DOCUMENTS: Readonly<Record<string, Partial<Paper>>> = {
  application: {
    name: bilingual('备案申请表', 'Application'),
    source: bilingual('用街道的表', 'the office’s own form'),
  },
  minutes: {
    name: bilingual('会议记录和决定', 'Minutes and decisions'),
    note: bilingual('主持人、记录人签字', 'signed by the chair and the minute-taker'),
    sheet: 'minutes',
  },
  summary: {
    name: bilingual('表决结果汇总表', 'Summary of the result'),
    note: bilingual('监票人、计票人签字', 'signed by the tellers'),
    sheet: 'summary',
  },
  procedure: { sheet: 'procedure' },
  covenant: { sheet: 'covenant' },
  members: {
    name: bilingual('当选名单', 'Elected members'),
    note: bilingual('分工空着的请手填；主任签字', 'fill in any missing positions; signed by the committee director'),
    sheet: 'members',
  },
  pledges: { note: bilingual('每位委员签名', 'signed by each member'), sheet: 'pledge_form' },
  bids: { source: FROM_COMPANIES },
  fund_plan: {
    name: bilingual('维修资金使用方案', 'Maintenance fund spending plan'),
    note: bilingual(
      '项目、范围、预算、由谁分摊、怎样选施工单位、验收办法、工期',
      'work, scope, budget, who pays, choice of contractor, inspection and schedule',
    ),
  },
  fund_offers: { source: FROM_COMPANIES },
  fund_shares: { name: bilingual('各户分摊表', 'Each flat’s share'), note: bilingual('盖章', 'stamped') },
};
const WITHHELD: Partial<Paper> = {
  sheet: undefined,
  source: withTitles(({ chair }) => bilingual(`由${chair.zh}打印、上传`, `the ${chair.en} prints and uploads it`)),
  isWithheld: true,
};
const REQUESTED_NOTE = bilingual('街道：请另交这一份', 'Requested by the office');

export function listPapers({ checklist, dealings }: Schema<'Filing'>, hasShares: boolean, seesAreas: boolean): Paper[] {
  return checklist.map(({ key, zh, en, files, outdated_files: outdatedFiles = 0, folders = [] }) => ({
    key,
    name: bilingual(zh, en),
    files,
    outdatedFiles,
    jointFolders: folders.slice(1),
    ...KNOWN_DOCUMENTS[key],
    ...(key === 'fund_shares' && hasShares && { sheet: 'shares' as const }),
    ...(key === 'summary' && !seesAreas && WITHHELD),
    ...(dealings.some(({ id }) => id === key) && { note: REQUESTED_NOTE, isRequested: true }),
  }));
}

const STYLE = /<style>[^]*?<\/style>/g;
const BODY = /<body[^>]*>([^]*)<\/body>/;

/** Combines several printouts into one document. Their styles use distinct classes, so they do not conflict. */
export async function fetchSheets(
  path: { community: string; poll: string },
  sheets: readonly Sheet[],
): Promise<string> {
  const pages = await Promise.all(
    sheets.map((sheet) =>
      sheet === 'shares'
        ? api.GET('/api/v1/communities/{community}/polls/{poll}/shares/sheet', { params: { path }, parseAs: 'text' })
        : api.GET('/api/v1/communities/{community}/polls/{poll}/sheets/{sheet}', {
            params: { path: { ...path, sheet } },
            parseAs: 'text',
          }),
    ),
  );

  const styles = new Set(pages.flatMap((page) => page.match(STYLE) ?? []));
  return `${[...styles].join('')}<body>${pages.map((page) => BODY.exec(page)?.[1] ?? '').join('')}</body>`;
}
