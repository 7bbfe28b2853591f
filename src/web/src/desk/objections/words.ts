import type { ObjectionTopic } from '../../api/enums.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import type { Finding } from './answer.ts';

export const TEXTS = {
  heading: bilingual('异议', 'Objections'),
  intro: bilingual(
    '业主对公布的内容有不同意见，都在这里。每一条都要答复，答复会公开。',
    'Owners’ objections appear here. Each one needs an answer, which is published.',
  ),
  form: bilingual('空白异议书', 'Blank objection form'),
  enter: bilingual('录入书面异议', 'Enter a written objection'),
  enterHint: bilingual(
    '请在收到当天录入：提出时间按录入的时间算。原件请存档。',
    'Enter it on the day you receive it, because the time of entry counts as its submission time. Keep the original.',
  ),
  enterAbout: bilingual('对什么有异议', 'Topic'),
  enterSave: bilingual('记下异议', 'Record the objection'),
  entered: bilingual(
    '已记下，请把编号写在异议书上，并告诉提出人',
    'recorded; write the number on the form and tell the objector',
  ),
  holdsWhat: bilingual('没有答复的异议会耽误什么', 'What an unanswered objection holds up'),
  signedIn: bilingual('业主登录后提的', 'raised by an owner who was signed in'),
  addedTo: bilingual('有补充', 'details added'),
  holds: bilingual(
    '对公示内容的异议答复完，才能进入下一步、发布会议公告；全部答复完，再公布结果，结果才能生效。投票和计票不用等答复。提出人撤回的，不用答复。',
    'Until the meeting is announced, you must answer objections to published material before taking the next step. All objections must be answered before the result is published or becomes final. They do not delay voting or counting. A withdrawn objection needs no answer.',
  ),
  looks: bilingual(
    '打开一条会看到提出人的姓名和电话，系统会记下是谁、什么时候看的。',
    'Opening an objection shows the objector’s name and phone number. Your access is logged.',
  ),
  waiting: bilingual('等答复的', 'to be answered'),
  answered: bilingual('已经答复的', 'answered'),
  find: bilingual('编号、姓名或内容', 'Number, name or text'),
  none: bilingual('没有等答复的异议。', 'There are no unanswered objections.'),
  noneAnswered: bilingual('还没有答复过异议。', 'No objections have been answered yet.'),
  number: bilingual('编号', 'No.'),
  about: bilingual('关于什么', 'About'),
  by: bilingual('提出人', 'By'),
  at: bilingual('提出时间', 'Submitted'),
  until: bilingual('答复期限', 'Answer by'),
  answer: bilingual('答复', 'Answer'),
  soon: bilingual('尽快', 'soon'),
  open: bilingual('看全文，答复', 'Read and answer'),
  again: bilingual('看全文，改答复', 'Read, or change the answer'),
  read: bilingual('看全文', 'Read'),
  next: bilingual(
    '也可以用键盘：按 J 到下一条，按 K 到上一条，按回车打开。',
    'Press J for the next objection, K for the previous one, and Enter to open it.',
  ),
  flat: bilingual('看名册上的这一户，或者更正', 'See or correct this flat on the roll'),
  reach: bilingual('联系方式', 'Contact'),
  text: bilingual('原文（不公开）', 'What they wrote (not published)'),
  decision: bilingual('这条异议成立吗？', 'Is the objection upheld?'),
  summary: bilingual('提的是什么（一句话，会公开）', 'One-sentence summary (published)'),
  summaryHint: bilingual(
    '例如：某户面积与房产证不符。不写姓名、房号、电话。',
    'For example: the area of a flat differs from its deed. No names, flats or phone numbers.',
  ),
  reply: bilingual('答复和理由（会公开）', 'Answer and reasons (published)'),
  replyHint: bilingual(
    '查了什么，结果怎样，接下来怎么办。不写姓名、房号、电话。',
    'What you checked, what you found, and what happens next. No names, flats or phone numbers.',
  ),
  finding: bilingual('对票数有什么影响？', 'How does it affect the votes?'),
  voters: bilingual('是哪几户（只公开人数）', 'Flats affected (only their number is published)'),
  noVoters: bilingual('请至少加上一户。', 'Add at least one flat.'),
  miscountEffect: bilingual(
    '答复以后，结果暂不生效，要两个人决定是否重新计票。改答复也不能收回这一点。',
    'The result will be on hold until two people rule on a recount. Changing your answer will not undo this.',
  ),
  findingRemains: bilingual(
    '上次答复承认数错了或者写了哪几户的，改答复不能收回，要到“结果”由两个人处理。',
    'If the earlier answer admitted a miscount or named any flats, this does not take that back. Only a ruling can settle it.',
  ),
  rejectingAlone: bilingual(
    '同事都被移除或重设了密码，没有人能复核。现在答复“不成立”，结果上会有警示。请先照“今天”的提醒请一位监督人。',
    'Every colleague has been removed or had their password reset, so rejecting this puts a warning on the result. Invite a supervisor first, as Today explains.',
  ),
  votersEffect: bilingual(
    '这几票可能改变结果的，要两个人作出处理决定，结果才能生效。投票截止以后，写上的户不能再去掉。',
    'If these votes could change the outcome, the result will need a ruling by two people. Once voting has ended, you cannot remove a flat from your answer.',
  ),
  voteAgain: bilingual(
    '截止以前业主还能重新投。被冒用的是纸质选票的，请业主带证件找计票人换一张；是手机投票的，请负责人在名册里打开这一户，点“作废冒名投的票”。',
    'The owner can still vote again. For a paper ballot, they bring their ID to a teller for a replacement. For an online one, the chair opens the flat in the roll and chooses “Void a stolen ballot”.',
  ),
  toRuling: bilingual('去处理', 'Go to the ruling'),
  missing: bilingual('这里还没有填。', 'This field is required.'),
  choose: bilingual('请选一项。', 'Please choose one.'),
  common: bilingual('别的几条也这样答复', 'Use this answer for other objections'),
  numbers: bilingual('别的几条的编号', 'Objection numbers'),
  numbersHint: bilingual(
    '用于大量重复的异议，例如：5-300，310。请先看过再填；已经答复的不会改动。',
    'Use this for duplicates, for example: 5-300, 310. Read them first. Existing answers will not be changed.',
  ),
  numbersWrong: bilingual(
    '请写成 5-300，310 这样，一次最多 1000 条。',
    'Enter numbers or ranges, such as 5-300, 310, for at most 1,000 at a time.',
  ),
  publish: bilingual('公开答复', 'Publish the answer'),
  replace: bilingual('换成新的答复', 'Replace the answer'),
  atOnce: bilingual(
    '答复马上出现在公开页上。以后可以改，改过的答复会代替原来的。',
    'The answer appears on the public page immediately. You can replace it later.',
  ),
  postTogether: bilingual(
    '同一类异议的答复印在一起，可以都答完再印。',
    ' Answers on the same subject share a notice, so you can answer them all first.',
  ),
  done: bilingual('答复已经公开。', 'The answer is published.'),
  nowShown: bilingual(
    '这一条刚刚在别处答复或改过。您写的还在下面；现在公开的是：',
    'This objection was just answered or changed elsewhere. What you wrote is still below; the published answer is:',
  ),
} satisfies Record<string, Bilingual>;

export const FINDINGS: Readonly<Record<Finding, Bilingual>> = {
  unchanged: bilingual('和上次答复的一样', 'As in the previous answer'),
  miscount: bilingual('纸质选票数错了，或者录错了', 'The paper ballots were miscounted'),
  voters: bilingual('某几户的票不该算，或者该算没算', 'Some flats’ votes were wrongly counted or left out'),
  none: bilingual('不影响票数', 'It affects no votes'),
};

/** A flat that the roll left out has no ballot to name, so an objection to the roll needs a wider `none`. */
export const ROLL_FINDINGS: Readonly<Record<Finding, Bilingual>> = {
  ...FINDINGS,
  none: bilingual(
    '不影响票数，或者是名册漏了这户（补进名册以后，系统会另算）',
    'It affects no votes, or the roll left out the flat (Yepiao weighs that separately once you add it to the roll)',
  ),
};

/** The field labels for an objection that was handed in on paper. */
export const ON_PAPER = {
  text: bilingual('异议内容（照原文录入）', 'The objection, word for word'),
  name: bilingual('提出人姓名', 'Name of the objector'),
  room: bilingual('房号', 'Flat'),
  contact: bilingual('联系电话（没有留就写“无”）', 'Phone (write “none” if there is none)'),
};

/** The follow-up action for an upheld objection, keyed by topic. */
export const FOLLOW_UP_HINTS: Readonly<Partial<Record<ObjectionTopic, Bilingual>>> = {
  roll: bilingual(
    '成立的话，还要点上面的链接，更正名册上的这一户。不用重新公示，到“公告与异议”里把更正印出来张贴。',
    'If you uphold it, also use the link above to correct the flat on the roll. You do not need to republish the roll. Print the correction under “Notices” and post it.',
  ),
  candidates: bilingual(
    '成立的话，请到“候选人”重新审查这位候选人；名单变了，要重新公示满天数。',
    'If you uphold it, review the candidate again under “Candidates”. If the list changes, you must publish it again for the full display period.',
  ),
  notice: bilingual(
    '成立的话，请在“公告与张贴”里发一份更正公告。',
    'If it is upheld, publish a correction under “Notices”.',
  ),
};

export const nameObjection = (number: number): Bilingual => bilingual(`第 ${number} 号`, `No. ${number}`);
