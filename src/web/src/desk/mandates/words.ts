import type { MandateState } from '../../api/enums.ts';
import { said, type Said } from '../../audit/said.ts';

export const KINDS = {
  proxy: {
    name: said('委托', 'proxy'),
    record: said('登记委托', 'Record a proxy'),
    means: said(
      '业主书面委托别人投票。代理人用纸质选票，在信封上签自己的名字。',
      'The owner authorises somebody in writing. The proxy votes on paper and signs the envelope.',
    ),
    paper: said('签好字的委托书', 'The signed proxy authorisation'),
  },
  guardian: {
    name: said('监护', 'guardian'),
    record: said('登记监护人', 'Record a guardian'),
    means: said(
      '业主未成年或不能自己做主，由监护人用纸质选票投。',
      'The guardian of an owner without full capacity votes on paper.',
    ),
    paper: said('监护关系的证明', 'Proof of the guardianship'),
  },
  help: {
    name: said('帮扶', 'assistance'),
    record: said('登记上门帮扶', 'Record assisted voting'),
    means: said(
      '业主在家里自己决定，两人见证，用纸质选票或手机都行。请先登记，再投票。见证人的姓名会写进公开的档案。',
      'The owner votes at home, on paper or by phone, with two witnesses present. Record this before they vote. The public record will name the witnesses.',
    ),
    paper: said('签好字的帮扶记录', 'The signed assistance form'),
  },
};
export type Kind = keyof typeof KINDS;

export const STATES: Readonly<Record<MandateState, Said>> = {
  scan_missing: said('缺扫描件', 'scan missing'),
  in_force: said('有效', 'in force'),
  expired: said('已过期', 'expired'),
  used: said('已投票', 'voted'),
  withdrawn: said('已撤回', 'withdrawn'),
};

export const T = {
  heading: said('委托与帮扶', 'Proxies and help'),
  when: said(
    '发布会议公告以后、投票截止以前，由计票人或上门的工作人员登记。',
    'Tellers and canvassers can record proxies and assisted votes between the announcement and the end of voting.',
  ),
  proxyForm: said('空白委托书', 'Blank proxy form'),
  helpForm: said('空白帮扶记录', 'Blank assistance form'),
  search: said('房号或代理人姓名', 'Flat or proxy’s name'),
  none: said('没有这样的登记。', 'No records were found.'),
  room: said('业主的房号', 'Owner’s flat'),
  roomHint: said('例如 3-2-501', 'For example 3-2-501'),
  find: said('找这一户', 'Find the flat'),
  noVoter: said('本次表决的投票人里没有这一户，请核对房号。', 'This flat is not among the voters; check its number.'),
  agent: said('代投的人的姓名', 'Name of the person voting'),
  idNumber: said('代投的人的证件号码', 'Their ID number'),
  idHint: said(
    '只用来认出同一个人代理了几户，这里填的号码不保存。',
    'Used only to count how many owners one person represents. It is not stored.',
  ),
  witness: said('见证人', 'Witness'),
  staff: said('是物业公司的人吗？', 'Do they work for the property company?'),
  no: said('不是', 'no'),
  yes: said('是', 'yes'),
  items: said('委托的事项', 'Items'),
  partly: said(
    '把选票交给代理人以前，请把没有委托的事项在票上划掉。这些事项计为空白。',
    'Strike out the items that the proxy is not authorised to vote on before you hand over the ballot. Those items count as blank.',
  ),
  scope: said('权限', 'Scope'),
  free: said('由代理人决定', 'the proxy decides'),
  instructed: said('按业主的意见', 'as instructed by the owner'),
  until: said('有效到', 'Valid until'),
  record: said('登记', 'Record'),
  recorded: said('已登记', 'Recorded'),
  scanAgain: said(
    '已经登记，只差扫描件。请再传一次。',
    'The details were saved, but the scan is missing. Please upload it again.',
  ),
  scans: said('扫描件', 'Scans'),
  withdraw: said('撤回', 'Withdraw'),
  withdrawNote: said(
    '撤回以后，不能再凭它投票。这条登记留在表里，可以另登记一条。',
    'This authorisation will no longer be valid for voting. It stays in the list, and you can record a new one.',
  ),
};
