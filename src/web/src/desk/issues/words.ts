import { said, type Said } from '../../audit/said.ts';
import { withTitles } from '../../base/titles.ts';

export const T = {
  heading: said('议事厅', 'Issues'),
  intro: said(
    '业主提的问题都在这里。受理时写一句摘要，定下由谁办、哪天以前答复；摘要、进展和答复都公开。',
    'Accept each issue with a summary, a responsible party and a deadline. The summary, progress and answer are public.',
  ),
  inProgress: said('在办的', 'In hand'),
  closedIssues: said('已办结的', 'Closed'),
  noOpenIssues: said('没有在办的问题。', 'There are no open issues.'),
  noneClosed: said('还没有办结的问题。', 'No issues have been closed yet.'),
  objection: said('异议', 'objection'),
  readAndTakeUp: said('看全文，受理', 'Read and take up'),
  readAndAnswer: said('看全文，答复', 'Read and answer'),
  viewIssue: said('查看', 'Show'),
  enterForOwner: said('代业主录入', 'Enter for an owner'),
  statementLabel: said('什么事（照原话录入）', 'The matter, in their words'),
  saveEnteredIssue: said('记下', 'Record it'),
  issueEntered: said('已记下，请把编号告诉提出人', 'recorded; tell them the number'),
  companySees: said(
    '交给物业办的话，物业能看到原文和照片',
    'If it goes to the property company, it sees the text and the photos',
  ),
  askCommittee: said('要联系本人，请找业委会。', ' To reach them, ask the committee.'),
  goToInvite: said('去邀请', 'Invite somebody'),
  chairInvites: withTitles(({ chair }) => said(`账号由${chair.zh}邀请。`, `The ${chair.en} can invite somebody.`)),
  operatorInvites: said('账号由系统管理员邀请。', 'The operator can invite somebody.'),
  companyHeading: said('交给物业办的问题', 'Issues for the property company'),
  summaryHint: said(
    '例如：8 栋屋顶漏水。不写姓名、房号、电话。',
    'For example: the roof of building 8 leaks. No names, flats or phone numbers.',
  ),
  reply: said('进展或答复（会公开）', 'Progress or answer (published)'),
  replyHint: said(
    '办到哪一步，结果怎样。不写业主的姓名、房号、电话。',
    'Describe the progress or outcome. Leave out owners’ names, flats and phone numbers.',
  ),
  replyAuthor: said('这段话是谁说的', 'Reply from'),
  dueRunsOn: said(
    '不办结，写的就只算进展；过了最终答复期限，业主会看到“已超期”。',
    'Until it is closed, a reply counts as progress only, and owners see when the day has passed.',
  ),
  closeIssue: said('事情已经办完，办结这个问题', 'It is done: close this issue'),
  markResolved: said(
    '这是最后的答复，异议记为已答复（还在商量的，不要勾）',
    'This is the final answer: mark the objection as answered (do not tick while talks continue)',
  ),
  takeUpAndPublish: said('受理并公开', 'Take it up and publish'),
  saveAndPublish: said('保存并公开', 'Save and publish'),
  raiserIsTold: said(
    '写了答复，留了手机号的提出人会收到短信。',
    'If the reporter left a mobile number, they get an SMS when you reply.',
  ),
  raiserIsNotTold: said('提出人不会收到短信。', 'The reporter gets no SMS.'),
  publishedAtOnce: said('保存以后，马上出现在小区主页上。', 'It appears on the community page at once.'),
  issuePublished: said('已经公开。', 'it is published.'),
  editConflict: said(
    '别人刚刚办理过这一条，上面已经是最新的进展。您写的还在，请核对后再保存一次。',
    'Somebody has just handled this one; the progress above is the newest. What you wrote is still here: check it and save again.',
  ),
  firstDueStays: said('改了期限，业主仍然看得到原定的期限。', 'Owners can still see the original deadline.'),
  relayHint: said('替别的单位写的，会注明代录。', 'What you enter for another body is marked as such.'),
  followUps: said('需要大家商量的，可以：', 'If it needs a decision:'),
  meeting: said('提交业委会会议', 'Bring to a meeting'),
  list: said('发起意见调查', 'Begin a survey'),
  poll: said('发起表决', 'Begin a vote'),
} satisfies Record<string, Said>;

export const describeHidden = ({ zh, en }: Said): Said =>
  said(`提出人的${zh}不显示：本人没有同意告诉物业。`, `Not shown, as the reporter did not agree: ${en}.`);
export const warnOfNoAccount = ({ zh, en }: Said): Said =>
  said(
    `${zh}还没有账号，看不到这个问题。请另外通知对方，答复由您代录。`,
    `${en}: nobody has an account, so they will not see this issue. Tell them yourself, and enter their answer.`,
  );
