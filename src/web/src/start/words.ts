import { said } from '../audit/said.ts';

export const T = {
  service: said('业票', 'Yepiao'),
  subtitle: said('业主大会表决服务', "Voting for owners' assemblies"),
  title: said('小区的事，业主一起定', 'Your estate, decided together'),
  what: said('业票帮业主大会选业委会、表决小区大事：', 'Owners elect their committee and vote on proposals,'),
  how: said('手机和纸质选票都能投，结果人人可以核对。', 'by phone or on paper. Anyone can verify the result.'),
  voted: said('我家投过了', 'We have voted'),
  unknown: said(
    '没有这个网址，可能多打或少打了几个字。下面可以找到要去的地方。',
    'Page not found. Check the address for typos, or use the links below.',
  ),
  owner: said('我是业主', 'I am an owner'),
  ownerHint: said('去投票，或查我的票', 'Vote, or find my ballot'),
  staff: said('我是工作人员', 'I help run the vote'),
  staffHint: said('筹备组、业委会、街道社区的工作台', 'Open the staff desk'),
  auditor: said('我来核对结果', 'Verify a result'),
  auditorHint: said('不用登录，谁都可以核对', 'No account needed'),
  contact: said('找谁帮忙', 'Who to contact'),
  noContact: said(
    '还没有公布。请看小区公告栏上的电话，或问居委会。',
    "No contact is listed yet. Check the estate's notice board, or ask the residents' committee.",
  ),
  polls: said('现在公开的表决', 'Current votes'),
  none: said('现在没有公开的表决。', 'There are no public votes at the moment.'),
  estates: said('小区主页：公告、账目、联名、议事', 'Estates: notices, accounts, petitions, issues'),
  find: said('找您的小区', 'Find your estate'),
  findHint: said('找您的小区：输入名称', 'Find your estate by name'),
  search: said('查找', 'Search'),
  noEstateFound: said('没有找到这个小区。请只输名字的头两个字再试。', 'No estate found. Try just part of its name.'),
  noEstate: said('还没有小区。', 'There are no estates yet.'),
  vote: said('怎样投票', 'How to vote'),
  hasSlip: said('收到了投票通知单', 'I have my voting slip'),
  slip: said(
    '用微信或相机扫上面的二维码。投完再扫一次，就能查到自己的票。',
    'Scan its QR code with WeChat or your camera. Scan it again later to find your ballot.',
  ),
  hasSms: said('通知单是短信发来的', 'My slip came by SMS'),
  sent: said('输入短信里的编号', 'Enter its number'),
  noSlip: said('没有通知单，或想用纸质选票', 'No slip, or prefer paper?'),
  lost: said(
    '在本页找到您的小区，点进去申请；也可以打那里写的电话。',
    "Open your estate's vote on this page and request one, or call the number there.",
  ),
  doors: said('上门送通知单、问意见：我的楼栋', 'Canvassers: deliver slips and take surveys'),
  trustee: said('计票受托人：请打开发给您的链接', 'Trustees: open the link you were given'),
  tour: said('三步走完一次表决', 'A whole vote in three steps'),
  invented: said('小区和业主都是虚构的，投票不算数。', 'The estate and its owners are fictional.'),
  stopped: said('这次表决已经取消，不会有结果了。', 'This vote was cancelled and will have no result.'),
  begin: (step: number) =>
    step === 1 ? said('从第 1 步开始', 'Start with step 1') : said(`接着做第 ${step} 步`, `Continue with step ${step}`),
};

/** The steps of the demo. */
export const TOUR = [
  {
    name: said('当业主，投一票', 'Vote as an owner'),
    hint: said('通知单和验证码已备好，每次换一户', 'We supply a voting slip and its SMS code'),
  },
  {
    name: said('当组长，开票计票', 'Count as the chair'),
    hint: said('跳到截止那天，看谁当选', 'Skip to the close and see who is elected'),
  },
  {
    name: said('当核对人，验结果', 'Verify as an auditor'),
    hint: said('重算一遍，找到自己那一票', 'Recount the votes and find your ballot'),
  },
];
