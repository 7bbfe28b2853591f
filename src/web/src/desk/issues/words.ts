import { withTitles } from '../../base/titles.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';

export const TEXTS = {
  heading: bilingual('议事厅', 'Issues'),
  intro: bilingual(
    '业主提的问题都在这里。受理时写一句摘要，定下由谁办、哪天以前答复；摘要、进展和答复都公开。',
    'To accept an issue, enter a summary, who is responsible and a deadline. The summary, progress and answer are public.',
  ),
  inProgress: bilingual('在办的', 'In progress'),
  closedIssues: bilingual('已办结的', 'Closed'),
  noOpenIssues: bilingual('没有在办的问题。', 'There are no open issues.'),
  noneClosed: bilingual('还没有办结的问题。', 'No issues have been closed yet.'),
  objection: bilingual('异议', 'objection'),
  readAndTakeUp: bilingual('看全文，受理', 'Read and accept'),
  readAndAnswer: bilingual('看全文，答复', 'Read and answer'),
  viewIssue: bilingual('查看', 'View'),
  enterForOwner: bilingual('代业主录入', 'Enter for an owner'),
  statementLabel: bilingual('什么事（照原话录入）', 'The issue, in their own words'),
  saveEnteredIssue: bilingual('记下', 'Save'),
  issueEntered: bilingual('已记下，请把编号告诉提出人', 'saved. Give this number to the person who reported it'),
  companySees: bilingual(
    '交给物业办的话，物业能看到原文和照片',
    'If you assign this to the property company, they will see the text and photos',
  ),
  askCommittee: bilingual('要联系本人，请找业委会。', ' To reach them, ask the committee.'),
  goToInvite: bilingual('去邀请', 'Invite somebody'),
  chairInvites: withTitles(({ chair }) =>
    bilingual(`账号由${chair.zh}邀请。`, `The ${chair.en} can invite someone to create an account.`),
  ),
  operatorInvites: bilingual('账号由系统管理员邀请。', 'The operator can invite someone to create an account.'),
  companyHeading: bilingual('交给物业办的问题', 'Issues for the property company'),
  summaryHint: bilingual(
    '例如：8 栋屋顶漏水。不写姓名、房号、电话。',
    'For example: the roof of building 8 leaks. No names, flats or phone numbers.',
  ),
  reply: bilingual('进展或答复', 'Progress or answer'),
  replyHint: bilingual(
    '办到哪一步，结果怎样。这是写给全体业主看的，不写业主的姓名、房号、电话。',
    'Describe the progress or outcome. This is meant for all owners, so leave out owners’ names, flats and phone numbers.',
  ),
  replyAuthor: bilingual('这段话是谁说的', 'Reply from'),
  dueRunsOn: bilingual(
    '不办结，写的就只算进展；过了最终答复期限，业主会看到“已超期”。',
    'Until you close the issue, replies count only as progress updates. After the deadline, owners will see it as overdue.',
  ),
  closeIssue: bilingual('事情已经办完，办结这个问题', 'Close this issue as resolved'),
  markResolved: bilingual(
    '这是最后的答复，异议记为已答复（还在商量的，不要勾）',
    'This is the final answer: mark the objection as answered (do not tick while talks continue)',
  ),
  takeUpAndPublish: bilingual('受理并公开', 'Accept and publish'),
  saveAndPublish: bilingual('保存并公开', 'Save and publish'),
  raiserIsTold: bilingual(
    '写了答复，留了手机号的提出人会收到短信。',
    'If the reporter left a mobile number, they get an SMS when you reply.',
  ),
  raiserIsNotTold: bilingual('提出人不会收到短信。', 'The reporter gets no SMS.'),
  publishedAtOnce: bilingual(
    '保存以后，马上出现在小区主页上。',
    'Your update appears on the community page as soon as you save it.',
  ),
  publishedAfterApproval: bilingual(
    '提出人马上能看到。工作人员审核以后，才出现在小区主页上。',
    'The reporter can read your reply at once. It appears on the community page after staff approve it.',
  ),
  sendReply: bilingual('提交答复', 'Send the reply'),
  approveReply: bilingual('同意公开', 'Approve and publish'),
  replyAwaitsApproval: bilingual('答复等待审核', 'reply awaits approval'),
  replySent: bilingual('答复已经提交。', 'your reply was sent.'),
  issuePublished: bilingual('已经公开。', 'published.'),
  editConflict: bilingual(
    '别人刚刚办理过这一条，上面已经是最新的进展。您写的还在，请核对后再保存一次。',
    'Someone else has just updated this issue. Your text is still here. Check the latest progress above, then save again.',
  ),
  firstDueStays: bilingual('改了期限，业主仍然看得到原定的期限。', 'Owners can still see the original deadline.'),
  relayHint: bilingual(
    '替别的单位写的，会注明代录。',
    'Replies entered on behalf of another organisation are marked as such.',
  ),
  followUps: bilingual('需要大家商量的，可以：', 'If it needs a decision:'),
  meeting: bilingual('提交业委会会议', 'Bring to a meeting'),
  list: bilingual('发起意见调查', 'Start a survey'),
  poll: bilingual('发起表决', 'Start a poll'),
} satisfies Record<string, Bilingual>;

export const describeHidden = ({ zh, en }: Bilingual): Bilingual =>
  bilingual(`提出人的${zh}不显示：本人没有同意告诉物业。`, `The reporter chose not to share their ${en}.`);
export const describeMissingAccount = ({ zh, en }: Bilingual): Bilingual =>
  bilingual(
    `${zh}还没有账号，看不到这个问题。请另外通知对方，答复由您代录。`,
    `${en}: nobody has an account, so they will not see this issue. Tell them yourself, and enter their answer.`,
  );
