/** Text about rulings and corrected results, for both owners and staff. */
import { said, type Said } from '../../audit/said.ts';
import type { Result, Ruling } from './shape.ts';
import { wasRecounted } from './current.ts';

export const RULING_NAMES: Readonly<Record<Ruling['kind'], Said>> = {
  recount: said('重新计票', 'Recount the paper ballots'),
  stands: said('维持结果', 'Let the result stand'),
  annul: said('撤销有疑问的事项', 'Annul the items in doubt'),
  publish: said('由两人公布结果', 'Publish without the chair'),
  finalize: said('由两人让结果生效', 'Make it final without the chair'),
  cancel: said('取消这次表决', 'Cancel this poll'),
  order: said('按法院或主管部门的文书撤销', 'Annul by order of a court or authority'),
  revoke: said('收回以前的决定', 'Revoke an earlier ruling'),
};

export const T = {
  rulings: said('处理决定', 'Rulings'),
  disclosure: said('需要说明的情况', 'What you should know about this result'),
  proposed: said('还没有确认，暂不算数', 'Not yet confirmed'),
  revoked: said('已收回', 'Revoked'),
  reason: said('理由：', 'Reason: '),
  items: said('事项：', 'Items: '),
  order: said('文书：', 'Order: '),
  witnesses: said('见证封条完好：', 'Witnesses to the intact seals: '),
  sealsBroken: said('封条已经破损，无法重新计票。', 'The seals are broken, so a recount is impossible.'),
  proposedBy: said('提出：', 'Proposed by '),
  confirmedBy: said('确认：', 'Confirmed by '),
  corrected: said('这是重新计票以后更正的结果。', 'This is the corrected result after a recount.'),
  original: said('原来的结果（已被取代）', 'Original result (superseded)'),
  originalWinners: said('原来列为当选的：', 'Originally listed as elected: '),
  originalCode: said('原来的结果校验码', 'Original result code'),
  originalCertificate: said('下载原来的结果证书', 'Download the original certificate'),
  orderPending: said(
    '工作人员登记了一份撤销结果的文书，还没有确认。',
    'Staff have recorded an order annulling this result. It has not been confirmed yet.',
  ),
  couldChange: said(
    '有的情况可能影响结果，请看结果页上的说明。',
    'Some irregularities could affect the outcome. See the result page.',
  ),
} satisfies Record<string, Said>;

export function nameRuling({ number, kind }: Ruling): Said {
  const { zh, en } = RULING_NAMES[kind];
  return said(`第 ${number} 号：${zh}`, `No. ${number}: ${en}`);
}

/** The warnings that must accompany a result wherever there is no room for the whole disclosure. */
export function listCaveats(result: Result): Said[] {
  const caveats: Said[] = [];
  if (wasRecounted(result)) caveats.push(T.corrected);
  if (result.rulings.some(({ state }) => state === 'proposed')) caveats.push(T.orderPending);
  if (result.awaiting || result.disclosure.could_change) caveats.push(T.couldChange);
  return caveats;
}
