import { hasSms } from '../../base/service.ts';
import { withTitles } from '../../base/titles.ts';
import { bilingualIf } from '../../i18n/conditional.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import type { StepName } from './steps.ts';

/** The name, explanation and button label of each step. */
export const STEPS: Readonly<
  Record<StepName, { readonly name: Bilingual; readonly why: Bilingual; readonly act: Bilingual }>
> = {
  trustees: {
    name: bilingual('指定钥匙保管人', 'Name the trustees'),
    why: bilingual(
      '他们分开保管电子票箱的钥匙。没有他们，谁也算不出手机票的票数，管系统的人也不行。清点纸质选票的是计票人，另外指定。',
      'Trustees share the key that decrypts the result. Without them, nobody can decrypt the online totals, not even the operator. Paper ballots are counted by tellers, who are appointed separately.',
    ),
    act: bilingual('指定保管人', 'Name the trustees'),
  },
  voters: {
    name: bilingual('锁定名册', 'Lock the voter list'),
    why: bilingual(
      '定下谁能投票，每户得到一张投票通知单。',
      'This finalises who can vote and gives each voter a slip.',
    ),
    act: bilingual('锁定名册', 'Lock the voter list'),
  },
  points: {
    name: bilingual('制作投票资格码', 'Generate the credentials'),
    why: bilingual(
      '把业主名单交给资格码制作方，再把他们做好的文件放进来。',
      'Give the credential authority the list of voters, then upload the file they return.',
    ),
    act: bilingual('交接文件', 'Exchange the files'),
  },
  keys: {
    name: bilingual('保管人做钥匙', 'The trustees create their keys'),
    why: bilingual(
      '请大家聚在一起，各用自己的手机或电脑来做。',
      'Meet in one room, each with your own phone or computer.',
    ),
    act: bilingual('看谁还没做', 'See who is missing'),
  },
  opening: {
    name: bilingual('全部锁定', 'Lock the setup'),
    why: bilingual(
      '把保管人、名册、通知单和规则锁在一起。锁定了，才能开始投票。',
      'Locks the trustees, voters, slips and rules. Voting cannot begin until this is done.',
    ),
    act: bilingual('全部锁定', 'Lock the setup'),
  },
  slips: {
    name: bilingual('打印通知单', 'Print the slips'),
    why: bilingual('印出来，再送到各家。', 'Print them and deliver them to each home.'),
    act: bilingual('打印通知单', 'Print the slips'),
  },
};

/** Alternative text for paper-only polls. */
export const PAPER_ONLY = {
  votersFix: bilingual(
    '谁能投票，以现在的名册为准，以后不能再改。',
    'The current roll decides who can vote. This cannot be changed later.',
  ),
  notYet: bilingual(
    '现在不用做。发布会议公告时，下面的会一起办好。',
    'There is nothing to do yet. These steps are done for you when you announce the meeting.',
  ),
  past: bilingual('投票已经开始，名册不能再改。', 'Voting has begun, so the voter list is locked.'),
  openingPublish: bilingual(
    '以后名册或规则有没有被改过，谁都能核对。',
    'Anyone can then check that the roll and the rules have not changed.',
  ),
  openingFix: bilingual(
    '名册和规则不能再换。错了只能取消这次表决，重新开始。',
    'The voters and rules cannot be changed. To fix a mistake, you must cancel the poll and start again.',
  ),
};

export const PAPER_ONLY_REASONS: Readonly<Partial<Record<StepName, Bilingual>>> = {
  voters: bilingual(
    '定下谁能投票，每户一份纸质选票。',
    'This finalises who can vote. Each home gets one paper ballot.',
  ),
  keys: bilingual(
    '请收好钥匙文件和口令，丢了就出不了结果。',
    'Keep the key file and its passphrase safe. The result cannot be produced without them.',
  ),
  opening: bilingual(
    '把名册和规则锁在一起。锁定了，才能开始投票。',
    'Locks the voters and rules. Only then can voting begin.',
  ),
};

export const TEXTS = {
  heading: bilingual('投票准备', 'Prepare for voting'),
  begins: bilingual('投票开始：', 'Voting begins: '),
  delayed: bilingual(
    '公告没有按时贴好，投票不会自动开始。请先做完下面各步，再照“今天”的提示办。',
    'The notice was posted late, so voting will not open automatically. Finish the steps below, then check “Today”.',
  ),
  planned: bilingual('原定开始：', 'Planned start: '),
  before: bilingual('下面各步都要在那以前做完。', 'Everything below has to be done by then.'),
  lapsed: bilingual(
    '投票的时间已经过了，这次表决只能取消，再重新发起。',
    'The voting period has passed. Cancel this poll and start a new one.',
  ),
  late: bilingual(
    '这个时间已经过了；做完下面各步，才能开始投票。',
    'That time has passed. Voting can begin once everything below is done.',
  ),
  notYet: bilingual(
    '会议公告发布以后才能做完。保管人可以现在就指定，他们需要时间。',
    'You can finish these steps once the meeting is announced. Name the trustees now to give them time to prepare.',
  ),
  fewTellers: withTitles(({ chair }) =>
    bilingual(
      `收纸质选票还要两位计票人。光有账号不够，要由${chair.zh}选进这次表决。`,
      `Paper ballots also need two tellers. The ${chair.en} must appoint them for each poll, even if they already have accounts.`,
    ),
  ),
  toTellers: bilingual('去选计票人', 'Choose the tellers'),
  ready: bilingual('都锁定好了，投票到时间会自动开始。', 'Everything is locked. Voting will open automatically.'),
  blocked: bilingual('还有别的事会拦住投票开始：', 'Other problems still prevent voting from opening:'),
  timeline: bilingual('去“进度”看看', 'See “Progress”'),
  past: bilingual(
    '投票已经开始。保管人和名册不能再改；通知单还可以补印。',
    'Voting has begun, so the trustees and voters are locked. You can still print slips.',
  ),
  chairActs: withTitles(({ chair }) => bilingual(`这些由${chair.zh}来做。`, `The ${chair.en} does this.`)),
  next: bilingual('下一步', 'Next step'),
  done: bilingual('已完成', 'done'),
  waits: bilingual('等别人', 'waiting for others'),
  needsLinks: bilingual('请通知大家', 'tell the trustees'),
  later: bilingual('还没轮到', 'later'),

  who: bilingual(
    '请找互相独立、开票那天一定能来的人，例如街道、居委会和业主代表各一位。候选人、物业公司和管系统的人不合适。',
    'Choose people who are independent of each other and sure to come on the day of the count, such as one person each from the subdistrict office, the residents’ committee and the owners. Candidates, the property company and whoever runs the service are a poor choice.',
  ),
  trustee: bilingual('保管人', 'Trustee'),
  names: bilingual('保管人的姓名或单位（会公开）', 'Names of people or offices (published)'),
  more: bilingual('再加一位', 'Add another'),
  drop: bilingual('去掉', 'Remove'),
  threshold: bilingual('开票那天至少要几位到场？', 'How many trustees must attend the count?'),
  thresholdHint: bilingual(
    '少一些，有人来不了也能开票；多一些，更难串通。',
    'A lower number lets the count go ahead if someone is absent. A higher number makes collusion harder.',
  ),
  advised: bilingual('推荐', 'recommended'),
  allHint: bilingual('有一位来不了，就永远开不了票', 'if any trustee cannot come, the result can never be decrypted'),
  twoNote: bilingual(
    '只有两位时，一位来不了或者丢了钥匙，手机票就无法计票。建议指定三位。',
    'With two trustees, online ballots cannot be counted if either is absent or loses their key. We recommend three.',
  ),
  oneNote: bilingual(
    '只有一位很不安全：他一个人就能打开每一张手机票；他丢了钥匙，手机票就无法计票。建议指定三位。',
    'A single trustee is unsafe. They could decrypt every online ballot alone, and if they lose the key, those ballots cannot be counted. We recommend three.',
  ),
  anew: bilingual('重新指定', 'Change the trustees'),
  anewNote: bilingual(
    '已经交来的钥匙材料全部作废，所有人从头再做。',
    'Everything the trustees have submitted will be discarded, and they will have to start again.',
  ),
  name: bilingual('指定这些人', 'Confirm trustees'),

  sendLinks: bilingual('不要发到群里，请单独把链接发给：', 'Send each link privately, never to a group chat: '),
  copyLink: bilingual('复制链接，发给他', 'Copy the link to send'),
  copyNewLink: bilingual('复制新链接（旧的作废）', 'Copy a new link (cancels the old one)'),
  copyReminder: bilingual('复制提醒，发给他', 'Copy a reminder to send'),
  call: bilingual('过一会儿还没好，请打电话给：', 'If there is no progress soon, call: '),
  allDid: bilingual('钥匙做好了。', 'The key is ready.'),
  lastRound: bilingual(
    '钥匙做好以后，请把最新的文件再发给他一次，直到他那边也说做好了。',
    'Once the key is ready, send the trustee the latest file again so that their page also shows it as finished.',
  ),
  byFiles: bilingual('有人不联网，用文件来回传', 'Exchange files with an offline trustee'),
  byFilesHow: bilingual(
    '把下面的网页和“给他的文件”发给他，再放进他发回的文件。每一轮都重新存一份发给他。',
    'Send the trustee the page below and their file, then upload the file they send back. Save and send a new file in each round.',
  ),
  saveBoard: bilingual('存下给他的文件', 'Save the file for them'),
  sendRecord: bilingual(
    '下载完整档案（文件名是 full-record.zip，不用解压），只发给保管人',
    'Download full-record.zip and send it only to the trustee, without unzipping it',
  ),
  takeFile: bilingual('放进他发来的文件', 'Upload their file'),
  link: bilingual('链接丢了，或者发错了人', 'A link is lost, or went to the wrong person'),
  linkNote: bilingual(
    '链接只发给本人，不要发到群里。换链接不影响钥匙。',
    'Send each link only to its trustee, never to a group chat. A new link does not affect the key.',
  ),

  publishes: bilingual('会公开什么', 'What becomes public'),
  fixes: bilingual('做了以后', 'What cannot be undone'),
  votersFix: bilingualIf(
    hasSms,
    bilingual(
      '这次投票用的名册就此锁定：谁能投票、投票用哪个手机号，都以现在为准。由谁做二维码也不能再改。',
      'You will no longer be able to change the voters, their phone numbers or who generates the QR codes.',
    ),
    bilingual(
      '这次投票用的名册就此锁定：谁能投票，以现在为准。由谁做二维码也不能再改。',
      'You will no longer be able to change the voters or who generates the QR codes.',
    ),
  ),
  rare: bilingual('更多', 'More'),
  authority: bilingual('请独立的制作方做二维码', 'Have an independent authority generate the QR codes'),
  authorityWhy: bilingual(
    '制作的一方在技术上能替没投票的业主投票。可以请居委会或公证处用自己的电脑制作、打印通知单，要来回交两个文件。',
    'Whoever generates them could vote for absent owners. The residents’ committee or a notary can generate and print the slips on its own computer. You exchange two files with it.',
  ),
  byService: bilingual('二维码由本系统制作', 'The service generates the QR codes'),
  byAuthority: bilingual('二维码由独立的制作方制作', 'An independent authority generates the QR codes'),

  export1: bilingual(
    '存下业主名单 voters.json，交给资格码制作方。里面有房号和隐去名字的姓名；每次导出都有记录。',
    'Save the list of voters, voters.json, and give it to the credential authority. The list contains addresses and masked names. Each export is logged.',
  ),
  export: bilingual('导出 voters.json', 'Save voters.json'),
  export2: bilingual(
    '把下面这个网页也交给他们。他们在自己的电脑上双击打开，照着做，不用联网。',
    'Give the authority the page below as well. They open it on their own computer and follow the instructions. It works offline.',
  ),
  export3: bilingual(
    '资格码制作方只把 points.json 发回来。credentials.age 他们自己留着，用来打印通知单，不能给任何人。',
    'The authority returns only points.json. It keeps credentials.age for printing the slips and must never share it.',
  ),
  import: bilingual('放进 points.json', 'Upload points.json'),
  imported: bilingual('资格码收齐了', 'All credentials received'),
  again: bilingual(
    '通知单补发过以后，重新导出名单交给机构，请他们用“补印一张”。',
    'After replacing a slip, export the list again so that the authority can print the new one.',
  ),

  openingPublish: bilingual(
    '公开页会写明钥匙保管人和规则。以后名册或规则有没有被改过，谁都能核对。',
    'The public page will list the trustees and the rules. Anyone can then check that the roll and the rules have not changed.',
  ),
  openingFix: bilingual(
    '保管人、名册、规则，一样都不能再换。错了只能取消这次表决，重新开始。',
    'The trustees, voters and rules cannot be changed. To fix a mistake, you must cancel the poll and start again.',
  ),
  extend: bilingual('参加的人不够时，可以延长投票吗？', 'Allow voting to be extended if turnout is too low?'),
  extendHint: bilingual(
    '现在只是留着这个可能，到截止以前再决定。现在不留，以后就不能延长。',
    'This keeps the option open until voting closes. If you do not allow it now, you cannot extend later.',
  ),
  noExtension: bilingual('不延长', 'No'),
  noRule: bilingual('按本次的规则，投票不能延长。', 'This poll’s rules do not allow an extension.'),

  authorityPrints: bilingual(
    '通知单由资格码制作方打印，寄给或交给三长。',
    'The credential authority prints the slips and gives them to the canvassers.',
  ),
} satisfies Record<string, Bilingual>;

/** Text that includes a count. */
export const COUNT_TEXTS = {
  voters: (count: number) => bilingual(`${count} 位业主可以投票`, `${count} voters`),
  lacking: (count: number) => bilingual(`${count} 位业主还没有资格码`, `Voters without a credential: ${count}`),
  slips: (count: number, delivered: number) =>
    bilingual(`${count} 张纸质通知单，已送到 ${delivered} 张`, `${count} paper slips, ${delivered} delivered`),
} satisfies Record<string, (count: number, other: number) => Bilingual>;

/** Text for the slip printing dialog. */
export const SLIP_TEXTS = {
  heading: bilingual('打印通知单', 'Print the slips'),
  secret: bilingual(
    '通知单上的二维码是用来投票的，落到别人手里可能被冒用。请守在打印机旁，不要拍照、不要存成文件，印坏的要销毁。每次打开都有记录。',
    'The QR code on a slip is used to vote, so someone else could misuse it. Stay by the printer, do not photograph or save the slips, and destroy misprints. Each access is logged.',
  ),
  which: bilingual('印哪些', 'Which slips'),
  all: bilingual('全部', 'All'),
  printed: bilingual('打印过', 'printed'),
  flats: bilingual('只印其中几户', 'Only some of its homes'),
  trial: bilingual('先试印一张', 'Print a test slip'),
  contact: bilingual(
    '通知单上还没有联系人。请先填好：业主不会用手机时，要有人可找。',
    'Add a contact person to the slips first, so that owners who cannot vote by phone know who to ask.',
  ),
  fill: bilingual('去填写', 'Add a contact'),
  noAddress: bilingual(
    '本系统没有公开网址，业主的手机扫不开通知单。请改发纸质选票，或者先请系统管理员设置网址。',
    'This service has no public address, so phones could not open the slips. Issue paper ballots, or ask the operator to set an address first.',
  ),
  none: bilingual('现在没有要印的通知单。', 'There are no slips to print now.'),
  savesPaper: bilingual('省纸：每张 A4 纸印四户，印好剪开', 'Save paper: four slips per A4 page, to be cut apart'),
} satisfies Record<string, Bilingual>;

export const printSlips = (count: number): Bilingual =>
  bilingual(`打印 ${count} 户的通知单`, `Print ${count} ${count === 1 ? 'slip' : 'slips'}`);
