import { bilingual } from '../../i18n/text.ts';

export const TEXTS = {
  title: bilingual('试办一次业委会选举', "Try a homeowners' committee election"),
  lead: bilingual(
    '用的是真的页面。其他人都是模拟的，结果不作数。',
    'You use the real screens. Everyone else is simulated.',
  ),
  startSample: bilingual('用 60 户示例开始', 'Start with 60 sample flats'),
  useOwn: bilingual('用我自己的名册', 'Use my spreadsheet'),
  ownNeedsComputer: bilingual(
    '要用自己的名册，请在运行业票的电脑上打开。',
    'To use your own spreadsheet, open this on the computer that runs the tour.',
  ),
  promise: bilingual(
    '试用在您的电脑上运行，手机号和短信验证码都是模拟的，停止后数据随即删除。',
    'The tour runs on your computer, simulates your phone number and SMS codes, and deletes its data when you stop it.',
  ),
  sampleFlat: bilingual('1栋1单元501', 'Flat 501'),
  sampleName: bilingual('林小满', 'Lin Xiaoman'),
  you: bilingual('您', 'You'),
  verified: bilingual('核验通过', 'Verified'),
  fileNeeds: bilingual(
    '名册要有房号、面积、业主姓名三列，至少 7 户。请改好再选一次，或者用示例。',
    'The file needs columns for the flat, its area and the owner, with at least 7 flats. Choose another file, or use the sample.',
  ),

  whichFlat: bilingual('哪一户是您家？', 'Which flat is yours?'),
  standAsOwner: bilingual('您会以这一户业主的身份参选。', 'You will stand for election as its owner.'),
  flatAndOwner: bilingual('房号和业主', 'Flat and owner'),
  chooseFlat: bilingual('请选您家', 'Choose your flat'),
  goOn: bilingual('继续', 'Continue'),
  yourRoll: bilingual('您的名册', 'Your spreadsheet'),
  change: bilingual('换一个', 'Change'),
  flats: bilingual('房屋', 'Flats'),
  area: bilingual('面积', 'Floor area'),
  leftOut: bilingual('没用上的行', 'Rows left out'),
  row: (sheet: string, line: number) =>
    bilingual(`${sheet} 第 ${line} 行：`.trim(), `${sheet} Row ${line}: `.trimStart()),
  noIds: bilingual(
    '试用不需要身份证号。没有号码的，同名的人算不同的业主。',
    'The tour needs no ID numbers. Without them, people with the same name count as different owners.',
  ),

  daysLater: (days: number) => bilingual(`${days} 天以后`, days === 1 ? 'One day later' : `${days} days later`),
  scanOrVote: bilingual(
    '就在这里投，或者用连着同一个 Wi-Fi 的手机扫码。没登记过的手机要填验证码。',
    'Vote here, or scan it with a phone on the same Wi-Fi. A phone that you have not registered asks for an SMS code.',
  ),
  voteHereOnly: bilingual('二维码里就是您家选票的链接。', 'Its QR code links to your ballot.'),
  voteHere: bilingual('在这里投票', 'Vote in this browser'),
  unencrypted: bilingual(
    '请用信得过的 Wi-Fi：您的房号和候选人的姓名不加密传输。',
    'Use a network you trust: your flat and the candidates’ names travel unencrypted.',
  ),
  howToScan: bilingual(
    '现在手机打不开它。下次想扫码，开始时请选“也用手机扫码”；用命令运行的，请加上 --listen。',
    'Phones cannot reach this tour. To scan the slip next time, start the tour with --listen, or with the phone option if you use the laptop’s menu.',
  ),
  qrCode: bilingual('选票的二维码', 'QR code for the ballot'),
  scan: bilingual('扫码投票', 'Scan to vote'),
  click: bilingual('点这里投票', 'Click to vote'),
  smsCode: bilingual('模拟短信：验证码', 'Simulated SMS: your code is'),

  endedHint: bilingual('想再试一次，请重新运行试用。', 'Run it again to hold another election.'),
};
