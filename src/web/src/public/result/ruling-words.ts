/** Text about rulings and corrected results, for both owners and staff. */
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import type { Ruling } from './shape.ts';

export const RULING_NAMES: Readonly<Record<Ruling['kind'], Bilingual>> = {
  recount: bilingual('重新计票', 'Recount the paper ballots'),
  stands: bilingual('维持结果', 'Let the result stand'),
  annul: bilingual('撤销有疑问的事项', 'Annul the items in doubt'),
  publish: bilingual('由两人公布结果', 'Publish without the chair'),
  finalize: bilingual('由两人让结果生效', 'Make it final without the chair'),
  cancel: bilingual('取消这次表决', 'Cancel this poll'),
  order: bilingual('按法院或主管部门的文书撤销', 'Annul by order of a court or authority'),
  revoke: bilingual('收回以前的决定', 'Revoke an earlier ruling'),
};

export const TEXTS = {
  rulings: bilingual('处理决定', 'Rulings'),
  disclosure: bilingual('需要说明的情况', 'What you should know about this result'),
  notes: bilingual('另有以下情况，供业主了解：', 'For your information:'),
  fullReport: bilingual('完整报告', 'Full report'),
  proposed: bilingual('还没有确认，暂不算数', 'Not yet confirmed'),
  revoked: bilingual('已收回', 'Revoked'),
  reason: bilingual('理由：', 'Reason: '),
  items: bilingual('事项：', 'Items: '),
  order: bilingual('文书：', 'Order: '),
  witnesses: bilingual('见证封条完好：', 'Witnesses to the intact seals: '),
  sealsBroken: bilingual('封条已经破损，无法重新计票。', 'The seals are broken, so a recount is impossible.'),
  proposedBy: bilingual('提出：', 'Proposed by '),
  confirmedBy: bilingual('确认：', 'Confirmed by '),
  corrected: bilingual('这是重新计票以后更正的结果。', 'This is the corrected result after a recount.'),
  original: bilingual('原来的结果（已被取代）', 'Original result (superseded)'),
  originalWinners: bilingual('原来列为当选的：', 'Originally listed as elected: '),
  originalCode: bilingual('原来的结果校验码', 'Original result code'),
  originalCertificate: bilingual('下载原来的结果证书', 'Download the original certificate'),
  orderPending: bilingual(
    '工作人员登记了一份撤销结果的文书，还没有确认。',
    'Staff have recorded an order annulling this result. It has not been confirmed yet.',
  ),
} satisfies Record<string, Bilingual>;

export function nameRuling({ number, kind }: Ruling): Bilingual {
  const { zh, en } = RULING_NAMES[kind];
  return bilingual(`第 ${number} 号：${zh}`, `No. ${number}: ${en}`);
}
