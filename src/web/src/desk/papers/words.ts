import type { PaperState } from '../../api/enums.ts';
import type { Schema } from '../../base/query.ts';
import { withTitles } from '../../base/titles.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import { orIfSigned } from '../ballot-kind.ts';
import { moment } from '../calendar.ts';

export const BALANCE: Readonly<Record<keyof Schema<'PaperBalance'>, Bilingual>> = {
  printed: bilingual('印制', 'printed'),
  issued: bilingual('发出', 'issued'),
  unused: bilingual('未用', 'unused'),
  returned: bilingual('收回', 'returned'),
  outstanding: bilingual('未收回', 'not returned'),
  valid: bilingual('有效', 'valid'),
  void: bilingual('作废', 'void'),
  duplicate: bilingual('重复', 'duplicate'),
};

/** Labels for the states of a paper ballot. */
export const STATES: Readonly<Record<PaperState, Bilingual>> = {
  unused: BALANCE.unused,
  issued: bilingual('还没登记送达', 'no hand-out recorded'),
  handed_over: bilingual('已交给业主', 'handed over'),
  valid: bilingual('已收回', 'received'),
  void: BALANCE.void,
  duplicate: BALANCE.duplicate,
};

export const ENVELOPES: Readonly<Record<Schema<'EnvelopeSeen'>, Bilingual>> = {
  sound: orIfSigned(bilingual('完好，有签名', 'sealed and signed'), bilingual('完好，有签名', 'intact and signed')),
  by_agent: bilingual('完好，代理人或监护人签的', 'signed by the proxy or guardian'),
  by_voter: bilingual('完好，有代理人但是本人签的', 'signed by the owner, who has a proxy'),
  unsigned: bilingual('没有签名', 'not signed'),
  torn: orIfSigned(bilingual('拆开或破损', 'open or torn'), bilingual('破损', 'torn')),
  not_the_voter: bilingual('不是本人或代理人交的', 'returned by someone else'),
  spoiled: bilingual('业主写错了，要换一张', 'spoiled by the owner'),
  other: bilingual('别的问题', 'faulty in another way'),
};

export const REJECTIONS: Readonly<Partial<Record<Schema<'RejectedEnvelope'>['because'], Bilingual>>> = {
  ...ENVELOPES,
  late: bilingual('过了截止时间', 'too late'),
};

export const ANSWERS = [bilingual('同意', 'for'), bilingual('反对', 'against'), bilingual('弃权', 'abstain')] as const;

export const TEXTS = {
  balance: bilingual('纸质选票的张数', 'Paper ballot totals'),
  explain: bilingual(
    '“发出”含还没交到手的。这些数怎么算',
    'How these are counted (“issued” includes undelivered ballots)',
  ),
  countsSerials: bilingual(
    '“印制”数的是编号，重印不另算。印发给某一户就算“发出”，没交到手里也算；“未用”是还没分给哪一户的备用票。',
    '“Printed” counts serial numbers, so reprints are not added. A ballot is “issued” once it is assigned to a voter, even before delivery. “Unused” ballots are spares.',
  ),
  forTellers: bilingual('这一步由计票人来做。', 'Only tellers can do this.'),

  print: bilingual('纸质选票', 'Paper ballots'),
  printWhen: bilingual(
    '从名册锁定到投票截止，可以印发纸质选票。',
    'You can print paper ballots once the voter list is locked and until voting ends.',
  ),
  printHeading: bilingual('一、印票', '1. Print the ballots'),
  chooseHomes: bilingual('到“各户”选户打印', 'Choose the homes to print'),
  all: bilingual('每一张票', 'All paper ballots'),
  search: bilingual('房号或编号', 'Flat or serial'),
  serial: bilingual('编号', 'Serial'),
  room: bilingual('房号', 'Flat'),
  state: bilingual('情况', 'Status'),
  again: bilingual('重印这一张', 'Print again'),

  desk: orIfSigned(bilingual('收票台', 'Envelope desk'), bilingual('收票台', 'Ballot desk')),
  deskWhen: orIfSigned(
    bilingual(
      '从投票开始到开始计票，在这里登记收回的信封。',
      'Envelopes are recorded here from the start of voting until the count begins.',
    ),
    bilingual(
      '从投票开始到开始计票，在这里登记收回的票。',
      'Ballots are recorded here from the start of voting until the count begins.',
    ),
  ),
  recordBefore: orIfSigned(
    bilingual(
      '票箱里的信封，也要在截止以前登记：',
      'Envelopes in the ballot boxes must also be recorded before voting closes: ',
    ),
    bilingual('票箱里的票，也要在截止以前登记：', 'Ballots in the boxes must also be recorded before voting closes: '),
  ),
  nonePrinted: bilingual(
    '还没有给哪一户印过纸质选票。要发纸质选票，请先去：',
    'No paper ballots have been printed yet. To hand one out, first go to:',
  ),
  tooEarly: orIfSigned(
    bilingual(
      '投票还没有开始。提前交回的信封不要拆，请收好，等投票开始再登记。',
      'Voting has not opened yet. If an envelope is returned early, keep it sealed and record it once voting opens.',
    ),
    bilingual(
      '投票还没有开始。提前交回的票请收好，等投票开始再登记。',
      'Voting has not opened yet. If a ballot is returned early, keep it safe and record it once voting opens.',
    ),
  ),
  late: orIfSigned(
    bilingual(
      '收票已经结束。现在登记的信封，一律作废。',
      'The collection has ended. Any envelope recorded now will be void.',
    ),
    bilingual(
      '收票已经结束。现在登记的票，一律作废。',
      'The collection has ended. Any ballot recorded now will be void.',
    ),
  ),
  ownPapers: (count: number): Bilingual =>
    orIfSigned(
      bilingual(
        `还没收回的票里，有 ${count} 张是您发出的。这些信封您不能扫，请另一位计票人用自己的账号来扫。`,
        `You gave out ${count} of the unreturned ballots, so the other teller must scan those from their own account.`,
      ),
      bilingual(
        `还没收回的票里，有 ${count} 张是您发出的。这些票您不能扫，请另一位计票人用自己的账号来扫。`,
        `You gave out ${count} of the unreturned ballots, so the other teller must scan those from their own account.`,
      ),
    ),
  sameHand: orIfSigned(
    bilingual(
      '这张票是您印发或登记送达的，请另一位计票人用自己的账号来扫。信封没有作废。',
      'You issued this ballot or recorded its hand-out, so the other teller must scan it. The envelope is not void.',
    ),
    bilingual(
      '这张票是您印发或登记送达的，请另一位计票人用自己的账号来扫。它没有作废。',
      'You issued this ballot or recorded its hand-out, so the other teller must scan it. It is not void.',
    ),
  ),
  confirmBoxFirst: bilingual(
    '投票已经截止。请先由两人确认票箱，选好是哪一箱，再扫一次。',
    'Voting has ended. Have two people confirm the box, select it, and scan this again.',
  ),
  sortFirst: orIfSigned(
    bilingual(
      '先挑出没有签名、有破损的信封，最后选好情况再扫。信封都不要拆。',
      'Set unsigned and damaged envelopes aside, and scan them last with their condition selected. Do not open any envelope.',
    ),
    bilingual(
      '先挑出没有签名、有破损的票，最后选好情况再扫。',
      'Set unsigned and damaged ballots aside, and scan them last with their condition selected.',
    ),
  ),
  startCamera: bilingual('用摄像头连续扫', 'Scan with the camera'),
  stopCamera: bilingual('关掉摄像头', 'Turn off the camera'),
  noCamera: bilingual(
    '打不开摄像头。请允许浏览器使用它，或者用扫码枪、输入编号。',
    'The camera could not be opened. Allow the browser to use it, use a barcode reader, or type the serials.',
  ),
  envelope: orIfSigned(bilingual('下一个信封', 'The next envelope is'), bilingual('下一张票', 'The next ballot is')),
  scan: orIfSigned(
    bilingual('扫信封上的码，或输入编号后按回车', 'Scan the envelope, or type its serial and press Enter'),
    bilingual('扫票上的码，或输入编号后按回车', 'Scan the ballot, or type its serial and press Enter'),
  ),
  record: bilingual('登记', 'Record it'),
  refused: bilingual('没有登记', 'not recorded'),
  awaitsClock: orIfSigned(
    bilingual(
      '这些信封要等上面的时间确认以后才能登记。要换人登录来确认的，回来请再扫一次：',
      'These envelopes are waiting for the time above to be confirmed. If you sign out for that, scan them again afterwards: ',
    ),
    bilingual(
      '这些票要等上面的时间确认以后才能登记。要换人登录来确认的，回来请再扫一次：',
      'These ballots are waiting for the time above to be confirmed. If you sign out for that, scan them again afterwards: ',
    ),
  ),
  recordedBefore: bilingual('登记过了', 'already recorded'),
  unsent: orIfSigned(
    bilingual(
      '这些信封还没有登记上，请再试一次。投票期间一直连不上的，把它们投进票箱就行：',
      'These envelopes are not recorded yet, so try again. If the connection stays down during voting, put them in a ballot box: ',
    ),
    bilingual(
      '这些票还没有登记上，请再试一次。投票期间一直连不上的，把它们投进票箱就行：',
      'These ballots are not recorded yet, so try again. If the connection stays down during voting, put them in a ballot box: ',
    ),
  ),
  retry: bilingual('再试一次', 'Try again'),
  before: bilingual('刚才登记的', 'Recorded just now'),

  count: bilingual('计票', 'Count paper ballots'),
  countWhen: bilingual(
    '投票截止以后，两位计票人在这里计票。',
    'After voting ends, two tellers count the ballots here.',
  ),
  noPapers: bilingual(
    '没有收回纸质选票，这一页不用清点。',
    'No paper ballots were returned, so there is nothing to count here.',
  ),
  validPapers: bilingual('有效票', 'valid ballots'),
  blank: bilingual('空白', 'blank'),
  invalid: bilingual('无效', 'invalid'),

  agreed: bilingual('两个人都确认了合计。', 'Both counters have confirmed the totals.'),
  sheet: bilingual('计票单', 'Tally sheet'),
  printSheet: bilingual('打印计票单', 'Print the tally sheet (in Chinese)'),
  sign: bilingual('每位计票人都在上面签字。', 'Every teller signs it.'),
  upload: bilingual('一位计票人上传签好字的计票单（照片或 PDF）', 'One teller uploads the signed sheet (photo or PDF)'),
  uploaded: bilingual('已经上传。', 'Uploaded.'),
  scanSaved: bilingual(
    '文件已经下载，请在浏览器的“下载”里打开核对。',
    'Open the file from your browser’s downloads and check it.',
  ),
  lookAtScan: bilingual('看上传的计票单', 'View the uploaded sheet'),
  sealHow: bilingual(
    '另一位计票人看过以后封存。封存以后发现数错了，要两个人决定重新计票。请把选票装好、贴上封条保存。',
    'The other teller reviews and seals the tally sheet. After that, only a recount can correct it, so store the ballots under seal.',
  ),
  recountHow: bilingual(
    '正在重新计票。请两个人当着见证人，照纸质选票重新录。每捆 25 张，换上新封面，不用原来的核对码。至少一人要是上次没有数过的，负责人也可以。',
    'This is a recount. Two people count the ballots again before the witnesses, in bundles of 25 with new covers and new check codes. At least one must be new to the count, and can be the chair.',
  ),
  cannotRecount: bilingual(
    '重新计票由负责人、成员、计票人或监督人来数，候选人和物业人员要回避。',
    'The chair, members, tellers and supervisors can recount, unless they are candidates or property staff.',
  ),
  sealRecountHow: bilingual(
    '没有上传的那一位，先点“看上传的计票单”，再封存。封存以后，新结果马上取代原来的，不能再重数。',
    'The other counter views the uploaded sheet, and can then seal it. The new result then replaces the old one, and cannot be recounted again.',
  ),
  setAside: orIfSigned(
    bilingual(
      '拆信封以前，请先挑出这些编号的，不要拆，算作“作废”。这几户计的是补发的票：',
      'Before opening any envelopes, take these out, keep them sealed and count them as void. Their replacements count instead: ',
    ),
    bilingual(
      '计票以前，请先挑出这些编号的，算作“作废”。这几户计的是补发的票：',
      'Before you count, take these out and treat them as void. Their replacements count instead: ',
    ),
  ),
  photosFirst: bilingual(
    '还没有开箱照片，备案要用。请先在下面的“开箱记录”里上传。',
    'You need photos of the box opening for the filing. Upload them below first.',
  ),
  addLists: bilingual('补传签收表的照片', 'Add photos of the signature lists'),
  withoutPhotos: bilingual('照片不在手边，先封存，以后补传', 'Seal now and add the photos later'),
  seal: bilingual('看过了，封存', 'Confirm and seal'),
  sealed: bilingual('计票单已封存：', 'Tally sheet sealed on '),
  toResult: bilingual('看结果', 'See the result'),
};

export const HAND_OUT = {
  heading: bilingual('二、送完以后，按单元登记', '2. Record the hand-out by stairwell'),
  how: bilingual(
    '照签收表，只给送到了的户留着勾，再上传签收表的照片。请在截止以前办：漏登的票照样算数，但结果公告会写明漏登了多少、会不会影响结果。',
    'Leave only the flats that received a ballot ticked, then upload a photo of the signature list. Do this before voting ends. Unrecorded ballots still count, but the result notice mentions them and says whether the outcome depends on them.',
  ),
  ended: bilingual(
    '投票已经截止。漏登的签收表还可以补传，留作备案的证据。这些票照样算数，也不耽误结果生效，但结果公告仍会写明漏登了多少。',
    'Voting has ended. You can still add a forgotten list as evidence for the filing. Its ballots count and do not delay the result, but the result notice still mentions them.',
  ),
  building: bilingual('登记哪一栋', 'Building to record'),
  progress: (handed: number, total: number): Bilingual =>
    bilingual(`${total} 户，已送 ${handed} 户`, `${handed} of ${total} handed out`),
  list: (number: number): Bilingual => bilingual(`第 ${number} 号签收表`, `Signature list ${number}`),
  record: (count: number): Bilingual =>
    bilingual(`这 ${count} 户送到了，上传签收表`, `Confirm these ${count} and upload the list`),
  withoutPhoto: bilingual('先登记，照片以后补', 'Confirm now and add the photo later'),
};

export const SEALS = {
  sealBefore: orIfSigned(
    bilingual(
      '票箱里的信封等截止以后再扫。当面交来的可以现在扫，扫过的另装一袋封好。到截止时，两人给票箱贴封条、写时间。截止：',
      'Scan the envelopes in the boxes after voting ends. You can scan those handed to you now, and keep them in a separate sealed bag. Two tellers seal each box and note the time by the end of voting: ',
    ),
    bilingual(
      '票箱里的票等截止以后再扫。当面交来的可以现在扫，扫过的另装一袋封好。到截止时，两人给票箱贴封条、写时间。截止：',
      'Scan the ballots in the boxes after voting ends. You can scan those handed to you now, and keep them in a separate sealed bag. Two tellers seal each box and note the time by the end of voting: ',
    ),
  ),
  heading: orIfSigned(
    bilingual('每个票箱的信封都扫完，才能计票', 'Scan every box before you count'),
    bilingual('每个票箱的票都扫完，才能计票', 'Scan every box before you count'),
  ),
  how: orIfSigned(
    bilingual(
      '到了公告的开箱时间，请见证人看封条，拍照。当着他们取出信封，数一数，不要拆。印票的那位填个数，另一位用自己的账号确认，接着扫信封。',
      'At the announced time, show the seals to the witnesses and take photos. Count the unopened envelopes in front of them. The teller who printed the ballots enters the numbers. The other confirms them from their own account and scans the envelopes.',
    ),
    bilingual(
      '到了公告的开箱时间，请见证人看封条，拍照。当着他们取出票，数一数。印票的那位填张数，另一位用自己的账号确认，接着扫票。',
      'At the announced time, show the seals to the witnesses and take photos. Count the ballots in front of them. The teller who printed the ballots enters the numbers. The other confirms them from their own account and scans the ballots.',
    ),
  ),
  box: bilingual('哪个票箱（会公开）', 'Box name (published)'),
  envelopes: orIfSigned(
    bilingual('里面有几个信封（空的填 0）', 'Number of envelopes (0 if empty)'),
    bilingual('里面有几张票（空的填 0）', 'Number of ballots (0 if empty)'),
  ),
  badNumber: bilingual('请只写数字', 'Use digits only'),
  sealed: bilingual('封条上写的封箱时间', 'Time written on the seal'),
  lateQuestion: bilingual(
    '封箱比截止晚了一点。截止以后，还有人往这个箱里投票吗？',
    'This box was sealed a little late. Did it take any ballots after voting ended?',
  ),
  noLateBallots: bilingual(
    '没有，我能确认。这一箱照常计入，结果里写明时间和确认人',
    'No, I can confirm that. The box counts, and the result states the time and who confirmed it',
  ),
  maybeLateBallots: orIfSigned(
    bilingual('有，或者说不准。这一箱都不计入', 'Yes, or I am not sure. None of its envelopes will count'),
    bilingual('有，或者说不准。这一箱都不计入', 'Yes, or I am not sure. None of its ballots will count'),
  ),
  lateWarning: orIfSigned(
    bilingual(
      '这个时间比截止晚了一小时以上，这一箱的信封都不能计入。这里填的是贴封条的时间，不是开箱的时间，请再看一遍。',
      'This is an hour or more after voting ended, so none of this box’s envelopes will count. Check that you entered when it was sealed, not when it was opened.',
    ),
    bilingual(
      '这个时间比截止晚了一小时以上，这一箱的票都不能计入。这里填的是贴封条的时间，不是开箱的时间，请再看一遍。',
      'This is an hour or more after voting ended, so none of this box’s ballots will count. Check that you entered when it was sealed, not when it was opened.',
    ),
  ),
  reason: bilingual('为什么要改（会公开）', 'Reason for the correction (published)'),
  differenceIsPublished: bilingual(
    '改动的数目会作为存疑选票写进结果。多到可能改变结果的，结果上会有警告。',
    'The result lists any difference as doubtful ballots, and carries a warning if they could change the outcome.',
  ),
  describe: bilingual('填好了，请另一位确认', 'Save it for the other teller'),
  waiting: bilingual('等另一位计票人确认', 'Waiting for the other teller'),
  confirm: bilingual('我是另一位，确认无误', 'Confirm as the second person'),
  correct: bilingual('填错了，或有扫不上的', 'Correct this box'),
  further: bilingual('还有别的票箱', 'Add another box'),
  from: bilingual('从哪个票箱取出的', 'Ballot box'),
  next: orIfSigned(
    bilingual(
      '请往下翻：有要复核的信封先复核，再填“开箱记录”，就可以计票了。',
      'Scroll down, review any envelopes listed there, and record the box opening to start the count.',
    ),
    bilingual(
      '请往下翻：有要复核的票先复核，再填“开箱记录”，就可以计票了。',
      'Scroll down, review any ballots listed there, and record the box opening to start the count.',
    ),
  ),
  unsettled: bilingual(
    '还不能填“开箱记录”。请往下翻，先处理没登记上的和要复核的票。',
    'You cannot record the box opening yet. Scroll down, and deal with the ballots that are unrecorded or need review.',
  ),
  lateMark: bilingual('（封晚了，不计入）', ' (sealed late, so not counted)'),
  admitted: (count: number): Bilingual =>
    orIfSigned(
      bilingual(
        `这个票箱更正过。扫过的信封里有 ${count} 个有效，不用再扫，请和有效的放在一起。`,
        `This box was corrected. Scanned envelopes that are valid: ${count}. Put them with the valid ones without scanning them again.`,
      ),
      bilingual(
        `这个票箱更正过。扫过的票里有 ${count} 张有效，不用再扫，请和有效的放在一起。`,
        `This box was corrected. Scanned ballots that are valid: ${count}. Put them with the valid ones without scanning them again.`,
      ),
    ),
  stillCounted: (count: number): Bilingual =>
    orIfSigned(
      bilingual(
        `已经记为有效的 ${count} 个信封不能撤回，请照常计票。结果里会写明；可能改变结果的，结果不会自动生效。`,
        `Envelopes that were already accepted and cannot be taken back: ${count}. Count them as usual. The result discloses this, and needs a ruling if they could change it.`,
      ),
      bilingual(
        `已经记为有效的 ${count} 张票不能撤回，请照常计票。结果里会写明；可能改变结果的，结果不会自动生效。`,
        `Ballots that were already accepted and cannot be taken back: ${count}. Count them as usual. The result discloses this, and needs a ruling if they could change it.`,
      ),
    ),
  uncounted: orIfSigned(
    bilingual('这些不计入，不要拆：', 'Keep these sealed and do not count them: '),
    bilingual('这些不计入，请单独放：', 'Set these aside and do not count them: '),
  ),
  balanced: bilingual('都扫完了', 'All scanned'),
  remaining: (scanned: number, remaining: number): Bilingual =>
    bilingual(`已扫 ${scanned} 个，还差 ${remaining} 个`, `${scanned} scanned, ${remaining} to go`),
};

export function describeSeal({ sealed_at, envelopes, late, no_late_ballots }: Schema<'BoxStatement'>): Bilingual {
  const time = moment(sealed_at);
  const seal = orIfSigned(
    bilingual(`${time.zh} 封箱，${envelopes} 个信封。`, `Sealed ${time.en}. Envelopes: ${envelopes}. `),
    bilingual(`${time.zh} 封箱，${envelopes} 张票。`, `Sealed ${time.en}. Ballots: ${envelopes}. `),
  );
  if (no_late_ballots)
    return bilingual(
      `${seal.zh}截止以后没有人再投票，照常计入。`,
      `${seal.en}It took no ballots after voting ended, so they count. `,
    );

  return late
    ? bilingual(`${seal.zh}封箱晚了，不能计入。`, `${seal.en}It was sealed too late for them to count. `)
    : seal;
}

export const REVIEW = {
  doubles: orIfSigned(
    bilingual('一户交回了两个信封', 'Two envelopes from one voter'),
    bilingual('一户交回了两张票', 'Two ballots from one voter'),
  ),
  doublesHow: withTitles(({ chair }) =>
    orIfSigned(
      bilingual(
        `两个都找出来，不要拆。对签名或者问业主。还没有认定的，或者要改计另一个的，由两个人选出同一个。补发这张票的人不能选，可以请${chair.zh}来。`,
        `Find both and keep them sealed. Compare the signatures or ask the owner. To settle a case or change its outcome, two people choose the same envelope. Whoever issued the replacement cannot take part, but the ${chair.en} can.`,
      ),
      bilingual(
        `两张都找出来。对签名或者问业主。还没有认定的，或者要改计另一张的，由两个人选出同一张。补发这张票的人不能选，可以请${chair.zh}来。`,
        `Find both, and compare the signatures or ask the owner. To settle a case or change its outcome, two people choose the same ballot. Whoever issued the replacement cannot take part, but the ${chair.en} can.`,
      ),
    ),
  ),
  settled: bilingual('已认定', 'Settled'),
  unsettled: bilingual('还没有认定', 'Not settled'),
  replacementWins: bilingual('计补发的', 'The replacement counts'),
  original: bilingual('原来的', 'Original'),
  replacement: bilingual('补发的', 'Replacement'),
  counts: orIfSigned(
    bilingual('计入，和有效的放在一起', 'Put it with the valid envelopes'),
    bilingual('计入，和有效的放在一起', 'Put it with the valid ballots'),
  ),
  staysSealed: orIfSigned(
    bilingual('不计入，不要拆', 'Keep it sealed and do not count it'),
    bilingual('不计入，单独放', 'Set it aside and do not count it'),
  ),
  proposed: (name: string): Bilingual =>
    bilingual(`${name}选了这个，等第二个人`, `Chosen by ${name}, awaiting a second person`),
  choose: bilingual('这个是业主交的', 'This one is the owner’s'),
  rejected: orIfSigned(bilingual('作废的信封', 'Rejected envelopes'), bilingual('作废的票', 'Rejected ballots')),
  rejectedHow: orIfSigned(
    bilingual(
      '请另一位把这些信封再看一遍。判错了的，登记开箱以前都能改回来。',
      'The other teller should look at these again. A mistake can be reversed until the box opening is recorded.',
    ),
    bilingual(
      '请另一位把这些票再看一遍。判错了的，登记开箱以前都能改回来。',
      'The other teller should look at these again. A mistake can be reversed until the box opening is recorded.',
    ),
  ),
  checkSigner: bilingual(
    '票箱已经更正，这个不算迟交了。请看是谁签的，再改为有效',
    'Its box was corrected, so it is no longer late. Check who signed it, then reverse the rejection',
  ),
  own: bilingual('要改的话，请另一位登录来改', 'Only a colleague can reverse your rejection'),
  reverse: bilingual('判错了，改为有效', 'Reverse the rejection'),
  actually: orIfSigned(
    bilingual('这个信封其实是：', 'The envelope is actually:'),
    bilingual('这张票其实是：', 'The ballot is actually:'),
  ),
};

export const BOXES = {
  heading: bilingual('开箱记录', 'Ballot box opening'),
  none: bilingual('计票人还没有登记开箱。', 'The tellers have not recorded the box opening yet.'),
  time: bilingual('开箱时间', 'Opened'),
  ready: orIfSigned(
    bilingual(
      '上面的每个票箱都对上了。填好这份记录就开始计票，以后不能再收信封。',
      'Every box listed above balances. Recording the opening starts the count, and no envelope can be added afterwards.',
    ),
    bilingual(
      '上面的每个票箱都对上了。填好这份记录就开始计票，以后不能再收票。',
      'Every box listed above balances. Recording the opening starts the count, and no ballot can be added afterwards.',
    ),
  ),
  asFound: bilingual(
    '时间先填的是现在，请改成打开票箱的时间。封条照打开以前看到的填。',
    'Enter the time when you opened the boxes, and the condition of the seals beforehand.',
  ),
  place: bilingual('开箱地点', 'Place'),
  which: bilingual('哪几个票箱', 'Boxes opened'),
  witnesses: bilingual('见证人（至少两位，一行一位）', 'Witnesses (at least two, one per line)'),
  seals: bilingual('封条怎么样', 'Seal condition'),
  intact: bilingual('封条完好', 'seals intact'),
  broken: bilingual('封条有破损', 'a seal is broken'),
  remark: bilingual('说明（有破损的必须写）', 'Notes (required if a seal is broken)'),
  record: bilingual('登记开箱', 'Record the opening'),
  photos: bilingual('开箱照片', 'Photos of the box opening'),
  takePhotos: bilingual(
    '开箱以前先给封条拍照，开箱时再拍一张。备案要用。',
    'Photograph the seals first, then the boxes being opened. You will need the photos for the filing.',
  ),
  photosNeeded: withTitles(({ chair, member }) =>
    bilingual(
      `备案要用。计票人、${chair.zh}和${member.zh}都可以上传。`,
      `These photos are required for the filing. Tellers, the ${chair.en} and members can upload them.`,
    ),
  ),
  further: bilingual('再记一条：别的票箱，或者更正', 'Add more boxes or a correction'),
};

export const PROGRESS = {
  heading: bilingual('计票人要做的三件事', 'What the tellers do'),
  how: bilingual('各用自己的账号登录，打开这一页', 'Each teller signs in and opens this page'),
  open: orIfSigned(
    bilingual(
      '当着见证人开箱，登记箱里的信封，再登记开箱',
      'Open the boxes in front of witnesses, then record the envelopes and the box opening',
    ),
    bilingual(
      '当着见证人开箱，登记箱里的票，再登记开箱',
      'Open the boxes in front of witnesses, then record the ballots and the box opening',
    ),
  ),
  count: bilingual('把票分捆、录入，两人各自确认合计', 'Bundle and enter the ballots, and each confirm the totals'),
  seal: bilingual('在计票单上签字，上传并封存', 'Sign, upload and seal the tally sheet'),
  meanwhile: bilingual('这段时间您可以做', 'What you can do meanwhile'),
  trustees: bilingual(
    '请钥匙保管人准备好钥匙文件和口令：封存以后就轮到他们。',
    'Ask the trustees to have their key files and passphrases ready. They are needed once the sheet is sealed.',
  ),
  standIn: orIfSigned(
    bilingual('作为第二个人，确认票箱或复核信封', 'Confirm a box or review envelopes as the second person'),
    bilingual('作为第二个人，确认票箱或复核票', 'Confirm a box or review ballots as the second person'),
  ),
  answer: bilingual('看看有没有异议要答复', 'Check for unanswered objections'),
  post: bilingual('看看有没有公告要张贴', 'See whether a notice is due'),
  replace: bilingual('计票人来不了：另外指定一位', 'Replace a teller who cannot attend'),
};

export const UNMATCHED = {
  enterLast: bilingual(
    '票箱旁的名单上还有没录入的勾？请在清点票箱以前录入。',
    'Enter any remaining ticks before you open a box.',
  ),
  toHomes: bilingual('记已投箱', 'Mark homes'),
  heading: (flats: number): Bilingual =>
    orIfSigned(
      bilingual(`有 ${flats} 户打了勾，却没有信封`, `Ticked flats without an envelope: ${flats}`),
      bilingual(`有 ${flats} 户打了勾，却没有票`, `Ticked flats without a ballot: ${flats}`),
    ),
  how: orIfSigned(
    bilingual(
      '登记开箱以前，请再看看箱底、地上，有没有两个信封粘在一起。找到了，先更正这个票箱的信封数，再扫码。找不到也可以继续：可能是勾错了，结果里只写明户数。',
      'Before you record the opening, look in and around the boxes, and for envelopes that stick together. If you find one, correct its box’s number of envelopes and scan it. Otherwise carry on. The tick may be a mistake, and the result states only how many there were.',
    ),
    bilingual(
      '登记开箱以前，请再看看箱底、地上，有没有两张票粘在一起。找到了，先更正这个票箱的票数，再扫码。找不到也可以继续：可能是勾错了，结果里只写明户数。',
      'Before you record the opening, look in and around the boxes, and for ballots that stick together. If you find one, correct its box’s number of ballots and scan it. Otherwise carry on. The tick may be a mistake, and the result states only how many there were.',
    ),
  ),
};
