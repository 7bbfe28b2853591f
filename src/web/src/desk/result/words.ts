import { withTitles } from '../../base/titles.ts';
import { bilingual } from '../../i18n/text.ts';

export const TEXTS = {
  result: bilingual('结果', 'Result'),
  when: bilingual(
    '投票截止、计票完成以后，结果在这里。',
    'The result will appear here once the votes have been counted.',
  ),
  papers: bilingual('纸质选票还没有计完、封存。', 'The paper ballots have not been counted and sealed yet.'),
  toCount: bilingual('看计票进展', 'Follow the count'),
  trustees: bilingual('等保管人签名、开票', 'The trustees sign and decrypt the totals'),
  computing: bilingual(
    '系统正在算结果，请稍后点“刷新”。出了故障的话，“今天”里会写明怎么办。',
    'Yepiao is computing the result. Refresh in a moment. If anything fails, Today tells you what to do.',
  ),
  poster: bilingual('结果海报', 'result poster'),
  sheet: bilingual('汇总表', 'summary'),
  record: bilingual('下载选举档案', 'Download the record'),
  recordIs: bilingual(
    '选举档案正在下载，文件名是 record.zip。里面是全部加密的选票和计票的证明，凭它可以重新核对结果。请原样保存，不用解压。',
    'Downloading record.zip. It contains all the encrypted ballots and the proofs needed to verify the result. Keep it without unzipping it.',
  ),
  notForPosting: bilingual('不得张贴', 'Not for posting'),
  exactOnlyHere: bilingual(
    '这一页的精确面积不公开，请不要截图转发。对外请用结果海报或公开页。',
    'These exact areas are not public, so do not share screenshots. Use the poster or the public page.',
  ),
  fullRecord: bilingual('下载完整档案（不得公开）', 'Download the full record (confidential)'),
  fullRecordIs: bilingual(
    '完整档案正在下载，文件名是 full-record.zip。凭它可以核对面积，也可能推算出个别住户的选择，请只交给街道、审计人或钥匙保管人。',
    'Downloading full-record.zip. It proves the areas, but can also reveal a household’s choice. Give it only to the subdistrict office, an auditor or a trustee.',
  ),
  verifyFullRecord: bilingual(
    '到核对页选择 full-record.zip，再打印核验报告',
    'Open full-record.zip on the verification page, and print the report there',
  ),
  publicResult: bilingual('到公开页看结果', 'See the result on the public page'),
  toRepeat: bilingual('去重新表决', 'Hold a new poll'),
  next: bilingual('看下一步', 'See the next step'),
};

export const TIE = {
  heading: bilingual('得票相同', 'Tied vote'),
  contest: ({ seats, alternates }: { seats: number; alternates: number }) =>
    bilingual(
      `待定：委员 ${seats} 名，候补 ${alternates} 名。`,
      `Undecided seats: ${seats}. Undecided alternates: ${alternates}.`,
    ),
  byLot: withTitles(({ chair }) =>
    bilingual(
      `按本次规则抽签决定。公布结果以后，由${chair.zh}公告抽签。`,
      `The tie is decided by lot. The ${chair.en} announces the draw once the result is published.`,
    ),
  ),
  byRevote: withTitles(({ chair }) =>
    bilingual(
      `按本次规则，在这几位之间再次表决。公布结果以后，由${chair.zh}发起。`,
      `The rules require a revote between these candidates. The ${chair.en} starts the revote once the result is published.`,
    ),
  ),
  alternatesByLot: bilingual(
    '只关系到候补的，公布结果以后抽签决定，不耽误结果生效。',
    'A tie between alternates is decided by lot once the result is published. It does not delay the result.',
  ),
  revote: bilingual('发起再次表决', 'Start the revote'),
  revoteNote: bilingual(
    '会新建一次表决，候选人只有这几位。名册、候选人和会议公告都要重新公示。',
    'This creates a new poll with only these candidates. You will need to publish the roll, candidates and meeting notice again.',
  ),
  toRevote: bilingual('去再次表决', 'Go to the revote'),
};

export const RUN_OFF = {
  heading: bilingual('没有选出，可以进行第二轮表决', 'No option won. You can hold a run-off'),
  among: bilingual('进入第二轮的：', 'In the run-off: '),
  afterPublishing: withTitles(({ chair }) =>
    bilingual(
      `先公布这一轮的结果，再由${chair.zh}发起。`,
      `The ${chair.en} can start the run-off once this result is published.`,
    ),
  ),
  chairOnly: withTitles(({ chair }) => bilingual(`由${chair.zh}发起。`, `The ${chair.en} can start the run-off.`)),
  begin: bilingual('发起第二轮表决', 'Start the run-off'),
  note: bilingual(
    '会新建一次表决，只有领先的方案，内容不能修改。名册和会议公告要重新公示，选票或通知单要重新发，仍要三分之二以上参加。第二轮是最后一轮。',
    'This creates a second and final round between the leading options. You cannot edit those options. You will need to publish the roll and meeting notice again and issue new ballots or slips. Two-thirds turnout is still required.',
  ),
  begun: bilingual('第二轮表决已经建好。', 'The run-off has been created.'),
  exists: bilingual('第二轮表决已经发起。', 'The run-off has been started.'),
  toRunOff: bilingual('去第二轮表决', 'See the run-off'),
  isRunOff: bilingual(
    '这是第二轮表决，只在第一轮领先的方案中选。',
    'This is a run-off between the leading options from the first round.',
  ),
  toFirst: bilingual('看第一轮的结果', 'See the result of the first round'),
};
