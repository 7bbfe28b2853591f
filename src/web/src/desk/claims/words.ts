import type { ClaimState } from '../../api/enums.ts';
import { withTitles } from '../../base/titles.ts';
import { bilingual, chineseOnly, type Bilingual } from '../../i18n/text.ts';

export const STATES: Readonly<Record<ClaimState, Bilingual>> = {
  open: bilingual('等待审核', 'Awaiting review'),
  confirmed: bilingual('已经确认', 'Confirmed'),
  rejected: bilingual('没有通过', 'Rejected'),
  withdrawn: bilingual('本人撤回', 'Withdrawn'),
};

export const QUEUE_TEXTS = {
  heading: bilingual('核对登记', 'Registrations'),
  list: bilingual('等待核对的登记', 'Waiting registrations'),
  dueToday: (count: number): Bilingual =>
    count > 1
      ? bilingual(`今天要核对 ${count}，先到的在前`, `Due today: ${count}, oldest first`)
      : bilingual(`今天要核对 ${count}`, `Due today: ${count}`),
  dueLater: (count: number): Bilingual => bilingual(`可以等到明天 ${count}`, `Can wait until tomorrow: ${count}`),
  more: (count: number): Bilingual => bilingual(`后面还有 ${count} 份`, `${count} more are not shown`),
  live_checks: bilingual('等电话或视频核对', 'Awaiting a call or video'),
  rejected: bilingual('退回了', 'Rejected'),
  findAndExport: bilingual('查找和导出', 'Find and export'),
  yesterday: (time: string): Bilingual => bilingual(`昨天 ${time}`, 'Yesterday'),
  correction: bilingual('更正名册', 'Correction'),
  repeat: bilingual('再次登记', 'Repeat'),
  oneMore: bilingual('还差一位', 'One more'),
  enrolled: (count: number): Bilingual => bilingual(`已通过 ${count} 份`, `Approved: ${count}`),
  checkLive: bilingual('当面或视频核对', 'Check in person or by video'),
  forColleagues: (count: number): Bilingual =>
    bilingual(`有 ${count} 份照片要由同事核对。`, `Photos that a colleague must review: ${count}.`),
  allDone: bilingual('都核对完了', 'No registrations are waiting'),
  noneForYou: bilingual('没有要您核对的登记', 'No registrations are waiting for you'),
};

/** Says what happened to the registration that was open before. */
export const OUTCOMES = {
  enrolled: ({ zh, en }: Bilingual) => bilingual(`${zh} 已通过`, `${en}: approved`),
  confirmed: ({ zh, en }: Bilingual) => bilingual(`${zh} 已经确认`, `${en}: confirmed`),
  live_checks: ({ zh, en }: Bilingual) => bilingual(`${zh} 等电话或视频核对`, `${en}: awaiting a call or video`),
  rejected: ({ zh, en }: Bilingual) => bilingual(`${zh} 已退回`, `${en}: rejected`),
  elsewhere: ({ zh, en }: Bilingual) => bilingual(`${zh} 已经在别处处理了`, `${en}: already handled elsewhere`),
};

export const TEXTS = {
  list: bilingual('全部登记', 'All registrations'),
  enterForOwner: bilingual('替业主填登记表', 'Fill in the form for an owner'),
  find: bilingual('房号或登记号', 'Address or number'),
  all: bilingual('全部', 'All'),
  none: bilingual('没有这样的登记。', 'No matching registrations.'),
  unit: bilingual('房号', 'Address'),
  filed: bilingual('登记时间', 'Submitted'),
  state: bilingual('情况', 'Status'),
  number: bilingual('登记号', 'Number'),
  phoneChange: bilingual('换手机号', 'New number'),

  isOwner: (flat: Bilingual, name: string): Bilingual =>
    bilingual(`是 ${flat.zh} 的业主${name}吗？`, `Is this ${name}, the owner of ${flat.en}?`),
  registrationOf: (flat: Bilingual, name: string): Bilingual =>
    bilingual(`${flat.zh} ${name}的登记`, `Registration of ${name}, ${flat.en}`),
  logged: bilingual('不公开，查看会留记录', 'Private. Every view is logged.'),
  name: bilingual('姓名', 'Name'),
  listed: bilingual('名册上有', 'On the roll'),
  unlisted: bilingual('名册上没有', 'Not on the roll'),
  onRoll: bilingual('名册上现在的', 'Current roll'),
  lastFour: bilingual('证件尾号', 'ID ends in'),
  certificate: bilingual('权证号', 'certificate'),
  share: bilingual('份额', 'share'),
  noRoll: bilingual(
    '还没有名册，请照产权证明填面积。',
    'There is no roll yet. To approve, enter the area from the title deed.',
  ),
  notOnRoll: bilingual(
    '名册上没有这一户，请照证明核对房号。',
    'This flat is not on the roll. Check its address against the proof of ownership.',
  ),
  ownerUnknown: bilingual('业主不详', 'Owner unknown'),
  flat: bilingual('看这一户，或更正面积', 'See the flat, or correct its area'),
  phone: bilingual('登记人自己留的电话', 'Number given by the applicant'),
  newPhone: bilingual('要换成的新号码', 'New phone number'),
  phoneProven: bilingual('这个号码收到过验证码', 'verified by SMS code'),
  phoneUnproven: bilingual('这个号码没有验证过，请打一下', 'not verified; call to check'),
  promised: bilingual('答应业主的答复期限', 'Answer promised by'),
  note: bilingual('业主留言', 'Owner’s note'),
  erased: bilingual('登记人的资料已经按期删除。', 'The applicant’s data was erased after the retention period.'),
  needsPhoto: bilingual('业主还没有传照片', 'The owner has not sent a photo yet'),
  answered: bilingual('给业主的答复', 'Reply to the owner'),

  document: (number: number): Bilingual => bilingual(`产权证明 ${number}`, `Proof of ownership ${number}`),
  enlarge: bilingual('放大', 'Enlarge'),
  rotate: bilingual('转一下', 'Rotate'),
  downloadPdf: bilingual('下载 PDF 文件', 'Download the PDF'),
  changed: bilingual(
    '名册或者这份登记刚刚在别处改过。下面是现在的内容，请再看一眼，再按一次。',
    'The roll or this registration was just changed elsewhere. Check the latest version below, and decide again.',
  ),
};

export const PHOTO_TEXTS = {
  photo: bilingual('身份证和纸条', 'ID card and note'),
  newPhoto: bilingual('这次的照片', 'New photo'),
  earlierPhoto: bilingual('上次的照片', 'Earlier photo'),
  leftToColleague: bilingual(
    '您可以先改名册，照片留给同事核对。',
    'You can update the roll now, and leave the photo to a colleague.',
  ),
  expected: bilingual('照片上应该是', 'The photo should show'),
  idEnding: bilingual('名册上的证件号，后四位', 'End of the ID number on the roll'),
  noId: bilingual('名册上没有记，不用对', 'The roll has none to compare'),
  note: bilingual('手写的纸条，有签名', 'A handwritten, signed note'),
  noteWords: chineseOnly('业主投票'),
  idCard: bilingual('身份证', 'ID card'),
  original: bilingual('是原件', 'The original'),
  noCopies: bilingual('复印件、打印件、翻拍屏幕的，都退回。', 'Reject copies, printouts and photos of a screen.'),
  onlyPhone: bilingual('这位业主没有别的手机在用。', 'This owner has no other approved phone.'),
  repeat: bilingual('这位业主已经有一部手机核对过。', 'This owner already has an approved phone.'),
  comparePhotos: bilingual(
    '这位业主登记过。请比一比两张照片的证件和笔迹。',
    'This owner has registered before. Compare the ID card and handwriting in both photos.',
  ),
  thenVotes: bilingual('通过以后，业主扫通知单就能投票', 'The owner can then vote with her slip'),
  thenLive: bilingual('通过以后，还要和业主本人核对', 'The owner will still need a live check'),
  doNotDeliver: bilingual('通知单请让别人去印、去送。', 'Someone else must print and deliver the slip.'),
  reject: bilingual('退回：', 'Reject:'),
  wasRejected: (reason: Bilingual | undefined): Bilingual =>
    reason ? bilingual(`已退回：${reason.zh}`, `Rejected: ${reason.en}`) : bilingual('已退回', 'Rejected'),
  approve: bilingual('通过，看下一份', 'Approve and continue'),
};

export const LIVE_TEXTS = {
  progress: (done: number, needed: number): Bilingual =>
    bilingual(`要 ${needed} 位工作人员核对，已有 ${done} 位`, `Live approvals: ${done} of ${needed}`),
  call: bilingual(
    '请您亲自拨名册上的号码，问清是不是本人：',
    'Dial the number on the roll yourself, and ask for the owner:',
  ),
  orVideo: bilingual(
    '也可以视频：请业主露脸，出示身份证原件，不要遮挡。',
    'Or use video. Ask the owner to show her face and her uncovered ID card.',
  ),
  onlyVideo: bilingual(
    '名册上没有能打的号码，或者这次表决不认电话。请视频：让业主露脸，出示身份证原件，不要遮挡。',
    'The roll has no number to call, or this poll accepts no calls. Use video, and ask her to show her face and her uncovered ID card.',
  ),
  ownerCalls: bilingual(
    '视频用微信等软件打。业主的页面上写着找谁约。',
    'Use WeChat or another app for the video call. The owner’s page tells her which staff to ask for one.',
  ),
  arrange: bilingual(
    '您也可以打登记人自己留的电话约视频。打这个电话不算核对：',
    'You can also arrange it on the number that the applicant gave. A call to this number is not a check:',
  ),
  showOwnNumber: bilingual('名册上的号码打不通？改约视频', 'No answer on the roll’s number? Arrange a video call'),
  serial: bilingual('业主念的 12 位数字', 'The 12 digits that the owner reads out'),
  serialHint: bilingual('请业主打开登记的页面，照着念。', 'She finds them on her registration’s page.'),
  otherOwner: (flat: Bilingual, name: string): Bilingual =>
    bilingual(
      `这串数字不是这份登记的。它来自 ${flat.zh} ${name}的另一份申请。`,
      `These digits are not for this registration. They belong to another request by ${name}, ${flat.en}.`,
    ),
  confirmCall: bilingual('电话核对，是本人', 'Confirm by phone'),
  confirmVideo: bilingual('视频核对，是本人', 'Confirm by video'),
  reject: bilingual('不是本人，退回', 'Not the owner: reject'),
  reopen: bilingual('退错了，放回去等核对', 'Take back the rejection'),
  askColleague: bilingual(
    '您核对过了。还要一位同事用自己的账号，亲自和业主核对。',
    'Your approval is recorded. A colleague must also check the owner, from their own account.',
  ),
};

/** Strings for the decision form. */
export const DECISION_TEXTS = {
  onlyTeam: withTitles(({ chair, member }) =>
    bilingual(
      `这份登记要改名册，由${chair.zh}或${member.zh}确认。`,
      `This registration changes the roll, so the ${chair.en} or a ${member.en} must confirm it.`,
    ),
  ),
  checkPapers: bilingual(
    '谁都能填这份申请。请先对照证件，确认是业主本人。',
    'Anyone can submit a request. Check the documents to confirm that the applicant is the owner.',
  ),
  noFiles: bilingual(
    '没有传产权证明。请选“证明不够”退回，或者看过原件再确认。',
    'No proof of ownership was sent. Reject it as “Not enough proof”, or see the original before you approve.',
  ),
  confirm: bilingual('属实，名册这样改：', 'Approve and update the roll:'),
  reject: bilingual('不通过，因为：', 'Reject because:'),
  misspeltName: bilingual(
    '是同一个人，只是名册写错了字？先到这一户，点“更正名册上的这一户”改姓名，再回来审核',
    'Same person, misspelt on the roll? Fix the name under “Correct this flat on the roll”, then come back',
  ),
  idNumber: bilingual('证件号码', 'ID number'),
  idHint: bilingual(
    '可以不填。号码相同的几套房自动合成一票。号码本身不保存，只留尾号和比对用的加密值。',
    'Optional. Flats with the same owner ID number share one vote. Only the last digits and a keyed hash are stored.',
  ),
  share: bilingual('份额（没写就不填）', 'Share (if stated)'),
  certificate: bilingual('权证号（没有就不填）', 'Certificate number (if there is one)'),
  requiredCertificate: bilingual(
    '权证号（没有传证明，请看过原件后填写）',
    'Certificate number (no proof was sent, so copy it from the original)',
  ),
  guardian: bilingual('监护人（业主未成年才填）', 'Guardian (only if the owner is a minor)'),
  insteadOf: bilingual('换掉哪位产权人？', 'Whom does the new owner replace?'),
  everybody: bilingual('原来的产权人全部换掉', 'All former owners'),
  use: bilingual('用途', 'Use'),
  area: bilingual('面积（平方米）', 'Area (m²)'),
  areaBasis: bilingual('面积从哪里来？', 'Where does the area come from?'),
  answer: bilingual('给业主的答复', 'Reply to the owner (in Chinese)'),
  sendConfirm: bilingual('确认，看下一份', 'Confirm and continue'),
  sendPhoneChange: bilingual('换成新号码，看下一份', 'Change the number and continue'),
  sendReject: bilingual('不通过，看下一份', 'Reject and continue'),
  final: bilingual('按了以后不能撤回。', 'This cannot be undone.'),
  mayRetry: bilingual('业主会看到原因，可以再提交。', 'The owner will see the reason, and can try again.'),
  undo: bilingual('撤销这个登记', 'Undo this registration'),
  undoReason: bilingual('为什么不该通过', 'Why should it have been rejected?'),
  undoEffect: bilingual(
    '确认错了才撤销。登记人会从这一户去掉，原来的业主恢复；登记时补上的房屋也会去掉，但全小区总数里有它的，会留下，记为业主不详。已经发布会议公告的表决，房屋和面积不变，换回业主要第二个人复核。',
    'Use this only if the registration was confirmed by mistake. The applicant is removed and the former owners return. A flat that it added is removed too, unless the official totals need it. It then stays with an unknown owner. Announced polls keep their flats and areas, and need a second reviewer to change an owner.',
  ),
  undoApprovalEffect: bilingual(
    '那部手机不能再用来投票，名册不变。已经投出的票仍然算数；是冒名投的，请录入异议。',
    'That phone can no longer vote, and the roll stays as it is. A ballot that has been cast still counts. If somebody else cast it, record an objection.',
  ),
  phoneUse: bilingual(
    '以后的验证码都发到这个新号码；已经锁定名册的表决除外。请先确认是本人：看证件，或者打原来的电话问。',
    'SMS codes will be sent to the new number, except in polls whose roll is already frozen. First confirm the owner’s identity by checking their ID or calling the old number.',
  ),
  answersLapse: bilingual(
    '原业主在还没截止的记名表决、调查里作过的答复，会随之失效，请新业主重新填写。',
    'The former owner’s responses to open recorded votes and surveys will no longer count. Ask the new owner to respond.',
  ),
  firstRoll: bilingual(
    '名册从这一户开始建立。表决以前，还要填全小区的总套数和总面积，并补齐其余的房屋。',
    'This flat starts the roll. Before any vote, you must enter the official totals and add the remaining flats.',
  ),
  newRoll: bilingual('名册会出新的一版。', 'This creates a new version of the roll.'),
  shownAsCorrected: bilingual(
    '不用重新公示，到“公告与异议”里把这处更正印出来张贴。',
    'You do not need to republish the roll. Print the correction under “Notices” and post it.',
  ),
  secondReview: bilingual(
    '会议已经公告。您确认以后，还要另一位同事复核，这位业主才能参加这次投票。',
    'The meeting has been announced, so a colleague must also review this request before the owner can vote.',
  ),
  frozen: bilingual(
    '会议已经公告，这次投票用的名册不再改。系统会替这位业主记一条异议，写明涉及 1 人和多少平方米。',
    'The meeting has been announced, so the roll for this poll cannot change. An objection will be recorded for this owner and their floor area.',
  ),
} satisfies Record<string, Bilingual>;

export const AREA_BASES = [
  { value: 'register', name: bilingual('不动产登记簿或权证', 'Property register or certificate') },
  { value: 'survey', name: bilingual('实测报告', 'Survey') },
  { value: 'contract', name: bilingual('购房合同', 'Contract of sale') },
] as const;
