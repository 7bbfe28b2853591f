import type { ClaimState } from '../../api/enums.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';

export const STATES: Readonly<Record<ClaimState, Bilingual>> = {
  open: bilingual('等待审核', 'Awaiting review'),
  confirmed: bilingual('已经确认', 'Confirmed'),
  rejected: bilingual('没有通过', 'Rejected'),
  withdrawn: bilingual('本人撤回', 'Withdrawn'),
};

export const TEXTS = {
  heading: bilingual('业主登记与更正', 'Owner registrations'),
  enterForOwner: bilingual('替业主填登记表', 'Fill in the form for an owner'),
  start: bilingual('开始审核', 'Start reviewing'),
  logged: bilingual(
    '打开登记能看到姓名、电话和证件照片。谁打开过，都会记下来。',
    'A request contains names, phone numbers and documents. Opening it is logged.',
  ),
  openIt: bilingual('打开这份登记', 'Open this request'),
  find: bilingual('房号或登记号', 'Address or number'),
  all: bilingual('全部', 'All'),
  none: bilingual('没有这样的登记。', 'No matching requests.'),
  allDone: bilingual('都审完了。', 'All requests have been reviewed.'),
  unit: bilingual('房号', 'Address'),
  filed: bilingual('登记时间', 'Submitted'),
  state: bilingual('情况', 'Status'),
  number: bilingual('登记号', 'Number'),
  phoneChange: bilingual('换手机号', 'New phone number'),
  promised: bilingual('答应业主的答复期限：', 'Answer promised by '),
  phoneProven: bilingual('这个号码收到过验证码', 'verified by SMS code'),
  checkPapers: bilingual(
    '谁都能填这份申请。请先对照证件，确认是业主本人。',
    'Anyone can submit a request. Check the documents to confirm that the applicant is the owner.',
  ),
  phoneUnproven: bilingual('这个号码没有验证过，请打一下', 'not verified; call to check'),
  list: bilingual('全部登记', 'All registrations'),
  next: bilingual('下一份', 'Next'),
  previous: bilingual('上一份', 'Previous'),
  claimed: bilingual('业主登记的', 'Submitted details'),
  onRoll: bilingual('名册上现在的', 'Current roll'),
  name: bilingual('姓名', 'Name'),
  phone: bilingual('电话', 'Phone'),
  basis: bilingual('产权依据', 'Proof of ownership'),
  area: bilingual('面积', 'Area'),
  note: bilingual('业主留言', 'Owner’s note'),
  lastFour: bilingual('证件尾号', 'ID ends in'),
  certificate: bilingual('权证号', 'certificate'),
  share: bilingual('份额', 'share'),
  noRoll: bilingual(
    '还没有名册。确认时请照产权证明填面积。',
    'There is no roll yet. To approve, enter the area from the title deed.',
  ),
  notOnRoll: bilingual(
    '名册上没有这一户。请先看房号是不是写错了。',
    'This flat is not on the roll. Check first whether the address is mistyped.',
  ),
  ownerUnknown: bilingual('业主不详', 'Owner unknown'),
  sameName: bilingual('和名册上同名', 'same name as on the roll'),
  otherName: bilingual('名册上没有这个名字', 'this name is not on the roll'),
  flat: bilingual('原来的电话在这里看', 'See the old phone number here'),
  erased: bilingual('登记人的资料已经按期删除。', 'The applicant’s data was erased after the retention period.'),
  answered: bilingual('给业主的答复', 'Reply to the owner'),
  files: bilingual('证明材料', 'Documents'),
  noFiles: bilingual(
    '没有传照片。可以打电话请业主补，或者选“证明不够”。',
    'No photos were uploaded. Call the applicant to ask for them, or choose “Not enough proof”.',
  ),
  photo: bilingual('照片', 'Photo'),
  enlarge: bilingual('放大', 'Enlarge'),
  rotate: bilingual('转一下', 'Rotate'),
  downloadPdf: bilingual('下载 PDF 文件', 'Download the PDF'),
  changed: bilingual(
    '名册或者这份登记刚刚在别处改过。上面已经换成现在的内容，请再看一眼，再按一次。您填的都还在。',
    'The roll or this request was just changed elsewhere. Check the latest version above and submit again. What you wrote is still here.',
  ),
} satisfies Record<string, Bilingual>;

/** Strings for the decision form. */
export const DECISION_TEXTS = {
  heading: bilingual('您的决定', 'Your decision'),
  confirm: bilingual('属实，名册这样改：', 'Approve and update the roll:'),
  reject: bilingual('不通过，因为：', 'Reject because:'),
  areaElsewhere: bilingual('面积写错了？到这一户更正', 'Wrong area? Edit the flat'),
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
    '权证号（没有传照片，请看过原件后填写）',
    'Certificate number (no photo was sent, so copy it from the original)',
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
  undo: bilingual('撤销这个登记', 'Undo this registration'),
  undoReason: bilingual('为什么不该通过', 'Why should it have been rejected?'),
  undoEffect: bilingual(
    '确认错了才撤销。登记人会从这一户去掉，原来的业主恢复；登记时补上的房屋也会去掉。已经发布会议公告的表决，房屋和面积不变，换回业主要第二个人复核。',
    'Use this only if the registration was confirmed by mistake. The applicant is removed and the former owners return. A flat that it added is removed too. Announced polls keep their flats and areas, and need a second reviewer to change an owner.',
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
