import type { ObjectionTopic } from '../../api/enums.ts';
import { said, type Said } from '../../audit/said.ts';
import type { Finding } from './answer.ts';

export const T = {
  heading: said('异议', 'Objections'),
  intro: said(
    '业主对公布的内容有不同意见，都在这里。每一条都要答复，答复会公开。',
    'Owners’ objections appear here. Each one needs an answer, which is published.',
  ),
  form: said('空白异议书', 'Blank objection form'),
  enter: said('录入书面异议', 'Enter a written objection'),
  enterHint: said(
    '请在收到当天录入：提出时间按录入的时间算。原件请存档。',
    'Enter it on the day you receive it, because the time of entry counts as its submission time. Keep the original.',
  ),
  enterAbout: said('对什么有异议', 'Topic'),
  enterSave: said('记下异议', 'Record the objection'),
  entered: said(
    '已记下，请把编号写在异议书上，并告诉提出人',
    'recorded; write the number on the form and tell the objector',
  ),
  holdsWhat: said('没有答复的异议会耽误什么', 'What an unanswered objection holds up'),
  signedIn: said('业主登录后提的', 'raised by an owner who was signed in'),
  addedTo: said('有补充', 'details added'),
  holds: said(
    '对公示内容的异议答复完，才能进入下一步、发布会议公告；全部答复完，再公布结果，结果才能生效。投票和计票不用等答复。提出人撤回的，不用答复。',
    'Until the meeting is announced, you must answer objections to published material before taking the next step. All objections must be answered before the result is published or becomes final. They do not delay voting or counting. A withdrawn objection needs no answer.',
  ),
  looks: said(
    '打开一条会看到提出人的姓名和电话，系统会记下是谁、什么时候看的。',
    'Opening an objection shows the objector’s name and phone number. Your access is logged.',
  ),
  waiting: said('等答复的', 'to be answered'),
  answered: said('已经答复的', 'answered'),
  find: said('编号、姓名或内容', 'Number, name or text'),
  none: said('没有等答复的异议。', 'There are no unanswered objections.'),
  noneAnswered: said('还没有答复过异议。', 'No objections have been answered yet.'),
  number: said('编号', 'No.'),
  about: said('关于什么', 'About'),
  by: said('提出人', 'By'),
  at: said('提出时间', 'Submitted'),
  until: said('答复期限', 'Answer by'),
  answer: said('答复', 'Answer'),
  soon: said('尽快', 'soon'),
  open: said('看全文，答复', 'Read and answer'),
  again: said('看全文，改答复', 'Read, or change the answer'),
  read: said('看全文', 'Read'),
  next: said(
    '也可以用键盘：按 J 到下一条，按 K 到上一条，按回车打开。',
    'Press J for the next objection, K for the previous one, and Enter to open it.',
  ),
  flat: said('看名册上的这一户，或者更正', 'See or correct this flat on the roll'),
  reach: said('联系方式', 'Contact'),
  text: said('原文（不公开）', 'What they wrote (not published)'),
  decision: said('这条异议成立吗？', 'Is the objection upheld?'),
  summary: said('提的是什么（一句话，会公开）', 'One-sentence summary (published)'),
  summaryHint: said(
    '例如：某户面积与房产证不符。不写姓名、房号、电话。',
    'For example: the area of a flat differs from its deed. No names, flats or phone numbers.',
  ),
  reply: said('答复和理由（会公开）', 'Answer and reasons (published)'),
  replyHint: said(
    '查了什么，结果怎样，接下来怎么办。不写姓名、房号、电话。',
    'What you checked, what you found, and what happens next. No names, flats or phone numbers.',
  ),
  finding: said('对票数有什么影响？', 'How does it affect the votes?'),
  voters: said('是哪几户（只公开人数和面积）', 'Flats affected (only their number and area are published)'),
  noVoters: said('请至少加上一户。', 'Add at least one flat.'),
  miscountEffect: said(
    '答复以后，结果暂不生效，要两个人决定是否重新计票。改答复也不能收回这一点。',
    'The result will be on hold until two people rule on a recount. Changing your answer will not undo this.',
  ),
  votersEffect: said(
    '这几票可能改变结果的，要两个人作出处理决定，结果才能生效。投票截止以后，写上的户不能再去掉。',
    'If these votes could change the outcome, the result will need a ruling by two people. Once voting has ended, you cannot remove a flat from your answer.',
  ),
  replacePaper: said(
    '被冒用的是纸质选票的，请通知业主：截止以前带证件找计票人，可以换一张重新投。',
    'If it was a paper ballot, tell the owner to bring their ID to a teller for a replacement before voting ends.',
  ),
  toRuling: said('去处理', 'Go to the ruling'),
  missing: said('这里还没有填。', 'This field is required.'),
  choose: said('请选一项。', 'Please choose one.'),
  common: said('别的几条也这样答复', 'Use this answer for other objections'),
  numbers: said('别的几条的编号', 'Objection numbers'),
  numbersHint: said(
    '用于大量重复的异议，例如：5-300，310。请先看过再填；已经答复的不会改动。',
    'Use this for duplicates, for example: 5-300, 310. Read them first. Existing answers will not be changed.',
  ),
  numbersWrong: said(
    '请写成 5-300，310 这样，一次最多 1000 条。',
    'Enter numbers or ranges, such as 5-300, 310, for at most 1,000 at a time.',
  ),
  publish: said('公开答复', 'Publish the answer'),
  replace: said('换成新的答复', 'Replace the answer'),
  atOnce: said(
    '答复马上出现在公开页上。以后可以改，改过的答复会代替原来的。',
    'The answer appears on the public page immediately. You can replace it later.',
  ),
  done: said('答复已经公开。', 'The answer is published.'),
  nowShown: said(
    '这一条刚刚在别处答复或改过。您写的还在下面；现在公开的是：',
    'This objection was just answered or changed elsewhere. What you wrote is still below; the published answer is:',
  ),
} satisfies Record<string, Said>;

export const FINDINGS: Readonly<Record<Finding, Said>> = {
  unchanged: said('和上次答复的一样', 'As in the previous answer'),
  miscount: said('纸质选票数错了，或者录错了', 'The paper ballots were miscounted'),
  voters: said('某几户的票不该算，或者该算没算', 'Some flats’ votes were wrongly counted or left out'),
  none: said('不影响票数', 'It affects no votes'),
};

/** The field labels for an objection that was handed in on paper. */
export const ON_PAPER = {
  text: said('异议内容（照原文录入）', 'The objection, word for word'),
  name: said('提出人姓名', 'Name of the objector'),
  room: said('房号', 'Flat'),
  contact: said('联系电话（没有留就写“无”）', 'Phone (write “none” if there is none)'),
};

/** The follow-up action for an upheld objection, keyed by topic. */
export const FOLLOW_UP_HINTS: Readonly<Partial<Record<ObjectionTopic, Said>>> = {
  roll: said(
    '成立的话，还要点上面的链接，更正名册上的这一户。更正马上在公开页上标明，不用重新公示。',
    'If you uphold it, also use the link above to correct the flat on the roll. The correction appears on the public page immediately, and you do not need to republish the roll.',
  ),
  candidates: said(
    '成立的话，请到“报名与审查”重新审查这位候选人；名单变了，要重新公示满天数。',
    'If you uphold it, review the candidate again under “Nominations”. If the list changes, you must publish it again for the full display period.',
  ),
  notice: said(
    '成立的话，请在“公告与张贴”里发一份更正公告。',
    'If it is upheld, publish a correction under “Notices”.',
  ),
};
