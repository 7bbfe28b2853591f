import { count, people, room } from '../../base/figures.ts';
import { withTitles } from '../../base/titles.ts';
import { hasConflict } from '../../doors/homes.ts';
import { OUTCOMES, STATES, TEXTS as DOOR_TEXTS } from '../../doors/words.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import { day } from '../calendar.ts';
import { REJECTIONS } from '../claims/decisions.ts';
import { labelled, listed } from '../words.ts';
import { isPostal, type Home } from './homes.ts';

export const TEXTS = {
  heading: bilingual('各户', 'Homes'),
  when: bilingual('名册锁定以后，这里列出每一户。', 'Every home is listed here once the voter list is locked.'),
  ended: bilingual(
    '计票已经完成，送达不能再补登。有签收存根的请留好，备案时向街道说明。',
    'Deliveries cannot be added after the count. Keep any signed stubs and tell the subdistrict office when you file.',
  ),
  filters: bilingual('按情况看', 'Filter by status'),
  all: bilingual('全部', 'All homes'),
  open: bilingual('还没参加', 'Yet to take part'),
  maybeOpen: bilingual('可能还没参加', 'May not have voted'),
  forStaff: bilingual('等我们办', 'Waiting for us'),
  forOwners: bilingual('等业主投', 'Waiting for the owner'),
  done: bilingual('不用再去', 'Done'),
  search: bilingual('房号或姓名', 'Flat or name'),
  find: bilingual('查找', 'Search'),
  stairwell: bilingual('看哪个单元', 'Stairwell'),
  allStairwells: bilingual('全部单元', 'All stairwells'),
  onlyAway: bilingual('只看在外地的', 'Only owners who live elsewhere'),
  none: bilingual('没有符合的户。', 'No homes match.'),
  more: bilingual('再看一些', 'Show more'),
  selectAll: bilingual('全选', 'Select all'),
  flat: bilingual('房号', 'Flat'),
  owner: bilingual('业主', 'Owner'),
  unknownOwner: DOOR_TEXTS.ownerUnknownTag,
  state: bilingual('情况', 'Status'),
  note: bilingual('说明', 'Details'),
  action: bilingual('下一步', 'Next action'),
};

export const HIDDEN_PARTICIPATION = {
  not_announced: bilingual(
    '这次表决看不到哪一户参加了，投过票的也还在名单上。',
    'This poll does not show who has voted, so those homes are still listed.',
  ),
  not_appointed: bilingual(
    '您不是这次指定的人员，看不到哪一户参加了。',
    'You are not appointed for this poll, so you cannot see who has voted.',
  ),
  conflict: bilingual(
    '候选人、被提议罢免的委员和物业人员看不到哪一户参加了。',
    'Candidates, members facing recall and property staff cannot see who has voted.',
  ),
};

export const MARKS: Readonly<Record<Home['marks'][number], Bilingual>> = {
  away: bilingual('在外地', 'Lives elsewhere'),
  undelivered: STATES.waiting,
  requested: bilingual('手机上申请的', 'Asked online'),
  hindered: bilingual('要重新核验', 'Needs a new check'),
  void_paper: DOOR_TEXTS.voidPaperTag,
  wished: bilingual('向工作人员提的', 'Asked our staff'),
};

export const ACTIONS: Readonly<Record<NonNullable<Home['action']>, Bilingual>> = {
  deliver_slip: bilingual('记送达', 'Record delivery'),
  replace_slip: bilingual('补通知单', 'Replace the slip'),
  print_paper: bilingual('打印选票', 'Print a ballot'),
  replace_paper: bilingual('补发选票', 'Replace the ballot'),
  hand_over_paper: bilingual('登记送票', 'Record hand-over'),
  tick: bilingual('记已投箱', 'Seen at a box'),
  answer_request: bilingual('答复申请', 'Answer'),
  review: bilingual('核对', 'Review'),
  call: bilingual('打电话', 'Call'),
  remind: bilingual('提醒', 'Remind'),
  visit: bilingual('记上门', 'Record a visit'),
};

/** Shown in place of a button that the user cannot press. */
export const OTHERS_ACTIONS: Readonly<Record<NonNullable<Home['action']>, Bilingual>> = {
  deliver_slip: bilingual('等人送去', 'To be delivered'),
  replace_slip: withTitles(({ chair }) => bilingual(`等${chair.zh}补发`, `The ${chair.en} replaces it`)),
  print_paper: bilingual('等计票人打印', 'A teller prints it'),
  replace_paper: bilingual('等计票人补发', 'A teller replaces it'),
  hand_over_paper: bilingual('送到后计票人登记', 'A teller records it'),
  tick: bilingual('等业主投票', 'Waiting for the vote'),
  answer_request: bilingual('等人答复', 'To be answered'),
  review: withTitles(({ chair }) => bilingual(`请${chair.zh}安排核对`, `The ${chair.en} arranges the review`)),
  call: bilingual('等人打电话', 'To be called'),
  remind: bilingual('等人提醒', 'To be reminded'),
  visit: bilingual('等人上门', 'To be visited'),
};

export const REQUESTS: Readonly<Record<NonNullable<Home['requests']>[number]['ways'][number], Bilingual>> = {
  slip: bilingual('要补一张通知单', 'Requested a new slip'),
  paper: bilingual('要纸质选票', 'Requested a paper ballot'),
  sms: bilingual('要短信通知单', 'Requested a slip by SMS'),
  post: bilingual('要邮寄纸质选票', 'Requested a postal ballot'),
  proxy: bilingual('要委托别人', 'Wants to appoint a proxy'),
};

const APPROVED_ADDRESS = bilingual('要邮寄，地址已核实', 'Postal ballot, address approved');
const NO_SLIP = bilingual('拿不到通知单，要两人核对', 'Cannot get the slip, so needs two checks');

export const sameOwner = (flats: readonly Bilingual[]): Bilingual =>
  bilingual(`和${listed(flats).zh}是同一位业主，合起来一票`, `Shares one ballot with ${listed(flats).en}`);

/** Returns the one fact that helps most with a home's next action. */
export function describeHome(home: Home): Bilingual | undefined {
  const { requests = [], registration, visits, wish } = home;
  const rejection = REJECTIONS.find(({ value }) => value === registration?.rejection);
  const visit = visits.filter(({ outcome }) => !wish || outcome === wish).pop();

  if (isPostal(home)) return APPROVED_ADDRESS;
  if (requests.length > 0)
    return labelled(MARKS.requested, listed(requests.flatMap(({ ways }) => ways.map((way) => REQUESTS[way]))));
  if (home.marks.includes('void_paper')) return MARKS.void_paper;
  if (hasConflict(home)) return DOOR_TEXTS.conflictTag;
  if (registration?.hindrance) return registration.hindrance;
  if (rejection && home.state === 'photo_rejected') return rejection.name;
  if (registration?.no_slip && home.state === 'needs_call') return NO_SLIP;
  if (visit && home.action) {
    const { zh, en } = day(visit.at);
    return labelled(bilingual(`${zh}${visit.visitor}记`, `${visit.visitor}, ${en}`), OUTCOMES[visit.outcome]);
  }
  return home.other_flats.length > 0 ? sameOwner(home.other_flats.map(room)) : undefined;
}

export const STRIP = {
  tookPart: (voters: number, gap: Bilingual): Bilingual =>
    bilingual(`已参加 ${people(voters).zh}，${gap.zh}`, `${count(voters)} taken part, ${gap.en}`),
  endsAt: ({ zh, en }: Bilingual): Bilingual => bilingual(`${zh} 截止。`, `Voting ends ${en}.`),
};

export const BULK = {
  selected: (homes: number): Bilingual => bilingual(`已选 ${homes} 户`, `${homes} selected`),
  print: (ballots: number): Bilingual => bilingual(`打印 ${ballots} 张纸质选票`, `Print paper ballots (${ballots})`),
  later: (ballots: number): Bilingual =>
    bilingual(`一次印不完，其余 ${ballots} 张接着印。`, `The other ${ballots} follow in a further print job.`),
  postal: (homes: number): Bilingual =>
    bilingual(
      `其中 ${homes} 户要邮寄，会一起打印地址和回寄说明。`,
      `Postal ballots (${homes}) print with their address and return instructions.`,
    ),
  printed: (ballots: number): Bilingual =>
    bilingual(
      `${ballots} 张选票已经发出编号。送到或寄出以后，请点那一户的“登记送票”。`,
      `Ballots issued: ${ballots}. Once a ballot is delivered or posted, click “Record hand-over”.`,
    ),
  tellersPrint: bilingual('纸质选票由计票人打印。', 'Only tellers can print paper ballots.'),
  changeBoxes: bilingual('加票箱', 'Add a box'),
  tick: (homes: number): Bilingual => bilingual(`记 ${homes} 户已投箱`, `Mark as seen at a box (${homes})`),
  ticked: (homes: number): Bilingual => bilingual(`已记下 ${homes} 户已投箱`, `Marked as seen at a box: ${homes}`),
  deliver: (homes: number): Bilingual => bilingual(`记 ${homes} 户已送通知单`, `Record slips as delivered (${homes})`),
  delivered: (homes: number): Bilingual =>
    bilingual(`已记下 ${homes} 户的通知单送到了`, `Slips recorded as delivered: ${homes}`),
};

export const DELIVERY = {
  how: bilingual('怎么送到的', 'Delivery method'),
  by: bilingual('谁送的', 'Delivered by'),
  me: bilingual('我自己', 'Me'),
  endsChecks: bilingual(
    '送的人和登记的人都不能再核对这些业主。他们核对过的，要重新核对。',
    'Whoever delivers or records a slip cannot approve its owner, and their earlier approvals must be repeated.',
  ),
  record: bilingual('记下已送达', 'Record the delivery'),
  scan: bilingual('按存根登记送达', 'Record deliveries from stubs'),
  serial: bilingual('通知单编号', 'Slip number'),
  neverScan: bilingual(
    '填 8 位编号，或者用扫码枪扫存根上的小码。不要扫大码：那是业主投票用的。',
    'Type the 8 characters, or scan the small code on the stub. Never scan the large code: the owner votes with it.',
  ),
  recorded: bilingual('通知单已送达', 'Slip delivered'),
  missed: bilingual(
    '这些没有登记上，请核对编号再输一次：',
    'These were not recorded. Check each serial and enter it again:',
  ),
  dismiss: bilingual('知道了', 'Dismiss'),
};

export const MENU = {
  print: bilingual('打印名单', 'Print the list'),
  list: bilingual('上门名单', 'Visit lists (in Chinese)'),
  more: bilingual('更多', 'More'),
  register: bilingual('送达登记表', 'Delivery register (in Chinese)'),
  tickList: bilingual('票箱打勾名单', 'Tick list for a ballot box (in Chinese)'),
  notice: (homes: number): Bilingual =>
    bilingual(`起草送达公告（${homes} 户没能送到）`, `Draft a public notice (homes not reached: ${homes})`),
  phone: bilingual('在手机上记上门', 'Record visits on a phone'),
  phoneHow: bilingual(
    '上门的人用手机记，楼道里没有信号也行。出门前先在有网的地方打开一次。',
    'Canvassers record visits on their phones, even without a signal. Open the page once before setting out.',
  ),
  toDoors: bilingual('打开“我的楼栋”', 'Open “My stairwells”'),
  photoRule: bilingual('要不要在送达时拍照', 'Photos of deliveries'),
  photoRuleHint: bilingual(
    '议事规则或街道有要求的才改。',
    'Change this only if your rules or the subdistrict office require photos.',
  ),
  photoRuleSet: bilingual('已保存。手机下次联网后生效。', 'Saved. Phones update when they next connect.'),
};

export const PHOTO_RULES = {
  never: bilingual('不要求', 'Not required'),
  unsigned: bilingual('没有人签字时要拍', 'Required if nobody signs'),
  always: bilingual('每一户都要拍', 'Always required'),
};

export const DETAILS = {
  numbers: bilingual('名册上的电话', 'Numbers on the roll'),
  toCheck: bilingual('去核对', 'Check the owner'),
  toFlat: bilingual('打开这一户', 'Open the flat'),
  outcome: bilingual('上门或联系的结果', 'Outcome of the visit or call'),
  visits: bilingual('上门和联系的记录', 'Visits and calls'),
  photo: bilingual('照片', 'Photo'),
  wrong: bilingual('这条记错了', 'Mark as wrong'),
  withdrawn: bilingual('这条记录已撤回', 'Visit withdrawn'),
  untick: bilingual('记错了，没有投箱', 'Remove the mark'),
  unticked: bilingual('已去掉“已投箱”', 'Mark removed'),
  tickLocked: bilingual(
    '投票已经截止，截止以前记的“已投箱”不能再去掉。',
    'Voting has ended, so this mark can no longer be removed.',
  ),
};

export const REQUEST = {
  due: ({ zh, en }: Bilingual): Bilingual => bilingual(`要在 ${zh} 前办`, `Due by ${en}`),
  unverified: bilingual(
    '这种申请谁都能填，不一定是本人。请先向业主核实。',
    'Anyone can submit this kind of request. Check with the owner first.',
  ),
  show: bilingual('看电话', 'Show the number'),
  check: bilingual(
    '先打名册上的电话核实。打不通，再打留下的电话，用视频看身份证和房产证。',
    'Call a number on the roll first. If that fails, call the number that was left, and check the ID card and title deed by video.',
  ),
  checkByVideo: bilingual(
    '请打留下的电话，用视频看身份证和房产证。',
    'Call the number that was left, and check the ID card and title deed by video.',
  ),
  left: bilingual('留下的电话', 'Number that was left'),
  address: bilingual('寄到', 'Post to'),
  approved: bilingual('地址已核实', 'Address approved'),
  close: bilingual('不用再办', 'No action needed'),
  closeWarning: bilingual(
    '结束以后不能恢复，也不会发出通知单或选票。请先和业主说好。',
    'This cannot be undone, and no slip or ballot will be issued. Check with the owner first.',
  ),
  confirmClose: bilingual('确定结束', 'Close the request'),
  closed: bilingual('申请已结束', 'Request closed'),
};

export const APPROVALS = {
  call: bilingual('打名册上的电话核实了', 'Confirmed on the roll’s number'),
  video: bilingual('视频核实了', 'Confirmed by video'),
  in_person: bilingual('当面核实了', 'Confirmed in person'),
};

export const REQUEST_STEPS: Readonly<Partial<Record<keyof typeof REQUESTS, Bilingual>>> = {
  sms: withTitles(({ chair }) =>
    bilingual(
      `问清名册上原来的号码还在用，再由${chair.zh}用短信发通知单；新换的号码收不到。`,
      `If the phone number on the roll still works, the ${chair.en} can send the slip by SMS. It cannot be sent to a new number.`,
    ),
  ),
  post: bilingual(
    '问清地址，由计票人在这一户的页面上发一张纸质选票寄出。',
    'Ask for the address. A teller then issues a paper ballot on the flat’s page, and mails it.',
  ),
  proxy: bilingual(
    '把空白委托书发给业主。代理人带来原件，登记委托以后发纸质选票。',
    'Send the blank proxy form. When the proxy brings the original, record it and issue a paper ballot.',
  ),
};
