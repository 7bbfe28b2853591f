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

/** The states of a paper. */
export const STATES: Readonly<Record<PaperState, Said>> = {
  unused: BALANCE.unused,
  issued: said('还没交给业主', 'not handed over yet'),
  handed_over: said('已交给业主', 'handed over'),
  valid: said('已收回', 'taken in'),
  void: BALANCE.void,
  duplicate: BALANCE.duplicate,
};

export const ENVELOPES: Readonly<Record<Schema<'EnvelopeSeen'>, Said>> = {
  sound: said('完好，有签名', 'sealed and signed'),
  by_agent: said('完好，代理人或监护人签的', 'signed by the proxy or guardian'),
  by_voter: said('完好，有代理人但是本人签的', 'signed by the owner, who has a proxy'),
  unsigned: said('没有签名', 'not signed'),
  torn: said('拆开或破损', 'open or torn'),
  not_the_voter: said('不是本人或代理人交的', 'brought by somebody else'),
  spoiled: said('业主写错了，要换一张', 'spoiled by the owner'),
  other: said('别的问题', 'another fault'),
};

export const ANSWERS = [said('同意', 'for'), said('反对', 'against'), said('弃权', 'abstain')] as const;

/** Why the count expects so many unused papers, and where the blank papers on the table belong. */
export function explainUnused({ unused, outstanding }: Schema<'PaperBalance'>): Said {
  const spare = said(
    `“未用”应是 ${unused}，已经填好：它只算还没分给哪一户的备用编号。`,
    `“Unused” should be ${unused}, and is filled in: it counts only spare serials made out to nobody.`,
  );
  const blank = said(
    `手里剩下的空白票已经算在“未收回 ${outstanding}”里，不用填，另外捆好保存。`,
    `Blank papers left with you are among the ${outstanding} “not returned”. Do not enter them; bundle and keep them.`,
  );
  return outstanding > 0 ? said(spare.zh + blank.zh, spare.en + ' ' + blank.en) : spare;
}

export const askForUnused = (unused: number): Said =>
  said(
    `请改回 ${unused}。印发过的空白票不算“未用”`,
    `Change it back to ${unused}. Blank papers that were issued are not “unused”`,
  );

export const T = {
  balance: said('纸质选票的张数', 'Paper ballot totals'),
  explain: said('“发出”含还没交到手的。这些数怎么算', 'Issued includes those not handed over. How these are counted'),
  countsSerials: said(
    '“印制”数的是编号，重印不另算。印发给某一户就算“发出”，没交到手里也算；“未用”是还没分给哪一户的备用票。',
    '“Printed” counts serials; printing again adds none. A paper made out to a voter is “issued”, handed over or not; “unused” are the spare ones.',
  ),
  forTellers: said('这一步由计票人来做。', 'Tellers do this.'),

  print: said('印发纸质选票', 'Print paper ballots'),
  printWhen: said(
    '从名册锁定到投票截止，可以印发纸质选票。',
    'Paper ballots can be printed from when the roll is locked until voting ends.',
  ),
  printHow: said(
    '按单元印，每户一张；再点一次，印出的还是原来的编号。交给业主时，要在“收票台”选“交给业主的票”登记，否则收不回来；把票交给业主的人，不能再收回这张票。只给一户的，到“名册”里点那一户。',
    'Print one ballot per voter, by stairwell. Reprints keep the same serials. Record each hand-over at the envelope desk, or the ballot cannot be accepted. Whoever hands out a ballot cannot also receive it. For a single voter, open their flat in the roll.',
  ),
  spare: said('加 20 张备用票', 'Add 20 spare papers'),
  stair: said('单元', 'Stairwell'),
  voters: said('户数', 'Voters'),
  printStair: said('印发', 'Issue and print'),
  all: said('每一张票', 'Every paper'),
  search: said('房号或编号', 'room or serial'),
  serial: said('编号', 'Serial'),
  room: said('房号', 'Room'),
  state: said('情况', 'State'),
  again: said('重印这一张', 'Print again'),
  ballots: said('纸质选票', 'Paper ballots'),

  desk: said('收票台', 'Envelope desk'),
  deskWhen: said(
    '从发布会议公告到开始计票，在这里登记纸质选票。',
    'Paper ballots are recorded here from the announcement until the count begins.',
  ),
  recordBefore: said(
    '票箱里的信封，也要在截止以前登记：',
    'Envelopes in the boxes have to be recorded before the end, too: ',
  ),
  nonePrinted: said(
    '还没有给哪一户印过纸质选票。要发纸质选票，请先去：',
    'No paper is printed for a flat yet. To hand one out, first go to:',
  ),
  job: said('现在登记', 'Record'),
  taking: said('收回的信封', 'envelopes that came back'),
  handing: said('交给业主的票', 'papers handed to owners'),
  voidAfterClose: said(
    '不要拆封。投票已经截止，不能再补领。',
    'Keep it sealed. Voting has ended, so it cannot be replaced.',
  ),
  sameHand: said(
    '这张票记在您名下发出（没有登记交给业主的，算印票的人），要另一个人来收。如果还没截止，现在是把票交给业主，请把上面的“现在登记”改成“交给业主的票”，再扫一次。',
    'This paper is on record as handed out by you (without a record, whoever printed it counts), so another person has to take it in. If voting has not ended and you are handing it out, choose “papers handed to owners” above and scan it again.',
  ),
  envelope: said('下一个信封', 'The next envelope is'),
  scan: said('扫信封上的码，或输入编号后按回车', 'Scan the envelope, or type its serial and press Enter'),
  record: said('登记', 'Record it'),
  refused: said('没有登记', 'not recorded'),
  awaitsClock: said(
    '请先在上面确认时间，这些信封随后会自动登记：',
    'Confirm the time above, and these envelopes will be recorded: ',
  ),
  recordedBefore: said('登记过了', 'recorded before'),
  unsent: said('还没有登记上，请先把这些信封放在一边：', 'Not recorded yet; put these envelopes aside: '),
  retry: said('再试一次', 'Try again'),
  before: said('刚才登记的', 'Recorded just now'),

  count: said('计票', 'Count paper ballots'),
  countWhen: said(
    '投票截止以后，两位计票人在这里各自计票。',
    'When voting has ended, two tellers count here, independently.',
  ),
  noPapers: said(
    '没有收回纸质选票，这一页不用清点。手机上投的票，由钥匙保管人开票。',
    'No paper ballots were returned, so there is nothing to count here. The trustees decrypt the online totals.',
  ),
  toTrustees: said('看开票进展和结果', 'See the progress and result'),
  waitsForSecond: said('待第二人录入。已经录入：', 'Waiting for the second teller. Entered by: '),
  look: said('看看好了没有', 'Look again'),
  differ: said(
    '两个人录的不一样。请各自重数下面几项，再交一次：',
    'The two entries differ. Both tellers must recount these and submit again:',
  ),
  piles: said('一、点张数', '1. Count the piles'),
  pilesHint: said(
    '请点收回的信封：有效、作废、重复各几个。作废的和重复的不拆封。',
    'Count the envelopes that came back: valid, void and duplicate. Void and duplicate ones stay sealed.',
  ),
  votes: said('二、录票', '2. Enter the votes'),
  how: said('怎么录', 'How'),
  byPaper: said('一张一张录，电脑来加', 'paper by paper; the computer adds'),
  byTotals: said('已经加好了，只填合计', 'totals that I added myself'),
  staysHere: said(
    '每张票的内容只留在这个页面里，交上去的只有合计。关闭页面或退出登录，录的就清掉了。两人轮流用一台电脑的，交以前请抄下自己的合计，不给对方看；不一致时只重数有出入的几项，再选“已经加好了，只填合计”。',
    'Single papers stay in this tab; only totals are sent. Closing the tab or signing out erases them. If you share a computer, write down your totals before submitting, and keep them to yourself. If the counts differ, recount only those lines and choose “totals that I added myself”.',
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
  badArea: said('请照票上写，例如 89.56', 'Type it as on the paper, such as 89.56'),
  unknownArea: said(
    '收回的有效票里没有这个面积，请照票上再输一遍',
    'No valid paper has this area; type it again from the paper',
  ),
  areaUsed: said(
    '这个面积的票都录过了。请看是不是输错了，或者在“已录的票”里录重了',
    'All papers with this area are entered. Check this one, and look for a duplicate among those entered',
  ),
  badMarks: said('看不懂，请照上面的说明写', 'Not understood; type it as described above'),
  tooMany: said(
    '选的人太多。票上真是这样，这一项就无效：请写 -',
    'Too many. If the paper has so many, this answer is invalid: type -',
  ),
  onlyOne: said(
    '只能选一个。票上真是选了几个，这一项就无效：请写 -',
    'Only one can be chosen. If the paper has several, this answer is invalid: type -',
  ),
  badNumber: said('人数写整数，面积最多两位小数', 'Use a whole number for people and at most two decimals for areas'),
  add: said('录下这一张', 'Add this paper'),
  entered: said('已录的票', 'Papers entered'),
  change: said('改', 'Change'),
  remove: said('删', 'Delete'),
  totals: said('三、看合计，交上去', '3. Check the totals and submit'),
  validPapers: said('有效票', 'valid papers'),
  blank: said('空白', 'blank'),
  invalid: said('无效', 'invalid'),
  handIn: said('交上我的计票', 'Submit my count'),

  agreed: said('两个人录的一致。', 'Both entries agree.'),
  sheet: said('计票单', 'Count sheet'),
  printSheet: said('打印计票单', 'Print the count sheet'),
  sign: said('两位计票人都在上面签字。', 'Both tellers sign it.'),
  upload: said('一位计票人上传签好字的计票单（照片或 PDF）', 'One teller uploads the signed sheet (photo or PDF)'),
  uploaded: said('已经上传。', 'It is uploaded.'),
  scanSaved: said(
    '文件已经下载，请在浏览器的“下载”里打开核对。',
    'The file is downloaded. Open it from the browser’s downloads, and check it.',
  ),
  lookAtScan: said('看上传的计票单', 'Look at the upload'),
  sealHow: said(
    '另一位计票人看过以后封存。封存以后不能再改。',
    'The other teller looks at it and seals it. Nothing can be changed after that.',
  ),
  photosFirst: said(
    '还没有开箱照片，备案要用。请先在下面的“开箱记录”里上传。',
    'The filing needs photos of the opening. Upload them below first.',
  ),
  withoutPhotos: said('照片不在手边，先封存，以后补传', 'The photos are not at hand: seal now, and add them later'),
  seal: said('看过了，封存', 'Confirm and seal'),
  sealed: said('计票单已封存：', 'The count sheet was sealed: '),
  toResult: said('看结果', 'See the result'),
  anew: said('有一位计票人来不了，重新计票', 'A teller cannot come: restart the count'),
  why: said('原因（会记下来）', 'Reason (it is recorded)'),
  beginAnew: said('重新计票', 'Count again'),
};

export const paperNumber = (number: number, of: number): Said =>
  said(`第 ${number} 张，共 ${of} 张`, `Paper ${number} of ${of}`);
export const allEntered = (of: number): Said => said(`${of} 张都录完了。`, `All ${of} are entered.`);
export const answersHint = (answers: readonly string[]): Said => said(answers.join('\u3000'), answers.join(', '));
export const candidatesHint = (most: number): Said =>
  said(
    `打了勾的序号，用空格或小数点隔开；最多 ${most} 人`,
    `The ticked numbers, separated by spaces or dots; at most ${most}`,
  );

export const OFFLINE = {
  heading: said('断网补录', 'Enter envelopes afterwards'),
  form: said('断网登记表', 'form for a network failure'),
  prepare: said(
    '请打印一份断网登记表备用：不能上网时照表收票，事后两人补录。',
    'Keep a printed form for a network failure. While offline, list the envelopes on it. Two tellers enter them later.',
  ),
  until: said(
    '投票已经截止。票箱里的信封和断网时收的信封，都要在登记开箱以前录完，最晚到 ',
    'Voting has ended. Record all envelopes, from the boxes and from the form for a network failure, before you record the opening. The deadline is ',
  ),
  late: said(
    '投票已经截止。现在登记的信封，一律作废。',
    'Voting has ended. Every envelope that is recorded now is void.',
  ),
  upload: said('1. 上传两人签字的登记表', '1. Upload the form that both have signed'),
  enter: said('2. 两人用自己的账号，照表各录一遍', '2. Each of you enters its lines, under your own account'),
  received: said('收到时间', 'Received'),
  waiting: said('待第二人录入', 'waits for a second teller'),
  differing: said('两人录的不一样，请对表重录', 'the entries differ; enter it again from the form'),
  open: said('还没有录完的信封', 'Unfinished envelopes'),
  discard: said('编号录错了，删除', 'Wrong serial: discard'),
};

export const SEALS = {
  sealBefore: said(
    '票箱里的信封，截止后 48 小时内还能登记。截止以前，要登记完交给业主的票，并由两人给票箱贴封条、写时间。截止：',
    'Envelopes in boxes can be recorded within 48 hours after the end. Before the end, record every hand-over, and have two of you seal each box and note the time. Voting ends: ',
  ),
  heading: said('票箱里的信封：先确认封箱', 'Envelopes in the boxes: confirm the seal first'),
  how: said(
    '先请见证人看封条，拍照，记下开箱的时间。两位计票人再当着见证人取出信封，数一数，不要拆。一人填写，另一人用自己的账号确认，然后在下面逐个扫码。显示“登记过了”的不用管。',
    'First show the seals to the witnesses, take photos and note the time. Then two tellers take the envelopes out before them and count them unopened. One fills this in, the other confirms it under their own account; then scan them below. Those that were recorded before need nothing.',
  ),
  box: said('哪个票箱（会公开）', 'Which box (published)'),
  envelopes: said('里面有几个信封', 'Envelopes in it'),
  sealed: said('封箱时间', 'Sealed'),
  sealedHint: said(
    '已经填上截止时间，请照封条上写的改。截止以后才封的票箱，里面的信封不能计入。',
    'The end of voting is filled in; change it to the time on the seal. Envelopes of a box that was sealed later cannot count.',
  ),
  describe: said('填好了，请另一位确认', 'Save it for the other teller'),
  confirm: said('我是另一位，确认无误', 'I am the other teller: confirm'),
  correct: said('不对，重填', 'Wrong: fill it in again'),
  further: said('下一个票箱', 'Next box'),
  look: said('另一位已经填了，看一看', 'Review the other teller’s entry'),
  from: said('从哪个票箱取出的', 'Taken from the box'),
  first: said(
    '打开票箱以后，先登记里面的信封，再填这份开箱记录。按时投进票箱的信封，登记了才能计入。空的票箱不用登记。',
    'Record the envelopes in the boxes before you record the opening. Those that came in time count only once they are recorded. An empty box needs no entry.',
  ),
  unconfirmed: said(
    '请先填好上面的票箱，由两人确认，再扫里面的信封。',
    'First fill in the box above and have it confirmed; then scan its envelopes.',
  ),
  rest: said(
    '票箱里的信封都扫过了，就在下面登记开箱。还有没扫的，请先去登记。',
    'Once every envelope in the boxes is scanned, record the opening below. Record any others first.',
  ),
  unrecorded: (count: number) =>
    said(
      `票箱里至少还有 ${count} 个信封没有登记。请先去登记；登记不上的，不要拆，在下面的说明里写明。`,
      `Envelopes from the boxes that are not recorded: at least ${count}. Record them first. Keep any that is refused sealed, and explain it in the remark.`,
    ),
  toDesk: said('去登记票箱里的信封', 'Record the envelopes in the boxes'),
  toCount: said('信封都登记完了，去登记开箱', 'All envelopes are recorded: go on to the opening'),
};

export function describeSeal({ sealed_at: sealed, envelopes, tellers, valid }: Schema<'BoxSeal'>): Said {
  const state =
    tellers.length > 1
      ? said(`两人已确认，截止以后计入 ${valid} 个`, `confirmed by two; ${valid} accepted after the end`)
      : said('等另一位计票人确认', 'waits for the other teller');
  const earlier =
    tellers.length > 1 && valid < envelopes
      ? said(
          '（不含作废的、重复的；如有截止以前登记过的，照样算数）',
          ' (without void ones and duplicates; any recorded before it count too)',
        )
      : said('', '');
  return said(
    `${moment(sealed).zh} 封箱，${envelopes} 个信封。${state.zh}${earlier.zh}`,
    `sealed ${moment(sealed).en} with ${envelopes} envelope${envelopes === 1 ? '' : 's'}: ${state.en}${earlier.en}`,
  );
}

export const BOXES = {
  heading: said('开箱记录', 'Opening of the boxes'),
  none: said('计票人还没有登记开箱。', 'The tellers have not recorded it yet.'),
  time: said('开箱时间', 'Opened'),
  asFound: said(
    '公告过开箱时间的，请到那个时间再开箱。时间先填的是现在，请改成打开票箱的时间。封条照打开以前看到的填。',
    'Open the boxes at the hour that was posted, if any. The present time is filled in; change it to when the boxes were opened. Describe the seals as they were before that.',
  ),
  place: said('开箱地点', 'Place'),
  which: said('哪几个票箱', 'Which boxes'),
  witnesses: said('见证人（至少两位，一行一位）', 'Witnesses (at least two, one on each line)'),
  seals: said('封条怎么样', 'The seals'),
  intact: said('封条完好', 'seals intact'),
  broken: said('封条有破损', 'a seal is broken'),
  remark: said('说明（有破损的必须写）', 'Remark (needed if a seal is broken)'),
  allEntered: said(
    '所有信封都已经登记，票箱里的也登记了；登记不上的写在了说明里。登记开箱以后，再找到的信封一律作废。',
    'All envelopes are recorded, those from the boxes too, or explained in the remark. Any that is found after this is void.',
  ),
  record: said('登记开箱', 'Record the opening'),
  photos: said('开箱照片', 'Photos of the opening'),
  takePhotos: said(
    '开箱以前先给封条拍照，开箱时再拍一张。备案要用。',
    'Photograph the seals before you open the boxes, and the opening too. The filing needs that.',
  ),
  photosNeeded: withTitles(({ chair, member }) =>
    said(
      `备案要用。计票人、${chair.zh}和${member.zh}都可以上传。`,
      `The filing needs them. Tellers, the ${chair.en} and members can upload them.`,
    ),
  ),
  further: said('再记一条：别的票箱，或者更正', 'Add one: other boxes, or a correction'),
};

export const PROGRESS = {
  heading: said('计票人要做的三件事', 'What the tellers do'),
  how: said('各用自己的账号登录，打开这一页', 'each signed in with their own account, on this page'),
  open: said(
    '当着见证人开箱，登记箱里的信封，再登记开箱',
    'Open the boxes before witnesses, record their envelopes, then the opening',
  ),
  count: said('两人各数一遍，数字要一致', 'Count separately until your figures match'),
  seal: said('在计票单上签字，上传并封存', 'Sign, upload and seal the count sheet'),
  meanwhile: said('这段时间您可以做', 'What you can do meanwhile'),
  trustees: said(
    '请钥匙保管人准备好钥匙文件和口令：封存以后就轮到他们。',
    'Ask the trustees to have their key files and passphrases at hand: it is their turn once the sheet is sealed.',
  ),
  answer: said('看看有没有异议要答复', 'Check for unanswered objections'),
  post: said('看看有没有公告要张贴', 'See whether a notice is due'),
  replace: said('计票人来不了：另外指定一位', 'A teller cannot come: name another'),
};
