import type { EntryKind } from '../../base/board.ts';
import { bilingual, chineseOnly, type Bilingual } from '../../i18n/text.ts';

export const TEXTS = {
  board: bilingual('公告栏', 'Board'),
  writeNotice: bilingual('发公告', 'Post a notice'),
  communityPage: bilingual('公告都在小区主页上', 'Notices are on the community page'),
  pageHint: bilingual(
    '每个楼道贴一张二维码，长期有效，业主扫码就能看。',
    'Post the page’s QR code in each stairwell. The code does not expire.',
  ),
  noPage: bilingual(
    '彩排的小区没有主页，这里发的公告只有工作人员看得到。',
    'A rehearsal has no public page, so only staff can see these notices.',
  ),
  printPoster: bilingual('打印楼道二维码', 'Print the QR poster (in Chinese)'),
  openPage: bilingual('打开小区主页', 'Open the community page'),
  postedEntries: bilingual('已发的公告', 'Posted notices'),
  noEntries: bilingual(
    '还没有公告。通知、合同、公共收益的账目、维修的结算，都在这里发。',
    'Nothing yet. Post notices, contracts, accounts and final repair costs here.',
  ),
  pollNotice: bilingual('表决的公告', 'Poll notice'),
  filesTakenDown: bilingual('附件已撤下', 'Files taken down'),

  kind: bilingual('类别', 'Category'),
  title: bilingual('标题', 'Title'),
  text: bilingual('正文', 'Text'),
  textHint: bilingual(
    '称呼、落款和日期会自动加上。有附件或金额的，正文可以不写。',
    'The greeting, signature and date are added automatically. The text is optional if you add files or figures.',
  ),
  from: bilingual('开始日期', 'Start date'),
  until: bilingual('截止日期', 'End date'),
  periodOptional: bilingual(
    '这份公告说的是哪段时间，如合同的期限。没有就不填。',
    'The period that this notice covers, such as a contract’s term. Leave it empty if there is none.',
  ),
  maybeContract: bilingual(
    '这是和物业公司签的合同吗？类别选“物业服务合同”，到期以前才有提醒。',
    'Is this the property company’s contract? Choose that category to get a reminder before it expires.',
  ),
  makeContract: bilingual('改为物业服务合同', 'Change the category'),
  contractPeriod: bilingual(
    '请填合同的起止日期。到期以前，“今天”会提醒您请业主表决是否续聘。没有期限的合同可以不填。',
    'Enter the contract’s term. Before it ends, “Today” reminds you to let the owners vote on renewing it. Leave the dates empty if the contract has no fixed term.',
  ),
  repair: bilingual('哪项维修的结算', 'Which repair is this the final cost for?'),
  noRepair: bilingual('不是结算（如紧急使用）', 'None (such as emergency use)'),
  noRepairsYet: bilingual(
    '表决通过、结果生效的维修，完工后可以在这里公示结算和各户分摊。现在还没有。',
    'There are no approved repairs yet. Once a repair is approved and the result is final, you can post its final cost and each flat’s share here.',
  ),
  finalSum: bilingual('结算金额（元）', 'Final cost (yuan)'),
  confirmExcess: bilingual(
    '金额没有填错，照实公示，并写明超出了表决金额',
    'The amount is correct. Post it with a note that it exceeds the approved amount',
  ),
  signer: bilingual('落款', 'Signed by'),
  relayedSigner: ({ zh, en }: Bilingual): Bilingual =>
    bilingual(
      `您不代表这个单位，落款后面会注明“${zh}”，不用盖章。请把原件拍照作为附件，原件上的日期写在正文里。`,
      `You do not represent this organisation, so the signature will be marked “${en}” and needs no seal. Attach a photo of the original, and give its date in the text.`,
    ),
  details: bilingual('收支明细（必须附上）', 'The detailed accounts (required)'),
  overdrawn: bilingual(
    '期末余额是负数。请核对收入和支出有没有写错。',
    'The closing balance is negative. Check income and spending for a typing mistake.',
  ),
  closingHint: bilingual(
    '期初余额加收入减支出。请和明细核对。',
    'Opening balance + income − spent. Compare it with the detailed accounts.',
  ),
  addPeriod: bilingual('填起止日期', 'Add start and end dates'),
  cancelledNote: bilingual(
    '可以改成自己的话。没有写明取消的是哪次表决，系统会在末尾补一句。',
    'You may use your own words. If your text does not say which poll is cancelled, that information is added at the end.',
  ),
  delayedNote: bilingual(
    '可以改成自己的话。打算公开写明理由、按原定时间开始的，不要发这份通知。',
    'You can edit the wording. Do not post this if you plan to publish a reason and open voting on time.',
  ),
  rulesFilledIn: bilingual(
    '已经填好业主大会通过的文本。表决时有附件的，请一并添加；只改了几条的，请换成改好的全文。',
    'The text that the owners adopted has been filled in. Add any attachments from the poll. If the owners amended only some clauses, replace this with the full amended rules.',
  ),
  uncoveredPeriod: ({ zh, en }: Bilingual): Bilingual =>
    bilingual(
      `${zh}的账目也该公布，但不在这一份里。请把开始日期改早，或者另发一份。`,
      `The accounts for ${en} are also due, but are not covered here. Choose an earlier start date, or post them separately.`,
    ),
  filesPublic: bilingual(
    '发布后任何人都能打开附件。PDF 的正文和批注都会公开；请先下载查看，确认没有身份证号、手机号、银行账号等个人信息。',
    'Once posted, the files are public. PDFs keep their comments, so download each one and check that it contains no ID numbers, phone numbers, bank accounts or other personal data.',
  ),
  correctionNote: (number: number): Bilingual =>
    bilingual(
      `更正第 ${String(number)} 号公告。原来的公告留在公告栏上，并注明已有更正。原来的公告里有个人信息的，还要打开它点“撤下”。`,
      `This corrects notice ${String(number)}, which stays on the board and is marked as corrected. If that notice contains personal data, take it down too.`,
    ),
  repostNote: (number: number): Bilingual =>
    bilingual(
      `第 ${String(number)} 号公告已经撤下，这一份会代替它，文字和附件要重新填。只是撤错了的，请回到那份公告点“恢复”。`,
      `Notice ${String(number)} was taken down. This one replaces it, so add the text and files again. If it was taken down by mistake, go back and restore it.`,
    ),
  hasNumbers: (numbers: readonly string[]): Bilingual =>
    bilingual(
      `公告里有像电话、证件或银行卡的号码：${numbers.join('、')}。是业主个人的，请回去删掉；是办公电话或者本人同意公开的，可以发布。身份证号码一律不能发布。`,
      `These look like phone, ID or card numbers: ${numbers.join(', ')}. Remove any that belong to an owner. Office phone numbers are fine, but ID card numbers are never accepted.`,
    ),
  previewEntry: bilingual('看一遍再发布', 'Preview before posting'),
  permanentWarning: bilingual(
    '发布后所有人都能看到，不能修改。写错了，可以再发一份更正；带了个人信息，可以撤下。',
    'Once posted, this notice is public and cannot be edited. You can post a correction, or take it down if it contains personal data.',
  ),
  postEntry: bilingual('发布', 'Post it'),
  backToForm: bilingual('回去修改', 'Go back'),
  entryPosted: bilingual(
    '已发布到小区主页。请打印、盖章，贴到小区的公告栏。',
    'Published on the community page. Now print it, stamp it and post it on the notice board.',
  ),
  relayedPosted: bilingual(
    '已发布到小区主页。要张贴的，请贴对方盖了章的原件；这里打印的是代录件，不用盖章。',
    'Published on the community page. Use the stamped original for the notice board. Copies printed here need no seal.',
  ),

  entryIsPublic: (number: number): Bilingual =>
    bilingual(`第 ${number} 号公告已发布`, `Notice ${number} has been posted`),
  entryIsDown: (number: number): Bilingual =>
    bilingual(`第 ${number} 号公告已撤下`, `Notice ${number} has been taken down`),
  entryIsCorrected: (number: number): Bilingual =>
    bilingual(`第 ${number} 号公告已被更正`, `Notice ${number} has been corrected`),
  printNotice: bilingual('打印公告', 'Print the notice (in Chinese)'),
  onPage: bilingual('在小区主页上看', 'See it on the community page'),
  postCorrection: bilingual('发更正', 'Post a correction'),
  toCorrection: bilingual('这份公告已有更正，看更正后的', 'This notice has been corrected. View the correction'),
  openingMismatch: ({ zh, en }: Bilingual): Bilingual =>
    bilingual(
      `上一期现在的期末余额是 ${zh}，和这一期的期初余额不一致。请给这一期也发更正。`,
      `The previous period now closes with ${en}, which differs from this opening balance. Correct this entry too.`,
    ),
  remainder: bilingual('仍然公开的部分', 'What stays public'),
  resultStays: bilingual(
    '这是系统计票的结果，不能更正，也不能撤下。标题里有个人信息的，请街道、社区或系统管理员撤下那次调查或表决的标题。',
    'This result was counted automatically and cannot be corrected or taken down. If its title contains personal data, ask a supervisor or the operator to take down the consultation’s title.',
  ),
  termStays: bilingual(
    '这份公告是按业委会的任期记录自动发布的。有错的，请改任期记录；只有街道、社区或系统管理员能撤下。',
    'This notice was generated from the committee’s records. If it is wrong, correct those records. Only a supervisor or the operator can take it down.',
  ),
};

/** Prefilled text for notices, which are always in Chinese. */
export const DRAFTS = {
  contractTitle: (company: string): string =>
    company ? chineseOnly(`与${company}签订的物业服务合同`) : chineseOnly('物业服务合同'),
  accountsTitle: (period: string): string => chineseOnly(`${period}公共收益收支情况`),
  correctionPrefix: chineseOnly('更正：'),

  cancelledTitle: (poll: string): string => chineseOnly(`关于取消《${poll}》的通知`),
  cancelledText: (poll: string, reason: string): string =>
    chineseOnly(
      `《${poll}》已经取消。\n取消的原因：${reason}\n这次表决不再进行；如果您收到了这次表决的投票通知单或选票，它们已经作废；如果已经投票，票不再计入。其他表决不受影响。重新表决的，另行公告。`,
    ),
  cancelledWord: chineseOnly('取消'),
  isCancelled: (poll: string): string => chineseOnly(`《${poll}》已经取消。`),

  delayedTitle: (poll: string): string => chineseOnly(`关于《${poll}》推迟开始投票的通知`),
  delayedText: (poll: string, planned: string, expected: string, end: string): string =>
    chineseOnly(
      `《${poll}》原定 ${planned} 开始投票。因为会议公告贴晚了，要等公告期满，投票预计推迟到${expected}开始。\n截止时间不变，仍是 ${end}。\n对会议公告有异议的，可以提到投票开始以前，其他内容不变；推迟不影响已经收到的投票通知单。`,
    ),
  delayedWord: chineseOnly('推迟'),
  isDelayed: (poll: string): string => chineseOnly(`《${poll}》推迟开始投票。`),
};

/** A title that contains both words is probably the property company's contract. */
export const CONTRACT_WORDS = [chineseOnly('物业'), chineseOnly('合同')];

export const VALIDATION_ERRORS = {
  endBeforeStart: bilingual('截止日期不能早于开始日期', 'The period ends before it begins'),
  periodNotOver: bilingual('这一期还没有结束，截止日期不能晚于今天', 'The end date cannot be later than today'),
  gapAfterLastPeriod: ({ zh, en }: Bilingual): Bilingual =>
    bilingual(
      `上一期到${zh}为止，这一期要从第二天开始`,
      `The previous period ended on ${en}, so this one must start the next day`,
    ),
  openingMismatch: ({ zh, en }: Bilingual): Bilingual =>
    bilingual(
      `期初余额要等于上一期的期末余额 ${zh}。上一期有错的，请先更正上一期`,
      `The last period closed with ${en}. If that is wrong, correct it first`,
    ),
  excessUnconfirmed: bilingual(
    '超过了表决通过的金额。请核对；没有填错的，请勾选下面的确认',
    'This exceeds the approved amount. If it is correct, tick the box below',
  ),
  noDetails: bilingual('请附上收支明细（PDF 或照片）', 'Attach the detailed accounts (PDF or photo)'),
};

/** Explains which entries belong to each kind. */
export const KIND_HINTS: Readonly<Record<EntryKind, Bilingual>> = {
  notice: bilingual('停水停电、活动、施工等日常通知。', 'Everyday news, such as works or events.'),
  decision: bilingual(
    '在别处作出的业主大会决定。在业票表决的，结果会自己出现在小区主页上。',
    'Decisions that the owners made elsewhere. Results of polls held here appear automatically.',
  ),
  committee: bilingual('业委会的工作报告、联系方式等。', 'The committee’s reports, or how to reach it.'),
  rules: bilingual('已经通过的管理规约、议事规则。', 'Rules that the owners have adopted.'),
  service_contract: bilingual('和物业公司签的合同。', 'The contract with the property company.'),
  contract: bilingual('维修合同、广告和场地合同。', 'Contracts for repairs, advertising or space.'),
  fund: bilingual(
    '维修的结算和各户分摊，或者不经表决的紧急使用。',
    'A repair’s final cost and each flat’s share, or emergency spending without a vote.',
  ),
  accounts: bilingual(
    '填期初余额、收入和支出，附上收支明细。',
    'Opening balance, income and spending, with the detailed accounts.',
  ),
  expenses: bilingual('业委会工作经费的收支。', 'The committee’s running costs.'),
};
