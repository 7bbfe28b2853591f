/** Words of the screens that open over the ballot: paper, help, secrecy, and what a receipt is good for. */
import { said } from '../audit/said.ts';
import { saidIf } from '../base/said-if.ts';
import { SECRET_BALLOT } from '../base/secrecy.ts';
import { sendsNotices } from '../base/service.ts';

export const ASIDES = {
  paper: {
    title: said('我要纸质选票', 'Vote on paper'),
    parts: [
      said('纸质选票和手机票一样算数，每户只能用一种。', 'A paper ballot counts the same. Use one or the other.'),
      said('也可以打通知单上的电话，问去哪里领。', 'You can also call the number on your slip to ask where to get one.'),
      said('填好后放进信封，投进投票箱。截止之前都可以。', 'Fill it in, seal the envelope and put it in the ballot box before voting closes.'),
    ],
  },
  help: {
    title: said('请人帮忙', 'Get help'),
    parts: [
      said('可以请家人或工作人员帮您按手机，选什么由您自己定。', 'Family or staff can help with the phone, but the choice is yours.'),
      said('工作人员会先看您的证件。送通知单来的人不能替您确认身份。', 'Staff check your ID first. The person who delivered your slip cannot do this.'),
      said('电话印在通知单上。不要把通知单交给别人代投：拿着它的人可能替您投票。', 'Their number is on your slip. Do not give the slip away: whoever has it may vote for you.'),
      said('人不在本地，要委托别人，请填书面委托书，用纸质选票投。', 'If you are away, you can appoint a proxy in writing to vote on paper.'),
    ],
  },
  secrecy: {
    title: said('别人能知道我选了什么吗', 'Who can see my choices?'),
    parts: [
      said('选票在这部手机上加密以后才发出。没有钥匙，工作人员和邻居都打不开它。', 'Your ballot is encrypted on this phone before it is sent. Without the key, neither staff nor your neighbours can open it.'),
      said('钥匙由事先指定的人保管，按规定只用来打开合计。他们如果串通，就能打开单张选票；只有一位保管人时，他自己就能。', 'Trustees hold the key and must decrypt only the totals. If they colluded, they could read a ballot. A sole trustee could do so alone.'),
      SECRET_BALLOT,
      said('您家投没投，工作人员随时能知道。截止以后还会公开：参加名单上有房号、面积和姓。', 'Staff can tell whether you voted. After voting closes, each voter’s flat, area and surname are published.'),
    ],
  },
  leaving: {
    title: said('离开，不在这部手机上投票', 'Leave without voting'),
    parts: [
      said('这部手机上的通知单和选择都会删掉。您还没有投票。', 'Your slip and your choices will be removed from this phone. You have not voted.'),
      saidIf(sendsNotices, said('要投票，请再扫一次通知单，或照短信再输入编号。', 'To vote, scan your slip again, or enter the number from the message again.'), said('要投票，请再扫一次通知单。', 'To vote, scan your slip again.')),
    ],
  },
  checking: {
    title: said('怎样查我的票', 'How to check my ballot'),
    parts: [
      said('再扫一次投票通知单，或扫回执图片上的二维码，就能看到您的票在不在公开记录里。查票码只说明票收到了，看不出选了谁。', 'Scan your slip or receipt to see whether your ballot is in the public log. The tracking code shows that it was received, never your choices.'),
      said('计票后，任何人都能下载选举档案，核对选票和人数。面积可以请街道或钥匙保管人核对。', 'After the count, anyone can verify the ballots and head counts. The subdistrict office or a trustee can check the areas.'),
      said('如果记录里没有您的票，请带着回执提出异议。回执上有签名，抵赖不了。', 'If your ballot is missing, object and show your signed receipt as proof.'),
    ],
  },
} as const;
