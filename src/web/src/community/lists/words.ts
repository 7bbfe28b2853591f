import { majorityOf } from '../../audit/outcome/law.ts';
import { CONVENERS } from '../../base/conveners.ts';
import { day, deadline, short } from '../../base/figures.ts';
import { bilingual, chineseOnly, type Bilingual } from '../../i18n/text.ts';
import type { RecordedResponse, NamedList, Purpose } from './list.ts';

export const TEXTS = {
  notSecret: bilingual('记名，不保密。', 'Not secret.'),
  noDecision: bilingual('不是表决，不产生决定', 'This is not a binding vote'),
  evidenceLater: bilingual(
    '每条记录都有一张回执。结束以后，凭回执可以核对自己那一条有没有被改。',
    'You get a receipt for your response. After closing, you can use it to check that your response was not changed.',
  ),
  noEvidence: bilingual(
    '这件事在系统升级以前就结束了，没有回执和证据文件，只能依据本系统的记录和业主的签字。',
    'This ended before receipts and evidence files were introduced. The only evidence is the service’s records and the owners’ signatures.',
  ),
  checkHeading: bilingual('自己核对', 'Check it yourself'),
  checkNote: bilingual(
    '谁都可以核对这里的结果事后有没有被改；存了回执的，扫回执上的码，还能查到自己那一条。',
    'Anyone can check that the result has not been changed. Scan your receipt to check your own response too.',
  ),
  evidenceLimits: bilingual(
    '查不出来的：登记当时就作假的记录，和名册本身的错误。',
    'Verification cannot detect a response that was forged when it was entered, or an error in the roll.',
  ),
  checkResult: bilingual('核对结果，打印核验报告', 'Check it, and print a report'),
  saveEvidence: bilingual('下载证据文件', 'Download the evidence file'),
  withdrawalReceipt: bilingual('撤回的回执', 'The receipt for the withdrawal'),
  convenerPrefix: bilingual('发起：', 'From: '),
  totalsLater: bilingual('结束以后，总数在这一页公布。', 'The totals will be published here after closing.'),
  alternativesToPhone: bilingual(
    '不方便用手机的，可以请工作人员上门，或者填纸质表。',
    'Instead of using a phone, ask staff to come to your door, or fill in a paper form.',
  ),
  cancelledPrefix: bilingual('已经取消，不公布结果。理由：', 'Cancelled with no result. Reason: '),
  cancelledWithCountPrefix: bilingual('已经取消，不产生决定。理由：', 'Cancelled with no decision. Reason: '),
  viewMyResponse: bilingual('查我家的记录', 'View my response'),
  digest: bilingual('汇总表校验码', 'Summary table checksum'),
  digestHint: bilingual(
    '交给有关部门的汇总表，算出的校验码应当和这里一样。',
    'The table submitted to the authorities should have the same checksum.',
  ),

  toIdentity: bilingual('下一步：确认是您本人', 'Next: confirm who you are'),
  beginComment: bilingual('我要提意见', 'Comment'),
  chosen: bilingual('已选', 'Chosen'),
  maySkip: bilingual('不想答的题可以不选。', 'You can skip any question.'),
  several: bilingual('（可多选）', ' (several answers allowed)'),
  severalNote: bilingual(
    '可多选的题，各项相加可能超过 100%。',
    'Where several answers are allowed, they can add up to more than 100%.',
  ),
  chooseOne: bilingual('请先选一个答案。', 'Choose an answer first.'),
  writeComment: bilingual('请写下您的意见。', 'Write your comment first.'),
  tooLong: bilingual('写得太长了，请删去一些。', 'This is too long; shorten it.'),
  paragraph: bilingual('对哪一段有意见', 'Which paragraph?'),
  wholeDraft: bilingual('整个草案', 'The whole draft'),
  comment: bilingual('您的意见', 'Your comment'),
  remark: bilingual('还有什么想说的（可以不填）', 'Anything to add (optional)'),
  remarkIsNoObjection: bilingual(
    '这里写的不算异议；异议要另外提。',
    'This does not count as an objection. You can object separately.',
  ),
  objectionIsSeparate: bilingual(
    '投反对票不算提异议。受到影响、要求处理的，请点“我有异议”。',
    'Voting against is not an objection. If you are affected and want action, object as well.',
  ),
  questionSkipped: bilingual('没选', 'No answer'),

  changeResponse: bilingual('修改', 'Change'),
  withdrawResponse: bilingual('撤回', 'Withdraw'),
  withdrawWarning: bilingual(
    '撤回以后，您就算没有参加。结束以前还可以重新参加。',
    'You will count as not having taken part. You can respond again until it closes.',
  ),
  responseWithdrawn: bilingual('已撤回，现在算您没有参加。', 'Withdrawn: you count as not having taken part.'),
  cancel: bilingual('取消', 'Cancel'),
  toHome: bilingual('回我家', 'My Home'),
  toList: bilingual('看原文和进展', 'See the text and progress'),
  alsoAtHome: bilingual('以后在“我家”也找得到', 'You will also find it in My Home'),
  notSentYet: bilingual('还没有提交，请点下面的按钮。', 'Not sent yet: press the button below.'),
  replacesEarlier: bilingual(
    '您家已经有一条记录。再提交一次，就以新的为准。',
    'Your household has already responded. This will replace that response.',
  ),
  fromRemembered: bilingual(
    '这一条来自记住的手机或当面核验过的手机，没有另收验证码。',
    'This response was sent from a phone that was checked in person or already signed in, without a new SMS code.',
  ),
  addComment: bilingual('再提一条', 'Add another'),
  noResponse: bilingual('没有您家的记录。', 'There is no entry for your flat.'),
  mayChange: bilingual(
    '结束以前可以修改或撤回，以最后一次为准。',
    'You can change or withdraw your response until the deadline. Only your latest response counts.',
  ),
  surveyEndsEarly: bilingual('调查可能提前结束。', 'A survey can be closed early.'),
  voteEndsEarly: bilingual(
    '每户都表决了，就可能提前结束。',
    'This vote can be closed early once every home has voted.',
  ),
  replyNote: bilingual(
    '答复会登在这里，也会不记名地公布。',
    'The answer will appear here, and will be published without your name.',
  ),
  enteredByStaff: bilingual(
    '这一条是工作人员登记的。如果不是您的意思，请告诉居委会或街道。',
    'Staff entered this. If it is not what you said, tell the residents’ committee or the subdistrict office.',
  ),
  numberChanged: bilingual(
    '您的手机号是发布以后更改或补登的，这一条在汇总表上会注明。',
    'Your phone number was added or changed after publication, so this response is flagged in the summary table.',
  ),
  changeHeldBack: bilingual(
    '从改过的手机号发来的答复没有计入，算的是这里显示的。您本人要改，请上门签字或填纸质表；不是您发的，请告诉居委会或街道。',
    'A response from a changed phone number was not counted. The one shown here counts. To change it, sign in person or on paper. If you did not send the uncounted response, tell the subdistrict office.',
  ),
  entryCorrected: bilingual(
    '工作人员改过您家的登记，以这一条为准。',
    'Staff corrected your flat’s response. The one shown here counts.',
  ),
  ownLineReplaced: bilingual(
    '这一条取代了您家用手机作的答复。',
    'This entry replaced the answer that you sent by phone.',
  ),
  leftOut: bilingual(
    '发布以后，您被从名册上去掉了，这一次不计入。如果不对，请告诉居委会或街道。',
    'You were removed from the roll after publication, so your response does not count. If this is a mistake, tell the subdistrict office.',
  ),
  otherOwner: bilingual('换一位业主', 'Another owner'),

  result: bilingual('结果', 'Result'),
  circumstances: bilingual('名册变动和答复方式', 'Roll changes and response methods'),
  verdictDepends: bilingual(
    '工作人员的更正或登记影响了这个结果，详见下面。',
    'The outcome depends on corrections or responses entered by staff. See below.',
  ),
  objectionsPrefix: bilingual('另有', 'Also: '),
  didNotAnswer: bilingual('没有回答', 'Did not answer'),
  percentOfAll: bilingual('百分比按范围内的全体业主计算。', 'Percentages are of all owners who were asked.'),
  percentOfParticipants: bilingual(
    '同意、反对、弃权的百分比，按参与的业主计算。',
    'The percentage for each answer is based on those who took part.',
  ),
  roundingNote: bilingual(
    '百分比只留一位小数，加起来可能不正好是 100%。',
    'Percentages have one decimal, so they may not add up to exactly 100.',
  ),
  smallGroupWarning: bilingual(
    '人少的时候，从面积的总数可能推算出某一户的选择。',
    'If few people take part, the totals by area may reveal a household’s choice.',
  ),
  noticePeriodNote: bilingual(
    '表决要至少提前 15 天通知业主（《物业管理条例》第 14 条），发布当天不算，所以先公示，期满才开始。',
    'Owners get at least 15 days’ notice of a vote (Property Management Regulation, article 14), not counting the day of publication. Voting opens after that.',
  ),
  notCarriedNote: bilingual(
    '这次没有通过，不能照这个方案办。商量以后，可以请发起方重新表决。',
    'The plan did not pass and cannot go ahead. The organiser can call a new vote after further discussion.',
  ),
  tookPart: bilingual('参与', 'Turnout'),
  didNotTakePart: bilingual('没有参与', 'Did not take part'),
  objectionsNote: bilingual(
    '表决结果和异议分开记。表决通过，不等于异议已经解决，也不代替有关部门的手续。',
    'Objections are recorded separately. Passing a vote does not resolve them or replace a permit.',
  ),
  commentAdopted: bilingual('采纳', 'Adopted'),
  commentDeclined: bilingual('未采纳', 'Not adopted'),
  commentUnanswered: bilingual('待答复', 'To be answered'),
} satisfies Record<string, Bilingual>;

/** Labels for each purpose. `taken` confirms a response, and `again` links to it. */
export const ACTION_LABELS: Readonly<Record<Purpose, Readonly<Record<'taken' | 'again', Bilingual>>>> = {
  opinion: {
    taken: bilingual('已记下您的回答', 'Your answer is recorded'),
    again: bilingual('您已回答：查看或修改', 'You have answered: see or change it'),
  },
  comments: {
    taken: bilingual('已收到您的意见', 'Comment received'),
    again: bilingual('查看我的意见，或再提一条', 'See my comments, or add one'),
  },
  signed_vote: {
    taken: bilingual('已记下您的表决', 'Your vote is recorded'),
    again: bilingual('您已表决：查看或修改', 'You have voted: see or change it'),
  },
};

export const submitLabel = (purpose: Purpose, name: string): Bilingual =>
  purpose === 'signed_vote'
    ? bilingual(`以${name}的名义投出`, `Cast as ${name}`)
    : bilingual(`以${name}的名义提交`, `Send as ${name}`);

export const withdrawLabel = (name: string): Bilingual => bilingual(`以${name}的名义撤回`, `Withdraw as ${name}`);

const QUESTION_WORDS = [
  chineseOnly('是否'),
  chineseOnly('同意'),
  chineseOnly('表决'),
  chineseOnly('吗'),
  chineseOnly('？'),
];
const DO_YOU_AGREE = chineseOnly('，您同意吗？');

/**
 * Returns a consultation's heading, in Chinese. An open recorded vote's title is turned into a question if necessary.
 */
export const getQuestionLabel = ({ purpose, title, takes_lines }: NamedList): string =>
  purpose === 'signed_vote' && takes_lines && !QUESTION_WORDS.some((word) => title.includes(word))
    ? `${title}${DO_YOU_AGREE}`
    : title;

export const CHANNEL_LABELS: Readonly<Record<RecordedResponse['way'], Bilingual>> = {
  phone: bilingual('手机验证', 'by phone'),
  door: bilingual('上门签字', 'signed at the door'),
  paper: bilingual('纸质表', 'on paper'),
  mandate: bilingual('委托他人', 'by proxy'),
};

/** The options of a recorded vote. The service sends them only in Chinese. */
const VOTE_OPTIONS = [bilingual('同意', 'For'), bilingual('反对', 'Against'), bilingual('弃权', 'Abstain')];
export const optionLabel = (option: string): Bilingual =>
  VOTE_OPTIONS.find(({ zh }) => zh === option) ?? bilingual(option, option);

export const listChosen = ({ questions }: NamedList, { choices }: RecordedResponse, question: number): Bilingual[] =>
  (questions[question]?.options ?? []).filter((_, option) => choices[question]?.includes(option)).map(optionLabel);

/** Confirms that a response was recorded, quoting the answer if there is only one. */
export function describeRecorded(list: NamedList, line: RecordedResponse): Bilingual {
  const [chosen, ...more] = listChosen(list, line, 0);
  if (!chosen || more.length > 0 || list.questions.length > 1) return ACTION_LABELS[list.purpose].taken;
  return bilingual(`已记下：${chosen.zh}`, `Recorded: ${chosen.en}`);
}

export function describeLastDay({ closes_at }: NamedList): Bilingual {
  const { zh, en } = short(deadline(closes_at));
  return bilingual(`${zh} 截止前还能改`, `You can change it until ${en}`);
}

export function getReadersLabel({ convener }: NamedList): Bilingual {
  const staff: Partial<Record<NamedList['convener'], Bilingual>> = {
    owners_committee: bilingual('业委会', 'the committee'),
    preparatory_group: bilingual('筹备组', 'the preparatory group'),
  };
  const { zh, en } = staff[convener] ?? bilingual('工作人员', 'the staff');
  return bilingual(`不保密：${zh}、街道看得到`, `Not secret: visible to ${en} and the subdistrict office`);
}

export function describeReaders({ purpose, convener }: NamedList): Bilingual {
  const { zh, en } = CONVENERS[convener];
  // The community's staff can read the responses, no matter who convened the consultation.
  const isConvenedByCommunity = convener === 'owners_committee' || convener === 'preparatory_group';
  const staff = isConvenedByCommunity
    ? bilingual(zh, en)
    : bilingual(`业委会或筹备组、${zh}`, `The community’s committee and ${en.toLowerCase()}`);

  const published = {
    opinion: bilingual(
      `对外只公布总数。${TEXTS.smallGroupWarning.zh}`,
      `Only totals are published. ${TEXTS.smallGroupWarning.en}`,
    ),
    comments: bilingual(
      '意见和答复会公布，不带房号和姓名。',
      'Comments and answers are published without flat or name.',
    ),
    signed_vote: bilingual(
      '各户的选择会交给有关部门。对外只公布总数和（如有）各楼层的分摊，从中可能推算出某一户的选择。',
      'Each household’s choice is sent to the authorities. Only totals and any costs per floor are published, but these may reveal a household’s choice.',
    ),
  }[purpose];

  return bilingual(
    `${staff.zh}的工作人员和街道、社区的监督人员能看到您的房号、姓名和所填内容。${published.zh}`,
    `${staff.en}’s staff and the supervisor see your flat, your name and what you enter. ${published.en}`,
  );
}

/** Explains the limits of verification for a consultation that was running when the server was upgraded. */
export function describeProvedFrom({
  signed_end: end,
  published_at,
}: Pick<NamedList, 'signed_end' | 'published_at'>): Bilingual | undefined {
  if (!end || end.proved_from === published_at) return undefined;
  const { zh, en } = day(end.proved_from);
  return bilingual(
    `系统在${zh}升级，这以前的改动也查不出来。`,
    `It also cannot detect changes made before the service was upgraded on ${en}.`,
  );
}

export const paragraphLabel = (number: number | undefined): Bilingual =>
  number ? bilingual(`第 ${number} 段`, `Paragraph ${number}`) : TEXTS.wholeDraft;

export const listOptions = (options: readonly string[]): Bilingual =>
  bilingual(`选项有“${options.join('”“')}”。`, `The options are “${options.join('”, “')}”.`);

export const countOptions = (count: number): Bilingual => bilingual(`共 ${count} 个选项`, `${count} options`);

export const describeSkippedQuestion = (number: number): Bilingual =>
  bilingual(
    `第 ${number} 题还没有选。不想答的话，请再点一次。`,
    `You have not answered question ${number}. Press again to skip it.`,
  );

export const describeCommentCounts = (received: number, answered: number): Bilingual =>
  bilingual(`收到意见 ${received} 条，已答复 ${answered} 条`, `Comments received: ${received}; answered: ${answered}`);

export const describeLapsedCount = (lines: number): Bilingual =>
  bilingual(
    `另有 ${lines} 份因为名册上的业主变了，没有计入。`,
    `Entries left out because the owner on the roll changed: ${lines}.`,
  );

const MAJORITIES = {
  ordinary: bilingual(
    '通过的条件：参与的人数和面积都到三分之二，其中同意的人数和面积都过半。',
    'To pass, two thirds must take part and more than half of them agree, by number of owners and by area.',
  ),
  special: bilingual(
    '通过的条件：参与的人数和面积都到三分之二，其中同意的人数和面积都到四分之三。',
    'To pass, two thirds must take part and three quarters of them agree, by number of owners and by area.',
  ),
};

export const describeMajority = (subject: NonNullable<NamedList['subject']>): Bilingual =>
  MAJORITIES[majorityOf(subject)];
