/** The text of the trustee's page. */
import { bilingual, type Bilingual } from '../i18n/text.ts';

export const STAGES = [
  bilingual('做钥匙', 'Your key'),
  bilingual('合钥匙', 'Combine'),
  bilingual('等投票', 'Voting'),
  bilingual('签名', 'Sign'),
  bilingual('开票', 'Decrypt'),
];

/** Each step's stage and heading. */
export const STEPS = {
  start: [0, bilingual('从这里开始', 'Begin here')],
  promise: [0, bilingual('请您保管一把钥匙', 'You have been asked to hold a key')],
  keep: [0, bilingual('把钥匙存好', 'Keep your key safe')],
  open: [1, bilingual('请打开您的钥匙', 'Open your key')],
  rounds: [1, bilingual('和其他保管人合钥匙', 'Combine your key with the others')],
  compare: [1, bilingual('互相扫一扫', 'Scan each other’s screens')],
  ready: [2, bilingual('钥匙做好了', 'The key is ready')],
  check: [3, bilingual('核对选举档案', 'Check the record')],
  sign: [3, bilingual('核对无误，请签名', 'The record is verified; please sign')],
  signed: [3, bilingual('您签好了，等其他保管人', 'You have signed; waiting for the others')],
  decrypt: [4, bilingual('签名够了，请开票', 'Enough trustees have signed. Please decrypt the totals')],
  done: [5, bilingual('谢谢您，钥匙用完了', 'Thank you; your key is no longer needed')],
  cancelled: [-1, bilingual('这次表决已经取消，不用开票', 'The poll was cancelled, so there is nothing to decrypt')],
} as const;

export const KEY_FILES = {
  first: bilingual('业票钥匙', 'yepiao-key'),
  made: bilingual('业票钥匙-已做好', 'yepiao-key-finished'),
  locked: bilingual('业票钥匙-已签名', 'yepiao-key-signed'),
};

export const PROMISES = [
  bilingual(
    '钥匙和它的口令（密码）自己保管，不给任何人，负责人也不给。',
    'I will keep my key and passphrase secret, even from the chair.',
  ),
  bilingual(
    '要和别人核对时，亲自当面扫码，或者打电话。',
    'I will compare codes with the others myself, by scanning in person or by telephone.',
  ),
  bilingual(
    '投票结束后回来签名、开票。只签一次，谁让我再签一份都不签。',
    'After voting, I will return to sign and decrypt the totals. I will sign only once, no matter who asks.',
  ),
];

const suggestComputer = ({ zh, en }: Bilingual): Bilingual =>
  bilingual(
    `${zh}请换一台电脑，登录工作台或者打开您的链接。已经有钥匙文件的，请用数据线拷过去，或者用备份纸。`,
    `${en} Please use a computer, and sign in to the staff console or open your link there. If you already have a key file, copy it over by cable or use the paper copy.`,
  );

export const SCAN_PROBLEMS = {
  unrelated: bilingual(
    '这是别的二维码。请对方打开自己的钥匙页面，再扫一次。',
    'This is some other QR code. Ask them to open their trustee page, and scan again.',
  ),
  own: bilingual('这是您自己的二维码。请扫对方的屏幕。', 'This is your own QR code. Scan your colleague’s screen.'),
  different: bilingual(
    '对不上。请看看是不是扫错了人；没有扫错的话，不要再做下去，马上告诉其他保管人和街道、社区。',
    'The code does not match. Check that you scanned the right person. If you did, stop and tell the other trustees and the subdistrict office at once.',
  ),
} satisfies Record<string, Bilingual>;

export const TROUBLES = {
  lowMemory: suggestComputer(
    bilingual('这台设备的内存不够，这一步没有做成。', 'This device does not have enough memory for this step.'),
  ),
  interrupted: suggestComputer(
    bilingual(
      '刚才算到一半，页面中断了。如果不是您自己刷新的，多半是内存不够。',
      'The page was interrupted while it was working. Unless you reloaded it yourself, it probably ran out of memory.',
    ),
  ),
  otherPlace: bilingual(
    '这个钥匙文件是别的保管人的，或者是别的表决的。请换一个文件。',
    'This key file belongs to another trustee or another poll. Choose another file.',
  ),
  used: bilingual(
    '这把钥匙以前用过。每次都要做新的：请点“返回”，做一把新钥匙。',
    'This key has been used before. Go back and make a new one.',
  ),
  notFresh: bilingual(
    '这不是刚才存的那个文件。请选最新的那个，名字后面可能带 (1)。',
    'This is not the file that was just saved. Choose the newest; its name may end in (1).',
  ),
  notNeeded: bilingual(
    '这里不要这个文件。钥匙文件的名字以 .key 结尾。',
    'This file is not needed here. The name of a key file ends in .key.',
  ),
  shape: bilingual(
    '人数不对：开票要的人数须超过一半、少于全体，自己的号数不能大于总人数。',
    'The number of trustees needed to decrypt must be more than half, but fewer than all. Your own trustee number cannot be higher than the number of trustees.',
  ),
} satisfies Record<string, Bilingual>;

export const describeDamagedMessage = (name: string): Bilingual =>
  bilingual(
    `${name} 不完整，或者被别的软件改过。请对方把原来的文件再发一次，收到后不要打开、另存。`,
    `${name} is incomplete, or another program changed it. Ask for the original again, and do not open or save it elsewhere.`,
  );

export const describeInvalidMessage = (name: string, { zh, en }: Bilingual): Bilingual =>
  bilingual(
    `${name}的材料不对：${zh}。请打电话问他本人，并告诉负责人；问清楚以前不要再做下去。`,
    `The message from ${name} is invalid: ${en}. Call them and tell the chair. Do not continue until this is resolved.`,
  );

export const TEXTS = {
  title: bilingual('钥匙保管人', 'Trustee'),
  noLink: bilingual(
    '请打开负责人发给您的专用链接。找不到了，请负责人再发一个；您的钥匙不受影响。',
    'Open the link that the chair sent you. If it is lost, ask for a new one; your key is not affected.',
  ),
  offline: bilingual(
    '这一页不用联网。请放进负责人发给您的文件；已经做过钥匙的，把钥匙文件也放进来。',
    'This page needs no network. Add the file that the chair sent you, and your key file if you have made one.',
  ),
  take: bilingual('放进收到的文件', 'Add files that you were sent'),
  rather: bilingual('不想用这个网站上的页面？', 'Would you rather not rely on this site?'),
  ratherWhy: bilingual(
    '网站如果被人控制，页面就可能偷走钥匙。离线版不联网，材料用文件和负责人来回传。要用离线版，请从做钥匙起就用，并告诉负责人。',
    'Anyone who controls this site could use it to steal your key. The offline page never connects to the internet, and you exchange files with the chair instead. If you prefer it, use it from the start and tell the chair.',
  ),
  toDesk: bilingual('回工作台', 'Back to the staff console'),
  back: bilingual('返回', 'Back'),

  whatFor: bilingual('钥匙是做什么用的？', 'What is the key for?'),
  why: bilingual(
    '业主用手机投的票，都锁在电子票箱里。投票结束后，保管人用钥匙算出各项得了多少票，这叫“开票”。开出来的只有总数，不单独打开选票。',
    'Ballots cast by phone are encrypted. After voting closes, the trustees use their keys to decrypt the total for each choice. Individual ballots are not decrypted.',
  ),
  what: bilingual(
    '钥匙是一个小文件，投票结束后要用它才能算出结果。不要和别的保管人共用一台手机或电脑。',
    'Your key is a small file that is needed to produce the result. Do not make it on a phone or computer that another trustee uses.',
  ),
  otherBrowser: bilingual('请换一个浏览器', 'Use another browser'),
  weChat: bilingual(
    '微信里存不了钥匙文件。请改用手机自带的浏览器或者电脑：登录工作台，或者打开负责人发来的链接。',
    'WeChat cannot save a key file. Use your phone’s own browser or a computer, and sign in to the staff console or open the chair’s link there.',
  ),
  promises: bilingual('请您答应三件事', 'Three things to promise'),
  make: bilingual('我答应，做我的钥匙', 'Agree and make my key'),
  have: bilingual('我已经存过钥匙文件了', 'I have saved a key file already'),

  keep1: bilingual('一、存下钥匙文件', '1. Save the key file'),
  save: bilingual('没有存上？再存一次', 'Not saved? Save it again'),
  keep2: bilingual('二、留一个备份', '2. Make a copy'),
  paperWhy: bilingual(
    '手机或电脑坏了，凭备份纸和口令也能开票。没有打印机，就把钥匙文件复制到 U 盘。',
    'If your device breaks, you can use the paper copy and your passphrase instead. If you have no printer, copy the key file to a USB stick.',
  ),
  print: bilingual('打印备份纸', 'Print the paper copy'),
  keep3: bilingual('三、找到刚存的文件', '3. Find the saved file'),
  tryWhy: bilingual(
    '找得到、打得开，这把钥匙才算数。开票那天还要输入口令。',
    'Open the saved file to finish setting up your key. You will also need the passphrase when the votes are counted.',
  ),
  anew: bilingual('口令想不起来了，重新做一把', 'I forgot the passphrase; make another key'),

  where: bilingual(
    '文件名以“业票钥匙”开头，一般在“下载”文件夹里。有好几个，就选写着这次表决名称的、最新的那个。',
    'Its name begins with “yepiao-key”, and it is usually in Downloads. If there are several, choose the newest that has this poll’s title in its name.',
  ),
  notMine: bilingual(
    '您从来没有做过钥匙？那就是别人用了您的名义，请马上告诉街道、社区。',
    'If you never made a key, someone else has made one in your name. Tell the subdistrict office at once.',
  ),
  choose: bilingual('选择钥匙文件', 'Choose the key file'),
  open: bilingual('打开钥匙', 'Open the key'),
  lost: bilingual('文件找不到了，用备份纸', 'Lost the file? Use the paper copy'),
  lostHow: bilingual(
    '用手机给纸上的每个码各拍一张照片，不要拍到口令，传到这台电脑上。用完请删掉照片。',
    'Photograph each code on the sheet, leaving out the passphrase, and copy the photos to this computer. Delete them afterwards.',
  ),
  photos: bilingual('选择照片', 'Choose the photos'),
  codes: bilingual('也可以用扫码枪，或者照着纸输入', 'Or use a scanner, or type from the sheet'),
  readCodes: bilingual('读这些码', 'Read these codes'),
  paper: bilingual('备份纸', 'Paper copy'),
  forgot: bilingual(
    '口令忘了，或者备份也没有了：请马上告诉负责人。',
    'If the passphrase or all copies are lost, tell the chair at once.',
  ),

  joinWhy: bilingual(
    '合钥匙，就是把几位的钥匙配成一套，一个人开不了票箱。这由电脑来做，您的钥匙不会交给别人。',
    'The keys form a set, so that nobody can decrypt alone. This is automatic, and your key is never shared.',
  ),
  stay: bilingual(
    '请开着这一页，都准备好了它会自己往下走。关掉也不要紧：再进来，打开钥匙文件就行。',
    'Leave this page open: it continues when everything is ready. If you close it, come back and open your key file.',
  ),
  exchange: bilingual(
    '一共三轮。每一轮把您的文件发给负责人；等他发来新文件，再放进来。',
    'There are three rounds. In each, send your file to the chair, and add the new one that you get back.',
  ),
  send: bilingual(
    '请存下来（一般在“下载”文件夹里），发给负责人。这不是钥匙，可以用微信发；不用打开，也不要改名。',
    'Save this file (usually to Downloads) and send it to the chair. It is not your key, so you can send it by WeChat. Do not open or rename it.',
  ),
  savePublic: bilingual('存下给负责人的文件', 'Save the file for the chair'),
  saveSignature: bilingual('存下签好的文件', 'Save your signature'),
  savePart: bilingual('存下算好的文件', 'Save your partial decryption'),
  compareKeys: bilingual(
    '请当面扫每一位本人的屏幕，确认没有人冒名顶替。转发来的图片不算数。',
    'Scan each colleague’s own screen in person, to be sure that nobody is impersonating them. A forwarded picture proves nothing.',
  ),
  ownCode: bilingual('这是您的二维码，请别的保管人来扫', 'Your QR code, for the other trustees to scan'),
  stopScan: bilingual('关掉摄像头', 'Close the camera'),
  noCamera: bilingual(
    '摄像头打不开。请允许浏览器使用摄像头，或者点下面的“改用念数字”。',
    'The camera did not start. Allow your browser to use it, or choose “Dictate digits instead” below.',
  ),
  dictate: bilingual('不在一起，或者扫不了？改用念数字', 'Cannot meet or scan? Dictate digits instead'),
  speaker: bilingual('现在和谁核对？（先后随意）', 'Who are you comparing with? (any order)'),
  same: bilingual('对上了', 'has matching digits'),
  compareRecord: bilingual(
    '请和另一位保管人当面互扫，转发的图片不算。',
    'Scan each other’s screens in person. A forwarded picture proves nothing.',
  ),
  heard: bilingual('请对方念，您输入听到的数字', 'Type the digits that the other trustee reads out'),
  ownDigits: bilingual(
    '这是您自己的数字。每人的数字不同，请输入对方念的。',
    'These are your own digits. Type the ones that the other trustee reads out.',
  ),
  mine: bilingual('轮到我念：显示我的数字', 'My turn to read: show my digits'),
  asked: bilingual('别的保管人来电话，就念这些数字', 'If another trustee rings, read out these digits'),
  largeOnly: bilingual(
    '只念大字，一组一组慢慢念。每人的数字不同，电脑会核对。这些数字不是口令，可以放心念。',
    'Read out the large digits slowly, group by group. They differ for each trustee and are not secret. The computer checks them.',
  ),
  goOn: bilingual('核对，继续', 'Compare and continue'),

  ready: bilingual(
    '现在可以关掉这一页了。请留好钥匙文件和口令，投票结束后，从工作台或原来的链接再来一次。',
    'You can close this page now. Keep your key file and passphrase. After voting, come back through the staff console or your link.',
  ),
  readyOffline: bilingual(
    '投票结束后，负责人会发来完整档案 full-record.zip（全部加密的选票都在里面）。到时再打开这一页，把它和钥匙文件放进来。',
    'When voting ends, the chair will send you the full record (full-record.zip). Open this page again and add the record and your key file.',
  ),
  saveMade: bilingual('存下做好的钥匙文件（自己留着）', 'Save the finished key file (do not share it)'),
  counting: bilingual(
    '投票已经结束，正在点纸质选票、汇总选票。好了这一页会请您签名。',
    'Voting has ended and the ballots are being counted. This page will then ask you to sign.',
  ),
  tryKey: bilingual('试试钥匙还打不打得开', 'Test my key'),
  keyGood: bilingual('您的钥匙打开了，是对的。', 'Your key is open, and it is the right one.'),
  watch: bilingual('投票期间多把一道关（可以不做）', 'One more safeguard during voting (optional)'),
  watchWhy: bilingual(
    '防改码好比票箱此刻的封条，是一个小文件。隔几天存一份，签名前放进来，就能查出有没有人删过选票。',
    'A checkpoint is a small file that records the current state of the ballot box. Save one every few days and add them before you sign, to check that no ballots were removed.',
  ),
  saveCheckpoint: bilingual('存下现在的防改码', 'Save the current checkpoint'),

  checkWhy: bilingual(
    '选举档案里是全部锁着的选票。不用您一张张看：电脑会逐张查一遍，再自己加一遍，不打开任何一张。大的小区要等几分钟。',
    'The record contains all the encrypted ballots. Your computer checks each one and adds them up without decrypting them. This can take a few minutes for a large community.',
  ),
  check: bilingual('重新核对', 'Check again'),
  needRecord: bilingual(
    '请放进负责人发来的完整档案，文件名是 full-record.zip。',
    'Add the full record (full-record.zip) that the chair sent you.',
  ),
  doNotSign: bilingual(
    '不要签名。请告诉其他保管人和街道、社区。',
    'Do not sign. Tell the other trustees and the subdistrict office.',
  ),
  kept: bilingual('投票期间存过防改码？', 'Did you save checkpoints during voting?'),
  noneKept: bilingual(
    '没有比对防改码：有没有删过选票，只能看别人保存的。',
    'You have not added any checkpoints, so you are relying on other people’s checkpoints to detect removed ballots.',
  ),
  takeKept: bilingual('放进防改码', 'Add checkpoints'),
  lostEntries: bilingual(
    '请先问清楚：丢了票的业主有没有重新投。',
    'Ask first whether the owners whose votes were lost have voted again.',
  ),
  statement: bilingual('要签的声明原文', 'The statement to be signed, in full'),
  once: bilingual(
    '不用写字，点下面的按钮就行。页面会另存一个新的钥匙文件，它只认这一份档案，口令不变。',
    'Press the button to sign. From then on your key is locked to this one record. The page saves a new key file with that lock and the same passphrase.',
  ),
  copy: bilingual(
    '您打开的是签名以前的备份。请只为这一份档案开票，不要用它签别的。',
    'You opened a copy of your key saved before you signed. Use it for this one record and nothing else.',
  ),
  unlocked: bilingual(
    '一次表决只签一次名。签过了又让您签，请停下，告诉街道。',
    'Sign only once for each poll. If you are asked to sign again, stop and tell the subdistrict office.',
  ),
  needBoard: bilingual(
    '这是刚做钥匙时的文件或备份纸。请向负责人要一份最新的文件放进来，就能接着做。',
    'This is your original key file or the paper copy. To continue, ask the chair for the latest file and add it here.',
  ),
  sign: bilingual('签名', 'Sign'),
  scanAndSign: bilingual('扫对方的屏幕并签名', 'Scan their screen and sign'),
  compareAndSign: bilingual('核对并签名', 'Compare and sign'),
  needSignatures: bilingual(
    '等负责人发来别人的签名，再放进来。',
    'Add the signatures of the others when the chair sends them.',
  ),
  decryptWhy: bilingual(
    '开票就是用您的钥匙算出各项的总票数，不单独打开选票。用手机投票的人很少时，从总数也能看出他们的选择；请照常开票，不要对外说谁用了手机。',
    'Your key helps decrypt only the totals. If very few voted by phone, the totals reveal their choices. Continue anyway, and do not tell anyone who they were.',
  ),
  signAndDecryptWhy: bilingual(
    '签名表示认可这份档案；人够了就自动开票，只算总数。',
    'By signing, you accept this record. Once enough trustees have signed, this page decrypts the totals automatically.',
  ),
  signWhy: bilingual(
    '签名表示您认可这份档案，签了才能开票。',
    'By signing you accept this record; only then can the totals be decrypted.',
  ),
  decrypt: bilingual('开票', 'Decrypt the totals'),
  prepareAlone: bilingual('准备您的钥匙', 'Prepare your key'),
  lastFile: bilingual('最后一步：把文件发给负责人', 'Last step: send the file to the chair'),
  destroy: bilingual(
    '结果确定、异议期过了以后，请删掉钥匙文件，撕掉备份纸。',
    'When the result is final and the time for objections is over, delete the key files and tear up the paper copy.',
  ),
  result: bilingual('看表决的公开页', 'View the poll’s public page'),
  publicPage: bilingual('看公开页', 'View the public page'),
  resultWhen: bilingual(
    '结果由负责人公布，公布以后在公开页上能看到。',
    'The result will appear on the public page once the chair publishes it.',
  ),

  more: bilingual('备份和其他', 'Backups and other options'),
  saveNow: bilingual('再存一份钥匙文件', 'Save another copy of the key file'),
  saveItem: bilingual('存下公开的 joint-key.json', 'Save joint-key.json, which is public'),
  close: bilingual('收起钥匙（离开电脑前点一下）', 'Close the key (before you leave the computer)'),
} satisfies Record<string, Bilingual>;
