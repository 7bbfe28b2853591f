import { translateFlat } from '../../base/flat-label.ts';
import { bilingual, chineseOnly, type Bilingual } from '../../i18n/text.ts';

export const TEXTS = {
  title: bilingual('选出自己小区的业委会', "Elect your homeowners' committee"),
  lead: bilingual(
    '手机和纸质选票都能投，票数人人可以核对。',
    'Owners vote by phone or on paper, and anyone can verify the head count.',
  ),
  vote: bilingual('投票和计票', 'The vote'),
  startVoting: bilingual('开始投票', 'Start voting'),
  cancelled: bilingual('这次表决已经取消，不会有结果了。', 'This poll was cancelled and will have no result.'),
  scanStep: {
    name: bilingual('扫通知单，投一票', 'Scan your slip and vote'),
    hint: bilingual('也可以直接在这里打开选票', 'Or open the ballot in this browser'),
  },
  openStep: {
    name: bilingual('打开通知单，投一票', 'Open your slip and vote'),
    hint: bilingual('二维码里就是您家选票的链接', 'Its QR code links to your ballot'),
  },
  slip: bilingual('您的投票通知单', 'Your voting slip'),
  anotherSlip: bilingual('另一户的通知单', "A neighbour's slip"),
  flat: (room: string) => bilingual(chineseOnly(`房号 ${room}`), translateFlat(room).en),
  qrCode: bilingual('选票的二维码', 'QR code for the ballot'),
  scan: bilingual('扫码投票', 'Scan to vote'),
  click: bilingual('点这里投票', 'Click to vote'),
  phoneHint: (port: string) =>
    bilingual(
      `现在只有这台电脑能打开演示。想用手机扫码，请重新运行演示，加上 --listen 这台电脑的IP:${port}。`,
      `Only this computer can reach the demo. To scan the slip with a phone, run it again with --listen YOUR_COMPUTER_IP:${port}.`,
    ),
  tourHint: bilingual(
    '想从登记、报名开始，自己办一次选举，请运行 yepiao tour。',
    'To hold an election yourself, from registration onwards, run yepiao tour.',
  ),
  api: bilingual('调用 REST 接口', 'Use the REST API'),
  apiHint: bilingual('在终端里列出现在的表决。', 'List the current polls from your terminal.'),
  apiDocs: bilingual('看接口文档 /api/docs', 'Read the docs at /api/docs'),
  copy: bilingual('复制', 'Copy'),
  votes: bilingual('现在公开的表决', 'Current polls'),
  openUntil: ({ zh, en }: Bilingual) => bilingual(`投票到${zh}`, `Open until ${en}`),
  opens: ({ zh, en }: Bilingual) => bilingual(`${zh}开始`, `Opens ${en}`),
  nominating: bilingual('正在报名', 'Nominations open'),
};

/** The steps that follow casting a ballot. */
export const VOTING_STEPS = [
  { name: bilingual('开票计票', 'Count'), hint: bilingual('跳到截止那天，看谁当选', 'Close the poll and see who won') },
  {
    name: bilingual('核对结果', 'Verify'),
    hint: bilingual('自己重算一遍，验证签名', 'Check the signed tally yourself'),
  },
];
