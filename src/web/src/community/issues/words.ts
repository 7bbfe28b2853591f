/** Texts for issues (议事厅) and for objections to a consultation. */
import type { Schema } from '../../base/query.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';

type Link = Schema<'IssueLink'>;

export const PARTIES: Readonly<Record<Schema<'IssueReply'>['party'], Bilingual>> = {
  property_company: bilingual('物业', 'Property company'),
  owners_committee: bilingual('业委会', 'Owners’ committee'),
  residents_committee: bilingual('居委会', 'Residents’ committee'),
  party_branch: bilingual('党支部', 'Party branch'),
};

export const PERSONAL_DETAILS: Readonly<Record<Schema<'IssueDetails'>['shares'][number], Bilingual>> = {
  room: bilingual('房号', 'flat'),
  contact: bilingual('联系方式', 'phone'),
  name: bilingual('姓名', 'name'),
};

export const LINK_LABELS: Readonly<Record<Link['kind'], Bilingual>> = {
  meeting: bilingual('已提交业委会会议', 'Brought to a committee meeting'),
  list: bilingual('已发起意见调查或签名', 'Led to a consultation'),
  poll: bilingual('已提交业主大会表决', 'Brought to a vote of the owners'),
};

export const RUNNING_LINK_LABELS: Readonly<Record<Link['kind'], Bilingual>> = {
  meeting: bilingual('等业委会开会', 'awaiting a meeting'),
  list: bilingual('正在问业主', 'owners are being asked'),
  poll: bilingual('已提交表决', 'put to a vote'),
};

export const STAGES: Readonly<Record<Link['stage'], Bilingual>> = {
  preparing: bilingual('准备中', 'in preparation'),
  running: bilingual('进行中', 'under way'),
  ended: bilingual('已结束', 'ended'),
  cancelled: bilingual('已取消', 'cancelled'),
};

export const TEXTS = {
  heading: bilingual('议事', 'Issues'),
  tabHeading: bilingual('议事：报修、提问题', 'Issues and repairs'),
  raiseIssue: bilingual('提问题', 'Raise an issue'),
  reportOrRaise: bilingual('报修、提问题', 'Report a fault or raise an issue'),
  noIssues: bilingual(
    '小区里有事要办，点“提问题”。办到哪一步、怎么答复，都在这里公开。',
    'If something needs doing in the community, raise an issue. Its progress and the answer are published here.',
  ),
  myIssues: bilingual('我提的', 'Raised by me'),
  myObjection: bilingual('我的异议', 'My objection'),
  otherIssues: bilingual('小区的问题', 'The community’s issues'),
  allIssues: bilingual('全部', 'All'),
  findByNumber: bilingual('按编号查', 'Find by number'),
  number: bilingual('编号', 'Number'),
  showIssue: bilingual('查看', 'Show'),
  unknownNumber: bilingual('没有这个编号，请再核对一下。', 'There is no such number. Please check it.'),
  waiting: bilingual('等待受理', 'awaiting review'),
  waitingNote: bilingual(
    '已经收到。工作人员受理以后，这里会写明由谁办理。',
    'Received. Once staff accept it, this page will show who is responsible.',
  ),
  open: bilingual('办理中', 'in progress'),
  overdue: bilingual('已超期', 'overdue'),
  pastFirstDue: bilingual('已过原定期限', 'past its original deadline'),
  closed: bilingual('已办结', 'closed'),
  answered: bilingual('已答复', 'answered'),
  unresolved: bilingual('未解决', 'unresolved'),
  responsibleParty: bilingual('由谁办理', 'Responsible'),
  answerDue: bilingual('最终答复期限', 'Final answer due'),
  firstDue: bilingual('原定期限', 'Original deadline'),
  raisedOn: bilingual('提出时间', 'Raised on'),
  progress: bilingual('进展和答复', 'Progress and answer'),
  takenDown: bilingual('这一条已由工作人员撤下。', 'Staff have taken this down.'),
  replyTakenDown: bilingual('最新的答复已由工作人员撤下。', 'Staff have taken down the latest reply.'),
  awaitsApproval: bilingual(
    '这条答复还没有公开，要等工作人员审核。',
    'This reply will be public once staff have approved it.',
  ),
  noObjections: bilingual('还没有人提出异议', 'Nobody has objected so far'),
  objectionNote: bilingual(
    '受影响的人都可以提，不住在这个范围里也可以。异议和结果分开记，不改变结果。',
    'Anyone affected may object, wherever they live. Objections are recorded separately and do not change the result.',
  ),
  raiseObjection: bilingual('我有异议', 'Object'),
  toList: bilingual('看异议针对的事项', 'See the proposal'),
  photos: bilingual('照片（可以不加）', 'Photos (optional)'),
  photosHint: bilingual('最多 3 张，不公开。', 'Add up to three photos. They are not published.'),
  photo: bilingual('照片', 'Photo'),
  removePhoto: bilingual('去掉', 'Remove'),
  sharedDetails: bilingual(
    '如果交给物业办，可以告诉物业哪些？',
    'Which details may we share with the property company?',
  ),
  sharedDetailsHint: bilingual(
    '不勾的不告诉物业。要上门修的，请勾上房号和联系方式。',
    'Only ticked details are shared. If you need a visit, tick flat and phone.',
  ),
  sharedDetailsReminder: bilingual(
    '还没有提交。要物业上门的，请勾上“房号”和“联系方式”；不用上门的，直接再点“提交”。',
    'Not sent yet. If you need a visit from the property company, tick flat and phone. Otherwise, press “Send” again.',
  ),
  urgentHint: bilingual(
    '这里的答复可能要等几天。急事请直接打电话：有物业的找物业，没有的找居委会。有危险，打 119。',
    'An answer here may take days. If it is urgent, call your property company or the residents’ committee. In an emergency, call 119.',
  ),
  sendingPhotos: bilingual('正在传照片，请先不要关掉这一页…', 'The photos are being sent; please keep this page open…'),
  seeProgress: bilingual('看进展', 'See its progress'),
  photoFailed: bilingual(
    '问题已经收到，但有照片没有传上去。',
    'Your issue was received, but a photo failed to upload.',
  ),
  retryPhotos: bilingual('再传一次照片', 'Send the photos again'),
  sendIssue: bilingual('提交', 'Send'),
} satisfies Record<string, Bilingual>;

/** Texts about an owner's own issue or objection. */
export const OWN = {
  words: bilingual('我的原话（不公开）', 'My message (not published)'),
  inMyName: bilingual('用我的名字提的', 'Raised in my name'),
  unconfirmed: bilingual('未确认是本人：提交时只填了姓名和手机号', 'Unconfirmed: the sender was not signed in'),
  typedWords: bilingual('提交的原话（不公开）', 'The submitted text (not published)'),
  typed: bilingual(
    '这一条是用您的姓名和手机号填的，没有收验证码。不是您提的，请告诉工作人员。',
    'This was sent with your name and phone number, but was not confirmed by an SMS code. If it is not yours, tell staff.',
  ),
  signIn: bilingual(
    '是您提的？业主到“我家”看原话、补充',
    'Did you raise this? Owners can read and add to it in My Home',
  ),
  onlyOwners: bilingual(
    '租户等不在名册上的人看不到原话。要补充，请再提一条，写上这个编号。',
    'If you are not on the roll, you cannot view your message again. To add something, raise another issue and quote this number.',
  ),
  keepWords: bilingual(
    '以后只有名册上的业主能在“我家”再看原话。租户等其他人要留底，请现在截屏。',
    'Only owners on the roll can view this message later, in My Home. If you are not on the roll, take a screenshot now.',
  ),
  noCode: bilingual('也可以当面告诉工作人员。', 'You can also tell staff in person.'),
  notYours: bilingual('这条异议不是您提的。', 'You did not submit this objection.'),
  add: bilingual('补充', 'Add to it'),
  addition: bilingual('还要说什么', 'Further details'),
  notPublished: bilingual('不公开，接在您的原话后面。', 'This is added to your original message and is not published.'),
  sameReaders: bilingual(
    '不公开，接在您的原话后面。交给物业办的，物业也能看到。',
    'This is added to your original message and is not published. The property company can read it if it handles the issue.',
  ),
  withdraw: bilingual('撤回异议', 'Withdraw the objection'),
  withdrawQuestion: bilingual('要撤回这条异议吗？', 'Withdraw this objection?'),
  withdrawFromPoll: bilingual(
    '撤回以后，工作人员不必答复，表决照常往下走。不能恢复；过了异议期也不能再提。',
    'Staff will not have to answer it, and the poll will continue. This cannot be undone, and you cannot object again after the deadline.',
  ),
  withdrawFromList: bilingual(
    '撤回以后，这一条公开写“已撤回”，不再算未解决的异议。不能恢复，但可以另提一条。',
    'It is then shown as withdrawn, and no longer as unresolved. This cannot be undone, but you can raise a new one.',
  ),
  reason: bilingual('为什么撤回（可以不写）', 'Reason (optional)'),
} satisfies Record<string, Bilingual>;

const REPORTER_FIELDS = {
  name: bilingual('您的姓名', 'Your name'),
  room: bilingual('您家的房号', 'Your flat'),
  roomHint: bilingual('例如：3 栋 2 单元 501', 'e.g. Building 3, Stairwell 2, Flat 501'),
  contact: bilingual('怎么联系您', 'How to reach you'),
  contactHint: bilingual('手机号就可以', 'A phone number will do'),
};

/** The labels of the form for an issue. */
export const ISSUE_FORM = {
  ...REPORTER_FIELDS,
  heading: TEXTS.reportOrRaise,
  readers: bilingual(
    '您填的都不公开，先交给小区和街道社区的工作人员看。公开的是他们写的摘要和答复。',
    'Nothing that you enter is published. The community’s staff and the supervising office read it, and publish a summary and the answer.',
  ),
  text: bilingual('什么事', 'Describe the issue'),
  textHint: bilingual(
    '在哪里，怎么了。如果交给物业办，物业能看到这段话和照片。',
    'Say what is wrong and where. If the property company handles the issue, it will see this text and your photos.',
  ),
};

/** The labels of the form for an objection to a consultation. */
export const OBJECTION_FORM: typeof ISSUE_FORM = {
  ...ISSUE_FORM,
  heading: bilingual('提异议', 'Object'),
  text: bilingual('您的异议', 'Your objection'),
  textHint: bilingual('对您有什么影响，希望怎么办。', 'Explain how it affects you and what you would like done.'),
};
