/** Builds the description of an evidence file for the screen and the printed report. */
import type { BoardEvidence, Evidence, ConsultationEvidence } from '../../audit/evidence/audit.ts';
import type { EvidenceFault } from '../../audit/evidence/fault.ts';
import { decideVerdict, type Judged } from '../../audit/evidence/kept.ts';
import type { Opening } from '../../audit/evidence/list.ts';
import { formatFingerprint } from '../../audit/evidence/notes.ts';
import { isPlainPostWithoutText } from '../../audit/evidence/omissions.ts';
import { majorityOf } from '../../audit/outcome/law.ts';
import { LOAD_AGAIN } from '../../audit/report.ts';
import { shown } from '../../audit/said.ts';
import { extentSaid } from '../../base/extent.ts';
import { moment } from '../../base/figures.ts';
import { PURPOSES } from '../../base/purposes.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import { VERDICTS } from '../../public/result/verdict.ts';
import {
  describeElectorate,
  groupDigits,
  joinSentences,
  quote,
  SHEET_TEXTS,
  type Code,
  type Figure,
  type Row,
  type Sheet,
} from '../sheet/sheet.ts';
import { W as VERIFY_TEXTS } from '../words.ts';
import type { AuditedEvidence } from '../work/messages.ts';
import { listOtherVerdicts, listWarnings } from './warnings.ts';
import { describeFault, describeSavedCopy, EVIDENCE_TEXTS, findTone, OUTCOMES } from './words.ts';

const NOT_A_VOTE = bilingual(
  '比例按被征求意见的业主算。这不是表决，不产生决定。',
  'Percentages are based on all owners consulted. This is not a binding vote.',
);

const SHARE_NOTES: Readonly<Record<Opening['purpose'], Bilingual>> = {
  opinion: NOT_A_VOTE,
  comments: NOT_A_VOTE,
  petition: bilingual(
    '联名要达到的比例由当地规定，不在文件里，本报告不判断是否达到。',
    'Local law sets a petition’s threshold. It is not in the file, so this report does not say whether it was reached.',
  ),
  signed_vote: bilingual(
    '同意、反对、弃权按参与表决的业主算。',
    'Percentages for, against and abstaining are based on those who took part.',
  ),
};

const DEPENDS_ON_STAFF = bilingual(
  '文件检查通过，但结果取决于工作人员的改动',
  'The file is valid, but the result depends on changes by staff',
);

const INCOMPLETE = {
  headline: bilingual('文件缺少内容，核验不完整', 'The check is incomplete, because part of the file is missing'),
  caveat: bilingual(
    '缺的内容可能是撤下了，也可能是被人故意拿掉了。请对照张贴的公告，或请街道、社区查看原文。',
    'The missing part may have been taken down, or left out to hide a change. Compare the printed notice, or ask the subdistrict office to check the original.',
  ),
  summary: undefined,
};

const WITHOUT_TEXT = {
  headline: bilingual(
    '公告栏上有这条公告的记录，正文不在文件里',
    'The post is on the signed board, but its text is not in the file',
  ),
  caveat: bilingual(
    '公告撤下以后就是这样。这个文件不能证明任何表决或调查的结果。',
    'This is normal after a take-down. The file proves nothing about any vote or survey.',
  ),
  summary: undefined,
};

const toPassedRow = (label: Bilingual, text: Bilingual): Row => ({ label, text, tone: 'passed' });

function listBoardChecks({ leaf, entry, attachments }: BoardEvidence): Row[] {
  const when = moment(leaf.at);
  const files = attachments.length;
  const text = joinSentences([
    bilingual(
      `第 ${leaf.number} 号公告 ${when.zh} 发布，系统签过名。`,
      `Post ${leaf.number}, published on ${when.en}, is on the signed board.`,
    ),
    entry
      ? bilingual('内容相符。', 'Its text matches.')
      : bilingual('文件里没有正文。', 'Its text is not in the file.'),
    files > 0 && bilingual(`${files} 份附件是公告写明的。`, `Attachments that match the post: ${files}.`),
  ]);
  return [{ label: bilingual('公告', 'Post'), text, tone: entry ? 'passed' : 'open' }];
}

function listConsultationChecks({ hashes, lines, statuses, disclosure, end: { totals } }: ConsultationEvidence): Row[] {
  const all = hashes.length;
  const seen = lines
    ? bilingual(
        `${all} 条记录（含改过、撤回的）逐条验过，与结束时的签名相符。`,
        `All ${all} responses, including replaced ones, match the signed tally.`,
      )
    : bilingual(
        `${all} 条记录（含改过、撤回的）的校验码与结束时的签名相符。`,
        `The hashes of ${all} responses, including replaced ones, match the signed tally.`,
      );
  const counted = joinSentences([
    statuses
      ? bilingual(
          '人数、面积逐条重算，与签名的合计和汇总表一致。',
          'A recount agrees with the signed totals and the table.',
        )
      : bilingual('各项合计彼此相符。', 'The totals agree with each other.'),
    disclosure && bilingual('公布的结果与签名的合计一致。', 'The posted result agrees with the signed totals.'),
    totals?.verdict !== undefined &&
      bilingual('结论符合民法典第二百七十八条。', 'The outcome follows article 278 of the Civil Code.'),
  ]);

  return [
    toPassedRow(bilingual('记录', 'Responses'), seen),
    ...(totals ? [toPassedRow(bilingual('合计', 'Totals'), counted)] : []),
  ];
}

function listChecks({ board, list, stamps }: Evidence): Row[] {
  const stamped = stamps.map(({ file, time }): Row => {
    const when = moment(time);
    const what = file.includes('board')
      ? bilingual('公告栏防改码', 'the board’s checkpoint')
      : bilingual('签名的结果', 'the signed tally');
    const text = bilingual(
      `写着${what.zh}在 ${when.zh} 已经存在。没有检查时间戳机构的签名。`,
      `It says that ${what.en} existed on ${when.en}. The authority’s signature was not checked.`,
    );
    return { label: EVIDENCE_TEXTS.stamps, text, tone: 'open' };
  });

  return [
    toPassedRow(
      bilingual('文件', 'Files'),
      bilingual('每个文件都与小区的签名相符。', 'Each part of the file matches the community’s signature.'),
    ),
    ...(board ? listBoardChecks(board) : []),
    ...(list ? listConsultationChecks(list) : []),
    ...stamped,
  ];
}

function listFigures({ opening: { subject }, wording, hasRoll, end: { totals } }: ConsultationEvidence): Figure[] {
  if (!totals) return [];
  const { answered, entitled, questions, verdict } = totals;
  if (subject && verdict) {
    const isSpecial = majorityOf(subject) === 'special';
    const [favour, ...others] = questions[0]?.options ?? [];
    return [
      {
        name: SHEET_TEXTS.quorum,
        part: answered,
        whole: entitled,
        needed: 2 / 3,
        verdict: verdict === 'too_few_took_part' ? SHEET_TEXTS.notReached : SHEET_TEXTS.reached,
      },
      {
        name: isSpecial ? VERIFY_TEXTS.threeQuarters : VERIFY_TEXTS.half,
        part: favour ?? answered,
        whole: answered,
        needed: isSpecial ? 3 / 4 : 1 / 2,
        verdict: VERDICTS[verdict],
      },
      ...others.map((part, index) => ({
        name: index === 0 ? VERIFY_TEXTS.against : VERIFY_TEXTS.abstain,
        part,
        whole: answered,
      })),
    ];
  }

  const options = questions.flatMap(({ options: parts }, question) =>
    parts.map((part, option) => {
      const asked = wording?.questions[question];
      const answer = shown(asked?.options[option] ?? `#${option + 1}`);
      return {
        name: quote(option === 0 ? `${question + 1}. ${shown(asked?.text ?? '')} ${answer}` : `\u3000\u3000${answer}`),
        part,
        whole: entitled,
      };
    }),
  );

  // Without a roll, only the signers are known, so a percentage would always be 100%.
  return [{ name: bilingual('参加', 'Took part'), part: answered, whole: hasRoll ? entitled : undefined }, ...options];
}

function listConsultationNotes({ opening, end }: ConsultationEvidence): (Bilingual | false)[] {
  const proved = moment(end.provedFrom);
  return [
    end.totals !== undefined && SHARE_NOTES[opening.purpose],
    end.joined > 0 &&
      bilingual(
        `前 ${end.joined} 条是系统升级以前记的，只能证明 ${proved.zh} 以后没有改过。`,
        `Responses 1 to ${end.joined} were recorded before the service began signing responses, so changes before ${proved.en} cannot be detected.`,
      ),
    ...end.restores.map(({ at, kept }) =>
      bilingual(
        `系统自称 ${moment(at).zh} 从备份恢复过：备份里有前 ${kept} 条，此后到恢复时记下的都丢了。`,
        `The service reports that it was restored on ${moment(at).en} from a backup with ${kept} responses. Any responses recorded between the backup and the restore were lost.`,
      ),
    ),
  ];
}

const listBoardNotes = ({ leaves, leaf }: BoardEvidence): (Bilingual | false)[] =>
  leaves.map((event) => {
    if (event.type === 'entry') return false;
    const { zh, en } = moment(event.at);
    if (event.type === 'restore')
      return bilingual(
        `系统自称 ${zh} 从备份恢复过公告栏，备份以后发的公告丢了。`,
        `The service reports that the board was restored from a backup on ${en}. Posts since the backup were lost.`,
      );
    return (
      leaf.number < event.next &&
      bilingual(
        `这条公告是系统升级以前发的，只能证明 ${zh} 以后没有改过。`,
        `This post was published before the service began signing posts, so changes before ${en} cannot be detected.`,
      )
    );
  });

function quoteEntry({ entry }: BoardEvidence): Bilingual | false {
  if (!entry) return false;
  const text = shown(entry.text.trim().replace(/\s+/g, ' '));
  return bilingual(`公告正文：“${text}”`, `The post says: “${text}”`);
}

/** Explains which parts could have been rewritten without the saved receipts and checkpoints revealing it. */
function describeUncompared({ list }: Evidence, kept: readonly Judged[]): Row {
  const isFound = (wanted: Judged['kind']): boolean =>
    kept.some(({ kind, outcome }) => kind === wanted && outcome === 'included');
  if (!isFound('receipt') && !isFound('checkpoint'))
    return {
      label: bilingual('是否整份重做过', 'A rewritten file'),
      text: joinSentences([
        bilingual(
          '须用业主留存的回执或公告上的防改码核对。',
          'Only a saved receipt or the checkpoint on a printed notice can reveal this.',
        ),
        kept.length === 0 && bilingual('本次没有核对。', 'None was checked here.'),
      ]),
    };

  return {
    label: bilingual('其余的是否改过', 'Other responses'),
    text: joinSentences([
      list &&
        bilingual(
          '一张回执只管一条记录，别的记录须用各自的回执核对。',
          'A receipt covers only one response. The others need their own receipts.',
        ),
      isFound('checkpoint') &&
        bilingual(
          '留存的防改码只管到它的那一号。以后的公告，须用更晚印出的公告核对。',
          'A checkpoint only covers posts up to its own number. Use a newer notice to check later posts.',
        ),
    ]),
  };
}

function listLimits(evidence: Evidence, kept: readonly Judged[]): Row[] {
  const { list, form } = evidence;
  const rewriteLimit = describeUncompared(evidence, kept);
  const key = {
    label: bilingual('是不是本小区签的', 'Who signed it'),
    text: bilingual('须把小区印记与楼道里张贴的比对。', 'Compare the fingerprint with the poster in the stairwell.'),
  };

  if (!list)
    return [
      {
        label: bilingual('内容是否属实', 'Whether it is true'),
        text: bilingual('公告写的事，须查原始材料。', 'Check the documents that the post is based on.'),
      },
      rewriteLimit,
      key,
    ];

  const sums = {
    label: bilingual('合计是否加对', 'The totals'),
    text: bilingual(
      '公开的文件没有各户的回答，不能重算，也看不出某一条是否被替换。须用完整的文件，可请业委会或街道、社区的监督人核验。',
      'The public file omits the answers, so it cannot confirm the totals or which responses count. Ask the committee or the supervisor to check the full file.',
    ),
  };
  return [
    {
      label: bilingual('是否本人的意思', 'Who answered'),
      text: bilingual(
        '当时就冒填的，仍然只有工作人员的说法。须向业主本人核实。',
        'A response forged when it was entered cannot be detected. Ask the owners.',
      ),
    },
    ...(form === 'public' && list.end.totals ? [sums] : []),
    rewriteLimit,
    key,
    { label: SHEET_TEXTS.rollLimit, text: SHEET_TEXTS.rollRemedy },
  ];
}

function listCodes({ key, board, list }: Evidence): Code[] {
  const codes = [
    { label: EVIDENCE_TEXTS.fingerprint, code: formatFingerprint(key), hint: EVIDENCE_TEXTS.compareFingerprint },
    {
      label: bilingual('公告校验码', 'Post'),
      code: groupDigits(board?.leaf.digest ?? ''),
      hint: bilingual('应与张贴的公告上的相同', 'compare with the printed notice'),
    },
    { label: bilingual('结果校验码', 'Signed tally'), code: groupDigits(list?.digest ?? '') },
    {
      label: bilingual('汇总表校验码', 'Table'),
      code: groupDigits(list?.end.table ?? ''),
      hint: bilingual('应与汇总表上的相同', 'compare with the printed table'),
    },
  ];
  return codes.filter(({ code }) => code !== '');
}

/** Summarises the file's subject and outcome. */
function summarizeEvidence({ board, list }: Evidence): Bilingual {
  if (!list)
    return bilingual(
      `第 ${board?.leaf.number ?? 0} 号公告与系统签过名的一致`,
      `Post ${board?.leaf.number ?? 0} matches the signed board`,
    );

  const { totals } = list.end;
  const people = Number(totals?.answered.people);
  const ending = totals
    ? (VERDICTS[totals.verdict ?? ''] ?? bilingual(`${people} 人参加`, `${people} took part`))
    : bilingual('已取消，没有结果', 'cancelled, without a result');
  const purpose = PURPOSES[list.opening.purpose];
  return bilingual(`${purpose.zh}：${ending.zh}`, `${purpose.en}: ${ending.en}`);
}

function describeRefusal(fault: EvidenceFault): Omit<Sheet, 'codes' | 'file' | 'query'> {
  const what = describeFault(fault);
  return {
    subject: '',
    period: undefined,
    tone: 'failed',
    headline: bilingual(`没有通过：${what.zh}`, `Verification failed. ${what.en}`),
    caveat: joinSentences([
      bilingual('这份文件不能采信。', 'Do not rely on this file.'),
      ['malformed', 'file_unknown'].includes(fault.check) &&
        bilingual('也可能是本程序太旧，请换最新版。', 'This verifier may also be too old, so try the latest version.'),
      LOAD_AGAIN,
    ]),
    checked: [
      {
        label: VERIFY_TEXTS.failures,
        text: quote(shown([fault.check, fault.file].filter(Boolean).join(' · '))),
        tone: 'failed',
      },
    ],
    warnings: [],
    kept: [],
    result: undefined,
    notes: [],
    limits: [
      {
        label: bilingual('是谁改的', 'Who changed it'),
        text: bilingual('文件在下载、转发时也可能损坏或被改动。', 'A file can also be damaged or altered in transit.'),
      },
    ],
  };
}

const findCommunityId = (key: string): string => /([^/+]*)\+/.exec(key)?.[1] ?? '';

export function findOwnPage({ key, list }: Evidence): string | undefined {
  return list && `/e/${encodeURIComponent(findCommunityId(key))}#/lists/${encodeURIComponent(list.end.list)}/own`;
}

function findQuery({ key, list }: Evidence): string | undefined {
  if (!list || list.opening.purpose === 'petition') return undefined;
  return `?${new URLSearchParams({ estate: findCommunityId(key), list: list.end.list }).toString()}`;
}

/** `query` is the page's query string, if the page downloaded the file. */
export function describeEvidence({ report, digest }: AuditedEvidence, kept: readonly Judged[], query: string): Sheet {
  const hint = bilingual('每次下载不同，请保存核验过的这一份', 'changes with each download, so keep this file');
  const fileCodes = digest === undefined ? [] : [{ label: SHEET_TEXTS.fileCode, code: groupDigits(digest, 64), hint }];
  const file = 'evidence.zip';
  if (report.fault) return { ...describeRefusal(report.fault), codes: fileCodes, file, query };

  const { evidence } = report;
  const { board, list } = evidence;
  const tone = ({ valid: 'passed', invalid: 'failed', incomplete: 'open' } as const)[decideVerdict(evidence, kept)];
  const worst = kept.find(({ outcome }) => findTone(outcome) === tone && outcome !== 'included');
  const passed = list?.statuses
    ? bilingual('全部检查通过，重算结果一致', 'Every check passed, and the recount agrees')
    : VERIFY_TEXTS.good;
  // Avoid a green tick if staff changes decided the result, even though the file is valid.
  const dependsOnStaff = tone === 'passed' && list !== undefined && listOtherVerdicts(list).length > 0;
  const isPartMissing = tone === 'open' && !worst;

  const ended = list && moment(list.end.endedAt);
  // A consultation's post only repeats its figures, so it is not quoted.
  const notes = [
    ...(list ? listConsultationNotes(list) : [board && quoteEntry(board)]),
    ...(board ? listBoardNotes(board) : []),
  ];

  return {
    subject: shown(
      [list?.end.estate ?? board?.entry?.signature, list?.wording?.title ?? board?.entry?.title]
        .filter(Boolean)
        .join(' · '),
    ),
    period:
      ended &&
      (list.end.totals
        ? bilingual(`${ended.zh} 结束`, `Ended on ${ended.en}`)
        : bilingual(`${ended.zh} 取消`, `Cancelled on ${ended.en}`)),
    tone: dependsOnStaff ? 'open' : tone,
    headline: worst ? OUTCOMES[worst.outcome][0] : dependsOnStaff ? DEPENDS_ON_STAFF : passed,
    summary: worst ? undefined : summarizeEvidence(evidence),
    warnings: listWarnings(evidence),
    caveat: list
      ? EVIDENCE_TEXTS.notOwnersWord
      : bilingual('这不证明公告写的属实。', 'This does not prove that the content is true.'),
    ...(isPartMissing && INCOMPLETE),
    ...(tone === 'passed' && isPlainPostWithoutText(evidence) && WITHOUT_TEXT),
    checked: listChecks(evidence),
    kept: kept.map((note) => describeSavedCopy(note, list?.wording, evidence.form === 'public')),
    result: list?.end.totals && {
      title: list.statuses
        ? SHEET_TEXTS.recounted
        : bilingual('结束时系统签下的结果（没有重算）', 'The signed result (not recounted)'),
      electorate: list.hasRoll
        ? describeElectorate(extentSaid(list.opening.extent), list.end.totals.entitled)
        : bilingual('业主总数不详', 'The number of owners is unknown'),
      figures: listFigures(list),
    },
    notes: notes.flatMap((note) => (note ? [note] : [])),
    limits: listLimits(evidence, kept),
    codes: [...listCodes(evidence), ...fileCodes],
    file,
    query: findQuery(evidence) ?? query,
  };
}
