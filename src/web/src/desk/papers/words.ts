import type { PaperState } from '../../api/enums.ts';
import { said, type Said } from '../../audit/said.ts';
import type { Schema } from '../../base/asked.ts';
import { withTitles } from '../../base/titles.ts';
import { moment } from '../calendar.ts';

export const BALANCE: Readonly<Record<keyof Schema<'PaperBalance'>, Said>> = {
  printed: said('印制', 'printed'),
  issued: said('发出', 'issued'),
  unused: said('未用', 'unused'),
  returned: said('收回', 'returned'),
  outstanding: said('未收回', 'not returned'),
  valid: said('有效', 'valid'),
  void: said('作废', 'void'),
  duplicate: said('重复', 'duplicate'),
};

/** Labels for the states of a paper ballot. */
export const STATES: Readonly<Record<PaperState, Said>> = {
  unused: BALANCE.unused,
  issued: said('还没交给业主', 'not handed over yet'),
  handed_over: said('已交给业主', 'handed over'),
  valid: said('已收回', 'received'),
  void: BALANCE.void,
  duplicate: BALANCE.duplicate,
};

export const ENVELOPES: Readonly<Record<Schema<'EnvelopeSeen'>, Said>> = {
  sound: said('完好，有签名', 'sealed and signed'),
  by_agent: said('完好，代理人或监护人签的', 'signed by the proxy or guardian'),
  by_voter: said('完好，有代理人但是本人签的', 'signed by the owner, who has a proxy'),
  unsigned: said('没有签名', 'not signed'),
  torn: said('拆开或破损', 'open or torn'),
  not_the_voter: said('不是本人或代理人交的', 'returned by someone else'),
  spoiled: said('业主写错了，要换一张', 'spoiled by the owner'),
  other: said('别的问题', 'faulty in another way'),
};

export const ANSWERS = [said('同意', 'for'), said('反对', 'against'), said('弃权', 'abstain')] as const;

/** Explains the expected number of unused ballots, and what to do with leftover blank ones. */
export function explainUnused({ unused, outstanding }: Schema<'PaperBalance'>): Said {
  const spare = said(
    `“未用”应是 ${unused}，已经填好：它只算还没分给哪一户的备用编号。`,
    `“Unused” is prefilled with ${unused}. It counts only spare serial numbers that were never assigned to a voter.`,
  );
  const blank = said(
    `手里剩下的空白票已经算在“未收回 ${outstanding}”里，不用填，另外捆好保存。`,
    `Leftover blank ballots are included in the ${outstanding} “not returned”. Bundle and keep them, but do not enter them.`,
  );
  return outstanding > 0 ? said(spare.zh + blank.zh, spare.en + ' ' + blank.en) : spare;
}

export const askForUnused = (unused: number): Said =>
  said(
    `请改回 ${unused}。印发过的空白票不算“未用”`,
    `Change this back to ${unused}. Blank ballots that were issued do not count as “unused”`,
  );

export const T = {
  balance: said('纸质选票的张数', 'Paper ballot totals'),
  explain: said('“发出”含还没交到手的。这些数怎么算', 'How these are counted (“issued” includes undelivered ballots)'),
  countsSerials: said(
    '“印制”数的是编号，重印不另算。印发给某一户就算“发出”，没交到手里也算；“未用”是还没分给哪一户的备用票。',
    '“Printed” counts serial numbers, so reprints are not added. A ballot is “issued” once it is assigned to a voter, even before delivery. “Unused” ballots are spares.',
  ),
  forTellers: said('这一步由计票人来做。', 'Only tellers can do this.'),

  print: said('印发纸质选票', 'Print paper ballots'),
  printWhen: said(
    '从名册锁定到投票截止，可以印发纸质选票。',
    'You can print paper ballots once the voter list is locked and until voting ends.',
  ),
  printHow: said(
    '按单元印，每户一张；再点一次，印出的还是原来的编号。交给业主时，要在“收票台”选“交给业主的票”登记，否则收不回来；把票交给业主的人，不能再收回这张票。只给一户的，到“名册”里点那一户。',
    'Print one ballot (in Chinese) per voter, by stairwell. Reprints keep the same serials. Record each hand-over at the envelope desk, or the ballot cannot be accepted. Whoever hands out a ballot cannot also receive it. For a single voter, open their flat in the roll.',
  ),
  spare: said('加 20 张备用票', 'Add 20 spare ballots'),
  stair: said('单元', 'Stairwell'),
  voters: said('户数', 'Voters'),
  printStair: said('印发', 'Issue and print'),
  all: said('每一张票', 'All paper ballots'),
  search: said('房号或编号', 'Flat or serial'),
  serial: said('编号', 'Serial'),
  room: said('房号', 'Flat'),
  state: said('情况', 'Status'),
  again: said('重印这一张', 'Print again'),
  ballots: said('纸质选票', 'Paper ballots'),

  desk: said('收票台', 'Envelope desk'),
  deskWhen: said(
    '从发布会议公告到开始计票，在这里登记纸质选票。',
    'Paper ballots are recorded here from the announcement until the count begins.',
  ),
  recordBefore: said(
    '票箱里的信封，也要在截止以前登记：',
    'Envelopes in the ballot boxes must also be recorded before voting closes: ',
  ),
  nonePrinted: said(
    '还没有给哪一户印过纸质选票。要发纸质选票，请先去：',
    'No paper ballots have been printed yet. To hand one out, first go to:',
  ),
  job: said('现在登记', 'Record'),
  taking: said('收回的信封', 'returned envelopes'),
  handing: said('交给业主的票', 'ballots handed to owners'),
  tooEarly: said(
    '投票还没有开始。提前交回的信封不要拆，请收好，等投票开始再登记。',
    'Voting has not opened yet. If an envelope is returned early, keep it sealed and record it once voting opens.',
  ),
  voidAfterClose: said(
    '不要拆封。投票已经截止，不能再补领。',
    'Keep the envelope sealed. Voting has ended, so the ballot cannot be replaced.',
  ),
  sameHand: said(
    '这张票记在您名下发出（没有登记交给业主的，算印票的人），要另一个人来收。如果还没截止，现在是把票交给业主，请把上面的“现在登记”改成“交给业主的票”，再扫一次。',
    'Someone else must receive this ballot, because you handed it out (or printed it, if no hand-over was recorded). If voting has not ended and you are handing it out now, choose “ballots handed to owners” above and scan it again.',
  ),
  envelope: said('下一个信封', 'The next envelope is'),
  scan: said('扫信封上的码，或输入编号后按回车', 'Scan the envelope, or type its serial and press Enter'),
  record: said('登记', 'Record it'),
  refused: said('没有登记', 'not recorded'),
  awaitsClock: said(
    '请先在上面确认时间，这些信封随后会自动登记：',
    'Confirm the time above, and these envelopes will be recorded: ',
  ),
  recordedBefore: said('登记过了', 'already recorded'),
  unsent: said(
    '还没有登记上，请先把这些信封放在一边：',
    'Set these envelopes aside. They have not been recorded yet: ',
  ),
  retry: said('再试一次', 'Try again'),
  before: said('刚才登记的', 'Recorded just now'),

  count: said('计票', 'Count paper ballots'),
  countWhen: said(
    '投票截止以后，两位计票人在这里各自计票。',
    'After voting ends, two tellers enter their counts here independently.',
  ),
  noPapers: said(
    '没有收回纸质选票，这一页不用清点。手机上投的票，由钥匙保管人开票。',
    'No paper ballots were returned, so there is nothing to count here. The trustees decrypt the online totals.',
  ),
  toTrustees: said('看开票进展和结果', 'See the progress and result'),
  waitsForSecond: said('待第二人录入。已经录入：', 'Waiting for the second teller. Entered by: '),
  look: said('看看好了没有', 'Check again'),
  differ: said(
    '两个人录的不一样。请各自重数下面几项，再交一次：',
    'The two entries differ. Both tellers must recount these and submit again:',
  ),
  piles: said('一、点张数', '1. Count the piles'),
  pilesHint: said(
    '请点收回的信封：有效、作废、重复各几个。作废的和重复的不拆封。',
    'Count the valid, void and duplicate envelopes. Do not open the void or duplicate ones.',
  ),
  votes: said('二、录票', '2. Enter the votes'),
  how: said('怎么录', 'Entry method'),
  byPaper: said('一张一张录，电脑来加', 'one ballot at a time'),
  byTotals: said('已经加好了，只填合计', 'totals only'),
  staysHere: said(
    '每张票的内容只留在这个页面里，交上去的只有合计。关闭页面或退出登录，录的就清掉了。两人轮流用一台电脑的，交以前请抄下自己的合计，不给对方看；不一致时只重数有出入的几项，再选“已经加好了，只填合计”。',
    'Only the totals are sent. Individual ballots stay in this tab and are erased when you close it or sign out. If you share a computer, write down your totals before submitting, and keep them to yourself. If the counts differ, recount only the figures that differ and choose “totals only”.',
  ),
  keys: said(
    '回车到下一格。没有填的写 0，无效的写减号（-）。',
    'Press Enter for the next field. Type 0 for a blank answer, - for an invalid one.',
  ),
  area: said('面积（㎡）', 'Area (m²)'),
  people: said('人数', 'People'),
  threeAnswers: said('1 同意　2 反对　3 弃权', '1 for, 2 against, 3 abstain'),
  eachCandidate: said(
    '按顺序每位候选人一个数字：1 同意　2 反对　3 弃权',
    'One digit for each candidate, in order: 1 for, 2 against, 3 abstain',
  ),
  badArea: said('请照票上写，例如 89.56', 'Enter the area shown on the ballot, such as 89.56'),
  unknownArea: said(
    '收回的有效票里没有这个面积，请照票上再输一遍',
    'No valid ballot has this floor area. Check the ballot and try again',
  ),
  areaUsed: said(
    '这个面积的票都录过了。请看是不是输错了，或者在“已录的票”里录重了',
    'All ballots with this floor area have been entered. Check for a typo or a duplicate entry',
  ),
  badMarks: said('看不懂，请照上面的说明写', 'Please use the format described above'),
  tooMany: said(
    '选的人太多。票上真是这样，这一项就无效：请写 -',
    'Too many candidates. If the ballot really has this many, type - to mark it invalid',
  ),
  onlyOne: said(
    '只能选一个。票上真是选了几个，这一项就无效：请写 -',
    'Only one option is allowed. If the ballot has several, type - to mark it invalid',
  ),
  badNumber: said('人数写整数，面积最多两位小数', 'Use a whole number for voters and at most two decimals for areas'),
  add: said('录下这一张', 'Add this ballot'),
  entered: said('已录的票', 'Ballots entered'),
  change: said('改', 'Change'),
  remove: said('删', 'Delete'),
  totals: said('三、看合计，交上去', '3. Check the totals and submit'),
  validPapers: said('有效票', 'valid ballots'),
  blank: said('空白', 'blank'),
  invalid: said('无效', 'invalid'),
  handIn: said('交上我的计票', 'Submit my count'),

  agreed: said('两个人录的一致。', 'Both entries agree.'),
  sheet: said('计票单', 'Tally sheet'),
  printSheet: said('打印计票单', 'Print the tally sheet (in Chinese)'),
  sign: said('两位计票人都在上面签字。', 'Both tellers sign it.'),
  upload: said('一位计票人上传签好字的计票单（照片或 PDF）', 'One teller uploads the signed sheet (photo or PDF)'),
  uploaded: said('已经上传。', 'Uploaded.'),
  scanSaved: said(
    '文件已经下载，请在浏览器的“下载”里打开核对。',
    'Open the file from your browser’s downloads and check it.',
  ),
  lookAtScan: said('看上传的计票单', 'View the uploaded sheet'),
  sealHow: said(
    '另一位计票人看过以后封存。封存以后发现数错了，要两个人决定重新计票。请把选票装好、贴上封条保存。',
    'The other teller reviews and seals the tally sheet. After that, only a recount can correct it, so store the ballots under seal.',
  ),
  recountHow: said(
    '正在重新计票。请两个人当着见证人，照纸质选票各数一遍，不要照抄原来的计票单。至少一人要是上次没有数过的，负责人也可以。',
    'This is a recount. Two people each count the ballots before the witnesses, without copying the old sheet. At least one must be new to the count, and can be the chair.',
  ),
  cannotRecount: said(
    '这一遍不能由您来数，请找一位上次没有数过的同事。',
    'You cannot enter this count. Ask a colleague who did not count before.',
  ),
  sealRecountHow: said(
    '没有上传的那一位，先点“看上传的计票单”，再封存。封存以后，新结果马上取代原来的，不能再重数。',
    'The other counter views the uploaded sheet, and can then seal it. The new result then replaces the old one, and cannot be recounted again.',
  ),
  recountReveals: said(
    '前后两次的票数都会公开，两相比较，可能推算出个别住户的选择。请不要去推算、议论。',
    'Both counts will be public, and comparing them may reveal how some households voted. Do not try to work this out.',
  ),
  setAside: said(
    '拆信封以前，请先挑出这些编号的，不要拆，算作“作废”。业主说不是本人投的，已经另投了一张：',
    'Before opening any envelopes, take these out, keep them sealed and count them as void. Their owners disowned them and have voted again: ',
  ),
  photosFirst: said(
    '还没有开箱照片，备案要用。请先在下面的“开箱记录”里上传。',
    'You need photos of the box opening for the filing. Upload them below first.',
  ),
  withoutPhotos: said('照片不在手边，先封存，以后补传', 'Seal now and add the photos later'),
  seal: said('看过了，封存', 'Confirm and seal'),
  sealed: said('计票单已封存：', 'Tally sheet sealed on '),
  toResult: said('看结果', 'See the result'),
  anew: said('有一位计票人来不了，重新计票', 'Restart the count if a teller is unavailable'),
  why: said('原因（会记下来）', 'Reason (logged)'),
  beginAnew: said('重新计票', 'Count again'),
};

export const paperNumber = (number: number, total: number): Said =>
  said(`第 ${number} 张，共 ${total} 张`, `Ballot ${number} of ${total}`);
export const allEntered = (total: number): Said => said(`${total} 张都录完了。`, `All ${total} have been entered.`);
export const answersHint = (answers: readonly string[]): Said => said(answers.join('\u3000'), answers.join(', '));
export const candidatesHint = (maximum: number): Said =>
  said(
    `打了勾的序号，用空格或小数点隔开；最多 ${maximum} 人`,
    `Enter up to ${maximum} ticked numbers, separated by spaces or dots`,
  );

export const OFFLINE = {
  heading: said('断网补录', 'Enter offline envelopes'),
  form: said('断网登记表', 'offline log'),
  prepare: said(
    '请打印一份断网登记表备用：不能上网时照表收票，事后两人补录。',
    'Print an offline log in case the network fails. List envelopes on it while you are offline, and have two tellers enter them later.',
  ),
  until: said(
    '投票已经截止。票箱里的信封和断网时收的信封，都要在登记开箱以前录完，最晚到 ',
    'Voting has ended. Enter all envelopes from the boxes and the offline log before you record the box opening. The deadline is ',
  ),
  late: said('投票已经截止。现在登记的信封，一律作废。', 'Voting has ended. Any envelope recorded now will be void.'),
  upload: said('1. 上传两人签字的登记表', '1. Upload the log signed by both tellers'),
  enter: said('2. 两人用自己的账号，照表各录一遍', '2. Each teller enters the log using their own account'),
  received: said('收到时间', 'Received'),
  waiting: said('待第二人录入', 'waiting for a second teller'),
  differing: said('两人录的不一样，请对表重录', 'entries differ, please re-enter from the log'),
  open: said('还没有录完的信封', 'Incomplete entries'),
  discard: said('编号录错了，删除', 'Discard (wrong serial)'),
};

export const SEALS = {
  sealBefore: said(
    '票箱里的信封，截止后 48 小时内还能登记。截止以前，要登记完交给业主的票，并由两人给票箱贴封条、写时间。截止：',
    'Envelopes in ballot boxes can be recorded up to 48 hours after voting ends. Before voting ends, record every ballot handed to an owner, and have two tellers seal each box and note the time. Voting ends: ',
  ),
  heading: said('票箱里的信封：先确认封箱', 'Confirm the ballot box seals first'),
  how: said(
    '先请见证人看封条，拍照，记下开箱的时间。两位计票人再当着见证人取出信封，数一数，不要拆。一人填写，另一人用自己的账号确认，然后在下面逐个扫码。显示“登记过了”的不用管。',
    'Show the seals to the witnesses, take photos and note the time. Two tellers then count the unopened envelopes in front of the witnesses. One fills in this form and the other confirms it from their own account. Then scan the envelopes below. You can ignore “already recorded” messages.',
  ),
  box: said('哪个票箱（会公开）', 'Box name (published)'),
  envelopes: said('里面有几个信封', 'Number of envelopes'),
  sealed: said('封箱时间', 'Sealed'),
  sealedHint: said(
    '已经填上截止时间，请照封条上写的改。截止以后才封的票箱，里面的信封不能计入。',
    'Change this to the time written on the seal. If a box was sealed after voting ended, its envelopes cannot be counted.',
  ),
  describe: said('填好了，请另一位确认', 'Save it for the other teller'),
  confirm: said('我是另一位，确认无误', 'Confirm as second teller'),
  correct: said('不对，重填', 'Correct this entry'),
  further: said('下一个票箱', 'Next box'),
  look: said('另一位已经填了，看一看', 'Review the other teller’s entry'),
  from: said('从哪个票箱取出的', 'Ballot box'),
  first: said(
    '打开票箱以后，先登记里面的信封，再填这份开箱记录。按时投进票箱的信封，登记了才能计入。空的票箱不用登记。',
    'Record the envelopes from the boxes before you record the box opening. Even envelopes that arrived on time count only if they are recorded. You can skip empty boxes.',
  ),
  unconfirmed: said(
    '请先填好上面的票箱，由两人确认，再扫里面的信封。',
    'Enter the box details above and have them confirmed before scanning its envelopes.',
  ),
  rest: said(
    '票箱里的信封都扫过了，就在下面登记开箱。还有没扫的，请先去登记。',
    'Once every envelope in the boxes is scanned, record the box opening below. Record any other envelopes first.',
  ),
  unrecorded: (count: number) =>
    said(
      `票箱里至少还有 ${count} 个信封没有登记。请先去登记；登记不上的，不要拆，在下面的说明里写明。`,
      `At least ${count} of the envelopes in the boxes still need recording. Do that first. If one is rejected, keep it sealed and explain why in the notes.`,
    ),
  toDesk: said('去登记票箱里的信封', 'Record the envelopes in the boxes'),
  toCount: said('信封都登记完了，去登记开箱', 'Continue to the box opening'),
};

export function describeSeal({ sealed_at: sealed, envelopes, tellers, valid }: Schema<'BoxSeal'>): Said {
  const state =
    tellers.length > 1
      ? said(`两人已确认，截止以后计入 ${valid} 个`, `confirmed by both tellers, ${valid} accepted after voting ended`)
      : said('等另一位计票人确认', 'waiting for the other teller');
  const earlier =
    tellers.length > 1 && valid < envelopes
      ? said(
          '（不含作废的、重复的；如有截止以前登记过的，照样算数）',
          ' (excluding void and duplicate envelopes; those recorded earlier still count)',
        )
      : said('', '');
  return said(
    `${moment(sealed).zh} 封箱，${envelopes} 个信封。${state.zh}${earlier.zh}`,
    `sealed ${moment(sealed).en} with ${envelopes} envelope${envelopes === 1 ? '' : 's'}: ${state.en}${earlier.en}`,
  );
}

export const BOXES = {
  heading: said('开箱记录', 'Ballot box opening'),
  none: said('计票人还没有登记开箱。', 'The tellers have not recorded the box opening yet.'),
  time: said('开箱时间', 'Opened'),
  asFound: said(
    '公告过开箱时间的，请到那个时间再开箱。时间先填的是现在，请改成打开票箱的时间。封条照打开以前看到的填。',
    'If a time for opening the boxes was announced, wait until then. Enter the time when you opened the boxes, and the condition of the seals beforehand.',
  ),
  place: said('开箱地点', 'Place'),
  which: said('哪几个票箱', 'Boxes opened'),
  witnesses: said('见证人（至少两位，一行一位）', 'Witnesses (at least two, one per line)'),
  seals: said('封条怎么样', 'Seal condition'),
  intact: said('封条完好', 'seals intact'),
  broken: said('封条有破损', 'a seal is broken'),
  remark: said('说明（有破损的必须写）', 'Notes (required if a seal is broken)'),
  allEntered: said(
    '所有信封都已经登记，票箱里的也登记了；登记不上的写在了说明里。登记开箱以后，再找到的信封一律作废。',
    'All envelopes, including those from the boxes, have been recorded or explained in the notes. Any found later will be void.',
  ),
  record: said('登记开箱', 'Record the opening'),
  photos: said('开箱照片', 'Photos of the box opening'),
  takePhotos: said(
    '开箱以前先给封条拍照，开箱时再拍一张。备案要用。',
    'Photograph the seals first, then the boxes being opened. You will need the photos for the filing.',
  ),
  photosNeeded: withTitles(({ chair, member }) =>
    said(
      `备案要用。计票人、${chair.zh}和${member.zh}都可以上传。`,
      `These photos are required for the filing. Tellers, the ${chair.en} and members can upload them.`,
    ),
  ),
  further: said('再记一条：别的票箱，或者更正', 'Add more boxes or a correction'),
};

export const PROGRESS = {
  heading: said('计票人要做的三件事', 'What the tellers do'),
  how: said('各用自己的账号登录，打开这一页', 'Each teller signs in and opens this page'),
  open: said(
    '当着见证人开箱，登记箱里的信封，再登记开箱',
    'Open the boxes in front of witnesses, then record the envelopes and the box opening',
  ),
  count: said('两人各数一遍，数字要一致', 'Count separately until your figures match'),
  seal: said('在计票单上签字，上传并封存', 'Sign, upload and seal the tally sheet'),
  meanwhile: said('这段时间您可以做', 'What you can do meanwhile'),
  trustees: said(
    '请钥匙保管人准备好钥匙文件和口令：封存以后就轮到他们。',
    'Ask the trustees to have their key files and passphrases ready. They are needed once the sheet is sealed.',
  ),
  answer: said('看看有没有异议要答复', 'Check for unanswered objections'),
  post: said('看看有没有公告要张贴', 'See whether a notice is due'),
  replace: said('计票人来不了：另外指定一位', 'Replace a teller who cannot attend'),
};
