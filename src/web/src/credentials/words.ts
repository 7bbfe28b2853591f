/** The text of the registrar's page. */
import { bilingual, type Bilingual } from '../i18n/text.ts';

export const STAGES = [
  bilingual('名单', 'Voters'),
  bilingual('做资格码', 'Create'),
  bilingual('交回', 'Hand over'),
  bilingual('印通知单', 'Print'),
];

/** Each step's stage and heading. */
export const STEPS = {
  start: [0, bilingual('给每位业主做一张投票通知单', 'Create a voting slip for every owner')],
  notice: [0, bilingual('对一下公告', 'Compare with the notice')],
  meeting: [0, bilingual('网址对了，再看是不是这次表决', 'The address matches. Now check that this is the right poll')],
  passphrase: [1, bilingual('给资格码文件定一个口令', 'Choose a passphrase for the credentials')],
  keep: [1, bilingual('把资格码文件存好', 'Keep the credentials safe')],
  open: [1, bilingual('打开资格码文件', 'Open the credentials')],
  points: [2, bilingual('把登记文件交给负责人', 'Give points.json to the chair')],
  print: [3, bilingual('打印通知单', 'Print the slips')],
} as const;

export const TEXTS = {
  title: bilingual('制作投票资格码', 'Voters’ credentials'),
  what: bilingual(
    '每位业主一张投票通知单，扫上面的二维码就能投票。请准备好负责人给的名单文件、您自己拍的会议公告、手机和打印机。',
    'Each owner receives a slip and scans its QR code to vote. You will need the voter list from the chair, your own photo of the posted notice, a phone and a printer.',
  ),
  why: bilingual(
    '二维码里有一串只属于这位业主的密码，叫“投票资格码”。谁有全部资格码，谁就可能替别人投票，所以请您在自己的电脑上做。这一页不联网，您可以先把网断开。',
    'Each QR code contains a secret for one owner, called a credential. Anyone who has the credentials could vote for other people, so create them on your own computer. This page works offline, and you can disconnect first.',
  ),
  first: bilingual('第一次：选负责人给的名单 voters.json', 'First time: choose voters.json from the chair'),
  later: bilingual('做过了，要打印或补印：选资格码文件 credentials.age', 'To print or reprint: choose credentials.age'),
  onlyOnce: bilingual(
    '一次表决只做一次。再做一次是另一批资格码，和先前的不通用。',
    'Create credentials only once for each poll. Doing it again creates a different set, which cannot be used with the first.',
  ),
  noticeWhy: bilingual(
    '通知单要是指向假网站，选票就会被人拿走。请照着小区里张贴的会议公告输入，不要照别人发来的消息。',
    'If a slip links to a fake site, the vote could be stolen. Copy the address from the posted meeting notice, not from a message.',
  ),
  address: bilingual('公告上的网址', 'The address on the notice'),
  addressHint: bilingual(
    '在“……二维码投票，网址”这几个字的后面。',
    'You will find it in the instructions for voting by phone.',
  ),
  meetingHow: bilingual(
    '请用手机扫这个码，会打开表决的公开页。看两处是不是和公告一样：小区的名字，哪天投票。',
    'Scan this code with your phone to open the poll’s public page. Check that the community’s name and the voting dates match the notice.',
  ),
  publicPage: bilingual('表决的公开页', 'The poll’s public page'),
  sameMeeting: bilingual('和公告一样，继续', 'They match the notice'),
  otherMeeting: bilingual(
    '不一样，或者打不开：先不要做，告诉负责人和监督人。',
    'If they do not match or the page does not open, stop and tell the chair and the supervisor.',
  ),
  compare: bilingual('核对，继续', 'Compare and continue'),
  make: bilingual('做资格码', 'Create the credentials'),
  save: bilingual('存下资格码文件 credentials.age', 'Save credentials.age'),
  keepWhy: bilingual(
    '全部资格码都在这个文件里。自己留着，再复制一份到 U 盘；不要发给任何人，负责人也不给。',
    'This file contains all the credentials. Keep it safe and copy it to a USB stick. Do not send it to anyone, even the chair.',
  ),
  tryWhy: bilingual(
    '请试着打开一次，打得开才算数。它一般在“下载”文件夹里。',
    'Before you continue, check that the file opens. It is usually in your Downloads folder.',
  ),
  choose: bilingual('选择刚存的文件', 'Choose the file you just saved'),
  notFresh: bilingual(
    '这不是刚才存的那个文件。请选最新的 credentials.age，名字里可能带 (1)。',
    'This is not the file you just saved. Choose the newest credentials.age. Its name may include (1).',
  ),
  noList: bilingual(
    '这不是资格码文件。请选您上次存下的 credentials.age，或者它的备份。',
    'This is not the credentials file. Choose the credentials.age that you saved, or a backup of it.',
  ),
  open: bilingual('打开', 'Open'),
  pointsWhy: bilingual(
    '系统靠这个文件认出真的通知单。它不能用来投票，但能看出哪张选票是谁的（打不开选票），所以只给负责人。',
    'The service uses this file to recognise genuine slips. It cannot be used to vote or to read ballots, but it shows who cast each ballot, so give it only to the chair.',
  ),
  savePoints: bilingual('存下登记文件 points.json', 'Save points.json'),
  sendPoints: bilingual(
    '它一般在“下载”文件夹里。请用 U 盘交给负责人，或者单独发给他，不要发到群里。等的时候可以关掉这一页，回头选“做过了”。',
    'The file is usually in your Downloads folder. Give it to the chair on a USB stick or in a private message, never in a group chat. You can close this page while you wait, and choose “To print or reprint” when you return.',
  ),
  toPrint: bilingual('负责人收下了，去印通知单', 'The chair has uploaded it: print the slips'),
  pointsAgain: bilingual('负责人还没有拿到 points.json？', 'Does the chair still need points.json?'),
  close: bilingual('全部收起，回到开头', 'Close all files and start again'),

  head: bilingual('通知单上印的话（照公告填）', 'Text on the slips (copy it from the notice)'),
  heading: bilingual('小区和表决的名称', 'Community name and poll title'),
  from: bilingual('投票开始时间（可以不填）', 'Voting opens (optional)'),
  until: bilingual('投票截止时间', 'Voting closes'),
  untilHint: bilingual(
    '就是公告上“投票时间”的最后一天，比如：3月20日 24:00',
    'The closing date and time shown on the notice',
  ),
  contact: bilingual('找谁帮忙：姓名、电话（可以不填）', 'Contact name and phone number (optional)'),
  boxes: bilingual('投票箱在哪里（可以不填）', 'Ballot box locations (optional)'),
  all: bilingual('全部打印，已按楼栋、单元排好', 'All slips, sorted by building and stairwell'),
  whole: bilingual('每户一整张：大字，有图示', 'A whole sheet for each home, in large type and with pictures'),
  afterwardsWhole: bilingual(
    '按单元装好，交给送通知单的人；印坏的要撕碎。',
    'Bundle the slips by stairwell and hand them to the people who will deliver them. Shred any misprints.',
  ),
  afterwards: bilingual(
    '一页纸印 4 张。沿横的虚线剪开，按单元装好，交给送通知单的人；印坏的要撕碎。',
    'Each sheet holds four slips. Cut along the horizontal dashed lines, bundle the slips by stairwell and hand them to the people who will deliver them. Shred any misprints.',
  ),
  byStair: bilingual('一个单元一个单元地印', 'One stairwell at a time'),
  single: bilingual('补印一张', 'Reprint a slip'),
  singleWhy: bilingual(
    '印坏了的，直接补印。丢了的，要先请工作人员作废、换编号，再向负责人要一份新的 voters.json 放进来。',
    'You can reprint a misprinted slip straight away. If a slip is lost, ask staff to replace it first. Then add a new voters.json from the chair, which contains the new serial number.',
  ),
  newer: bilingual('放进新的 voters.json', 'Add a newer voters.json'),
  search: bilingual('房号或通知单编号', 'Flat or serial number'),
  nobody: bilingual('没有找到。房号这样写：3-2-501', 'No slips found. Enter the flat in this format: 3-2-501.'),
  print: bilingual('打印', 'Print'),
  note: bilingual(
    'A4 纸，单面，缩放 100%。请先印第 1 页，看看二维码清不清楚。不要存成 PDF，不要拿到打印店。',
    'Print on A4, single-sided, at 100%. Print page 1 first and check that the QR codes are sharp. Do not save a PDF or use a print shop.',
  ),
} satisfies Record<string, Bilingual>;
