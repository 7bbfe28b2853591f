/** Messages for evidence file errors and for checks of saved receipts and checkpoints. */
import type { ResponseStatus } from '../../audit/evidence/count.ts';
import type { EvidenceCheck, EvidenceFault } from '../../audit/evidence/fault.ts';
import type { Judged, KeptOutcome } from '../../audit/evidence/kept.ts';
import type { Line, Wording } from '../../audit/evidence/list.ts';
import { shown } from '../../audit/said.ts';
import { moment, room } from '../../base/figures.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import { joinSentences, type Row, type Tone } from '../sheet/sheet.ts';

export const EVIDENCE_TEXTS = {
  title: bilingual('核对证据文件', 'Verify evidence'),
  intro: bilingual(
    '记名表决、意见调查、联名和公告的证据文件（evidence.zip）也在这里核对。有回执图片的，直接选那张图片。',
    'You can also check the evidence file (evidence.zip) for a recorded vote, survey, petition or notice here. If you have a picture of your receipt, choose that.',
  ),
  waiting: bilingual(
    '已经读到您留存的回执或防改码。请再选择证据文件（evidence.zip），两者一起核对。',
    'Your receipt or checkpoint has been read. Now choose the evidence file (evidence.zip) to check it against.',
  ),
  ownPage: bilingual('让报告写上我家的房号和选择', 'Include my flat and response in the report'),
  ownPageHint: bilingual(
    '验证身份以后，点“核对这张回执”，就回到这里。',
    'Verify your identity, then press “Check this receipt” to come back here.',
  ),
  save: bilingual('保存这份证据文件', 'Save this evidence file'),
  saveHint: bilingual('交核验报告时，要连这份文件一起交。', 'Submit the saved file with the report.'),
  fingerprint: bilingual('小区印记', 'Community fingerprint'),
  compareFingerprint: bilingual(
    '应与楼道里张贴的相同，否则什么也不能证明',
    'must match the poster in your stairwell, or this proves nothing',
  ),
  notOwnersWord: bilingual(
    '这不证明每一条都是业主本人的意思：当时就冒填的，仍然只有工作人员的说法。名册对不对也不能证明。',
    'This check cannot detect a response that was forged when it was entered, or an error in the owner roll.',
  ),
  stamps: bilingual('时间戳', 'Time stamps'),
  stampsHint: bilingual(
    '本页没有检查时间戳机构的签名。拿到该机构的根证书，解压证据文件，再运行：',
    'This page did not check the authority’s signature. Get its root certificate, unpack the file, and run:',
  ),
} satisfies Readonly<Record<string, Bilingual>>;

export const RECEIPT_PROMPT = {
  title: bilingual('核对我留存的回执', 'Check your saved receipt'),
  hint: bilingual(
    '只看文件，查不出它是不是整份重做过。打开您保存的回执图片，或公告上二维码的照片，就能查出来。',
    'The whole file could have been rewritten. To check, open the picture of your receipt or a photo of a notice’s QR code.',
  ),
  choose: bilingual('打开回执图片或文件', 'Open a picture or a file'),
  paste: bilingual('或者粘贴回执的链接、文字', 'Or paste its link or text'),
};
export const NOTICE_PROMPT = {
  title: bilingual('核对墙上的公告', 'Check the printed notice'),
  hint: bilingual(
    '只看文件，查不出它是不是整份重做过。给墙上公告的二维码拍张照片，在这里打开，就能查出来。',
    'The whole file could have been rewritten. To check, open a photo of the printed notice’s QR code.',
  ),
  choose: bilingual('打开二维码的照片', 'Open a photo of the QR code'),
  paste: bilingual('或者粘贴扫出来的链接', 'Or paste its link'),
};
export const MORE_PROMPT = {
  title: bilingual('再核对一张（可以不做）', 'Check another (optional)'),
  hint: bilingual(
    '您给的已经核对过，结果在最上面。还有别的，可以在这里打开。',
    'The result is at the top of the page. If you saved other receipts or checkpoints, open them here.',
  ),
} satisfies Partial<typeof RECEIPT_PROMPT>;

const FAULTS: Readonly<Record<EvidenceCheck, Bilingual>> = {
  container: bilingual('压缩包损坏了，或夹带了别的东西', 'The zip is damaged or contains hidden data'),
  file_doubled: bilingual('同名的文件有两个', 'A file appears twice'),
  file_unknown: bilingual('多了不该有的文件', 'There is an unexpected file'),
  file_missing: bilingual('少了文件', 'A file is missing'),
  file_changed: bilingual('有文件在签名以后被改过', 'A file was changed after it was signed'),
  malformed: bilingual('有文件不是规定的写法', 'A file has an invalid format'),
  signature: bilingual('签名不对', 'A signature is invalid'),
  board_rewritten: bilingual('公告栏的记录与防改码不符', 'The board is not the one that was signed'),
  entry_dropped: bilingual('公告栏少了公告', 'A post is missing from the board'),
  entry_rewritten: bilingual('公告被改写过', 'The post was altered'),
  other_attachment: bilingual('附件不是公告写明的那一份', 'An attachment does not match the post'),
  other_end: bilingual('签名的结果不是这一次的', 'The signed tally belongs to a different consultation or post'),
  text_changed: bilingual('正文、题目或期限被改过', 'The text, the questions or the dates were changed'),
  line_added: bilingual('多了一条记录', 'A response was added'),
  line_dropped: bilingual('少了一条记录', 'A response was removed'),
  line_reordered: bilingual('记录的次序被调换过', 'Responses were reordered'),
  line_changed: bilingual('有记录被改过', 'A response was changed'),
  other_electorate: bilingual('业主名单不是签名时的那一份', 'The voter list differs from the signed one'),
  other_table: bilingual('汇总表不是签名时的那一份', 'The table differs from the signed one'),
  other_totals: bilingual('合计算得不对', 'The totals are wrong'),
  other_verdict: bilingual('结论与合计不符', 'The outcome does not match the totals'),
  other_stamp: bilingual('时间戳不是给这份内容盖的', 'A time stamp covers different content'),
  impossible_opening: bilingual('题目、选项或期限前后矛盾', 'The questions, options or dates contradict each other'),
  impossible_end: bilingual(
    '结束的时间或方式不合规则',
    'The consultation cannot have ended at this time or in this way',
  ),
  impossible_electorate: bilingual(
    '业主名单有重复、超出范围，或与答复对不上',
    'The voter list has duplicates, includes ineligible flats or contradicts the responses',
  ),
  impossible_time: bilingual(
    '文件的生成时间比内容还早：时间被改过，或服务器的时钟不准',
    'The file is dated before its contents, so it was backdated or the server’s clock was wrong',
  ),
  table_contradicts: bilingual('汇总表与各户的答复对不上', 'The table contradicts the responses'),
  entry_contradicts: bilingual(
    '公告写的与文件里的数字或日期对不上',
    'The posted notice contradicts the figures or dates in the file',
  ),
  false_restore: bilingual(
    '系统自称从备份恢复过，但与文件里的记录矛盾',
    'The file contradicts the service’s report that a backup was restored',
  ),
  impossible_line: bilingual('有记录的时间或内容不合规则', 'A response has an impossible date or content'),
};

export function describeFault({ check, number }: EvidenceFault): Bilingual {
  const { zh, en } = FAULTS[check];
  if (number === undefined) return FAULTS[check];
  return check === 'entry_rewritten'
    ? bilingual(`${zh}（第 ${number} 号）`, `${en} (post ${number})`)
    : bilingual(`${zh}（第 ${number} 条）`, `${en} (response ${number})`);
}

/** The headline and the explanation of each outcome. */
export const OUTCOMES: Readonly<Record<KeptOutcome, readonly [Bilingual, Bilingual]>> = {
  included: [
    bilingual('留存的与记录相符', 'Your saved copy matches'),
    bilingual('在记录里，没有改过。', 'It is on record, unchanged.'),
  ],
  lost: [
    bilingual('您留存的内容不在记录里，原因无法证实', 'What you saved is missing, and the reason cannot be confirmed'),
    bilingual(
      '系统自称是恢复备份时丢的，这个说法无法证实，也可能是被人改了或删了。请留好它，交给街道、社区查明。',
      'The service says that the entry was lost when a backup was restored. That cannot be confirmed, and the entry may have been changed or deleted instead. Keep your copy, and ask the subdistrict office to investigate.',
    ),
  ],
  newer: [
    bilingual('这份文件里找不到您的防改码', 'This file does not contain your checkpoint'),
    bilingual(
      '文件自称生成得更早。请重新下载证据文件再查。如果还是这样，公告栏可能被改过，请向街道、社区提出。',
      'The file claims to be older than your checkpoint. Download the file again. If you get the same answer, the board may have been altered, so tell the subdistrict office.',
    ),
  ],
  unrelated: [
    bilingual('这份文件里找不到您留存的内容', 'This file does not contain what you saved'),
    bilingual(
      '两者写的不是同一件事。请确认没有拿错文件。如果确实是同一件事，记录可能被换过，请向街道、社区提出。',
      'The file and your saved copy refer to different items. Check that you have the right file. If you do, the records may have been replaced, so tell the subdistrict office.',
    ),
  ],
  other_key: [
    bilingual('您留存的不是同一个小区印记签的', 'Your saved copy was signed with a different key'),
    bilingual(
      '它和这里的小区印记不同：要么是别的小区的，要么有一份是假的。请与楼道里张贴的小区印记比对。',
      'It was signed with a different key, so it is from another community or one of the two is forged. Compare the fingerprint with the poster in your stairwell.',
    ),
  ],
  false_note: [
    bilingual('您留存的签名不对', 'Your saved copy has an invalid signature'),
    bilingual(
      '签名不对：它被改过，或者复制时损坏了。请用最初保存的那一份。',
      'The signature is invalid, so this copy was altered or damaged. Use the one you originally saved.',
    ),
  ],
  receipt_fork: [
    bilingual('记录与您的回执不符', 'The records contradict your receipt'),
    bilingual(
      '系统为这一条签过回执，后来却改了或删了它。请留好回执，提出异议。',
      'The service issued a receipt for this response, but later changed or removed it. Keep the receipt and raise an objection.',
    ),
  ],
  checkpoint_fork: [
    bilingual('公告栏与您留存的防改码不符', 'The board contradicts your checkpoint'),
    bilingual(
      '系统签过这个防改码，后来却改写了公告栏。请留好那张公告，提出异议。',
      'The service signed this checkpoint, and later rewrote the board. Keep the notice and raise an objection.',
    ),
  ],
};

const STATUSES: Readonly<Record<ResponseStatus, Bilingual>> = {
  counts: bilingual('已计入。', 'It counts.'),
  replaced: bilingual(
    '没有计入：以同一位业主的另一条为准。',
    'It does not count: another response from the same owner applies instead.',
  ),
  withdrawal: bilingual('这是撤回，此前的都不计入。', 'This is a withdrawal, so earlier responses do not count.'),
  lapsed: bilingual(
    '没有计入：结束时已不是名册上的业主。',
    'It does not count: the signer was no longer on the roll at closing.',
  ),
};

/** Only the full evidence file shows which of a household's responses was counted. */
const MAYBE_REPLACED = bilingual(
  '这里看不出它是否计入：后来改过或撤回的，这一条就不算，请到这次表决或征集的页面点“查我家的记录”，用最新的回执再查。',
  'This does not show whether the response counts. If you later changed or withdrew it, get your latest receipt from the consultation page and check that instead.',
);

const REPORTED_AS_CURRENT = bilingual(
  '系统说它没有被别的记录取代；这一点，公开的文件不能证实。',
  'The service says that no other response replaced it. The public file cannot confirm that.',
);

export const findTone = (outcome: KeptOutcome): Tone =>
  outcome === 'included' ? 'passed' : ['lost', 'newer', 'unrelated'].includes(outcome) ? 'open' : 'failed';

function describeResponse({ units, names, answers, comment }: Line, wording: Wording | undefined): Bilingual {
  const chosen = answers.flatMap((options, question) =>
    options.map((option) => wording?.questions[question]?.options[option] ?? `#${option + 1}`),
  );
  const what = shown([names.join(' '), ...chosen, comment?.text ?? ''].filter(Boolean).join(' · '));
  const flats = units.map(room);
  return bilingual(
    `内容：${shown(flats.map(({ zh }) => zh).join('、'))} ${what}。`,
    `It says: ${shown(flats.map(({ en }) => en).join('; '))}, ${what}.`,
  );
}

export function describeSavedCopy(
  { kind, number, time, outcome, line, status }: Judged,
  wording?: Wording,
  isPublic = false,
): Row {
  const when = moment(time);
  const isReceipt = kind === 'receipt';
  const isUncounted = status === 'replaced' || status === 'lapsed';
  const receipt = isUncounted
    ? bilingual(`回执：第 ${number} 条（没有计入）`, `Receipt: response ${number} (not counted)`)
    : bilingual(`回执：第 ${number} 条`, `Receipt: response ${number}`);

  return {
    tone: isUncounted ? 'open' : findTone(outcome),
    label: isReceipt ? receipt : bilingual(`防改码：第 ${number} 号及以前的公告`, `Checkpoint: up to post ${number}`),
    text: joinSentences([
      isReceipt
        ? bilingual(`${when.zh} 记下。`, `Recorded on ${when.en}.`)
        : bilingual(`${when.zh} 签的。`, `Signed on ${when.en}.`),
      OUTCOMES[outcome][1],
      line && describeResponse(line, wording),
      status && STATUSES[status],
      isPublic && line?.isWithdrawal === true && STATUSES.withdrawal,
      isPublic && line !== undefined && REPORTED_AS_CURRENT,
      isReceipt && outcome === 'included' && !line && MAYBE_REPLACED,
    ]),
  };
}

// The files in eslint.older.txt import this name.
export { EVIDENCE_TEXTS as E };
