import type { DeliveryMethod, Facet, PaperState, RollOrigin, SlipState, UnitUse } from '../../api/enums.ts';
import { withTitles } from '../../base/titles.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';

export const USES: Readonly<Record<UnitUse, Bilingual>> = {
  residential: bilingual('住宅', 'flat'),
  shop: bilingual('商铺', 'shop'),
  parking: bilingual('车位', 'parking space'),
  storage: bilingual('储藏间', 'storage room'),
};

/** Labels for the properties of a flat that can change between versions. */
export const CHANGED_FIELD_LABELS: Readonly<Record<Facet, Bilingual>> = {
  use: bilingual('用途', 'use'),
  area: bilingual('面积', 'area'),
  area_basis: bilingual('面积的依据', 'source of the area'),
  certificate: bilingual('权证号', 'certificate'),
  holders: bilingual('产权人', 'owners'),
  share: bilingual('份额', 'shares'),
  developer: bilingual('是否还在开发商名下', 'whether the developer still owns it'),
  representative: bilingual('表决代表', 'voting representative'),
  guardian: bilingual('监护人', 'guardian'),
};

/** Reasons for viewing an owner's data. The service logs the chosen reason. */
export const PURPOSES = [
  { value: 'call', name: bilingual('打电话联系', 'To call them') },
  { value: 'slips', name: bilingual('送通知单', 'To deliver the slip') },
  { value: 'identity', name: bilingual('核对身份', 'To verify their identity') },
  { value: 'meeting', name: bilingual('通知开会', 'To invite them to a meeting') },
  { value: 'complaint', name: bilingual('处理投诉', 'To answer a complaint') },
] as const;

/** Labels for the delivery states of a slip. */
export const SLIPS: Readonly<Record<SlipState, Bilingual>> = {
  waiting: bilingual('没有送达记录', 'No delivery on record'),
  handed_over: bilingual('已经送到', 'Delivered'),
  sent: bilingual('已经用短信发到锁定名册时的手机号', 'Sent by SMS to the number on the locked roll'),
  not_sent: bilingual('短信没有发出去：请补一张', 'The SMS failed: replace the slip'),
  void: bilingual('已经作废，还没有补', 'Voided, not yet replaced'),
};

export const DELIVERY_METHOD_LABELS: Readonly<Record<DeliveryMethod, Bilingual>> = {
  in_person: bilingual('交给本人', 'to the owner'),
  household: bilingual('交给同住的成年家人', 'to an adult in the household'),
  letterbox: bilingual('放进信箱或者门缝', 'into the letterbox or under the door'),
  post: bilingual('邮寄', 'by post'),
};

export const MISTAKES = [
  { value: 'came_back', name: bilingual('通知单退回来了', 'The slip came back') },
  { value: 'other_slip', name: bilingual('送的是另一张通知单', 'A different slip was delivered') },
  { value: 'other_person', name: bilingual('是别人送的', 'Another colleague delivered it') },
  { value: 'other', name: bilingual('别的原因', 'Another reason') },
] as const;

export const LOSSES = [
  { value: 'lost', name: bilingual('丢了', 'It was lost') },
  { value: 'damaged', name: bilingual('坏了，扫不出来', 'It is damaged and cannot be scanned') },
  { value: 'misdelivered', name: bilingual('送错了，在别人手里', 'Somebody else has it') },
  { value: 'other', name: bilingual('别的原因', 'Another reason') },
] as const;

/** Labels for the states of a paper ballot. */
export const PAPERS: Readonly<Partial<Record<PaperState, Bilingual>>> = {
  issued: bilingual('给这户准备好了，还没有送出', 'Set aside for this owner, not sent out yet'),
  handed_over: bilingual('已登记发给业主', 'Recorded as handed out'),
  valid: bilingual('已经收回', 'Returned'),
  void: bilingual('已经作废', 'Void'),
  duplicate: bilingual('重复', 'Duplicate'),
};

/** Describes a voter's weight, such as "15 units together count as 1 person". */
export const weight = (flats: number): Bilingual =>
  flats > 1
    ? bilingual(`${flats} 套合起来算 1 人`, `${flats} units together count as 1 person`)
    : bilingual('算 1 人', 'counts as 1 person');

export const ORIGINS: Readonly<Record<RollOrigin, Bilingual>> = {
  import: bilingual('导入或恢复', 'import or restore'),
  amendment: bilingual('更正、登记或接口同步', 'correction, registration or API sync'),
};

/** Suggested reasons for counting two voters separately although they share some owners. */
export const USUAL_REASONS: readonly Bilingual[] = [
  bilingual(
    '已核对权证：一套单独所有，一套和别人共有',
    'Title deeds checked: one flat has a sole owner and the other is jointly owned',
  ),
  bilingual('已核对权证：两套的共有人不同', 'Title deeds checked: the co-owners differ'),
];

/** The name of a version. */
export const versionName = (number: number): Bilingual => bilingual(`第 ${number} 版`, `Version ${number}`);

/** Explains why flats with the same owners count as one vote. */
export const RULE = bilingual(
  '产权人完全相同的几套房，合起来算 1 人，面积相加。依据：最高人民法院关于建筑物区分所有权的司法解释第八条、第九条。',
  'Units with exactly the same owners count as one person; their areas are added. Basis: the Supreme People’s Court’s interpretation on condominium ownership, articles 8 and 9.',
);

export const TEXTS = {
  heading: bilingual('业主名册', 'Owner roll'),
  parts: bilingual('名册的内容', 'Roll sections'),
  flats: bilingual('房屋', 'Flats'),
  voters: bilingual('谁算一票', 'Who has a vote'),
  versions: bilingual('版本和改动', 'Versions'),
  namesakes: bilingual('同名业主', 'Namesakes'),
  checkOwner: bilingual('核验业主', 'Check an owner'),
  overlaps: bilingual('产权人部分相同', 'Overlapping ownership'),
  building: bilingual('楼栋', 'Building'),
  everywhere: bilingual('全部楼栋', 'All buildings'),
  room: bilingual('房号', 'Address'),
  use: bilingual('用途', 'Use'),
  area: bilingual('面积', 'Area'),
  owners: bilingual('产权人', 'Owners'),
  noRoll: bilingual('还没有名册。', 'There is no roll yet.'),
  import: bilingual('导入名册', 'Import the roll'),
  noBuilding: withTitles(({ chair }) =>
    bilingual(
      `这里只有分给您的楼栋。现在一栋也没有，请找${chair.zh}分。`,
      `You have no buildings assigned yet. Ask the ${chair.en} to assign some.`,
    ),
  ),
  findVoter: bilingual('房号或姓名', 'Flat or name'),
  find: bilingual('房号或姓名', 'Flat or name'),
  anyUse: bilingual('全部用途', 'All uses'),
  byRoom: bilingual('按房号', 'By address'),
  byUnits: bilingual('房子多的在前', 'Most units first'),
  byArea: bilingual('面积大的在前', 'Largest first'),
  several: bilingual('有几套房的业主', 'Owners of several units'),
  everybody: bilingual('全部业主', 'All owners'),
  owner: bilingual('业主', 'Owner'),
  units: bilingual('名下的房子', 'Units'),
  noArea: bilingual('面积不计', 'area not counted'),
  version: bilingual('版本', 'Version'),
  made: bilingual('时间', 'Created'),
  origin: bilingual('怎么来的', 'Source'),
  staff: bilingual('经手人', 'By'),
  total: bilingual('合计', 'Total'),
  changes: bilingual('看改了什么', 'See what changed'),
  first: bilingual('第一版，没有更早的可以比。', 'This is the first version, so there is nothing to compare.'),
  compare: bilingual('和哪一版比', 'Compared with'),
  before: bilingual('原来', 'Before'),
  after: bilingual('现在', 'Now'),
  afterRestore: bilingual('恢复以后', 'After the restore'),
  returns: bilingual('会加回来', 'will return'),
  leaves: bilingual('会去掉', 'will be removed'),
  what: bilingual('改了', 'Changed'),
  added: bilingual('新加的', 'added'),
  removed: bilingual('去掉了', 'removed'),
  same: bilingual('两版没有不同。', 'The two versions are identical.'),
  why: bilingual('原因', 'Reason'),
  overlapsNote: bilingual(
    '这些业主有一部分人相同，但不是完全相同，所以各算各的票。请核对权证，写下为什么是两票；如果其实是同一批人，请改名册。同一位共有人超过十户的，每户只和下一户核对。',
    'These voters share some owners but not all, so each has a separate vote. Check the title deeds and record the reason. If the owners are actually the same, correct the roll. When more than ten voters share an owner, each is compared only with the next voter in the list.',
  ),
  inBoth: bilingual('两边都有', 'Shared owners:'),
  noOverlap: bilingual('没有这样的业主，不用核对。', 'There is no overlapping ownership to check.'),
  whyTwo: bilingual('为什么是两票？', 'Why do they count as two votes?'),
  keepTwo: bilingual('记下：算两票', 'Confirm two votes'),
  again: bilingual('改写原因', 'Edit the reason'),
} satisfies Record<string, Bilingual>;

/** Text for the flat details screen. */
export const FLAT_TEXTS = {
  gone: bilingual(
    '名册上没有这一户。地址可能刚改过，请在名册里重新找。',
    'This flat is not on the roll. Its address may have changed, so try searching the roll.',
  ),
  back: bilingual('名册', 'Roll'),
  slipInFull: bilingual('投票通知单', 'Voting slip'),
  slip: bilingual('通知单', 'Slip'),
  noVote: bilingual(
    '这次投票的名册上没有这一户：名册在会议公告后锁定，后来加的要等下一次；只有车位的业主也没有票。',
    'This flat has no vote in this poll. Flats added after the meeting was announced can vote in the next poll. Owners who have only parking spaces cannot vote.',
  ),
  elsewhere: withTitles(({ chair }) =>
    bilingual(
      `这户的通知单跟着业主的另一套房发，不在您的楼栋。请问${chair.zh}。`,
      `The slip goes to this owner’s other flat, which is outside your buildings. Ask the ${chair.en}.`,
    ),
  ),
  home: bilingual('业主有几套房，只有一张通知单，发到', 'The owner has several units and one slip. The slip goes to'),
  chairOnly: withTitles(({ chair }) =>
    bilingual(`通知单丢了？请${chair.zh}在这里补一张。`, `Is the slip lost? The ${chair.en} can replace it here.`),
  ),
  replace: bilingual('补一张通知单', 'Replace the slip'),
  replaceNote: bilingual(
    '旧通知单马上作废，谁拿着都不能再用。新的现在就打印，当面交给业主，或者请楼栋长送上门。',
    'The old slip stops working immediately. Print the new one now, and hand it to the owner or have the canvasser bring it.',
  ),
  replaceByAuthority: bilingual(
    '旧通知单马上作废。新的由资格码制作方打印，请通知他们。',
    'The old slip stops working immediately. Ask the credential authority to print the new one.',
  ),
  replaceDo: bilingual('作废旧的，补新的', 'Void and replace'),
  whyReplace: bilingual('为什么补？', 'Why?'),
  print: bilingual('打印新通知单', 'Print the new slip'),
  handed: bilingual('已经当面交给本人', 'I gave it to the owner'),
  handedTold: bilingual('已记下：通知单当面交给了本人', 'Recorded: the owner has the slip'),
  send: bilingual('用短信发通知单', 'Send it by SMS'),
  sendNote: bilingual(
    '业主不在小区时用。只发到这次投票锁定名册时的手机号：业主后来换了号码的收不到，请改用纸质选票。旧通知单马上作废。晚上 9 点到早上 8 点不发短信，会等到早上。',
    'Use this for owners who are away. The SMS goes to the number on record when the roll was locked. If their number has changed since, give them a paper ballot. The old slip stops working immediately. Messages are held between 21:00 and 08:00.',
  ),
  sendNoteWithoutLink: bilingual(
    '业主不在小区时用。只发到这次投票锁定名册时的手机号：业主后来换了号码的收不到，请改用纸质选票。旧通知单马上作废；夜里的短信等到早上 8 点发。短信里没有网址：请另外把公开页发给业主，让业主点“我收到的是短信”。',
    'Use this for owners who are away. The SMS goes to the number on record when the roll was locked. If their number has changed since, give them a paper ballot. The old slip stops working immediately. At night, messages are held until 08:00. The SMS has no link, so send the owner the public page and ask them to choose “I got a text message”.',
  ),
  postInstead: bilingual(
    '通知单不能用短信发；业主不在小区的，请打印后寄去。',
    'Slips cannot be sent by SMS. If an owner is away, print the slip and mail it.',
  ),
  sendTold: bilingual('通知单已经交给短信发送', 'The slip will be sent by SMS'),
  void: bilingual('作废，不补', 'Void without replacing'),
  voidNote: bilingual(
    '通知单在别人手里，或者业主要改用纸质选票时用。作废以后不能用手机投票，除非再补一张。',
    'Use this if someone else has the slip or the owner prefers paper. The owner cannot vote by phone until the slip is replaced.',
  ),
  voidTold: bilingual('通知单已作废', 'Slip voided'),
  voidBallot: bilingual('作废冒名投的票', 'Void a stolen ballot'),
  voidBallotTold: bilingual('票已作废，请业主重新投票', 'Ballot voided. Ask the owner to vote again.'),
  whyVoid: bilingual('为什么作废？', 'Why?'),
  deliveries: bilingual('送达记录', 'Deliveries'),
  wrongRecord: bilingual('记错了', 'Mark as wrong'),
  wrongNote: bilingual(
    '记录会留着，标明记错了。通知单重新算没有送到。',
    'The record will be marked as wrong, and the slip will count as undelivered.',
  ),
  wrongWhy: bilingual('哪里错了？', 'What is wrong?'),
  wrongTold: bilingual('已标明记错了', 'Marked as wrong'),
  wasWrong: bilingual('（记错了）', '(wrong)'),
  oldSlip: bilingual('（旧通知单）', '(earlier slip)'),
  paper: bilingual('纸质选票', 'Paper ballot'),
  noPaper: bilingual('还没有给过纸质选票。', 'This owner has no paper ballot.'),
  issue: bilingual('给一张纸质选票', 'Issue a paper ballot'),
  handOver: bilingual('送到或寄出了', 'Delivered or posted'),
  serial: bilingual('编号', 'Serial'),
  people: bilingual('姓名和电话', 'Names and phone numbers'),
  names: bilingual('姓名', 'Names'),
  purpose: bilingual(
    '您为什么要看？点一下就显示。谁、什么时候、为什么看，都会记下来。',
    'Choose a reason to see the names and phone numbers. Your name, the time and the reason are logged.',
  ),
  noPhone: bilingual('名册上没有电话', 'no phone on the roll'),
  phoneChanged: bilingual('工作人员登记或更改手机号：', 'phone number added or changed by staff on'),
  deceased: bilingual('已故', 'deceased'),
  lastFour: bilingual('证件尾号', 'ID ends in'),
  guardian: bilingual('监护人', 'guardian'),
  representative: bilingual('表决代表', 'Voting representative:'),
  organisation: bilingual('单位', 'organisation'),
  countsAs: bilingual('算几票', 'Voting weight'),
  noWeight: bilingual('这一户没有票：车位不单独计票。', 'This unit has no vote: parking spaces alone do not count.'),
  claims: bilingual('业主登记', 'Owner registrations'),
  noClaim: bilingual(
    '没有人为这户提交过业主登记。已经在名册上的不用登记。',
    'Nobody has registered for this flat. Owners already on the roll do not need to.',
  ),
} satisfies Record<string, Bilingual>;
