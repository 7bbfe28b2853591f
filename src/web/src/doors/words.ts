import { withTitles } from '../base/titles.ts';
import { bilingual, type Bilingual } from '../i18n/text.ts';
import type { Home, Outcome } from './homes.ts';
import type { Household } from './households.ts';
import type { Cell } from './stairs.ts';

export const TEXTS = {
  heading: bilingual('我的楼栋', 'My stairwells'),
  none: withTitles(({ chair }) =>
    bilingual(
      `现在没有要送的投票通知单，也没有要上门问的事。有了任务、${chair.zh}给您分了楼栋以后，这里就有了。`,
      `No visits yet. Flats appear here once the ${chair.en} has assigned you buildings and there are slips to deliver or questions to ask.`,
    ),
  ),
  back: bilingual('返回', 'Back'),
  scope: bilingual('表决范围：', 'Who can vote: '),
  promised: bilingual('业主在等的', 'Owners waiting'),
  sent: bilingual('都已上传', 'All sent'),
  noSignal: bilingual('现在连不上，可以照常记。', 'No connection; carry on as usual.'),
  oldList: bilingual('下面的名单可能不是最新的。', 'This list may be out of date.'),
  needsSignal: bilingual(
    '这一步要有信号。请走到有信号的地方再试。',
    'This step needs a signal. Move to where you have one, and try again.',
  ),
  refresh: bilingual('上传并刷新', 'Send and refresh'),
  signIn: bilingual('要上传，请再登录一次', 'Sign in again to send'),
  signInAgain: bilingual('请再登录一次', 'Please sign in again'),
  postpone: bilingual('现在没有信号，先用旧名单', 'No signal: use the old list for now'),
  unsentStay: bilingual(
    '还有记录没有上传。退出以后，它们留在这部手机里，要您再登录才会上传。',
    'Some notes have not been uploaded. If you sign out, they stay on this phone until you sign in here again.',
  ),
  signOutAnyway: bilingual('还是退出', 'Sign out anyway'),
  signOut: bilingual('退出登录', 'Sign out'),
  others: bilingual(
    '这部手机里还有别人没上传的记录，请他在这里登录一次。',
    'This phone holds someone else’s unsent notes. Ask them to sign in here once.',
  ),
  ready: bilingual('没有信号也能打开这一页。', 'This page also works offline.'),
  keepOpen: bilingual('没有信号时请不要关掉这一页。', 'Keep this page open while there is no signal.'),
  stored: bilingual(
    '没上传的记录只存在这个浏览器里，请当天上传。',
    'Unsent notes are only in this browser: send them the same day.',
  ),
  mayBeCleared: bilingual(
    '手机空间不够时，浏览器可能清掉没上传的记录：一有信号就请上传。',
    'If space runs out, the browser may clear unsent notes: send them as soon as there is signal.',
  ),
  useSafari: bilingual(
    '在这里，没有信号就打不开这一页。请等上面写着“都已上传”，再改用苹果手机自带的浏览器（Safari）打开。',
    'This app cannot open the page offline. Wait until you see “All sent” above, then switch to Safari.',
  ),
  noDatabase: bilingual(
    '这个浏览器现在存不了记录。请再试一次；还不行，就关掉浏览器重新打开，不要用无痕模式。',
    'This browser cannot store notes now. Try again; if that fails, close the browser and reopen it, not in private mode.',
  ),
  noStorage: bilingual(
    '手机存不下，这一条没有记上。请清理手机空间，不要用无痕模式；先记在纸上。',
    'This entry could not be saved. Free up some space and turn off private browsing. Until then, keep notes on paper.',
  ),
  refused: bilingual('这一条系统没有收', 'This was not accepted'),
  retry: bilingual('再传一次', 'Send again'),
  discard: bilingual('知道了，删掉', 'Delete it'),
  undo: bilingual('撤销', 'Undo'),

  scan: bilingual('扫存根', 'Scan a stub'),
  scanEither: bilingual('扫存根或业主的码', 'Scan a stub or an owner’s code'),
  scanOwner: bilingual('扫业主手机上的码', 'Scan the owner’s phone'),
  aimEither: bilingual(
    '对准存根上的小码，或业主手机上的码。',
    'Aim at the small code on the stub, or at the owner’s phone.',
  ),
  aim: bilingual('对准存根上的小码。', 'Aim at the small code on the stub.'),
  secret: bilingual(
    '不是这个码。通知单上的大码是业主投票用的，请不要扫。',
    'This is the wrong code. The large code on the slip is for the owner to vote with; do not scan it.',
  ),
  unknown: bilingual(
    '没找到这张通知单：不是您楼栋的、已经作废，或者是补发的。补发的请返回，点房号。',
    'This slip is not for your stairwells, is void, or is a replacement. For a replacement, go back and tap the flat.',
  ),
  noCamera: bilingual(
    '打不开相机。请允许使用相机；或者返回，直接点房号。',
    'The camera could not start. Allow camera access, or go back and tap the flat.',
  ),

  quick: bilingual('交给本人，已签存根', 'To the owner, stub signed'),
  other: bilingual('代收、信箱等', 'Other delivery'),
  registrationCode: bilingual('这一户的登记二维码', 'Registration code for this flat'),
  scanToRegister: bilingual('请业主用微信扫', 'Ask the owner to scan this'),
  thenScan: bilingual(
    '房号已经填好。选了当面核对的，您再扫业主手机的码。',
    'The flat is filled in. If they choose a check in person, scan their phone.',
  ),
  colleagueChecks: bilingual(
    '房号已经填好。这户的通知单由您送，身份要由同事核对。',
    'The flat is filled in. As you deliver this slip, a colleague must do the check.',
  ),
  ownerUnknownTag: bilingual('业主不详', 'Owner unknown'),
  ownerUnknown: bilingual(
    '这套房的业主不详或已故，租户不能投票。请转告业主或继承人：凭产权证明办理业主登记，通过以后才能投。',
    'The owner of this flat is unknown or has died, and tenants cannot vote. The owner or an heir must register with a title document.',
  ),
  noSlip: withTitles(({ chair }) =>
    bilingual(
      `这一户现在没有能送的通知单，请${chair.zh}补发。`,
      `This flat has no slip. Ask the ${chair.en} for a new one.`,
    ),
  ),
  voidPaperTag: bilingual('选票作废了', 'Ballot rejected'),
  voidPaper: bilingual(
    '这一户交的选票作废了。请告诉业主，再找计票人补发一张。',
    'This home’s ballot was rejected. Tell the owner, and ask a teller for a replacement.',
  ),
  handOverPaper: bilingual(
    '纸质选票印好了，请找计票人领。送到以后，请计票人在截止以前登记。',
    'The paper ballot is printed. Collect it from a teller, who must record the hand-over before voting ends.',
  ),
  witnessWarning: bilingual(
    '您核验过这一户的业主吗？核验过的，请让同事来送、来登记，不然业主要另找人再核验。',
    'If you checked this owner’s ID, let a colleague deliver the slip and record it. Otherwise the owner will need a new ID check.',
  ),
  slipLost: bilingual('通知单丢了', 'Slip is lost'),
  askedSlip: withTitles(({ chair }) =>
    bilingual(
      `业主要补通知单。请找${chair.zh}补发、打印，再送上门。`,
      `The owner needs a new slip. Ask the ${chair.en} to print a replacement, then deliver it.`,
    ),
  ),
  slipReady: withTitles(({ chair }) =>
    bilingual(
      `通知单已经补发。请找${chair.zh}领新的，旧的不能用。`,
      `The slip was replaced. Get the new one from the ${chair.en}; the old one no longer works.`,
    ),
  ),
  awaitsSlip: withTitles(({ chair }) =>
    bilingual(
      `业主在等通知单。补发过的，请找${chair.zh}领新的，旧的不能用。`,
      `The owner is waiting for the slip. If it was replaced, get the new one from the ${chair.en}.`,
    ),
  ),
  askedPaper: bilingual(
    '业主要纸质选票。请找计票人领，送到以后点“要求已办好”。',
    'The owner wants a paper ballot. Get one from a teller, deliver it, and tap “Request completed”.',
  ),
  reportedAway: withTitles(({ chair }) =>
    bilingual(
      `有人说业主在外地，留了电话，由${chair.zh}回电话。通知单照常送。`,
      `The owner is reportedly away, and the ${chair.en} will call them. Deliver the slip as usual.`,
    ),
  ),
  conflictTag: bilingual('记录对不上', 'Entries conflict'),
  conflict: withTitles(({ chair }) =>
    bilingual(
      `两条记录对不上。请问清楚，由记错的人或${chair.zh}撤销一条。`,
      `Two entries conflict. Find out which is wrong, and ask its author or the ${chair.en} to undo it.`,
    ),
  ),
  deliverer: bilingual('送达人', 'Delivered by'),
  whom: bilingual('交给了谁', 'Recipient'),
  relation: bilingual('是业主的', 'Relationship to the owner'),
  name: bilingual('代收人姓名（可以不填）', 'Their name (optional)'),
  signed: bilingual('签字', 'Signature'),
  sendLinesSoon: bilingual(
    '签好的请当天联网上传。结束以后传不上去；最迟截止后 48 小时自动结束。',
    'Upload signatures the same day. They are rejected once the consultation closes, at most 48 hours after its deadline.',
  ),
  signHere: bilingual('请用手指在框里签名', 'Sign in the box with a finger'),
  signAgain: bilingual('擦掉重签', 'Clear'),
  photo: bilingual('拍一张照片', 'Take a photo'),
  photoHint: bilingual(
    '拍门牌和存根。不要拍人脸，不要拍通知单上的大码。',
    'Include the door number and the stub. Do not include faces or the large QR code.',
  ),
  photoNeeded: bilingual('这样送达，按规定要拍一张照片。', 'The rules require a photo of this kind of delivery.'),
  photoBad: bilingual('这张照片用不了，请重拍。', 'This photo cannot be used; take another.'),
  canvasBlocked: bilingual(
    '这个浏览器处理不了照片，重拍也没有用。请先上传已有的记录，再换一个浏览器打开。',
    'This browser cannot process photos, so a retake will not help. Upload your records, then use a different browser.',
  ),
  save: bilingual('记下', 'Save'),
  line: bilingual('签了字的回答', 'Signed response'),

  needsTwo: bilingual(
    '这位业主拿不到通知单，要两位工作人员各核对一次。',
    'This owner cannot get the slip, so two staff members must each check them.',
  ),
  finish: bilingual('完成', 'Done'),

  call: bilingual('给业主打电话', 'Call the owner'),
  ownRegistration: bilingual('是业主自己登记的吗？', 'Did the owner register?'),
  callToCheck: bilingual('打名册上的电话，或用视频问本人。', 'Call the number on the roll, or ask them by video.'),
  callToRetake: bilingual(
    '登记的照片退回了。请业主打开登记的页面，看原因，再重拍。',
    'The photo was rejected. Ask the owner to open their registration, read why, and retake it.',
  ),
  callToInvite: bilingual(
    '业主在外地。请告诉业主这次表决的事。',
    'The owner lives elsewhere. Tell them about this poll.',
  ),
  showNumber: bilingual('打名册上的电话', 'Call the number on the roll'),
  noNumber: bilingual('名册上没有能打的电话。', 'The roll has no number that you can call.'),
  readDigits: bilingual('请业主念出登记页面上的 12 位数字', 'Ask for the 12 digits on their registration page'),
  notReached: bilingual('没联系上', 'Could not reach them'),
} satisfies Record<string, Bilingual>;

export const OUTCOMES: Readonly<Record<Outcome, Bilingual>> = {
  in_person: bilingual('交给本人', 'To the owner'),
  household: bilingual('家人代收', 'To the household'),
  letterbox: bilingual('放进信箱', 'Into the letterbox'),
  nobody_home: bilingual('家里没人', 'Nobody home'),
  refused: bilingual('拒收', 'Refused'),
  away: bilingual('人在外地', 'Lives elsewhere'),
  declined: bilingual('不想参加', 'Not interested'),
  come_back: bilingual('改天再来', 'Come back'),
  wants_paper: bilingual('要纸质选票', 'Wants paper'),
  wants_help: bilingual('要人帮忙', 'Wants help'),
  wants_reminder: bilingual('要短信提醒', 'Wants a reminder'),
  wish_met: bilingual('要求已办好', 'Request completed'),
};

export const STATES: Readonly<Record<Home['state'], Bilingual>> = {
  took_part: bilingual('已参加', 'Has taken part'),
  seen_at_box: bilingual('已投箱', 'Seen at a box'),
  wants_paper: OUTCOMES.wants_paper,
  has_paper: bilingual('已领纸质选票', 'Has a paper ballot'),
  in_review: bilingual('等核对', 'Waiting for review'),
  registered: bilingual('已登记', 'Registered'),
  needs_call: bilingual('等电话核对', 'Waiting for a call'),
  photo_rejected: bilingual('照片退回', 'Photo rejected'),
  delivered: bilingual('已送通知单', 'Slip delivered'),
  waiting: bilingual('还没送到', 'Not delivered'),
};

/** What a cell says if something has to be brought to the home. */
export const DUE_ITEMS: Readonly<Partial<Record<NonNullable<Home['action']>, Bilingual>>> = {
  deliver_slip: bilingual('要送通知单', 'Deliver the slip'),
  replace_slip: bilingual('要补通知单', 'Needs a new slip'),
  hand_over_paper: bilingual('要送选票', 'Deliver the ballot'),
};

/** What a cell says after a visit that got no further. */
export const VISIT_WORDS: Readonly<Partial<Record<Outcome, Bilingual>>> = {
  nobody_home: bilingual('没人，再去', 'Nobody home'),
  refused: OUTCOMES.refused,
  away: OUTCOMES.away,
  declined: OUTCOMES.declined,
  come_back: OUTCOMES.come_back,
};

export const SIGNATURES = {
  stub: bilingual('签在存根上', 'On the stub'),
  glass: bilingual('签在手机上', 'On this phone'),
  none: bilingual('没有签', 'None'),
};
export const RELATIONS = [
  bilingual('配偶', 'spouse'),
  bilingual('成年子女', 'adult child'),
  bilingual('父母', 'parent'),
  bilingual('其他同住人', 'housemate'),
];

export const promisedBy = ({ zh, en }: Bilingual): Bilingual => bilingual(`${zh} 前送到`, `due by ${en}`);
export const unsent = (taps: number): Bilingual =>
  bilingual(`${taps} 条存在手机里，待上传`, `${taps} waiting to upload`);
export const listFrom = ({ zh, en }: Bilingual): Bilingual =>
  bilingual(`下面是 ${zh} 的名单。`, `This list is from ${en}.`);
export const toDeliver = (homes: number): Bilingual => bilingual(`还有 ${homes} 户要送`, `${homes} to deliver`);
export const toFind = (homes: number): Bilingual =>
  homes === 0
    ? bilingual('现在没有要找的', 'None to reach now')
    : bilingual(`还有 ${homes} 户要找`, `${homes} to reach`);
export const withFlat = (main: Bilingual, state?: Bilingual): Bilingual =>
  state
    ? bilingual(`随 ${main.zh}，${state.zh}`, `With ${main.en}: ${state.en}`)
    : bilingual(`随 ${main.zh}`, `With ${main.en}`);
export const nameScanner = ({ takesChecks }: { readonly takesChecks?: boolean }): Bilingual =>
  takesChecks ? TEXTS.scanEither : TEXTS.scan;
export const registeredOn = ({ zh, en }: Bilingual): Bilingual => bilingual(`${zh}登记`, `registered on ${en}`);
export const digitsOf = ({ zh, en }: Bilingual): Bilingual =>
  bilingual(
    `这串数字不是这一户的，是${zh}的。请业主再念一遍。`,
    `These digits belong to ${en}, not to this home. Ask for them again.`,
  );
export const alsoOwns = (flats: readonly Bilingual[]): Bilingual =>
  bilingual(`另有 ${flats.map(({ zh }) => zh).join('、')}`, `also ${flats.map(({ en }) => en).join('; ')}`);
export const toAsk = (doors: number): Bilingual =>
  doors === 0 ? bilingual('✓ 都参加了', '✓ all took part') : bilingual(`还有 ${doors} 户`, `${doors} to ask`);

const ANSWERED = bilingual('✓ 已参加', '✓ Took part');
const UNANSWERED = bilingual('待问', 'To ask');
export const describeHousehold = ({ voter, room, answered }: Household): Cell => ({
  voter,
  room,
  word: answered ? ANSWERED : UNANSWERED,
  tone: answered ? 'done' : 'todo',
});
