import { isShared } from '../../base/money.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import { MAX_COLUMNS, MAX_OFFERS, MIN_OFFERS } from './offers.ts';

export const OFFER_TEXTS = {
  kind: bilingual('怎么表决', 'How owners answer'),
  yesNo: bilingual('同意、反对或弃权', 'For, against or abstain'),
  choice: bilingual('几个方案选一个', 'One of several offers'),
  addChoice: bilingual('几家物业里选一家', 'One of several property companies'),
  addChoiceNote: bilingual(
    '价格、服务并排比较。别的事项也可以改成“几个方案选一个”。',
    'Owners compare prices and services side by side. Other questions can have offers too.',
  ),
  example: bilingual('例：选用哪一个方案', 'For example: which offer to take'),
  order: bilingual(
    '发布会议公告时，系统抽签排定方案的顺序。',
    'The order of the offers is drawn by lot when the meeting is announced.',
  ),
  ordered: bilingual('方案的顺序由系统抽签排定。', 'The order of the offers was drawn by lot.'),
  lastAnswers: bilingual(
    '选票最后自动加上“都不同意”和“弃权”。',
    '“None of them” and “abstain” are added to the ballot automatically.',
  ),
  scatter: bilingual(
    '方案越多，票越分散，越难选出。',
    'More offers split the vote, which makes it harder for one to win a majority.',
  ),
  tooFew: bilingual(
    `至少要有 ${MIN_OFFERS} 个方案，才能发布会议公告。`,
    `The meeting can be announced once there are ${MIN_OFFERS} offers or more.`,
  ),
  fixed: bilingual(
    '这是第二轮表决：方案来自第一轮，不能修改。',
    'This is a run-off: its offers come from the first round and cannot be changed.',
  ),
  editName: bilingual('修改名称和说明', 'Change the name and explanation'),

  paste: bilingual('有现成的表格？粘贴到这里', 'Have a table? Paste it here'),
  pasteHint: bilingual(
    '在 Excel 或 WPS 里连表头一起复制。粘贴后，替换下面的内容。',
    'Copy it from Excel or WPS, including the headings. It will replace the offers below.',
  ),
  no_table: bilingual(
    '这不是表格。请在 Excel 或 WPS 里选中表头和各个方案，复制后再粘贴。',
    'This is not a table. Select the headings and the offers in Excel or WPS, copy, and paste again.',
  ),
  too_large: bilingual(
    `表格太大：最多 ${MAX_OFFERS} 个方案、${MAX_COLUMNS} 个比较项目。请少选几行或几列；详细的内容可以作为附件。`,
    `The table can have at most ${MAX_OFFERS} offers and ${MAX_COLUMNS} criteria. Select fewer rows or columns, and put the details in an attachment.`,
  ),
  transpose: bilingual('行和列反了，对调', 'Swap rows and columns'),

  columns: bilingual('比较哪些项目', 'Criteria to compare'),
  addColumn: bilingual('加一个比较项目', 'Add a criterion'),
  addOffer: bilingual('加一个方案', 'Add an offer'),
  name: bilingual('名称', 'Name'),
  amount: bilingual('金额（元，可以不写）', 'Amount in yuan (optional)'),
  amountShared: bilingual(
    '写了总金额，选票上会显示每户预计分摊多少。',
    'If you enter the total amount, the ballot shows each home’s estimated share of the cost.',
  ),
  amountCompany: bilingual(
    '指合同总价。每平方米的物业费不要写在这里。',
    'Enter the total contract price, not the fee per square metre.',
  ),
  annexes: bilingual('这个方案的附件', "This offer's attachments"),
  commonAnnexes: bilingual(
    '各个方案共用的文件。某一家的报价、合同，请加在那个方案里。',
    'Add files that apply to all offers here. Attach a quote or contract to its own offer.',
  ),
  preview: bilingual('业主看到的对比', 'The comparison as owners see it'),
} satisfies Record<string, Bilingual>;

export const columnNumber = (number: number): Bilingual => bilingual(`比较项目 ${number}`, `Criterion ${number}`);
export const offerNumber = (number: number): Bilingual => bilingual(`方案 ${number}`, `Offer ${number}`);
export const describePastedOffers = (names: readonly string[]): Bilingual =>
  bilingual(`已填入 ${names.length} 个方案：${names.join('、')}。`, `Filled in: ${names.join(', ')}.`);

/** Returns the hint for the amount field, which depends on the question's subject. */
export const amountHint = (subject: string): Bilingual =>
  isShared(subject)
    ? OFFER_TEXTS.amountShared
    : subject === 'property_company'
      ? OFFER_TEXTS.amountCompany
      : bilingual('', '');
