import { extentSaid, type Part } from '../../base/extent.ts';
import { withTitles } from '../../base/titles.ts';
import { hasTimeOfDay } from '../../community/lists/list.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import { day, deadline, moment } from '../calendar.ts';
import type { TEXTS as POLL_SCOPE_TEXTS } from '../scope/words.ts';
import type { Household, NamedList, RecordedResponse } from './list.ts';

const STATES: Readonly<Record<NamedList['state'], Bilingual>> = {
  draft: bilingual('还没有发布', 'not published'),
  published: bilingual('公示中', 'in notice period'),
  open: bilingual('进行中', 'running'),
  closed: bilingual('已结束', 'closed'),
  cancelled: bilingual('已取消', 'cancelled'),
};
const OVERDUE = bilingual('已截止，还可以补录', 'deadline passed; paper forms can still be entered');

export const stateLabel = ({ state, takes_lines: takesLines }: NamedList): Bilingual =>
  state === 'open' && !takesLines ? OVERDUE : STATES[state];

const CHANNEL_LABELS: Readonly<Record<NonNullable<Household['way']>, Bilingual>> = {
  phone: bilingual('手机', 'by phone'),
  door: bilingual('上门', 'at the door'),
  paper: bilingual('纸质', 'on paper'),
  mandate: bilingual('委托', 'by proxy'),
};

/** How and when an owner answered. */
export function describeSigning(way: RecordedResponse['way'], at: string): Bilingual {
  const when = hasTimeOfDay(way) ? moment(at) : day(at);
  return bilingual(`${CHANNEL_LABELS[way].zh} · ${when.zh}`, `${CHANNEL_LABELS[way].en} · ${when.en}`);
}

export const formatChoices = ({ questions }: NamedList, choices: RecordedResponse['choices']): string =>
  choices
    .map((chosen, index) => chosen.map((option) => questions[index]?.options[option]).join(' + ') || '—')
    .join(' / ');

export const scopeLabel = (scope: readonly Part[]): Bilingual =>
  scope.length > 0 ? extentSaid(scope) : bilingual('全小区', 'The whole community');

/** The period ends at the actual closing time if the list was closed before its deadline. */
export function periodLabel({
  opens_at: from,
  closes_at: closes,
  ended_at: ended = closes,
  state,
}: NamedList): Bilingual {
  const until = deadline(state === 'closed' && Date.parse(ended) < Date.parse(closes) ? ended : closes);
  return bilingual(`${moment(from).zh} 至 ${until.zh}`, `${moment(from).en} to ${until.en}`);
}

export const TEXTS = {
  heading: bilingual('意见与签名', 'Asking owners'),
  chooseTemplate: bilingual('要问业主什么？', 'What do you want to ask?'),
  notSecret: withTitles(({ chair, member }) =>
    bilingual(
      `这里办的都是记名的，不保密：${chair.zh}、${member.zh}和街道社区监督人看得到每户填了什么，对外只公布合计和各楼层的分摊，从中可能推算出某一户的选择。`,
      `These responses are not secret. The ${chair.en}, members and supervisors can see each home’s answers. Only totals and each floor’s cost share are published, but those can reveal a home’s choice.`,
    ),
  ),
  noDecision: bilingual('不是表决，不产生决定。', 'This is not a vote and decides nothing.'),
  newPoll: bilingual('新建表决', 'New poll'),
  running: (lists: number): Bilingual =>
    lists > 0
      ? bilingual(`${lists} 件事正在问业主`, `Consultations in progress: ${lists}`)
      : bilingual('现在没有在问业主的事', 'No consultations are in progress'),
  drafts: (lists: number): Bilingual => bilingual(`${lists} 份还没有发布。`, `Not published yet: ${lists}.`),
  pastDeadline: (lists: number): Bilingual =>
    bilingual(`${lists} 件已经截止，合计还没有公布。`, `Past the deadline, totals not published yet: ${lists}.`),
  endedLists: bilingual('办过的', 'Past'),
  backToLists: bilingual('返回列表', 'Back to the list'),
  title: bilingual('标题', 'Title'),
  state: bilingual('状态', 'Status'),
  convener: bilingual('由谁署名', 'Issued by'),
  annexesAndConvener: bilingual('附件和署名', 'Attachments and issuer'),

  text: bilingual('说明', 'Text'),
  draftText: bilingual('草案全文', 'The whole draft'),
  draftHint: bilingual(
    '从 Word 或微信里复制，贴在这里。每一行算一段，系统自动编号。',
    'Paste it from Word or WeChat. Each line becomes a numbered paragraph.',
  ),
  placeholdersHint: bilingual('下面几项会填进说明里。', 'These details will be inserted into the text.'),
  contact: bilingual('联系人和电话', 'Contact name and phone'),
  contactHint: bilingual(
    '业主有疑问找谁。会写在说明的末尾，对外公开。',
    'The contact details are published at the end of the text.',
  ),
  question: (number: number): Bilingual => bilingual(`第 ${number} 题`, `Question ${number}`),
  options: (number: number): Bilingual => bilingual(`第 ${number} 题的选项`, `Options for question ${number}`),
  optionsHint: bilingual('一行一个，2 到 9 个。', 'Enter 2 to 9 options, one per line.'),
  allowSeveral: bilingual('可以多选', 'Owners may choose several'),
  examples: bilingual('也可以用现成的题：', 'Or use one of these: '),
  usualOptions: bilingual('常用的选项：', 'Usual options: '),
  addQuestion: bilingual('再加一题', 'Add a question'),
  removeQuestion: (number: number): Bilingual => bilingual(`删去第 ${number} 题`, `Remove question ${number}`),
  daysToAnswer: bilingual('给业主几天填写', 'Days for owners to answer'),
  daysHint: bilingual(
    '这些天从公示期满算起：按规定，表决要至少提前 15 天通知业主。遇到春节、国庆这样的长假，自动延长一周。下一步会显示具体日期。',
    'This period starts after the legal notice period of at least 15 days. A long holiday, such as the Spring Festival, adds a week. The next step shows the dates.',
  ),
  toPreview: bilingual('下一步：预览', 'Next: preview'),
  annexWarning: bilingual(
    '发布以后，任何人都能打开附件，不能再更换；撤下会留下公开的记录。请先下载查看，确认没有身份证号、手机号等个人信息。',
    'Once published, attachments are public and cannot be replaced. Taking one down leaves a public note. Download them first and check that they contain no personal data.',
  ),
  toSignedVote: bilingual('改为记名表决', 'Make it a recorded vote'),
  toSignedVoteHint: bilingual(
    '人少的时候，不如直接记名表决：不用找人保管计票的钥匙，也不用印投票通知单，写好的内容和范围会带过去。',
    'With so few voters, a recorded vote is simpler because it needs no decryption keys or voting slips. Your text and scope will be copied over.',
  ),

  notPublished: bilingual('还没有发布', 'Not published yet'),
  readFirst: bilingual('请先核对上面的日期和下面的内容。', 'First check the dates above and the text below.'),
  previewHeading: bilingual('业主会看到的内容', 'What owners will read'),
  firstScreen: bilingual('业主先看到', 'What owners see first'),
  secondScreen: bilingual('填写的时候看到（在这里试填不会保存）', 'When they respond (what you try here is not saved)'),
  content: bilingual('全文和附件', 'Text and attachments'),
  alreadyVoting: bilingual(
    '这些住户里，有人还有一项记名表决没有结束。如果是同一件事，请不要再发布。那一项是：',
    'Some of these homes are already in another recorded vote. Do not publish this one if it is about the same matter. The other vote is: ',
  ),
  publishWarning: bilingual(
    '发布以后，内容、范围和时间都不能再改。标题、说明、题目和附件是公开的；各户的回答只公布合计，但人少的时候，从面积合计可能推算出某一户的选择。',
    'After publishing, the text, scope and dates are fixed. The title, text, questions and attachments are public. Answers are published only as totals, but if few take part, the totals by area can reveal a home’s choice.',
  ),
  placeholdersLeft: bilingual(
    '说明里还有没填的空，请先点“修改”。',
    'The text still has blanks. Choose “Edit” to fill them in.',
  ),
  publishList: bilingual('发布', 'Publish'),
  listPublished: bilingual(
    '已发布。请把链接发到业主群，把公告贴到楼门口。',
    'Published. Send the link to the owners’ group chat, and post the notice at the building entrances.',
  ),
  editButton: bilingual('修改', 'Edit'),
  removeDraft: bilingual('删除', 'Delete'),
  removeNote: bilingual(
    '这份还没有发布。删除以后不能恢复。',
    'This has not been published. Deleting it cannot be undone.',
  ),

  announceHeading: bilingual('通知业主', 'Tell the owners'),
  announceHint: bilingual(
    '系统不会自动通知业主。安排了三长（上门的人）的，他们在上门页面能看到这一份。',
    'Owners are not notified automatically. Canvassers can see this consultation on their page.',
  ),
  rehearsalNote: bilingual(
    '彩排没有公开页，这个链接业主打不开。',
    'A rehearsal has no public page, so owners cannot open this link.',
  ),
  printNotice: bilingual('打印公告', 'Print the notice (in Chinese)'),
  printResult: bilingual('打印结果，用来张贴', 'Print the result to post (in Chinese)'),
  printForm: bilingual('打印纸质签名表', 'Print the paper form (in Chinese)'),
  printTable: bilingual('打印汇总表', 'Print the summary table (in Chinese)'),
  saveTable: bilingual('汇总表存为 Excel', 'Save the table for Excel'),
  saveCsv: bilingual('下载原始数据', 'Download the source data'),
  table: bilingual('汇总表', 'summary table'),
  evidenceFile: bilingual('证据文件', 'Evidence file'),
  evidenceNote: bilingual(
    '有人质疑的，请他核对：事后有没有改过，查得出来。',
    'Anyone who doubts the result can use this file to check that nothing was changed afterwards.',
  ),
  saveFullEvidence: bilingual('下载完整的证据文件', 'Download the full evidence file'),
  fullEvidenceHint: bilingual(
    '完整的文件可以重新计票，里面有姓名和各户的选择，只交给街道或法院。下载会记入操作记录。',
    'The full file allows a recount. It contains names and choices, so give it only to the authorities or a court. The download is logged.',
  ),
  ownLineHint: bilingual(
    '业主要查自己那一条是否计入的，在核对页打开完整的文件和该业主的回执图片，只把打印的报告交给本人。',
    'To show an owner that their response counts, open the full file and their receipt on the verification page. Give the owner only the report.',
  ),
  tableHint: bilingual(
    '汇总表上有姓名和每户的回答，只交给受理的部门，不要张贴，不要发到群里。',
    'The table contains names and answers. Give it only to the responsible authority. Never post it or share it in a group chat.',
  ),
  digest: bilingual('汇总表校验码', 'Table checksum'),

  progress: bilingual('进展', 'Progress'),
  totals: bilingual('合计', 'Totals'),
  answeredOf: (answered: number, entitled: number): Bilingual =>
    bilingual(`${entitled} 户中 ${answered} 户已填写`, `${answered} of ${entitled} homes have answered`),
  onNotice: bilingual('正在公示', 'In the notice period'),
  everybodyAnswered: bilingual(
    '每户都填写了，可以结束。',
    'Every home has answered, so you can close the consultation.',
  ),
  timeIsUp: bilingual(
    '已经截止。请录完纸质签名表，等它自动结束。现在就结束，业主会看到“工作人员没有等满两天就结束了”。',
    'The deadline has passed. Enter the paper forms and wait for the consultation to close automatically. If you close it now, the result will say that staff did not wait the full two days for late entries.',
  ),
  answerBy: ({ closes_at: at }: NamedList): Bilingual =>
    bilingual(`${deadline(at).zh} 截止。`, `Responses are accepted until ${deadline(at).en}.`),
  endingRules: bilingual('结束、补录和取消', 'Closing, late entry and cancelling'),
  opensLater: ({ opens_at: at }: NamedList): Bilingual =>
    bilingual(
      `${moment(at).zh} 自动开始，之前不能签字。`,
      `The consultation opens automatically on ${moment(at).en}. Nobody can sign before then.`,
    ),
  progressHint: bilingual(
    '结束以前，这些数字只有工作人员看得到，请不要外传。',
    'Only staff can see these figures until the consultation closes. Do not share them.',
  ),
  answer: bilingual('回答', 'Answer'),
  people: bilingual('人数', 'People'),
  area: bilingual('面积', 'Area'),
  answeredLabel: bilingual('已填写', 'Answered'),
  didNotAnswer: bilingual('没有填写', 'No response'),
  skippedQuestion: bilingual('这一题没答', 'Skipped this one'),
  ofAll: (whole: Bilingual): Bilingual => bilingual(`占全体 ${whole.zh}`, `of all ${whole.en}`),
  ofTakingPart: (whole: Bilingual): Bilingual =>
    bilingual(`占已填写的 ${whole.zh}`, `of the ${whole.en} that took part`),
  lapsedCount: (lines: number): Bilingual =>
    bilingual(
      `另有 ${lines} 条因房屋过户或名册更正而失效。`,
      `Responses voided by a sale or a correction to the roll: ${lines}.`,
    ),
  afterFailure: bilingual(
    '下一步：打印结果，把结果告诉业主；问问没有参与和不同意的住户，答复异议。商量好了可以重新表决，要重新公示，这一次的票不带过去。',
    'Next, post the result, talk to those who did not vote or voted against, and answer the objections. Then you can hold a new vote with a new notice period. Earlier responses are not carried over.',
  ),
  voteAgain: bilingual('照这一份重新起草', 'Draft a new vote from this one'),
  noPermit: bilingual(
    '表决结果和异议是两件事。通过不等于可以开工，还要按本地的规定处理异议、办理手续。',
    'Passing a vote is not a permit to start work. You must still handle objections and follow the local procedure.',
  ),

  closeList: bilingual('结束并公布合计', 'Close and publish the totals'),
  closeNote(isBeforeDeadline: boolean): Bilingual {
    const timing = isBeforeDeadline
      ? bilingual(
          '现在结束，结果上会写明是在截止时间以前结束的。',
          'The result will say that the consultation was closed before its deadline.',
        )
      : bilingual(
          '现在结束，业主会在结果上看到“工作人员没有等满两天就结束了”。不着急的，请等它自动结束。',
          'The result will say that staff did not allow the full two days for late entries. Unless it is urgent, let it close automatically.',
        );
    return bilingual(
      `${timing.zh}结束以后不能再填写，也不能补录。请先录完纸质签名表；有人上门收签名的，请他们联网上传。合计会对外公布。结果上还会写明：各种方式答复的户数，登记、名册和手机号更正过几处。`,
      `${timing.en} No responses can be added afterwards, so enter all paper forms and ask canvassers to upload theirs first. The totals will be published, along with the number of responses by each method and the number of corrections to entries, flats and phone numbers.`,
    );
  },
  closeLater: bilingual(
    '到截止时间，或者每户都填写以后，才能结束。发布以后从名册上去掉的住户，也算在“每户”里。',
    'You can close the consultation after the deadline, or once every home has responded, including any removed from the roll since publication.',
  ),
  entryEnds: (at: string): Bilingual =>
    bilingual(
      `按截止时的名册计算。截止以前签的，可以补录到 ${deadline(at).zh}，到时自动结束。名册的更正、改过的手机号和补录的户数，会随结果公布。`,
      `The result uses the roll as it was at the deadline. Forms signed in time can be entered until ${deadline(at).en}, when the consultation closes automatically. The result discloses the number of roll corrections, changed phone numbers and late entries.`,
    ),
  listClosed: bilingual('已结束，合计已经公布。', 'Closed; the totals are public.'),
  cancelList: bilingual('取消这一份', 'Cancel this consultation'),
  cancelNote: bilingual(
    '取消以后不能恢复，已经填写的都不作数。',
    'This cannot be undone, and none of the responses will count.',
  ),
  cancelVoteNote: bilingual(
    '已经有人表决的，会公布表决的人数；满 5 人的，同意、反对、弃权的人数也会公布。',
    'The number of owners who have voted will be published. If five or more have voted, the totals for each choice will be published too.',
  ),
  cancelReason: bilingual('取消的原因（会公布）', 'Reason (published)'),
  cancelledReasonLabel: bilingual('取消的原因', 'Reason for cancellation'),

  households: bilingual('各户情况', 'Homes'),
  responses: bilingual('每户填了什么', 'What each home answered'),
  responsesHint: bilingual('不公开；查看会记入操作记录', 'Not public; each access is logged'),
  flat: bilingual('房号', 'Flat'),
  name: bilingual('姓名', 'Name'),
  everybody: bilingual('全部', 'All'),
  noPhone: bilingual('名册上没有手机号，请上门或用纸质签名表', 'No phone on the roll: visit, or use a paper form'),
  evidence: bilingual('方式和时间', 'How and when'),
  scan: bilingual('扫描件', 'Scan'),
  signature: bilingual('签名', 'Signature'),
  agent: bilingual('代理人', 'Proxy'),
  enteredBy: bilingual('录入人', 'Entered by'),
  paragraph: (number: number | undefined): Bilingual =>
    number === undefined
      ? bilingual('整份草案', 'The whole draft')
      : bilingual(`第 ${number} 段`, `Paragraph ${number}`),

  enterPaperForms: bilingual('录入纸质签名表', 'Enter paper forms'),
  enterHint: bilingual(
    '照着纸上写的录入。一户填过几次的，以签字最晚的为准。',
    'Enter what the paper says. If a home has answered more than once, the most recently signed response counts.',
  ),
  enterFlat: bilingual('例：101 或 3-1-101', 'For example: 101 or 3-1-101'),
  chooseHousehold: bilingual('是哪一户', 'Home'),
  noFlat: bilingual(
    '范围内没有这个房号。名册漏了的，请先到“业主名册”补上。',
    'This flat is not in scope. If it is missing from the roll, add it there first.',
  ),
  manyFlats: bilingual('符合的太多，请连楼栋、单元一起写。', 'Too many matches. Add the building and stairwell.'),
  alreadyWithdrawn: bilingual('这一户的答复已经撤回。', 'This home’s answer was withdrawn.'),
  withdrawnLabel: bilingual('已撤回', 'Withdrawn'),
  alreadyAnswered: bilingual('这一户已经填写过。', 'This home has answered before.'),
  replacesOwnAnswer: bilingual(
    '这一户用手机填写过。这张纸如果取代它，结果里会公布有几户被取代。',
    'This home has already responded by phone. The result will disclose how many phone responses were replaced by paper forms.',
  ),
  paperWithdraws: bilingual('这张纸写的是撤回', 'This form withdraws a response'),
  comment: bilingual('业主写的意见', 'What the owner wrote'),
  chooseParagraph: bilingual('针对哪一段', 'Paragraph'),
  signedOn: bilingual('签字日期', 'Signed on'),
  agentField: bilingual('代理人姓名（本人签的不用填）', 'Proxy’s name (leave empty if the owner signed)'),
  agentHint: bilingual(
    '代签的，扫描件里要有委托书。',
    'If a proxy signed, the scan must include the proxy authorisation.',
  ),
  scanField: bilingual('照片或扫描件', 'Photo or scan'),
  scanHint: bilingual(
    '要看得清签名。许多张扫成一个 PDF 的，选一次就行。',
    'The signature must be legible. If one PDF contains several forms, you only need to select it once.',
  ),
  notEntered: bilingual(
    '这一张还没有录入。要算上它，请点“录入”。',
    'This form has not been entered yet, so it will not count.',
  ),
  discardPaper: bilingual('不录这一张，关闭', 'Discard and close'),
  enterNext: bilingual('录入，接着录下一张', 'Enter and continue'),
  paperEntered: (flat: Bilingual, answers: string): Bilingual =>
    answers
      ? bilingual(`已录入：${flat.zh}，${answers}。`, `Entered: ${flat.en}, ${answers}.`)
      : bilingual(`已录入：${flat.zh}。`, `Entered: ${flat.en}.`),
  paperCorrected: bilingual(
    '上次那一张已标为录错，不再算数。',
    'The last form is marked as mistyped, and no longer counts.',
  ),
  paperSuperseded: (flat: Bilingual): Bilingual =>
    bilingual(
      `这一张没有算上：${flat.zh}另有一份日期更晚的，仍以那一份为准。如果那是录错的纸质表，请勾上“上次录错了”，再点“录入”。`,
      `This form does not count, because ${flat.en} has a later response. If that was a mistyped paper form, enter this one again as a correction.`,
    ),
  paperCorrects: bilingual('上次录错了，用这一张更正', 'The last form was mistyped; this corrects it'),
  commentIsNoObjection: bilingual(
    '这里的话不算异议，也不印在汇总表上。业主写了采光、噪音等影响的，请关闭以后再点“录入书面异议”。',
    'This does not count as an objection and is not printed in the table. If the owner mentions harm such as noise or loss of light, enter a written objection too.',
  ),
  ownerNotified: bilingual('会发短信告知业主。', 'The owner will be told by SMS.'),

  comments: bilingual('收到的意见', 'Comments received'),
  unansweredCount: (comments: number): Bilingual => bilingual(`${comments} 条还没有答复`, `${comments} not answered`),
  noComments: bilingual('还没有收到意见。', 'There are no comments yet.'),
  reply: bilingual('答复', 'Answer'),
  commentAdopted: bilingual('采纳', 'Adopted'),
  commentDeclined: bilingual('不采纳', 'Not adopted'),
  reason: bilingual('理由或说明', 'Reason'),
  reasonHint: bilingual('不采纳的，一定要写理由。', 'A reason is required if you do not adopt the comment.'),
  summary: bilingual('公布的意见内容', 'Comment to publish'),
  summaryHint: bilingual(
    '意见和答复都会公布，不写是谁提的。请删去姓名、房号、电话。',
    'The comment and your reply are published without the author’s name. Remove any names, flats and phone numbers.',
  ),
  replySend: bilingual('公布答复', 'Publish the answer'),

  shares: bilingual('费用分摊', 'Shares of the cost'),
  sharesTotal: (amount: Bilingual, flats: number): Bilingual =>
    bilingual(`共 ${amount.zh}，${flats} 户分摊`, `${amount.en}, shared by ${flats}`),
  sharesLater: bilingual(
    '各户分摊在发布以后算：公示期间就能公布，业主表决以前看得到。',
    'You can calculate the cost shares after publishing. Do so during the notice period, so that owners see them before voting.',
  ),
  toShares: bilingual('算各户分摊', 'Work out the shares'),
  sharesHint: bilingual(
    '算出每户出多少，公布各楼层的金额。',
    'Work out what each flat pays, and publish the amounts by floor.',
  ),
  estimateNote: bilingual(
    '表决还没有结束，现在算的是预计分摊。通过以后，请按同意出资的住户再保存一次。',
    'The vote is not over, so this is an estimate. If the vote passes, select the homes that agreed to pay and save again.',
  ),
  confirmPayers: bilingual(
    '已经勾上了表决时同意的住户。同意加装不等于同意出资，请逐户核对；汇总表上留有出资人签字的位置。',
    'Homes that voted in favour are ticked. A vote is not a promise to pay, so check with each home. The summary table has space for their signatures.',
  ),
  notCarried: bilingual('表决没有通过，不用分摊。', 'The vote did not pass, so there is no cost to split.'),
  amount: bilingual('要分摊的金额（元）', 'Amount to share, in yuan'),
  amountHint: bilingual(
    '请核对：要的是总费用，有补贴的先减去补贴。',
    'Check that it is the whole cost, less any subsidy.',
  ),
  byFloor: bilingual('每层的份数', 'Weight of each floor'),
  byFloorHint: bilingual(
    '先按一楼不出、每高一层多一份填好了，请按业主的约定修改。车位、储藏室和看不出楼层的房屋没有勾选。',
    'By default, the ground floor pays nothing and each higher floor pays one more share. Adjust this to what the owners agreed. Parking spaces, storage rooms and flats with an unknown floor are not ticked.',
  ),
  floor: (floor: number): Bilingual => bilingual(`${floor} 楼`, `Floor ${floor}`),
  paysColumn: bilingual('出资', 'Pays'),
  weight: bilingual('份数', 'Weight'),
  share: bilingual('分摊', 'Share'),
  notInFavour: bilingual('表决时没有同意', 'did not vote in favour'),
  sum: bilingual('合计', 'Total'),
  saveShares: bilingual('保存并公布', 'Save and publish'),
  sharesPublic: bilingual(
    '对外只公布各楼层每户的金额，不公布房号和姓名。',
    'Only the amount for a flat on each floor is published, without flats or names.',
  ),
  sharesSaved: bilingual('分摊已保存。', 'The cost shares have been saved.'),
} satisfies Record<string, Bilingual | ((...args: never[]) => Bilingual)>;

/** Labels for the scope picker. They differ from a poll's, because a list has no roll to publish. */
export const SCOPE_TEXTS = {
  scope: bilingual('问哪些业主', 'Who is asked'),
  part: bilingual('只问部分楼栋或单元', 'Only some buildings or stairwells'),
  hint: bilingual(
    '人数和面积只算范围内的房屋。',
    'Only flats within this scope count towards the totals of voters and area.',
  ),
  named: (scope: readonly Part[]): Bilingual =>
    bilingual(`范围：${extentSaid(scope).zh}`, `Who is asked: ${extentSaid(scope).en}`),
} satisfies Partial<typeof POLL_SCOPE_TEXTS>;

export const RESPONSE_STATES = {
  replaced: bilingual('已被取代', 'replaced'),
  mistyped: bilingual('录错了，已更正', 'mistyped, and corrected'),
  withdrawal: bilingual('撤回', 'withdrawal'),
  lapsed: bilingual('已失效', 'lapsed'),
};

export const MARK_LABELS: Readonly<Record<RecordedResponse['marks'][number], Bilingual>> = {
  changed_number: bilingual('号码改过', 'changed number'),
  kept_over_changed_number: bilingual('改号后另有答复，未计入', 'an answer from a changed phone number did not count'),
  replaces_own_line: bilingual('取代了手机答复', 'replaces an answer submitted by phone'),
  replaces_entered_line: bilingual('改过登记', 'replaces an earlier entry'),
  entered_late: bilingual('截止后补录', 'entered after the deadline'),
  entered_again: bilingual('撤回后重新登记', 'entered again after a withdrawal'),
  remembered: bilingual('未另收验证码', 'sent from a checked or remembered phone without a new SMS code'),
};
