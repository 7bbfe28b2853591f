/** Words of the auditor's page, except for checks, findings and sentences of the law. */
import { said, type Said } from '../audit/said.ts';
import type { ItemResult } from '../audit/record/decide.ts';
import type { Status } from '../audit/report.ts';

/** A sign for a check's outcome; never without its word. */
export const SIGNS: Readonly<Record<Status, string>> = { passed: '✓', failed: '✗', not_reached: '–', impossible: '?' };
export const STATUS: Readonly<Record<Status, Said>> = {
  passed: said('通过', 'passed'),
  failed: said('不通过', 'FAILED'),
  not_reached: said('未到此步', 'not yet'),
  impossible: said('无法检查', 'unchecked'),
};
/** Beside "failed", what would hold reads like the opposite unless it is called a demand. */
export const DEMAND = said('要求：', 'required: ');

export const W = {
  title: said('核对选举档案', 'Verify a result'),
  invitation: said('自己核对票数', 'Count the votes yourself'),
  intro: said(
    '选举档案是一次表决的记录，装在一个文件里（record.zip），结果公布后在公开页的“文件下载”里。打开它，这一页就从头核对每张选票、每个签名和人数；各选项的精确面积，要用完整档案（full-record.zip）核对。单独的选票档案（.bel）也能打开。',
    'The record (record.zip) contains a poll’s data. You can download it from the public page once the result is published. Open it here to check every ballot and signature, and the head counts. Checking each answer’s exact area needs the full record (full-record.zip). You can also open a ballot archive (.bel).',
  ),
  local: said('文件不会上传，全部在这台设备上核对。', 'Nothing is uploaded: everything is checked on this device.'),
  choose: said('选择文件', 'Choose a file'),
  drop: said('也可以把文件拖到这里', 'or drop it here'),
  again: said('核对另一个文件', 'Check another file'),
  stop: said('停止', 'Stop'),
  working: said('正在核对', 'Checking'),
  fetching: said('正在下载文件', 'Downloading the file'),
  ballots: said('张选票已核对', 'ballots checked'),
  good: said('全部检查通过', 'Every check passed'),
  bad: said('检查没有全部通过', 'Some checks failed'),
  damaged: said('文件可能损坏了：请重新下载，再查一次', 'The file may be damaged. Download it again and retry'),
  stillBad: said('重新下载后还是这样？看其他检查', 'Still failing after a new download? See the other checks'),
  notPassed: said('没有通过：', 'Failed: '),
  failures: said('没有通过的检查', 'Failed checks'),
  toConclusion: said('看结论', 'See the conclusion'),
  lookup: said('查我的票', 'Find my ballot'),
  lookupCode: said('查票码', 'Tracking code'),
  lookupGo: said('查找', 'Find'),
  lookupHint: said('输入查票码，就在这份档案里找。', 'Enter the tracking code from your receipt to find it in this record.'),
  lookupNotRelied: said('但这份档案有检查没有通过，不能采信。', 'However, this record failed some checks, so do not rely on it.'),
  facts: said('这是哪次表决', 'About this poll'),
  file: said('档案的文件名', 'File name'),
  election: said('表决', 'Poll'),
  id: said('编号', 'Id'),
  fingerprint: said('选举校验码', 'Fingerprint'),
  resultCode: said('结果校验码', 'Result code'),
  stage: said('进度', 'Stage'),
  trustees: said('钥匙保管人', 'Trustees'),
  unnamed: said('（未署名）', '(no name)'),
  result: said('结果', 'Result'),
  unpublished: said(
    '结果（还没有公布，由保管人已开出的数据算得）',
    "Result (not published yet; computed from the partial decryptions)",
  ),
  onlineOnly: said(
    '这个文件只有网上投的票，不含纸质选票，所以数字可能比公告上的少。全部票数请用选举档案 record.zip 核对。',
    'This file has only the online ballots, not the paper ones, so its figures may be lower than the posted result. Verify record.zip to count them all.',
  ),
  sentences: said('法律表述', 'Legal wording'),
  law: said('民法典第 278 条', 'Civil Code, article 278'),
  figures: said('全部数字', 'All figures'),
  turnout: said('参加情况', 'Turnout'),
  checks: said('逐项检查', 'Checks'),
  checksHint: said(
    '与命令行程序 yepiao verify 逐项相同；两个程序各自编写，可以互相印证。',
    'These are the same checks that yepiao verify runs. The two programs were written separately, so each confirms the other.',
  ),
  notRelied: said('有检查没有通过，以下数字不能采信。', 'Some checks failed, so do not rely on these numbers.'),
  people: said('人数', 'People'),
  area: said('面积', 'Area'),
  entitled: said('有权投票', 'Eligible'),
  tookPart: said('参加表决', 'Turnout'),
  electronic: said('网上', 'Online'),
  assisted: said('协助', 'Assisted'),
  paper: said('纸质', 'On paper'),
  blank: said('（空白票）', '(blank)'),
  invalid: said('（无效票）', '(invalid)'),
  answer: said('选项', 'Answer'),
  votes: said('票数', 'Votes'),
  half: said('同意（须过半）', 'In favour (more than half is needed)'),
  threeQuarters: said('同意（须达到四分之三）', 'In favour (three quarters are needed)'),
  favour: said('同意', 'In favour'),
  against: said('反对', 'Against'),
  abstain: said('弃权', 'Abstained'),
  byPeople: said('人数档案', 'By headcount'),
  byArea: said('面积档案', 'By area'),
  byAuthority: said('投票通知单上的二维码由投票系统以外的人制作。', 'The codes on the slips were generated outside the service.'),
  byService: said(
    '投票通知单上的二维码由投票系统自己制作，所以管系统的人在技术上能替没有投票的业主投票。公开页的参加名单就是为此公布的：每户都可以看看自己家对不对。',
    'The service generated the codes on the slips, so its operator could vote for owners who did not. The public page lists who took part, so that each household can check its own entry.',
  ),
  weakDigits: said(
    '只核对身份证号后四位很弱：知道这四位的人都能冒充。',
    ' The last digits of an ID number are weak proof: anyone who knows them can impersonate the owner.',
  ),
  second: said('另计，不是结果', 'Second tally, not the result'),
  remarks: said('其他说明', 'Notes'),
  remarksIntro: said('这些是档案如实记下的情况，不是查出的错误。', 'The record discloses these facts. They are not failed checks.'),
  rules: said('规则', 'Rules'),
  kept: said('核对我留存的回执', 'Check your saved receipt'),
  keptHint: said(
    '打开您的回执图片或文件、公告栏上的防改码、参加证明、时间戳，或以前下载的选举档案，看这份档案有没有兑现当时的承诺。',
    'Check this record against your receipt, a checkpoint from the notice board, a proof of participation, a time stamp or an earlier download.',
  ),
  keptChoose: said('打开回执、防改码或旧档案', 'Open a receipt, checkpoint or older copy'),
  notCompared: said(
    '这份档案自身的检查都通过。您的防改码是档案做好以后签的，还没有比对：要有后来的公开记录。',
    'The record’s own checks passed. Your checkpoint is newer than the record, so the later entries are needed to compare them.',
  ),
  laterNeeded: said(
    '这个防改码是档案做好以后签的。请从这个网址下载后来的公开记录，在这里打开；下载不到，请提出异议：',
    'This checkpoint is newer than the record. Download the later entries and open them here, or raise an objection if they are unavailable. They are at: ',
  ),
  laterNeededOf: said(
    '这个防改码是档案做好以后签的。请在投票网站的网址后面加上这一段，下载后来的公开记录，在这里打开；下载不到，请提出异议：',
    'This checkpoint is newer than the record. Download the later entries and open them here, or raise an objection if they are unavailable. Add this path to the voting site’s address: ',
  ),
  receipt: said('回执', 'Receipt'),
  head: said('留存的防改码', 'Your checkpoint'),
  older: said('旧文件比对', 'Older copy'),
  extract: said('参加证明', 'Participation'),
  stamp: said('时间戳', 'Time stamp'),
  couldVote: said('管系统的人在技术上能替没投票的业主投票。', 'These checks cannot detect votes that the operator may have cast for absent owners.'),
  notWhoVoted: said('这不证明每一票都是业主本人投的。', 'This does not prove that owners cast each ballot themselves.'),
  toParticipants: said('查参加名单', 'See who took part'),
  limits: said('档案以外，还可以核对什么', 'What else can be checked'),
  limitsIntro: said(
    '下面几点不是查出的问题，每次表决都一样：只看档案证明不了，要另外核对。',
    'These points apply to every poll and are not faults. The file alone cannot prove them, so they must be checked in other ways.',
  ),
  scope: said('这个结论只针对档案里的内容。', 'This conclusion covers only what is in the file.'),
  independent: said('用别人写的程序再查一遍', 'Check again with an independent program'),
  independentHint: said(
    'Debian 自带的 belenios-tool 不是我们写的。verify 不会拒绝所有无效的选票，要逐张核对请用同一程序的 verify-ballot；它也看不到漏掉的选票、纸质选票、名册和法律规定的比例。',
    'Debian ships belenios-tool, which we did not write. Its verify command misses some invalid ballots, so also run verify-ballot on each one. It does not check for omitted ballots, and does not cover paper ballots, the roll or the legal majorities.',
  ),
  ours: said('我们的命令行程序核对文件里的全部内容：', 'Our own program checks everything in the file:'),
  save: said('保存检查数据（JSON）', 'Save the check data (JSON)'),
  saveHint: said('与 yepiao verify --json 格式相同', 'in the format of yepiao verify --json'),
  offline: said('保存这个检查页，断网也能用', 'Save this page for offline use'),
  conclusion: said('结论', 'Conclusion'),
  disagrees: said(
    '这份档案自身的检查都通过，但与您留存的文件对不上：两者至少有一份是假的，请保留两份，提出异议。',
    "The record's own checks passed, but it contradicts what you saved, so one of them is not genuine. Keep both and raise an objection.",
  ),
  more: said('还有', 'and'),
  moreEnd: said('处', 'more'),
  empty: said('空文件，请重新取得一份。', 'The file is empty. Download it again.'),
  foreign: said(
    '这不是选举档案：应是完整的 record.zip、.bel 文件，或证据文件 evidence.zip。',
    'This is not an election record. Choose a complete record.zip, .bel file or evidence.zip.',
  ),
  truncated: said('如果是下载来的，可能没有下完整，请重新下载。', 'If the download was interrupted, download it again.'),
  pastedDigest: said(
    '校验码不用输入。请先核对选举档案，再点“这是哪次表决”，看结果校验码和公告上的是不是一样。',
    'You do not need to enter this code. Verify the record first, then compare the result code under “About this poll” with the notice.',
  ),
  noNote: said(
    '这不是回执或防改码，或者复制时损坏了，没有核对。请用最初保存的那一份。',
    'This is not a receipt or checkpoint, or it is damaged, so it was not compared. Use the file you originally saved.',
  ),
  otherFolder: said(
    '这个文件夹不是单独解压的选举档案或证据文件。请选择原来的 zip 文件，或把它解压到一个空文件夹。',
    'This folder is not just an unpacked record or evidence file. Choose the original zip, or unpack it into an empty folder.',
  ),
  otherSite: said(
    '这一页下载不了那个网址的档案。请打开它，在“文件下载”里下载 record.zip，再到这里选择文件。',
    'This page cannot download from that address. Open it, download record.zip under Files, and then choose the file here.',
  ),
  otherPollVerdict: said('档案检查通过，但您留存的是另一次表决的', 'The record passed, but what you saved is from another poll'),
  otherPoll: said(
    '您留存的写的是另一次表决，没有比对，请用那一次的档案再查。如果确实是这次投票时拿到的，请留好它，提出异议。',
    'What you saved is from another poll and was not compared, so check it against that poll’s record. If you did get it in this poll, keep it and object.',
  ),
  noManifest: said(
    '这是 zip，但不是选举档案，也不是证据文件（没有 manifest.json 或 evidence.json）。',
    'This zip is not a record or evidence file: it has no manifest.json or evidence.json.',
  ),
  failed: said('没有核对完，什么也没有证明。请再试一次，或换一台设备。', 'The check did not finish, so nothing has been verified. Try again, or use another device.'),
  ballotWaits: said(
    '已经读到您的回执，还没有核对。请再选择选举档案（record.zip）。如果还没有计票，请等结果公布后再来。',
    'Your receipt was read, but has not been checked yet. Now choose the record (record.zip). If the votes have not been counted yet, come back when the result is published.',
  ),
  checkInLog: said('先查这一票在不在公开记录里', 'Check this ballot in the public log now'),
  keptFirst: said('请先打开选举档案，再打开回执。', 'Open the record first, and then the receipt.'),
  restricted: said(
    '这次表决的档案已过公开期。业主可以在公开页的“文件下载”里验证身份后下载，再到这里选择文件。',
    'The record of this poll is no longer public. Owners can download it under Files on its public page, and then choose the file here.',
  ),
  erased: said(
    '这次表决的档案保存期满，已经删除。如果您手里有 record.zip，仍然可以选择文件核对。',
    'The record of this poll was erased at the end of its retention period. If you have its record.zip, you can still choose the file.',
  ),
  notFetched: said(
    '从本站下载不到这次表决的档案。也许还没有公布；如果您已经下载过选举档案，请按“选择文件”。',
    'The record could not be downloaded. It may not be published yet. If you already have a copy, choose the file.',
  ),
  evidenceNotFetched: said(
    '从本站下载不到这份证据文件。也许还没有结束；如果您已经下载过，请按“选择文件”。',
    'The evidence file could not be downloaded. The consultation may still be open. If you already have a copy, choose the file.',
  ),
  noCode: said(
    '图片里没有读到回执或防改码。请用保存的原图，或者用手机扫图上的二维码。',
    'No receipt or checkpoint was found in the picture. Use the original picture, or scan its QR code with a phone.',
  ),
  notForRecord: said(
    '这张回执或防改码要和证据文件（evidence.zip）一起核对，不是这份选举档案的。',
    'This receipt or checkpoint must be checked against an evidence file (evidence.zip), not against this record.',
  ),
  reveal: said('核对一张没有投出的选票', 'Check a ballot that was not cast'),
  revealIntro: said(
    '投票手机上选了“先检查加密”以后，用另一台设备打开它显示的二维码，就到这里。这台设备自己重做一遍加密，看封进去的是不是您的选择。',
    'Choose to check the encryption on the phone you are voting with, then scan its QR code with a second device. That device repeats the encryption to confirm that the ballot contains your choices.',
  ),
  revealCompare: said('请比对：投票手机上的加密核对码应当是', 'Check that the voting phone shows these 16 characters'),
  revealGood: said(
    '加密没有错：手机封好的正是下面的选择。加密核对码也一致，就可以放心回手机上重新投票。',
    'The phone correctly encrypted the choices below. If its 16 characters also match, go back to the phone and vote.',
  ),
  revealBad: said(
    '手机封好的不是下面的选择！请不要用那部手机投票，保留这个画面，联系工作人员，或改用纸质选票。',
    'The phone did NOT encrypt the choices below! Do not vote with that phone. Keep this screen open and tell staff, or vote on paper.',
  ),
  revealText: said('这不是检查码。', 'This is not a valid check code.'),
  revealOther: said('这个检查码是另一次表决的。', 'This check code is for a different poll.'),
  revealChoices: said('检查码里的选择与题目对不上。', 'The choices in the check code do not match the questions.'),
  revealElection: said(
    '还没有这次表决的题目。请打开它的选举档案（record.zip、.bel 或 election.json）。',
    'The questions for this poll have not been loaded. Open its record (record.zip, .bel or election.json).',
  ),
  revealPaste: said('粘贴检查码或回执，或表决的网址', 'Paste a check code or a receipt, or a poll’s URL'),
  revealGo: said('核对', 'Check'),
  chosenBlank: said('（一个也不选：空白票）', '(blank vote)'),
} satisfies Readonly<Record<string, Said>>;

/** How an item is called before its title. */
export const itemNumber = (number: number): Said => said(`第 ${number} 项  `, `Item ${number}: `);
export const fileLabel = (name: string): Said => said(`档案的文件名 ${name}`, `File: ${name}`);

/** Answers of a matter have names for machines. */
const NAMES: Readonly<Record<string, Said>> = { favour: W.favour, against: W.against, abstain: W.abstain };
export const nameOf = ({ type }: Pick<ItemResult, 'type'>, name: string): Said =>
  (type === 'matter' ? NAMES[name] : undefined) ?? said(name, name);
