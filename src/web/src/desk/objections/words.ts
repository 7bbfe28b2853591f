import type { ObjectionTopic } from '../../api/enums.ts';
import { said, type Said } from '../../audit/said.ts';

export const T = {
  heading: said('异议', 'Objections'),
  intro: said(
    '业主对公布的内容有不同意见，都在这里。每一条都要答复，答复会公开。',
    'What owners object to. Each objection gets a public answer.',
  ),
  form: said('空白异议书', 'Blank objection form'),
  enter: said('录入书面异议', 'Enter a written objection'),
  enterHint: said(
    '请在收到当天录入：提出时间按录入的时间算。原件请存档。',
    'Enter it on the day it arrives: it counts from then. Keep the original.',
  ),
  enterAbout: said('对什么有异议', 'What it is about'),
  enterSave: said('记下异议', 'Record the objection'),
  entered: said(
    '已记下，请把编号写在异议书上，并告诉提出人',
    'recorded; write the number on the form and tell the objector',
  ),
  holdsWhat: said('没有答复的异议会耽误什么', 'What an unanswered objection holds up'),
  signedIn: said('业主登录后提的', 'raised by an owner who was signed in'),
  addedTo: said('有补充', 'added to'),
  holds: said(
    '对公示内容的异议答复完，才能进入下一步、发布会议公告；全部答复完，再公布结果，结果才能生效。投票和计票不用等答复。提出人撤回的，不用答复。',
    'Objections to published material must be answered before each step up to the announcement. All objections must be answered before the result is published or becomes final. They do not delay voting or counting. A withdrawn objection needs no answer.',
  ),
  looks: said(
    '打开一条会看到提出人的姓名和电话，系统会记下是谁、什么时候看的。',
    'Opening one shows the name and phone of the objector; the service records who looked, and when.',
  ),
  waiting: said('等答复的', 'to be answered'),
  answered: said('已经答复的', 'answered'),
  find: said('编号、姓名或内容', 'Number, name or words'),
  none: said('没有等答复的异议。', 'There are no unanswered objections.'),
  noneAnswered: said('还没有答复过异议。', 'No objections have been answered yet.'),
  number: said('编号', 'No.'),
  about: said('关于什么', 'About'),
  by: said('提出人', 'By'),
  at: said('提出时间', 'Made on'),
  until: said('答复期限', 'Answer by'),
  answer: said('答复', 'Answer'),
  soon: said('尽快', 'soon'),
  open: said('看全文，答复', 'Read and answer'),
  again: said('看全文，改答复', 'Read, or change the answer'),
  read: said('看全文', 'Read'),
  next: said(
    '也可以用键盘：按 J 到下一条，按 K 到上一条，按回车打开。',
    'By keyboard: J goes to the next, K to the previous one, and Enter opens it.',
  ),
  flat: said('看名册上的这一户，或者更正', 'See or correct this flat on the roll'),
  reach: said('联系方式', 'How to reach them'),
  text: said('原文（不公开）', 'What they wrote (not published)'),
  decision: said('这条异议成立吗？', 'Is the objection upheld?'),
  summary: said('提的是什么（一句话，会公开）', 'What it is about, in one sentence (published)'),
  summaryHint: said(
    '例如：某户面积与房产证不符。不写姓名、房号、电话。',
    'For example: the area of a flat differs from its deed. No names, flats or phone numbers.',
  ),
  reply: said('答复和理由（会公开）', 'Answer and reasons (published)'),
  replyHint: said(
    '查了什么，结果怎样，接下来怎么办。不写姓名、房号、电话。',
    'What you checked, what you found, and what happens next. No names, flats or phone numbers.',
  ),
  late: said(
    '这条是会议公告以后提的，名册和名单已经不能改。不论是否成立，请写明它最多牵涉多少人、多少面积，让业主看到它会不会影响结果。不牵涉谁的票的，都填 0。',
    'It came after the meeting was announced, when roll and candidates could no longer change. Upheld or not, say how many people and how much area it concerns at most: this shows whether it could change the result. If it concerns nobody’s vote, write 0.',
  ),
  people: said('最多牵涉几个人', 'People concerned, at most'),
  area: said('最多牵涉多少平方米', 'Square metres concerned, at most'),
  whole: said('请填整数，例如 1。', 'A whole number, such as 1.'),
  decimal: said('请填数字，最多两位小数，例如 89.56。', 'A number with two decimals at most, such as 89.56.'),
  missing: said('这里还没有填。', 'This field is required.'),
  choose: said('请选一项。', 'Please choose one.'),
  common: said('别的几条也这样答复', 'Give others the same answer'),
  numbers: said('别的几条的编号', 'Their numbers'),
  numbersHint: said(
    '用于大量重复的异议，例如：5-300，310。请先看过再填；已经答复的不会改动。',
    'For many that say the same, such as: 5-300, 310. Read them first; those with an answer keep it.',
  ),
  numbersWrong: said(
    '请写成 5-300，310 这样，一次最多 1000 条。',
    'Write them as 5-300, 310; at most 1,000 at a time.',
  ),
  publish: said('公开答复', 'Publish the answer'),
  replace: said('换成新的答复', 'Replace the answer'),
  atOnce: said(
    '答复马上出现在公开页上。以后可以改，改过的答复会代替原来的。',
    'The answer appears on the public page at once. It can be changed later; the new one then takes its place.',
  ),
  done: said('答复已经公开。', 'The answer is published.'),
  nowShown: said(
    '这一条刚刚在别处答复或改过。您写的还在下面；现在公开的是：',
    'This one was just answered or changed elsewhere. What you wrote is still below; the published answer is:',
  ),
} satisfies Record<string, Said>;

/** The fields of what somebody handed in on paper. */
export const ON_PAPER = {
  text: said('异议内容（照原文录入）', 'The objection, word for word'),
  name: said('提出人姓名', 'Name of the objector'),
  room: said('房号', 'Flat'),
  contact: said('联系电话（没有留就写“无”）', 'Phone (write “none” if there is none)'),
};

/** What has to follow if an objection is upheld, by what it is about. */
export const FOLLOWS: Readonly<Partial<Record<ObjectionTopic, Said>>> = {
  roll: said(
    '成立的话，还要点上面的链接，更正名册上的这一户。更正马上在公开页上标明，不用重新公示。',
    'If it is upheld, also correct the flat on the roll, by the link above. The public page marks the correction at once; the roll is not published again.',
  ),
  candidates: said(
    '成立的话，请到“报名与审查”重新审查这位候选人；名单变了，要重新公示满天数。',
    'If it is upheld, review the candidate again under “Nominations”; a changed list is published again for the whole period.',
  ),
  notice: said(
    '成立的话，请在“公告与张贴”里发一份更正公告。',
    'If it is upheld, publish a correction under “Notices”.',
  ),
};
