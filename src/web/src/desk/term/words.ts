import { withTitles } from '../../base/titles.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import type { TermEvent } from './term.ts';

export const TEXTS = {
  noCommittee: bilingual('还没有业委会的记录', 'No committee on record'),
  noCommitteeHint: bilingual(
    '在这里选出了委员的，结果生效时会自动建好，不用登记。已经在别处选出的，请把名单登记进来。',
    'If you hold the election here, the committee is added when the result becomes final. If it was elected elsewhere, enter its members.',
  ),
  enterCommittee: bilingual('登记业委会', 'Enter a committee'),
  enterNextCommittee: bilingual('登记别处选出的新一届', 'Enter a new committee elected elsewhere'),
  enterHint: bilingual(
    '名单会马上发布到小区主页，请先核对姓名。',
    'The names will appear on the community page immediately, so check them first.',
  ),
  enterNextHint: withTitles(({ chair }) =>
    bilingual(
      `${chair.zh}登记的，要街道/社区确认才生效；街道/社区登记的，业委会还在履职时要${chair.zh}确认。不用确认的马上发布到小区主页，请先核对姓名。`,
      `A supervisor must confirm the ${chair.en}’s entries. While the committee is active, the ${chair.en} must confirm a supervisor’s entries. Other entries are published immediately, so check the names first.`,
    ),
  ),
  replaceWarning: bilingual(
    '生效以后，现在这一届就成为往届，不能再改。小区还没有街道/社区账号的，马上生效，并注明“未经街道确认”。',
    'Once this takes effect, the current committee is archived and cannot be edited. If the community has no supervisor, it takes effect immediately and is marked as unconfirmed.',
  ),
  enter: bilingual('登记', 'Enter'),
  hasReallyEnded: bilingual('年份没有错，这一届确实已经到期', 'The year is right: this term has ended'),
  officesMayWait: withTitles(({ chair }) =>
    bilingual(
      `延长任期，要街道/社区确认才生效。街道/社区改任期或换主任，业委会还在履职时要${chair.zh}确认。`,
      `A supervisor must confirm any extension of the term. While the committee is active, the ${chair.en} must confirm a supervisor’s changes to the term dates or to who leads the committee.`,
    ),
  ),
  enterAndPost: bilingual('登记并公告', 'Enter and post'),
  startsOn: bilingual('任期的第一天', 'First day of the term'),
  endsOn: bilingual('任期的最后一天', 'Last day of the term'),
  endsHint: bilingual('以本小区的议事规则为准。', 'Check your community’s rules of procedure.'),
  endsProposed: bilingual(
    '已按在这里通过的议事规则填好；没有写明或不合本地规定的，按法定的年限。请核对。',
    'This date is based on the rules of procedure adopted here, or on the statutory term. Please check it.',
  ),
  director: bilingual('主任', 'Director'),
  deputies: bilingual('副主任', 'Deputies'),
  otherMembers: bilingual('其他委员', 'Other members'),
  alternates: bilingual('候补委员（按递补顺序）', 'Alternates, by rank'),
  namesHint: bilingual('一行一个姓名，或用顿号隔开。', 'Enter one name per line, or separate names with commas.'),
  emptySeats: bilingual('另有几个席位空着', 'Number of vacant seats'),
  nextSteps: bilingual('下一步', 'Next steps'),
  nothingToDo: bilingual('任期和委员方面，现在没有要办的事。', 'There are no term or membership tasks right now.'),
  name: bilingual('姓名', 'Name'),
  flat: bilingual('房号', 'Flat'),
  notOnRoll: bilingual('名册上没对上', 'not found on the roll'),
  inviteMember: bilingual('邀请', 'Invite'),
  inviteAgain: bilingual('重新邀请', 'Invite again'),
  inviteHint: bilingual(
    '把链接单独发给本人。以前发给这位的链接会作废。',
    'Send the link only to this person. Any previous link for them will stop working.',
  ),
  makeLink: bilingual('生成链接', 'Create link'),
  existingAccountHint: bilingual(
    '本人已经能登录这个工作台？选出账号，就不用再邀请：',
    'If this person already has a staff account, select it instead:',
  ),
  linkAccount: bilingual('就是这个账号', 'Link this account'),
  inviteCaretaker: bilingual('邀请临时负责人', 'Invite a caretaker'),
  caretakerHint: bilingual(
    '通常是换届小组或居委会的人，可以召集表决、查看名册。',
    'This is usually someone from the re-election group or the residents’ committee. They can start polls and see the roll.',
  ),
  editMember: bilingual('更正', 'Correct'),
  editHint: withTitles(({ chair }) =>
    bilingual(
      `姓名要和名册上的一样。改了姓名会重新公告名单；改成另一个人的，本小区有街道/社区的账号时，要${chair.zh}和他们都同意才生效。`,
      `The name must match the roll. Changing it republishes the member list. Changing it to a different person needs approval from the ${chair.en} and a supervisor, if there is one.`,
    ),
  ),
  building: bilingual('楼栋', 'Building'),
  stair: bilingual('单元', 'Stairwell'),
  flatHint: bilingual(
    '房号可以不填，系统会按姓名在名册里找。名册上对不上的，卖房不会自动发现。',
    'If you leave the flat blank, the name is looked up on the roll. Without a match, the service cannot detect when the member sells their flat.',
  ),
  addMember: bilingual('登记别处补选的委员', 'Enter the winner of a by-election held elsewhere'),
  recordDeparture: bilingual('登记离任', 'Departure'),
  cause: bilingual('原因', 'Reason'),
  day: bilingual('从哪天起', 'Effective date'),
  leaveBackdated: bilingual(
    '从那天到昨天开过的业委会会议，仍把这位委员算在内，公告会写明。少了这一票就通不过的决定，建议下次开会重新表决。',
    'This person still counts as a member at meetings held between that date and yesterday, and the notice will explain this. Vote again on any resolution that needed their vote.',
  ),
  leaveEffect: withTitles(({ chair }) =>
    bilingual(
      `变动会马上发布到小区主页，不影响今天以前开过的会。别人替${chair.zh}登记离任的，要等${chair.zh}本人确认；街道、社区登记以后委员不够数的，也要等${chair.zh}确认。`,
      `The change is published immediately and does not affect past meetings. The ${chair.en} must confirm it first if someone else records the ${chair.en}’s departure, or if a supervisor’s entry would leave too few members.`,
    ),
  ),
  leaveLinked: bilingual(
    '这位在工作台上的权限随即取消。登记错了可以撤销。',
    'This also removes their role in the staff console. You can undo it if you make a mistake.',
  ),
  saleHint: bilingual(
    '这里只结束委员资格，不改业主名册。登记以后，请把名册上这一户改成新业主。',
    'This removes them from the committee but does not change the roll. Update the flat’s owner afterwards.',
  ),
  leaveUnlinked: bilingual(
    '系统不知道这位的账号。如果本人能登录工作台，请另外到“人员与设置”里取消角色。登记错了可以撤销。',
    'This member has no linked account. If they can sign in to the staff console, remove their role under Staff and settings too. You can undo this if you make a mistake.',
  ),
  leaveSelf: bilingual(
    '这是您本人：登记以后您就不能再进入这个小区的工作台，也不能自己撤销。',
    'You are recording your own departure. You will lose access to this community’s staff console and cannot undo this yourself.',
  ),
  stillOwner: bilingual('还是业主，更正资料', 'Still an owner (edit details)'),
  hasSold: bilingual('已经卖房', 'Sold their flat'),
  stepInEffect: bilingual(
    '请先由业委会开会决定。登记以后，递补的公告马上发布到小区主页。',
    'The committee must approve this at a meeting first. The notice will appear on the community page immediately.',
  ),
  stepIn: bilingual('递补并公告', 'Appoint and post'),
  setOffices: bilingual('登记分工和任期', 'Set officers and dates'),
  officesHint: bilingual(
    '分工由业委会开会推选。保存以后名单发布到小区主页，委员在工作台上的权限跟着分工走。',
    'The committee elects its officers at a meeting. Saving publishes the list and updates members’ permissions to match.',
  ),
  saveAndPost: bilingual('保存并公告', 'Save and post'),
  handOver: bilingual('完成交接', 'Hand over'),
  handOverEffect: bilingual(
    '计票人、三长和街道社区的人不受影响。交出权限的是：',
    'Tellers, canvassers and supervisors keep their roles. These people will lose theirs: ',
  ),
  handOverNobody: bilingual('没有人需要退出。', 'Nobody will lose access.'),
  handOverCheck: bilingual(
    '请先当面交清印章、账目和资料。交接不能撤销。',
    'First hand over the official seals, accounts and documents in person. This cannot be undone.',
  ),
  beginRecall: bilingual('发起罢免', 'Start a recall'),
  recallHint: withTitles(({ chair }) =>
    bilingual(
      `罢免要由业主大会表决，每位委员单独一项。被提请罢免的委员不能参与办理。请在 30 天内公示名册，过期本人就可以取消草稿；罢免${chair.zh}的，请街道/社区邀请临时负责人来办。`,
      `The assembly votes on each member’s recall separately, and that member cannot help run the poll. Publish the roll within 30 days, or that member can cancel the draft poll. To recall the ${chair.en}, ask a supervisor to invite a caretaker.`,
    ),
  ),
  recallWhom: bilingual('提请罢免谁', 'Members to recall'),
  grounds: bilingual('罢免的理由', 'Grounds'),
  groundsHint: bilingual(
    '会向全体业主公开；也可以在草稿里再写。',
    'All owners will see this. You can also add it to the draft later.',
  ),
  defence: bilingual('本人的申辩', 'The member’s defence'),
  defenceHint: bilingual(
    '请先通知本人。申辩作为附件和理由一起公开，会议公告以前都可以补上。',
    'Tell the member first. Their defence is published with the grounds for recall, and can be added until the meeting is announced.',
  ),
  makeDraft: bilingual('建好草稿', 'Create the draft'),
  byElection: bilingual('发起补选', 'Start a by-election'),
  beginRenewal: bilingual('发起换届', 'Elect the next committee'),
  byElectionHint: bilingual(
    '补选要由全体业主投票，和选举业委会一样，要公示名册、报名、公告、投票，通常要两个多月。当选的人任期到本届结束。',
    'All owners vote in a by-election. It follows the same steps as a full election and usually takes over two months. The winner serves for the rest of the term.',
  ),
  renewalHint: bilingual(
    '换届是由全体业主重新选举全部委员，通常要两个多月。请先报告街道，成立换届小组。',
    'The owners elect a whole new committee, which usually takes over two months. First tell the subdistrict office, which forms the re-election group.',
  ),
  onlyDraft: bilingual(
    '现在只是建好一次表决的草稿，公示名册以前业主看不到。',
    'This only creates a draft poll. Owners cannot see it until its roll is published.',
  ),
  changes: bilingual('委员的离任和补入', 'Membership changes'),
  viewNotice: bilingual('查看、打印公告', 'View the notice (in Chinese)'),
  printNotice: bilingual('打印公告', 'Print the notice (in Chinese)'),
  eventWithdrawn: bilingual(
    '已经公告更正。请到“公告栏”里打印出来张贴。',
    'The correction is published. Print it from the online notice board and post it.',
  ),
  listNotice: bilingual('任期和分工的公告', 'Notice of term and officers (in Chinese)'),
  withdrawEvent: bilingual('撤销', 'Undo'),
  withdrawHeading: bilingual('撤销这项变动', 'Undo this change'),
  withdrawEffect: bilingual(
    '只用于登记错了的。小区主页上会发布更正，席位和角色恢复原样。',
    'Use this only to fix a mistake. It posts a correction and restores the seat and role.',
  ),
  withdrawAndPost: bilingual('撤销并公告更正', 'Undo and post a correction'),
  earlierTerms: bilingual('往届', 'Past committees'),
  printNotices: bilingual(
    '公告已经发布到小区主页，请再打印出来，贴到小区的公告栏。',
    'The notice is now on the community page. Print it and post it on the notice boards too.',
  ),
  caretaker: bilingual('临时负责人', 'caretaker'),
  handOverSelf: bilingual(
    '交接以后，您就看不到名册、表决和备案材料了。还有要办的，请先办完。',
    'You will lose access to the roll, polls and filing documents. Finish any remaining work first.',
  ),
  notFiled: bilingual(
    '这次选举的备案还没有办完。可以先交接，剩下的由接手的人接着办。',
    'The election has not been filed yet. If you hand over now, your successors will need to finish the filing.',
  ),
  keepBundle: bilingual(
    '备案包可以现在下载，随资料一起移交。',
    'You can download the filing bundle now and hand it over with the other documents.',
  ),
  toFiling: bilingual('先去备案', 'File it first'),
  saveBundle: bilingual('下载备案包', 'Download the bundle'),
  bundleName: bilingual('备案包.zip', 'filing.zip'),
  signSheet: bilingual(
    '照着交接单逐项核对，双方签字。',
    'Go through the hand-over sheet together. Both parties then sign it.',
  ),
  printFirstHandOver: bilingual('打印本届上任时的交接单', 'Print this term’s original hand-over sheet (in Chinese)'),
  printHandOver: bilingual('打印交接单', 'Print the hand-over sheet (in Chinese)'),
  handedOver: bilingual('交接完成了，谢谢您。', 'The hand-over is complete. Thank you.'),
  doubtHint: bilingual(
    '可能是卖了房，也可能只是名册改了写法。请问过本人再选。',
    'They may have sold their flat, or their name may be spelled differently. Ask them before you choose.',
  ),
  seats: bilingual('席位', 'Seats'),
  sitting: bilingual('在任', 'In office'),
  sittingInDoubt: bilingual('在任，待核对', 'In office, to be checked'),
  underRecall: bilingual('在任，被提请罢免', 'In office, facing a recall'),
  seeRecall: bilingual('看罢免', 'See the recall'),
  vacant: bilingual('空缺', 'Vacant'),
  tied: bilingual('得票相同', 'Tied'),
  drawFirst: bilingual('先抽签定候补委员', 'Draw lots among the alternates first'),
  unfilled: bilingual('还没有补上', 'Not filled yet'),
  electing: bilingual('正在选举', 'Election under way'),
  seeElection: bilingual('看选举', 'See the election'),
  undecided: bilingual('还没有定', 'Undecided'),
  seeResult: bilingual('看结果', 'See the result'),
  menu: bilingual('分工、罢免、换届', 'Manage committee'),
  rules: bilingual('任期和补选的规定', 'Rules on the term and by-elections'),
  alternateList: bilingual('候补委员', 'Alternates'),
  handOverSheet: bilingual('交接单', 'Hand-over sheet'),
} satisfies Record<string, Bilingual>;

/** Status messages shown below the seat count. */
export const VERDICTS = {
  complete: bilingual('委员齐全。', 'All seats are filled.'),
  vacant: bilingual('空缺还没有补上。', 'A vacancy is still to be filled.'),
  fillingSome: bilingual('正在补选，但名额比空缺少。', 'A by-election is under way, but not for every vacant seat.'),
  filling: bilingual('空缺正在补选。', 'A by-election is under way.'),
  tied: bilingual('得票相同，还有席位没有定下来。', 'Some seats are undecided because of a tie.'),
  renewing: bilingual('正在换届。', 'The next committee is being elected.'),
  tooFew: bilingual('在任委员人数不足，要重新选举。', 'Too few members are left: a new committee has to be elected.'),
  ended: bilingual(
    '除了办换届，不能再召集会议或作决定；请街道或社区邀请临时负责人。',
    'The committee can no longer call meetings or make decisions, except to elect its successor. Ask a supervisor to invite a caretaker.',
  ),
} satisfies Record<string, Bilingual>;

export const RULES = {
  vacancy: bilingual(
    '有了空缺，候补按顺序递补，或者由业主大会补选，任期到本届结束。',
    'A vacancy is filled for the rest of the term by the next alternate or through a by-election.',
  ),
  seat_ends: bilingual(
    '不再是业主、辞职或不能履职的，委员资格终止。',
    'Members lose their seat if they stop being an owner, resign or become unable to serve.',
  ),
  recall: bilingual('只有业主大会能罢免委员。', 'Only the assembly can recall a member.'),
  after_term: bilingual('任期满了，业委会不能再作决定。', 'The committee cannot make decisions after its term ends.'),
} satisfies Record<string, Bilingual>;

export const EVENTS: Readonly<Record<TermEvent['kind'], Bilingual>> = {
  resigned: bilingual('辞职', 'Resigned'),
  sold_flat: bilingual('卖房，不再是业主', 'Sold the flat and is no longer an owner'),
  incapacity: bilingual('去世或丧失履职能力', 'Died or became unable to serve'),
  recalled: bilingual('被业主大会罢免', 'Recalled by the assembly'),
  stepped_in: bilingual('递补为委员', 'Stepped in'),
  elected: bilingual('当选委员', 'Elected'),
};

const CHANGES: Readonly<Record<TermEvent['kind'], Bilingual>> = {
  resigned: bilingual('辞职，资格终止', 'has resigned from the committee'),
  sold_flat: bilingual('不再是本小区业主，资格终止', 'is no longer an owner and leaves the committee'),
  incapacity: bilingual('因故不能继续履职，资格终止', 'is unable to serve and leaves the committee'),
  recalled: bilingual('经业主大会表决罢免，资格终止', 'is recalled by the assembly and leaves the committee'),
  stepped_in: bilingual('按候补顺序递补为委员', 'steps in as the next alternate'),
  elected: bilingual('经业主大会表决当选委员', 'is elected by the assembly'),
};

export const listNames = (names: readonly string[]): Bilingual => bilingual(names.join('、'), names.join(', '));

/** The first sentence of a change's notice, as `crates/assembly/src/term/notices.rs` writes it. */
export function previewChangeNotice(name: string, kind: TermEvent['kind'], day: Bilingual): Bilingual {
  const { zh, en } = CHANGES[kind];
  return bilingual(
    `公告会写：“${name}自${day.zh}起${zh}。”后面列出现任委员。`,
    `The notice will say, in Chinese, that from ${day.en} ${name} ${en}. It then lists the members.`,
  );
}

export const formatPastEndDateWarning = (day: Bilingual): Bilingual =>
  bilingual(
    `${day.zh}已经过去了，请核对年份。照这样登记，业委会就不能再开会或召集表决。`,
    `${day.en} is in the past, so check the year. With this date, the committee cannot meet or start a poll.`,
  );
export const describeMissingFromRoll = (name: string): Bilingual =>
  bilingual(`名册上找不到${name}了`, `${name} is no longer on the roll`);
export const describeStepIn = (name: string): Bilingual => bilingual(`请${name}递补`, `Appoint ${name}`);
export const describeInvitation = (name: string): Bilingual => bilingual(`邀请${name}`, `Invite ${name}`);
export const describeMoreSteps = (count: number): Bilingual => bilingual(`还有 ${count} 件`, `${count} more`);
export const describeEnd = (day: Bilingual): Bilingual => bilingual(`任期到 ${day.zh}`, `Term until ${day.en}`);
export const describeChanges = (count: number, day: Bilingual): Bilingual =>
  bilingual(`${count} 条，最近是 ${day.zh}`, `${count}, most recently on ${day.en}`);

export function describeSitting(seats: number, sitting: number, hasEnded: boolean): Bilingual {
  return hasEnded
    ? bilingual('本届任期已结束', 'The term has ended')
    : bilingual(`${seats} 个席位，${sitting} 人在任`, `${sitting} of ${seats} seats are filled`);
}

export function describeDeparture(name: string, day: Bilingual, kind: TermEvent['kind']): Bilingual {
  if (kind === 'resigned') return bilingual(`${name} ${day.zh}辞职`, `${name} resigned on ${day.en}`);
  return bilingual(`${name} ${day.zh}离任`, `${name} left on ${day.en}`);
}

/** Whole years and months from one day to another, both written as `2027-05-31`. */
export function describeTimeLeft(today: string, end: string): Bilingual {
  const from = new Date(today);
  const until = new Date(end);
  const allMonths =
    12 * (until.getUTCFullYear() - from.getUTCFullYear()) +
    until.getUTCMonth() -
    from.getUTCMonth() -
    Number(until.getUTCDate() < from.getUTCDate());
  const years = Math.floor(allMonths / 12);
  const months = allMonths % 12;

  if (allMonths < 1) return bilingual('不到一个月', 'less than a month left');
  if (years === 0) return bilingual(`还有 ${months} 个月`, `${months} mo left`);
  return months === 0
    ? bilingual(`还有 ${years} 年`, `${years} yr left`)
    : bilingual(`还有 ${years} 年 ${months} 个月`, `${years} yr ${months} mo left`);
}
