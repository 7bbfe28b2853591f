/** Text for the usage and limits section of the System screen. */
import { count, size } from '../../base/figures.ts';
import type { Schema } from '../../base/query.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';

export type Usage = Schema<'ServiceUsage'>;
export type LimitName = Usage['own_limits'][number];

/** A limit that the operator is changing. */
export interface Limit {
  readonly name: LimitName;
  readonly amount: number | undefined;
  /** Whether the operator has set it, so that it can be reset. */
  readonly isOwn: boolean;
  /** Omitted if the limit applies to the whole service or to every community. */
  readonly community?: { readonly id: string; readonly name: string };
}

export const MIB = 1024 * 1024;
export const describeBytes = (bytes: number): string =>
  bytes < 1024 * MIB ? size(bytes) : `${(bytes / 1024 / MIB).toFixed(1)} GB`;

export const SHARES: Readonly<Record<Usage['today'][number]['share'], Bilingual>> = {
  voting_codes: bilingual('投票验证码', 'Voting codes'),
  warnings: bilingual('收到选票等告知', 'Receipts and warnings'),
  notices: bilingual('通知单、提醒和其他通知', 'Slips, reminders and other notices'),
  owner_codes: bilingual('业主的其他验证码', 'Owners’ other codes'),
  petitions: bilingual('联名的短信', 'Petition messages'),
  typed_codes: bilingual(
    '发给自填手机号的验证码（联名时自填的也在内）',
    'Codes sent to phone numbers that users enter (including petitions)',
  ),
  sign_in: bilingual('工作人员的验证码', 'Codes for staff'),
  operator: bilingual('报警、测试和系统管理员的验证码', 'Alerts, tests and operators’ codes'),
};

const SHARES_HINT = bilingual(
  '额度按用途分开，其中三成只给投票验证码。一次表决，每户一天最多要 7 条。',
  'The limit is split by purpose, with 30% reserved for voting codes. A poll needs up to 7 messages per flat per day.',
);
const MESSAGES = bilingual('每天最多发几条', 'Messages per day');
const GIGABYTES = bilingual('最多多少 GB', 'Size in GB');

export const LIMITS: Readonly<
  Record<LimitName, { readonly name: Bilingual; readonly label: Bilingual; readonly hint: Bilingual }>
> = {
  sms_per_day: {
    name: bilingual('整个系统每天的短信', 'Daily messages for the service'),
    label: MESSAGES,
    hint: SHARES_HINT,
  },
  sms_per_estate: {
    name: bilingual('每个小区每天的短信', 'Daily messages per community'),
    label: MESSAGES,
    hint: SHARES_HINT,
  },
  estate_mib: {
    name: bilingual('每个小区的文件', 'Storage per community'),
    label: GIGABYTES,
    hint: bilingual(
      '1 GB 是 1024 MB。调低额度不会删掉已有的文件。',
      '1 GB is 1024 MB. Lowering the quota does not delete any files.',
    ),
  },
  database_mib: {
    name: bilingual('数据库的容量', 'Size of the database'),
    label: GIGABYTES,
    hint: bilingual(
      '量不到数据库的磁盘时才要填。请填那块磁盘的八成左右；1 GB 是 1024 MB。',
      'Needed only if the database’s disk cannot be measured. Enter about 80% of the disk’s size. 1 GB is 1024 MB.',
    ),
  },
};

export const TEXTS = {
  heading: bilingual('用量和额度', 'Usage and limits'),
  today: bilingual('今天的短信', 'Today’s messages'),
  purpose: bilingual('用途', 'Purpose'),
  sent: bilingual('已发', 'Sent'),
  limit: bilingual('额度', 'Limit'),
  noLimit: bilingual('不限', 'none'),
  notSet: bilingual('没有填', 'not set'),
  change: bilingual('调整', 'Change'),
  reset: bilingual('恢复默认', 'Reset to the default'),
  megabytes: bilingual('最多多少 MB', 'Size in MB'),
  notASize: bilingual('请填数字，例如 8 或 0.5', 'Enter a number, such as 8 or 0.5'),
  notANumber: bilingual('请填整数，例如 5000', 'Enter a whole number, such as 5000'),
  room: (free: string, reserved: string): Bilingual =>
    bilingual(
      `数据库还有 ${free} 空间，其中 ${reserved} 留给投票，文件不能占用。`,
      `The database has ${free} free, of which ${reserved} is reserved for voting.`,
    ),
  roomUnknown: bilingual(
    '量不到数据库的磁盘，没法给投票留出空间。请填上数据库的容量。',
    'The database’s disk cannot be measured, so no space is reserved for voting. Enter the size of the database.',
  ),
  communities: bilingual('各小区的用量', 'Usage by community'),
  month: bilingual('月份', 'Month'),
  order: bilingual('排序', 'Sort by'),
  total: (sent: number): Bilingual =>
    bilingual(
      `这个月整个系统共发 ${count(sent)} 条。联名、登录和报警的短信只算在这个总数里。`,
      `Total messages this month: ${count(sent)}. Petition, sign-in and alert messages are counted only in this total.`,
    ),
  community: bilingual('小区', 'Community'),
  sentInMonth: bilingual('这个月的短信', 'Messages this month'),
  sentToday: bilingual('今天的短信 / 额度', 'Today / limit'),
  files: bilingual('文件 / 额度', 'Files / quota'),
  changeMessages: (community: string): Bilingual =>
    bilingual(`调整${community}的短信额度`, `Change the SMS limit for ${community}`),
  changeFiles: (community: string): Bilingual =>
    bilingual(`调整${community}的文件额度`, `Change the file quota for ${community}`),
  noCommunity: bilingual('没有找到小区。', 'No communities found.'),
};

export const ORDERS = {
  oldest: bilingual('先建的在前', 'Oldest first'),
  messages: bilingual('短信多的在前', 'Most messages first'),
  storage: bilingual('文件多的在前', 'Most storage first'),
};
