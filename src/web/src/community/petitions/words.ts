import { day, moment, short } from '../../base/figures.ts';
import type { Petition } from '../../base/petition.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';

export const TEXTS = {
  petitions: bilingual('业主联名', 'Petitions'),
  intro: bilingual(
    '想开临时会议、罢免委员、成立业主大会？业主可以自己发起，不用业委会同意。',
    'Owners can ask for an assembly or a recall without the committee’s consent.',
  ),
  startPetition: bilingual('发起联名', 'Start a petition'),
  pollBegun: bilingual('已发起表决', 'Put to a vote'),
  myPetitions: bilingual('我发起的联名', 'My petitions'),
  unknownPetition: bilingual(
    '没有这份联名。也许链接不完整，或者它结束以后已经删除。',
    'Petition not found. The link may be incomplete, or the petition has ended and been erased.',
  ),

  notSecret: bilingual('记名，不保密。', 'Not secret.'),
  hiddenFromCommittee: bilingual(
    '业委会看不到谁发起、谁签名，也不能叫停。',
    'The committee cannot see who started or signed it, and cannot stop it.',
  ),
  hiddenInBrief: bilingual('业委会看不到。', 'The committee cannot read it.'),
  readersNote: bilingual(
    '只有发起人和街道、社区的监督人员能看到房号和姓名。',
    'Only the initiator and the supervisor see flats and names.',
  ),
  readersInBrief: bilingual(
    '发起人、街道社区、管网站的人能看到。',
    'The initiator, the supervisor and whoever runs this site can read it.',
  ),
  operatorNote: bilingual(
    '管这个网站的人在技术上能看到，信得过再签。',
    'Whoever runs this site could technically read the names, so you have to trust them.',
  ),
  trustInitiator: bilingual(
    '这一页不写发起人是谁，请只签您信得过的人发来的联名。',
    'This page does not name the initiator, so sign only if someone you trust sent you the link.',
  ),
  noVote: bilingual(
    '联名不是表决，事情还要由业主大会决定。',
    'A petition is not a vote: the assembly still has to decide.',
  ),
  linkReaders: bilingual(
    '拿到链接的人都能看到这段话，递交以后公开。请不要写别人的隐私。',
    'Anyone with the link can read this, and it is public once submitted. Leave out private details.',
  ),

  purpose: bilingual('要办什么', 'Purpose'),
  reason: bilingual('说几句：要决定什么，为什么', 'In a few words: what is to be decided, and why'),
  recallReason: bilingual('说几句：罢免谁，为什么', 'In a few words: who should be recalled, and why'),
  optionalText: bilingual('想说的话（可以不填）', 'Anything to say (optional)'),
  noRoll: bilingual(
    '小区还没有业主名册。请填全小区的总数，可以问物业或居委会；签名会标“未核对”，有了名册再由街道核对。',
    'The community has no roll yet. Enter its totals; signatures are marked “not checked” until the subdistrict office can compare them with a roll.',
  ),
  totalOwners: bilingual('全小区业主人数', 'Total number of owners'),
  totalArea: bilingual('全小区各户面积合计（㎡）', 'Area of all flats (m²)'),
  goToNextStep: bilingual('下一步', 'Next'),
  changeText: bilingual('改一下内容', 'Change the text'),
  firstSigner: bilingual(
    '您是第一个签名的人，联名的页面上不写您的房号和姓名。发起以后，内容不能再改。',
    'You are the first to sign; the petition’s page shows neither your flat nor your name. The text cannot be changed afterwards.',
  ),
  signAndOpen: bilingual('签名并发起', 'Sign and start'),

  phone: bilingual('您的手机号', 'Your mobile number'),
  area: bilingual('房产证上的面积（㎡）', 'Area on the title deed (m²)'),
  areaHint: bilingual('有几套房的，填面积的总和', 'For several flats, enter the total'),
  invalidArea: bilingual('请填数字，例如 89.56', 'Enter a number, such as 89.56'),
  invalidCount: bilingual('请填整数，例如 780', 'Enter a whole number, such as 780'),
  outage: bilingual(
    '请过一会儿再试。也可以找发起人，在纸上签名。',
    'Try again later, or ask whoever began the petition to let you sign on paper.',
  ),
  codeLimits: bilingual(
    '再看看手机有没有拦截短信。同一个人一分钟只能收一条，一天最多七条。',
    'Check whether your phone blocked the SMS. Codes are limited to one a minute and at most seven a day.',
  ),
  noCodeToSign: bilingual(
    '还不行，请找发起人在纸上签名。联名发起以后才换的号码收不到。',
    'Otherwise, ask the initiator to let you sign on paper. Codes are not sent to numbers changed after the petition began.',
  ),
  noCodeToOpen: bilingual(
    '名册上没有您的手机号的，可以请另一位业主发起，您在纸上签名。',
    'If your number is not on the roll, another owner can start the petition and you can sign on paper.',
  ),

  signPetition: bilingual('我要签名', 'Sign'),
  signNow: bilingual('确定签名', 'Sign it'),
  viewPetition: bilingual('查看', 'View'),
  viewOrWithdraw: bilingual('查看或撤回我的签名', 'See or withdraw my signature'),
  seeSigned: bilingual('您已签名：查看或撤回', 'You have signed: see or withdraw it'),
  viewMySignature: bilingual('查我家的记录', 'View my signature'),
  amInitiator: bilingual('我是发起人', 'I am the initiator'),
  signatureRecorded: bilingual('已记下您的签名', 'Your signature is recorded'),
  notSigned: bilingual('没有您家的签名。', 'There is no signature for your flat.'),
  signatureWithdrawn: bilingual('已撤回，现在算您没有签名。', 'Withdrawn: you count as not having signed.'),
  phoneSignedOther: bilingual(
    '这个手机号已经为另一户签过名，您这一户没有记上。',
    'This phone number has signed for another flat. Yours is not recorded.',
  ),
  signOnPaper: bilingual(
    '一个手机号只能签一户。请换一个手机号，或者签在纸上，交给发起人。',
    'Each phone number can sign for only one flat. Use another, or sign on paper and give it to the initiator.',
  ),
  withdrawOther: bilingual('上面的房号填错了，撤回', 'I entered the wrong flat: withdraw this signature'),
  phoneNotSigned: bilingual('这个手机号没有签过名。', 'Nobody has signed with this phone number.'),
  phoneWithdrawn: bilingual('已撤回这个手机号的签名。', 'The signature made with this phone number was withdrawn.'),
  paperSignatureNote: bilingual(
    '签在纸上或发起人手机上的，这里查不到，也撤不了；要撤回，请在递交以前找发起人去掉。',
    'You cannot view or withdraw a signature made on paper or on the initiator’s phone. Ask the initiator to remove it before submitting.',
  ),
  mayWithdraw: bilingual(
    '发起人递交以前，随时可以撤回。',
    'You can withdraw your signature until the petition is submitted.',
  ),
  enteredByInitiator: bilingual(
    '这是发起人登记的。如果您家没有人签过，请告诉街道。',
    'The initiator entered this. If nobody in your home signed, tell the subdistrict office.',
  ),
  withdrawSignature: bilingual('撤回签名', 'Withdraw'),
  done: bilingual('完成', 'Done'),
  backToPetition: bilingual('回到联名', 'Back to the petition'),
  answeringPoll: bilingual('已按这份联名安排表决：去看看', 'See the poll on this petition'),
  otherOwner: bilingual('换一位业主', 'Another owner'),
  byCheck: bilingual('不用短信，改用当面核验', 'Show staff your ID instead'),
  checkIsVisible: bilingual(
    '不过，业委会看得到您刚做过核验，可能猜到是您发起的。',
    'However, the committee can see that your ID was just checked, and may guess that you started this petition.',
  ),
  startedHere: bilingual('我是在这部手机上当面核验后发起的', 'I started it on this phone after an ID check'),
  onlyThisPhone: bilingual(
    '当面核验后发起的联名，只能用发起时的手机和浏览器管理。请不要退出，也不要清除浏览记录；签名的纸要留好。',
    'A petition started after an ID check can be managed only in the same browser on the same phone. Do not sign out or clear its data, and keep the signed papers.',
  ),
  askInitiator: bilingual(
    '要签名或撤回，请找发起人。担心有人冒签，可以带身份证请街道、社区的监督人员查。',
    'To sign or withdraw, ask the initiator. To find out whether somebody signed for you, take your ID to a supervisor at the subdistrict office.',
  ),
  askSupervisor: bilingual(
    '想知道有没有您的签名，请带身份证找街道、社区的监督人员查。',
    'To find out whether your signature is on it, take your ID to a supervisor at the subdistrict office.',
  ),
  onPaperOnly: bilingual(
    '这里没有开通短信，也还不能当面核验，所以不能在网上发起联名。请在纸上写明提议，请业主写上房号、面积并签名，再交给业委会或街道。要多少人签，请问街道。',
    'This service offers neither SMS nor ID checks, so you cannot start a petition online. Write your proposal on paper, have owners sign it with their flat and area, and give it to the committee or the subdistrict office, which can tell you how many signatures you need.',
  ),
  passExpired: bilingual('时间有点久了，请再收一次验证码。', 'Your session has expired. Please get a new code.'),

  phoneHint: bilingual('请填发起时收验证码的手机号。', 'Enter the phone number that you used to start the petition.'),
  signOutOthers: bilingual('手机丢了，让别的手机都退出', 'I lost my phone: sign out all other devices'),
  noCodeForInitiator: bilingual(
    '发起过联名的手机号，才会收到短信。用发起时的那部手机打开，不用验证码。',
    'Codes are only sent to numbers that have started a petition. You do not need a code on the phone that you started it on.',
  ),
  noneOpened: bilingual('这个手机没有发起过联名。', 'No petitions were started with this phone.'),
  signOut: bilingual('退出发起人页面', 'Sign out as initiator'),

  initiatorNote: bilingual(
    '您是发起人，以后在小区页面点“我发起的联名”就能回来。发起时用的手机或电脑会记住您，不是自己的才需要退出；退出以后要重新验证。',
    'You are the initiator. To return, choose “My petitions” on the community page. The device that you started it on remembers you, so sign out if it is not yours. You must then confirm your identity again.',
  ),
  petitionOpened: bilingual('发起成功', 'Your petition is open'),
  openedHintWithoutSms: bilingual(
    '下一步：上门或用纸请邻居签名，再在下面登记。链接只能看内容和进度，不能签名。',
    'Next, collect signatures at the door or on paper, and enter them below. The link shows only the text and progress.',
  ),
  openedHint: bilingual(
    '下一步：把链接发给邻居，请他们签名。',
    'Next, send the link to your neighbours and ask them to sign.',
  ),
  shareHeading: bilingual('请邻居签名', 'Ask your neighbours'),
  shareHint: bilingual(
    '把链接发给邻居，或者请他们扫这个码。别人打开看不到名单。',
    'Send the link, or let them scan this code. They will not see who has signed.',
  ),
  qrCodeLabel: bilingual('联名的二维码', 'QR code of the petition'),
  copyLink: bilingual('复制链接', 'Copy the link'),
  printSheet: bilingual('打印签名纸', 'Print the signature sheet (in Chinese)'),
  enterSignatures: bilingual('登记上门或纸上的签名', 'Enter signatures collected in person'),
  signersHeading: bilingual('签名的业主', 'Who has signed'),
  onlyAsTyped: bilingual(
    '这里只有签名时填的房号和姓名，不显示名册上的面积、共有人和其他房屋。',
    'This list shows only the flats and names as entered. It omits areas, co-owners and other flats on the roll.',
  ),
  doubtfulWithdrawals: bilingual(
    '下面的签名被撤回了，但用的手机号在联名发起前不久改过，不一定是业主本人。请当面问一问；业主还愿意签的，请签在纸上，再登记一次。',
    'These signatures were withdrawn using a phone number that changed shortly before the petition began, so someone else may have withdrawn them. Ask the owners in person. If they still agree, have them sign on paper and re-enter their signatures.',
  ),
  removeSignature: bilingual('去掉', 'Remove'),
  removeWarning: bilingual('去掉以后，这个签名不再计入。', 'This signature will no longer count.'),
  confirmRemove: bilingual('确定去掉', 'Remove it'),
  namesNotRead: bilingual('街道、社区还没有人看过名单。', 'No supervisor has read the names yet.'),
  tooFewSignatures: bilingual('签名还不够，够了才能递交。', 'There are too few signatures to submit the petition.'),
  handIn: bilingual('递交联名', 'Submit the petition'),
  handInWarning: bilingual(
    '递交以后，不能再签名或撤回，办理的期限开始计算。业委会和其他业主能看到内容和总数，仍然看不到名单。签名册要您自己送到街道。',
    'After you submit, nobody can sign or withdraw, and the response period begins. The committee and other owners see the text and totals, but no names. You must take the signature list to the subdistrict office yourself.',
  ),
  confirmHandIn: bilingual('确定递交', 'Submit now'),
  abandonPetition: bilingual('放弃这份联名', 'Abandon the petition'),
  abandonWarning: bilingual(
    '放弃以后，已有的签名全部作废，不能恢复。',
    'All signatures will be void. This cannot be undone.',
  ),
  confirmAbandon: bilingual('确定放弃', 'Abandon it now'),
  cancel: bilingual('取消', 'Cancel'),
  deliverTable: bilingual(
    '网上已递交，签名册请送街道',
    'Submitted online. Now take the signature list to the subdistrict office',
  ),
  askForAddress: bilingual(
    '不知道街道办事处在哪里，可以问居委会，或者打 12345。',
    'For the office’s address, ask the residents’ committee or call 12345.',
  ),
  nextStep: bilingual(
    '请打印签名册，交给街道，不要交给业委会。有签名纸的，带上原件。',
    'Print the list and take it with any signed sheets to the subdistrict office, not to the committee.',
  ),
  notSent: bilingual(
    '街道、社区的监督人员在系统里看得到，但系统不会替您送。',
    'The supervisor can see it online, but you still need to deliver it.',
  ),
  noSupervisor: bilingual(
    '街道、社区还没有人在本系统里监督这个小区。您不把签名册送去，他们就收不到。',
    'The subdistrict office has no supervisor account for this community. It will only receive the list if you deliver it.',
  ),
  showTable: bilingual('查看、打印签名册', 'View and print the list (in Chinese)'),
  receiptIsPrivate: bilingual(
    '下面的回执说明您参加过这份联名，请自己留着，不要发到群里。',
    'The receipt below shows that you took part. Keep it to yourself.',
  ),
  evidenceWithheld: bilingual(
    '证据文件里有业主名册的内容，要由街道、社区下载。',
    'The evidence file contains data from the roll, so only the supervisor can download it.',
  ),
  saveAsFile: bilingual('存成文件', 'Save as a file'),
  saveTable: bilingual('保存签名册', 'Save the list'),
  saveCsv: bilingual('保存电子表格', 'Save the spreadsheet'),
  noFiles: bilingual(
    '微信里不能打印，也存不了文件。请复制链接，在电脑上打开，点“我是发起人”。',
    'WeChat cannot print or save files. Copy the link, open it on a computer and press “I am the initiator”.',
  ),

  signingMethod: bilingual('业主在哪里签', 'Where the owner signs'),
  onPaper: bilingual('已经签在纸上', 'Signed on paper'),
  onScreen: bilingual('现在在这部手机上签', 'Sign on this phone now'),
  name: bilingual('业主姓名', 'Owner’s name'),
  keepPaper: bilingual(
    '签名纸的原件请留好，递交时一起交给街道。',
    'Keep the signed sheet; it goes to the subdistrict office.',
  ),
  ownerIsTold: bilingual(
    '名册上有手机的业主，会收到一条短信通知。',
    'Owners whose phone number is on the roll are notified by SMS.',
  ),
  signatureMissing: bilingual('请业主先在框里签名。', 'The owner has to sign in the box first.'),
  recordSignature: bilingual('登记', 'Enter'),
  notEntered: bilingual(
    '刚填的这个签名还没有登记。要算上它，请点“登记”。',
    'This signature has not been saved yet. Press “Enter” to save it.',
  ),
  discardSignature: bilingual('不要了', 'Discard'),
  sentLater: bilingual(
    '有信号时开着这一页，会自动上传。还要接着登记的，不要刷新或关掉页面。',
    'Signatures upload automatically while this page is open and online. To keep working offline, do not reload or close it.',
  ),
  sentAfterCode: bilingual(
    '请发起人重新验证，然后打开这份联名，就会上传。',
    'Signatures will upload once the initiator signs in again and opens this petition.',
  ),
  getCode: bilingual('发起人重新验证', 'Sign in as the initiator'),
  refusedPrefix: bilingual('没有登记上：', 'Not entered: '),
  correctHere: bilingual(
    '填错了的，在这里改，不用请邻居重新签。',
    'If you mistyped, correct it here. Your neighbour need not sign again.',
  ),
  sendAgain: bilingual('改好了，再传一次', 'Send it again'),
  discardWarning: bilingual(
    '只删掉这条没有登记上的，删了不能恢复。已经登记的签名不受影响。',
    'This permanently deletes the rejected entry. Other signatures are not affected.',
  ),
  confirmDiscard: bilingual('确定删掉', 'Delete it'),
  withoutSignal: bilingual(
    '楼道里没有信号也能登记：先打开这一页，不要刷新或关掉。',
    'You can do this offline if you open the page beforehand. Do not reload or close it.',
  ),
  staleDataNote: bilingual(
    '刚才没有连上网，下面是上次看到的情况。',
    'The service could not be reached; this is what you saw last.',
  ),
  sendFirst: bilingual(
    '手机里还有没登记上的签名，见这一页最上面。处理完才能递交。',
    'Some signatures on this phone have not been recorded. Resolve them at the top of the page before you submit.',
  ),
} satisfies Record<string, Bilingual>;

export function describeEnd({ state, closes_at, handed_in_at }: Petition): Bilingual {
  if (handed_in_at) return bilingual(`${day(handed_in_at).zh}递交`, `on ${day(handed_in_at).en}`);
  const { zh, en } = day(closes_at);
  return state === 'open' ? bilingual(`${zh}以前递交才有效`, `void unless handed in before ${en}`) : bilingual('', '');
}

export const describeEntered = (signer: Bilingual, isNew: boolean): Bilingual =>
  isNew
    ? bilingual(`已登记：${signer.zh}`, `Entered: ${signer.en}`)
    : bilingual(`${signer.zh} 已经签过，不重复计算`, `${signer.en} has already signed and will not be counted twice`);

export const describeQueued = (signer: Bilingual): Bilingual =>
  bilingual(`先存在手机里了：${signer.zh}`, `Saved on this phone for now: ${signer.en}`);

export const describeQueueSize = (count: number): Bilingual =>
  bilingual(`${count} 个签名存在手机里，还没有上传`, `Signatures waiting to upload: ${count}`);

export const describeRefused = (count: number): Bilingual =>
  bilingual(
    `${count} 个签名没有登记上。发起人回到联名的首页，可以看到原因。`,
    `Signatures rejected: ${count}. The initiator can see why on the petition’s main page.`,
  );

export const describeDelivery = ({ sent, repeated }: { sent: number; repeated: number }): Bilingual =>
  repeated === 0
    ? bilingual(`刚上传了 ${sent} 个签名。`, `Signatures just sent: ${sent}.`)
    : bilingual(
        `刚上传了 ${sent} 个签名，其中 ${repeated} 个已经签过，不重复计算。`,
        `Signatures just sent: ${sent}. Duplicates among them: ${repeated}.`,
      );

export const describeFailure = (signer: Bilingual): Bilingual =>
  bilingual(`没有登记上：${signer.zh}`, `Not entered: ${signer.en}`);

export function describeSupervisorAccess({ name, at }: { name: string; at: string }): Bilingual {
  const { zh, en } = short(moment(at));
  return bilingual(`监督人员${name}看过名单（最近一次 ${zh}）。`, `Supervisor ${name} last viewed the names on ${en}.`);
}
