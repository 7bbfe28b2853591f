/**
 * Texts for nominations and their review. See `form-words.ts` for the paper form and `list-words.ts` for the candidate
 * list.
 */
import type { NominationOrigin } from '../../api/enums.ts';
import { withTitles } from '../../base/titles.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import type { Statement } from '../../public/nominations/answers.ts';
import { STANDINGS } from '../../public/nominations/words.ts';

export const TEXTS = {
  heading: bilingual('候选人', 'Candidates'),
  noElection: bilingual(
    '这次表决没有选举，不用报名。',
    'This poll does not include an election, so there are no nominations.',
  ),
  notYet: withTitles(({ chair }) =>
    bilingual(
      `公布名册以后，业主就能报名。名册公示期满，${chair.zh}在“进度”里开始审查。`,
      `Owners can stand once the roll is published. After its display period, the ${chair.en} starts the reviews under “Progress”.`,
    ),
  ),
  reviewLater: bilingual('名册公示期满后才能审查。', 'Reviews begin after the roll’s display period.'),
  recordIdCheck: bilingual('记下：我看过本人和证件', 'I saw the person and their ID'),
  toTimeline: bilingual('去“进度”', 'Go to “Progress”'),
  nobody: bilingual(
    '还没有人报名。业主可以在公开页上报名，也可以交纸质报名表。',
    'There are no nominations yet. Owners can nominate themselves on the public page or hand in a paper form.',
  ),
  nobodyOnPaper: bilingual(
    '还没有人报名。请业主交纸质报名表。',
    'There are no nominations yet. Ask owners to hand in a paper form.',
  ),
  fixed: bilingual('候选人名单不能再改。', 'The list of candidates can no longer be changed.'),
  cancelled: bilingual(
    '这次表决已经取消，报名不再审查。',
    'This poll was cancelled; nominations are no longer reviewed.',
  ),
  blankForm: bilingual('空白报名表', 'Blank nomination form'),
  paper: bilingual('录入纸质报名', 'Enter a paper form'),
  all: bilingual('全部报名', 'All nominations'),
  emptyQueue: bilingual('还没有报名', 'No nominations yet'),
  choose: bilingual(
    '点一个名字，看他的报名表。查看会留记录。',
    'Choose a name to open the form. Your access is logged.',
  ),
  ballotOrder: bilingual('公布的顺序', 'Published order'),
  looks: bilingual(
    '打开一份会看到报名表和照片，系统会记下是谁、什么时候看的。',
    'Opening a nomination shows its form and photo. Your access is logged.',
  ),
  standing: bilingual('现在', 'Status'),
  awaits: bilingual('等本人同意', 'awaiting consent'),
  tooLateToStrike: bilingual(
    '投票已经截止，不能再登记退出或除名。当选的人不能任职的，等结果生效，到“业委会”登记离任。',
    'Voting has ended, so candidates can no longer be struck off. If a winner cannot serve, record their departure under “Committee” once the result is final.',
  ),

  next: bilingual('下一份要审查的', 'Next to review'),
  erased: bilingual(
    '本人在公布以前退出，资料已经删除。',
    'The nominee withdrew before anything was published, and the data were erased.',
  ),
  publicPart: bilingual('通过后公开', 'Public once accepted'),
  privatePart: bilingual('不公开，查看会留记录', 'Private. Your access is logged'),
  photoFailed: bilingual('照片没有读出来，请刷新页面', 'The photo did not load. Reload the page'),
  phone: bilingual('电话', 'Phone'),
  unit: bilingual('房号', 'Flat'),
  basics: bilingual('基本情况', 'Details'),
  answers: bilingual('本人的回答', 'Declarations'),
  otherSubmission: bilingual(
    '这位业主名下还有别的报名或报名表，可能有人冒名。请把这一份给本人看，问清哪一份是本人交的。不是本人交的，不要通过。',
    'There is another nomination or form in this owner’s name, so one may be forged. Show this one to the owner and ask which is theirs. Accept only that one.',
  ),
  saysYes: bilingual('本人回答“是”：', 'The nominee answered Yes: '),
  holds: bilingual('本人现在担任工作，要先退出才能参选：', 'Must give up this role before standing: '),
  sameName: bilingual(
    '工作人员里有同名的人，请核对是不是同一个人：',
    'A staff member has the same name. Check whether it is the same person: ',
  ),

  byCode: bilingual('已用短信验证码确认', 'Confirmed by SMS code'),
  byDocument: bilingual(
    '要有两位同事看过本人和证件原件',
    'Two staff members must see the person and their original ID',
  ),
  documentSeen: bilingual('两位同事看过本人和证件', 'Two staff members have seen the person and their ID'),
  sawIt: bilingual('看过证件的：', 'Document seen by: '),
  compareReceipt: bilingual(
    '别人也能冒名交表。请本人报出回执编号，应当是：',
    'Anyone could have sent this form. Ask the person for their receipt number. It must be: ',
  ),
  dismissed: bilingual('退回的原因：', 'Dismissed because: '),

  rule: bilingual('两人同意才通过', 'Two reviewers must agree'),
  noReview: bilingual(
    '还没有同事审查。意见不同，由第三位决定。',
    'Yours is the first review. If two disagree, a third decides.',
  ),
  accept: bilingual('通过', 'Accept'),
  acceptAndNext: bilingual('通过，看下一份', 'Accept and open the next'),
  acceptInPerson: bilingual('看过本人和证件，通过', 'I saw the person and their ID: accept'),
  rejectInPerson: bilingual('看过本人和证件，不通过', 'I saw the person and their ID: reject'),
  reject: bilingual('不通过', 'Reject'),
  rejectWithoutId: bilingual(
    '这一份不通过，不用看证件，也不会记成您看过证件。',
    'Rejecting this nomination needs no ID check, and does not record one.',
  ),
  reasons: bilingual('为什么不通过？本人能看到这些原因。', 'Why not? The nominee sees these reasons.'),
  note: bilingual('查到了什么（只有同事看到）', 'What you found (only colleagues see it)'),
  noteHint: bilingual(
    '例如：居委会 6 月 3 日书面答复，情况属实。',
    'For example: the residents’ committee confirmed this in writing on 3 June.',
  ),
  noteNeeded: bilingual('选了这个原因，要写明查到了什么。', 'This reason needs a note of what you found.'),
  chooseReason: bilingual('请至少选一个原因。', 'Please choose at least one reason.'),
  fix: bilingual('有的地方还没有填', 'Something is missing'),
  give: bilingual('记下：不通过', 'Record the rejection'),
  addNote: bilingual('写备注', 'Add a note'),
  waits: bilingual('等另一位同事审查。', 'Waiting for a colleague’s review.'),
  split: withTitles(({ chair, member }) =>
    bilingual(
      `两人意见不同，要由第三位同事决定。没有第三位，请${chair.zh}邀请一位${member.zh}。有人要改意见，点“更多”里的“重新审查”，两人从头再审。`,
      `The two reviewers disagree, so a third must decide. If there is nobody else, the ${chair.en} can invite a ${member.en}. To change a verdict, choose “Review it again” under “More”, and both review again.`,
    ),
  ),
  toPeople: bilingual('去“人员与分工”', 'Go to “People”'),
  conclusion: bilingual('结论', 'Decision'),
  undecided: bilingual('还没有结论。', 'There is no decision yet.'),
  barred: bilingual(
    '您是报名人或推荐人，这一份由同事审查。',
    'You are the nominee or recommended them, so your colleagues review this nomination.',
  ),
  blocked: bilingual(
    '这份表不能审查。可以在“更多”里退回。',
    'This form cannot be reviewed. You can dismiss it under “More”.',
  ),
  staysDismissed: bilingual('这份表已经退回，不用再办。', 'This form was dismissed. There is nothing more to do.'),
  reviewAnyway: bilingual('退回错了，仍要审查', 'Dismissed by mistake? Review it'),
  reviewAfterConsent: bilingual('本人同意以后才能审查。', 'The review begins once the nominee has consented.'),

  stale: bilingual(
    '这份报名刚刚在别处改过。下面已经是最新的内容，您写的还在；请看一遍再提交。',
    'This nomination was just changed elsewhere. The latest version is shown, and what you wrote is still here. Check it and submit again.',
  ),

  consentHow: bilingual(
    '别人推荐的，要本人同意。本人可以在公开页或“我家”里收验证码同意，也可以在纸上签字，由您录入。',
    'A recommended person must consent. They can use an SMS code on the public page or in My Home, or sign a paper form for you to enter.',
  ),
  consentOnlyOnPaper: bilingual(
    '别人推荐的，要本人在纸质报名表上签字同意，由您录入。',
    'A recommended person must consent by signing a paper form, which you then enter.',
  ),
  consentPaper: bilingual('录入本人签字的报名表', 'Enter the form that the nominee signed'),
  consentSave: bilingual('记下：本人同意，我看过证件', 'Record consent and ID check'),
  consented: bilingual('本人同意已经记下。', 'The consent is recorded.'),

  more: bilingual('更多', 'More'),
  dismiss: bilingual('退回报名表', 'Dismiss the form'),
  dismissWhen: bilingual('不是本人交的，或者填错了，才退回。', 'Dismiss a form if it is false or has a mistake.'),
  dismissReason: bilingual('退回的原因', 'Reason for dismissing it'),
  dismissHint: bilingual(
    '交表的人能看到。他不一定是业主，请不要写名册上有谁、没有谁。',
    'The sender will read this and may be a stranger, so do not say who is or is not on the roll.',
  ),
  newPhoto: bilingual('换照片', 'Replace the photo'),
  addPhoto: bilingual('加照片', 'Add a photo'),
  photoVoids: bilingual('换照片以后，做过的审查作废，要重新审查。', 'Changing the photo restarts the review.'),
  photoTaken: bilingual('照片已经存好。', 'The photo has been saved.'),
  reopen: bilingual('重新审查', 'Review it again'),
  reopenMeans: bilingual(
    '做过的审查全部作废，从头再审。点错了、要改意见、公示异议成立，或者发现了新情况，都可以这样做。',
    'This discards all reviews and starts again. Use it to correct a mistake or change a verdict, or if an objection was upheld or new facts have emerged.',
  ),
  reopenList: bilingual(
    '名单已经公布：审查完要重新公布，公示从头算。',
    'The list has already been published. You must publish it again afterwards, which restarts the display period.',
  ),
  reopened: bilingual('已经重新开始审查。', 'The review has been restarted.'),
  withdraw: bilingual('记下书面退出', 'Record a withdrawal'),
  withdrawMeans: bilingual(
    '只在本人交来签了字的退出说明时做。记下以后不能恢复。',
    'Do this only if the nominee has handed in a signed withdrawal. It cannot be undone.',
  ),
  withdrawErases: bilingual(
    '还没有公布过的，报名表和照片马上删除。',
    'If the nomination has not been published, its form and photo are erased immediately.',
  ),
  withdrawBallot: bilingual(
    '会议已经公告：名字仍在选票上，公告栏会说明已经退出。',
    'The meeting has been announced, so the name stays on the ballot. The notice board will show that the candidate withdrew.',
  ),
  withdrawn: bilingual('退出已经记下。', 'The withdrawal is recorded.'),
  withdrawalWaits: bilingual(
    '一位同事记下了书面退出。另一位也记下以后才生效。',
    'One colleague has recorded a written withdrawal. It takes effect when a second colleague records it.',
  ),
  onlyNominee: bilingual(
    '本人用手机报的名，退出和换照片由本人在公开页上做。',
    'The nominee applied online, so only they can withdraw or change their photo. They can do both on the poll’s public page.',
  ),
} satisfies Record<string, Bilingual>;

export const QUEUE_GROUPS = {
  mine: bilingual('等您审查', 'Waiting for you'),
  colleagues: bilingual('等同事审查', 'Waiting for a colleague'),
  undecided: bilingual('等待审查', 'Waiting for review'),
  consent: bilingual('等本人同意', 'Waiting for consent'),
  forms: bilingual('交了表，还没见本人', 'Forms without an ID check'),
  accepted: bilingual('已通过', 'Accepted'),
  closed: bilingual('没通过、退回或退出', 'Rejected, dismissed or withdrawn'),
} satisfies Record<string, Bilingual>;

export const describeDeadline = (day: Bilingual): Bilingual =>
  bilingual(`报名到 ${day.zh}`, `Nomination deadline: ${day.en}`);

export const askIfQualified = (name: string): Bilingual =>
  bilingual(`${name}符合参选条件吗？`, `Does ${name} qualify?`);

export const describeHiddenReviews = (reviewers: readonly string[]): Bilingual =>
  bilingual(
    `${reviewers.join('、')}已审查，意见在您提交后显示。`,
    `Reviewed by ${reviewers.join(' and ')}. Verdicts appear after you give yours.`,
  );

export function describeVerdict(name: string, accepts: boolean): Bilingual {
  const { zh, en } = accepts ? TEXTS.accept : TEXTS.reject;
  return bilingual(`${name}：您的意见已经记下（${zh}）`, `${name}: your review is recorded (${en.toLowerCase()})`);
}

/** The form's questions, worded for staff. */
export const STATEMENTS: Readonly<Record<Statement, Bilingual>> = {
  serves_property_company: bilingual('在本小区物业企业任职', 'Works for the property company'),
  owes_property_fee: bilingual('欠缴物业费', 'Owes property fees'),
  owes_maintenance_fund: bilingual('欠缴维修资金', 'Owes maintenance fund contributions'),
  illegal_building: bilingual('有违法搭建', 'Has built illegally'),
  dishonest_or_convicted: bilingual('是失信被执行人，或受过刑事处罚', 'Is a judgment defaulter, or has a conviction'),
};

export const ORIGINS: Readonly<Record<NominationOrigin, Bilingual>> = {
  self_nominated: bilingual('自荐', 'self'),
  owners: bilingual('业主推荐', 'by owners'),
  body: bilingual('居委会、街道推荐', 'by a public body'),
};

/** Returns a nomination's status for staff, who see "awaiting consent" where the nominee is asked for their consent. */
export const formatNominationStatus = ({ standing }: { readonly standing: string }): Bilingual =>
  standing === 'awaits_consent' ? TEXTS.awaits : (STANDINGS[standing] ?? TEXTS.standing);

/** Warnings for reviewers about nominees who have served on the current committee. */
export const SEAT_REMARKS = {
  sitting: bilingual('本人是在任委员，不能参加补选。', 'This is a sitting member, who cannot stand in a by-election.'),
  recalled: bilingual(
    '本人在本届被业主大会罢免过。请对照议事规则，看能不能再参选。',
    'The assembly recalled this person in this term. See whether the community’s rules let them stand.',
  ),
  sold_flat: bilingual(
    '本人因为卖房离开了业委会。请核对现在还是不是业主。',
    'This person left the committee on selling their flat. Check that they are still an owner.',
  ),
};
