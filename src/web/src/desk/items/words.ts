import { withTitles } from '../../base/titles.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';

export const TEXTS = {
  newHeading: bilingual('新建表决', 'New poll'),
  first: bilingual('小区第一次开业主大会', 'The first assembly of the community'),
  firstNote: bilingual(
    '规约和议事规则先用范本。建好以后，事项和全文都可以改。',
    'The management rules and the rules of procedure start from model texts. You can change the questions and their texts afterwards.',
  ),
  other: bilingual('没有合适的范本', 'No template fits'),
  otherNote: bilingual('例如改建、利用公共部分经营。', 'For example, rebuilding or commercial use of common areas.'),
  againNote: bilingual(
    '换届，或者上次没有选成。从选举委员、管理规约、议事规则三项改起。',
    'Use this for a new term, or if nobody was elected. It includes the election, the management rules and the rules of procedure.',
  ),
  firstGo: bilingual('就用这份，新建', 'Create with these questions'),
  otherGo: bilingual('自己写', 'Write your own'),
  again: bilingual('重新选举业主委员会', 'Elect a new committee'),
  againGo: bilingual('从这三项改起', 'Start with these three'),
  create: bilingual('新建', 'Create'),
  created: bilingual('已经新建。请看一遍下面的内容。', 'The poll has been created. Please check it below.'),

  heading: bilingual('表决事项与规则', 'Questions and rules'),
  changeable: bilingual(
    '发布会议公告以前，事项都可以改。',
    'The questions can be changed until the meeting is announced.',
  ),
  fixed: bilingual(
    '会议公告已经发布，事项和规则不能再改。',
    'The meeting has been announced, so the questions and rules can no longer be changed.',
  ),
  cancelled: bilingual(
    '这次表决已经取消，事项和规则不能再改。',
    'This poll was cancelled, so the questions and rules can no longer be changed.',
  ),
  asked: bilingual('选票上问什么', 'Ballot questions'),
  none: bilingual('还没有表决事项。', 'There are no questions yet.'),
  edit: bilingual('修改事项', 'Change the questions'),
  ballot: bilingual('看业主看到的选票', 'Preview the ballot'),
  document: bilingual(
    '还没有附上全文。业主要先看到全文，才好表决。',
    'The full text is missing. Owners have to read it before they decide.',
  ),
  isModel: bilingual(
    '全文还是范本的原文。请按本小区的情况改，并请律师或街道看一遍。',
    'This is still the model text. Adapt it, and have a lawyer or the subdistrict office review it.',
  ),
  evidenceClause: bilingual(
    '其中关于证据文件的约定只是草稿，要请律师看。',
    ' The clause on evidence files is a draft that a lawyer should review.',
  ),
  whole: bilingual('看全文', 'The full text'),
  unreachable: withTitles(({ chair }) =>
    bilingual(
      `怎么改：请${chair.zh}在“进度”里退回到“准备中”，再到“全部规则”，把“怎么选候选人”改成对每人投同意、反对、弃权。`,
      `To fix this, the ${chair.en} must return the poll to preparation under “Progress”, then choose “for, against or abstain on each” under “All rules”.`,
    ),
  ),
  contact: bilingual('业主找谁帮忙', 'Contact for owners'),
  contactNone: bilingual(
    '还没有写。公告和发给业主的材料都要印上这个人的电话。',
    'No contact has been added yet. Their phone number will appear on notices and voting materials.',
  ),
  contactOnce: bilingual(
    '这次表决只问一次：会印在每份公告上。纸质选票在这个地点领，投票箱也先放在那里，以后可以改。',
    'These details are printed on every notice. Paper ballots and the ballot box will be at this location, which you can change later.',
  ),
  helperPlace: bilingual('在哪里找（例：社区服务站）', 'Location (such as the community office)'),
  boxesSaid: bilingual('投票箱：', 'Ballot boxes: '),
  contactSet: bilingual('写上找谁帮忙', 'Add a contact'),
  change: bilingual('修改', 'Change'),
  rules: bilingual('按什么规则', 'Voting rules'),
  rulesAll: bilingual('看全部规则，或者改一条', 'See all rules, or change one'),
  rulesSee: bilingual('看全部规则', 'See all rules'),
  finish: bilingual('去把事项填完整', 'Complete the questions'),

  editHeading: bilingual('修改表决事项', 'Change the questions'),
  saved: bilingual('已经保存', 'Saved'),
  title: bilingual('这次会议叫什么', 'Title of the poll'),
  titleHint: bilingual('印在选票和公告上。', 'Printed on the ballot and on notices.'),
  text: bilingual('说明（可以不写）', 'Explanation (optional)'),
  pollAnnexesHint: bilingual(
    '只和某一项有关的文件（方案、预算、合同），请加在那一项里。',
    'If a plan, budget or contract concerns only one question, attach it to that question.',
  ),
  itemAnnexesHint: bilingual(
    '这一项的方案、预算、合同等。业主在选票上这一项里就能打开。',
    'Attach any plan, budget or contract for this question. Owners can open them from the ballot.',
  ),
  pollAnnexes: bilingual('整个会议的附件', 'Attachments for the whole meeting'),
  more: bilingual('不常用的设置', 'Advanced settings'),
  itemAnnexes: bilingual('附件（一般不用）', 'Attachments (rarely needed)'),
  questions: bilingual('选票上的事项，按这个顺序', 'The questions, in the order of the ballot'),
  question: bilingual('选票上怎么问', 'Wording on the ballot'),
  full: bilingual('全文（可以不写）', 'Full text (optional)'),
  fullDocument: bilingual('全文', 'Full text'),
  useModel: bilingual('用范本起草', 'Start from a model text'),
  modelNote: bilingual(
    '范本只是草稿，不是法律意见。请按本小区情况修改，并请律师或街道审阅。',
    'The model is a draft in Chinese, not legal advice. Adapt it to the community, and have a lawyer or the subdistrict office read it.',
  ),
  fullHint: bilingual(
    '业主点“看全文”就能看到。可以从 Word 里复制、粘贴。',
    'Owners see it when they choose “Read the full text”. You can paste it from Word.',
  ),
  scope: bilingual('选什么', 'Type of election'),
  wholeCommittee: bilingual('整个委员会', 'The whole committee'),
  vacancies: bilingual('只补选空缺的委员', 'Vacant seats only'),
  seats: bilingual('应选几位委员', 'Number of seats'),
  seatsHint: bilingual('整个委员会必须是单数。', 'A full committee needs an odd number of seats.'),
  alternates: bilingual('候补委员最多几位', 'Maximum number of alternates'),
  up: bilingual('上移', 'Up'),
  down: bilingual('下移', 'Down'),
  removeQuestion: bilingual('删掉这一项', 'Remove this question'),
  remove: bilingual('删掉', 'Remove'),
  removed: bilingual('删掉了：', 'Removed: '),
  undo: bilingual('撤销', 'Undo'),
  add: bilingual('加一项', 'Add a question'),
  whichSubject: bilingual('这是哪一类事？', 'What kind of matter is it?'),
  whichSubjectHint: bilingual(
    '类别决定参加表决的业主里要多少人同意。选错了，决定可能无效；拿不准请问街道。',
    'The kind decides how many of those who vote must agree. The wrong kind can invalidate the decision, so ask the subdistrict office if you are unsure.',
  ),
  changeSubject: bilingual('改类别', 'Change the kind'),
  addWhat: bilingual('要表决什么？', 'What is to be decided?'),
  oneElection: bilingual('一次表决只能选举一次', 'A poll can include only one election'),

  ballotHeading: bilingual('业主看到的选票', 'Ballot contents'),
  ballotNote: bilingual(
    '手机上一次显示一项，顺序和文字就是这样。纸质选票的内容相同。',
    'Phones show one question at a time, in this order but with a different layout. The paper ballot has the same content.',
  ),
  candidatesLater: bilingual(
    '候选人公布以后，会排在这里。',
    'The candidates will appear here once they are published.',
  ),
  back: bilingual('返回表决事项', 'Back to the questions'),

  name: bilingual('姓名', 'Name'),
  nameHint: bilingual('例：王书记', 'For example: Secretary Wang'),
  phone: bilingual('电话', 'Telephone'),
  mobileDigits: bilingual(
    '手机号是 11 位，这个号码位数不对，请核对。',
    'A mobile number has 11 digits, and this one does not. Please check it.',
  ),
  phoneHint: bilingual(
    '只写数字、空格和“-”，例：0431-88880000',
    'Digits, spaces and “-” only, for example 0431-88880000',
  ),
  place: bilingual('在哪里（也可以领纸质选票）', 'Location (also for collecting paper ballots)'),
  placeHint: bilingual('例：社区服务站', 'For example: the community office'),
  hours: bilingual('什么时间（可以不写）', 'Opening hours (optional)'),
  hoursHint: bilingual('例：每天 9 点到 17 点', 'For example: daily, 9:00 to 17:00'),
  boxes: bilingual('投票箱放在哪里（可以不写）', 'Ballot box locations (optional)'),
  boxesHint: bilingual(
    '每行写一个地方，最多 4 个，每个不超过 40 个字。',
    'Enter up to 4 locations, one per line, with at most 40 characters each.',
  ),
  contactPublic: bilingual(
    '这些会公开。已经印好的材料不会跟着变。',
    'These details are public. Anything already printed will not change.',
  ),
} satisfies Record<string, Bilingual>;

export const describeSuggestedAlternates = (count: number) =>
  bilingual(`按本地的规定，建议 ${count} 人。`, `Local law suggests ${count}.`);

/** Describes the number of seats and alternates, such as `应选委员 5 人，候补最多 2 人`. */
export const describeSeatCounts = (seats: number, alternates: number) =>
  alternates > 0
    ? bilingual(`应选委员 ${seats} 人，候补最多 ${alternates} 人`, `Seats: ${seats}; alternates: ${alternates} at most`)
    : bilingual(`应选委员 ${seats} 人`, `Seats: ${seats}`);

export const describeSeatChange = (before: Bilingual): Bilingual =>
  bilingual(
    `报名开始时定的是：${before.zh}。改了名额，已经贴出的报名通知就不对了，要写更正公告。`,
    `Nominations began with ${before.en}. If you change the numbers, any posted call for candidates needs a correction.`,
  );
