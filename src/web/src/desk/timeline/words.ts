import type { Phase, StepAction } from '../../api/enums.ts';
import type { Schema } from '../../base/query.ts';
import { hasPublicAddress, hasSms } from '../../base/service.ts';
import { bilingualIf } from '../../i18n/conditional.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import { orIfSigned } from '../ballot-kind.ts';

/** The text of a step's confirmation dialog. */
export interface StepWords {
  /** The button label. */
  readonly name: Bilingual;
  /** Describes what the step makes public. */
  readonly publishes: Bilingual;
  /** Describes what the step locks. */
  readonly fixes: Bilingual;
  /** Asks why a period is short, if it is too late to wait for its end. */
  readonly why?: Bilingual;
}

const NO_RESTART = bilingual(
  '投票开始以后不能停下来重来，只能取消。',
  'Once voting has opened, it can be cancelled but not restarted.',
);

const BEGIN_AFTER_WAIT: StepWords = {
  name: bilingual('开始投票', 'Open voting'),
  publishes: bilingual(
    '公告期已经满了。投票马上开始，截止时间不变。',
    'The notice period is over. Voting opens immediately, and the deadline is unchanged.',
  ),
  fixes: NO_RESTART,
};

/** Says "without waiting" explicitly, because 照常 ("as usual") alone would suggest that this follows the rules. */
const BEGIN_EARLY = bilingual('不等期满，照常开始投票', 'Open voting without waiting');

const BEGIN_AFTER_END: StepWords = {
  name: bilingual('确认投过票，准备计票', 'Confirm the voting and go on to the count'),
  publishes: bilingual(
    '补记投票的开始和截止。公告期不足或缺照片的，结果上会有警告，并写明您的理由。',
    'This records the start and end of voting. If the notice was short or lacks photos, the result carries a warning with your reason.',
  ),
  fixes: bilingual(
    '确认以后请计票人开箱。再要取消，须两个人决定。',
    'The tellers can then open the boxes, and cancelling takes two people.',
  ),
  why: bilingual('出了什么情况？原因会公开。', 'what went wrong? The reason is published.'),
};

export function findStepWords({ action, blockers }: Schema<'NextStep'>, hasEnded: boolean): StepWords | undefined {
  const words = STEP_WORDS[action];
  if (action !== 'open' || !words) return words;
  if (hasEnded) return BEGIN_AFTER_END;
  if (blockers.length === 0) return BEGIN_AFTER_WAIT;
  return blockers.some(({ code }) => code === 'period_runs') ? { ...words, name: BEGIN_EARLY } : words;
}

export const STEP_WORDS: Readonly<Partial<Record<StepAction, StepWords>>> = {
  publish_roll: {
    name: bilingual('公布业主名册', 'Publish the roll'),
    publishes: bilingual(
      '每户的房号、面积和姓氏（如“王**”）会公开，业主可以提异议。',
      'The address, area and surname (such as 王**) of every flat become public, and owners can object.',
    ),
    fixes: bilingual(
      '表决规则从现在起锁定，要改只能退回、重新公示。公示天数从公告全部贴好的第二天算起。之后逐户更正的，会在公开页上标明；换一份名册文件，要重新公示满天数。',
      'The rules will be locked. To change them, you must go back and publish again. The display period begins the day after the notice is posted at every location, and restarts if you import another file. Corrections to individual flats are marked on the public page.',
    ),
  },
  open_nomination: {
    name: bilingual('开始审查报名', 'Start reviewing nominations'),
    publishes: bilingual(
      '名册公示结束，可以审查收到的报名了。公布候选人以前，业主仍可以报名。',
      'The roll’s display period ends and reviews begin. Owners can still stand until the candidates are published.',
    ),
    fixes: bilingual('可以退回上一步，但要写明原因，原因会公开。', 'You can go back, but must publish a reason.'),
  },
  publish_candidates: {
    name: bilingual('公布候选人', 'Publish the candidates'),
    publishes: bilingual(
      '候选人的照片、简历和排列顺序会公开。',
      'Photos, résumés and the order of the candidates become public.',
    ),
    fixes: bilingual(
      '公布以后，报名就结束了。之后改名单，要重新公示满天数。',
      'This ends the nominations. If the list changes later, its notice period starts again.',
    ),
  },
  announce: {
    name: bilingual('发布会议公告', 'Announce the meeting'),
    publishes: bilingual('表决的事项、规则和投票时间会公开。', 'The agenda, rules and voting dates become public.'),
    fixes: bilingual(
      '发布以后不能撤回：选票的内容和规则不能再改，谁有投票权以公示的名册为准。有错只能取消这次表决，重新开始。',
      'This cannot be undone. The ballot and rules are fixed, and the published roll decides who can vote. To fix a mistake, you must cancel the poll and start again.',
    ),
  },
  open: {
    name: bilingual('照常开始投票', 'Open voting anyway'),
    publishes: bilingual(
      '理由会公开。公告的开始时间还没到的，到时间自动开始，投票天数不变；已经过了的，马上开始。',
      'Your reason will be published. Voting opens as announced and runs for its full period. If the start time has passed, it opens immediately.',
    ),
    fixes: NO_RESTART,
  },
  publish_result: {
    name: bilingual('公布结果', 'Publish the result'),
    publishes: bilingual(
      '结果、参加名单和选举档案会公开。',
      'The result, participation list and record become public.',
    ),
    fixes: bilingual(
      '业主可以提异议。要更正结果，须由两个人作出处理决定。',
      'Owners can object. Correcting the result takes a ruling by two people.',
    ),
  },
  make_final: {
    name: bilingual('让结果生效', 'Make the result final'),
    publishes: bilingual('公开页会写明结果已经生效。', 'The public page will show that the result is final.'),
    fixes: bilingual('之后不能再提异议。', 'No further objections can be made.'),
  },
  file: {
    name: bilingual('公开“已经备案”', 'Make the filing public'),
    publishes: bilingual('公开页会写明已经备案。', 'The public page will show that the result is filed.'),
    fixes: bilingual('这次表决到此结束。', 'This ends the poll.'),
  },
};

/** Legal periods by their names in the API. */
export const PERIODS: Readonly<Record<string, Bilingual>> = {
  roll: bilingual('名册公示期', 'The roll display period'),
  candidates: bilingual('候选人公示期', 'The candidate display period'),
  notice: bilingual('会议公告期', 'The meeting notice period'),
  vote_window: bilingual('投票期', 'The voting period'),
  result_comment: bilingual('结果公示期', 'The result display period'),
  renewal: bilingual(
    '换届期（其间不表决重大事项）',
    'The re-election period, when major matters cannot be put to a vote',
  ),
};

export const TEXTS = {
  next: bilingual('下一步', 'Next step'),
  now: bilingual('现在', 'Now'),
  notOpenYet: bilingual('还没有到投票开始的时间。', 'It is not yet time for voting to begin.'),
  periodAwaitsNotice: bilingual(
    '公告还没有贴齐。贴好并传上照片以后，才知道公示期哪天满。',
    'The notice has not been posted at every location yet. The end date will be known once all photos are uploaded.',
  ),
  missing: bilingual('还差这些', 'Still missing'),
  handle: bilingual('去处理', 'Resolve'),
  beside: bilingual('还有这些要做', 'Other tasks'),
  byItself: bilingual(
    '现在没有要您做的一步，到时间会自动进行。',
    'No action is needed right now. The next step will start automatically.',
  ),
  chairOnly: bilingual('这一步由负责人来做。', 'The chair takes this step.'),
  why: bilingual('为什么不等满？原因会公开。', 'why not wait until it ends? The reason is published.'),
  noticeRefused: bilingual(
    '请先改好检查里指出的问题，这里才会显示公告。',
    'Fix the problems listed to see the notice.',
  ),
  whyUnanswered: bilingual(
    '还有异议没有答复，为什么现在公布？原因会公开。',
    'Some objections are unanswered. Why publish the result now? The reason is published.',
  ),
  offersDrawn: bilingual(
    '发布时抽签排定方案的顺序，可能和预览不同。',
    'The order of the options is drawn at random when you publish, so it may differ from the preview.',
  ),
  beginAgain: bilingual('用这些内容重新开始', 'Start again from a copy'),
  repeat: bilingual('用这些内容重新表决', 'Repeat this poll'),
  repeatOpen: bilingual('就未决事项重新表决', 'Start a new poll on undecided items'),
  groupLimitUnchecked: bilingual(
    '筹备期限只按“小区资料”里的成立日期检查，那里还空着；有没有超期，请自己核对。',
    'The settings do not say when the preparatory group was formed, so check its deadline yourself.',
  ),
  electAgain: bilingual('新建一次选举', 'Create the new election'),
  repeatNote: bilingual(
    '没有形成决定的事项可以重新表决：内容会抄到新的表决里，名册、公告都要重新公示满天数。',
    'Undecided items can be copied to a new poll. The roll and notices must be displayed again for their full periods.',
  ),
  repeatBegun: bilingual(
    '新的表决已经建好。请核对内容；有报名抄过来的，换了新编号，请问问他们是不是还参选。',
    'The new poll has been created. Check its contents. Copied nominations have new reference numbers. Ask the nominees whether they still want to stand.',
  ),
  toRepeat: bilingual('去看重新发起的表决', 'Open the new poll'),
  ended: bilingual('结束', 'Ended'),
  beginAgainNote: bilingual(
    '填好的内容会抄到新的表决里；公示过的，要重新公示满天数。',
    'Everything you entered is copied to the new poll. All display periods start again.',
  ),
  begunAgain: bilingual(
    '新的表决已经建好，内容和上次一样；上次有错的，请先改过来。',
    'The new poll is a copy of the previous one. Correct any mistakes first.',
  ),
  opens: bilingual('投票开始', 'Voting begins'),
  closes: bilingual('投票截止', 'Voting ends'),
  asideFirst: bilingual(
    '负责人可以不等，但要写明原因，原因会公开',
    'The chair can proceed early by publishing a reason',
  ),
  whoTrusteesAre: bilingual(
    '保管人保管出结果要用的钥匙；清点纸质选票的叫计票人。',
    'Trustees keep the key that is needed for the result. Tellers count the paper ballots.',
  ),
  back: bilingual('退回上一步', 'Go back a step'),
  backTo: bilingual('退回到', 'Back to'),
  backWhy: bilingual('为什么退回？原因会公开。', 'Why go back? The reason is published.'),
  cancel: bilingual('取消这次表决', 'Cancel this poll'),
  cancelWhy: bilingual('为什么取消？原因会公开。', 'Why cancel it? The reason is published.'),
  cancelNote: bilingual(
    '取消以后不能恢复，要重新开始。已经有人投票的，投的票都不作数。',
    'A cancelled poll cannot be resumed, and any votes already cast will not count. You would have to start again.',
  ),
  cancelPetitionNote: bilingual(
    '这次表决是按业主的联名发起的。取消以后还要重新发起，联名的期限不会重算；重新发起以前，业主在联名的页面上看得到取消了。',
    'This poll was requested by petition, so you will have to start another poll. The petition’s deadline is unchanged, and its page will show the cancellation.',
  ),
  cancelByRuling: bilingual('到“结果”提出取消，请另一个人确认', 'Propose the cancellation under “Result”'),
  otherSteps: bilingual('退回或取消', 'Go back or cancel'),
  done: bilingual('已完成', 'Done'),
  announced: bilingualIf(
    hasPublicAddress,
    bilingual(
      '已经定下投票的时间，业主在网上能看到。纸质的会议公告还要写好、贴出去。',
      'The voting dates are fixed and published online. The paper notice still has to be written and posted.',
    ),
    bilingual(
      '已经定下投票的时间。会议公告还要写好、贴出去。',
      'The voting dates are fixed. The notice still has to be written and posted.',
    ),
  ),
  noticeWhen: bilingual('各项都填好以后，这里显示公告。', 'The notice appears here once everything is filled in.'),
  allDates: bilingual('全部日程', 'All dates'),
  plannedDates: bilingual('预计的日子会随实际进度变动', 'estimated dates may change'),
  howDaysCount: bilingual(
    '公示期从贴好的第二天算起；它的最后一天是休息日的，顺延到下一个工作日（调休上班的周末也算工作日）。',
    'Periods start the day after posting. If the last day is a weekend or holiday, the period runs to the next working day.',
  ),
  proposed: bilingual('预计', 'expected'),
  provisional: bilingual('暂定', 'provisional'),
  provisionalWhy: bilingual(
    '那一年的放假安排还没有录入，日期是暂定的，遇到节假日会往后推。',
    'That year’s holidays have not been entered, so these dates are provisional.',
  ),
  reviewsFollow: bilingual(
    '公示期满以后，您在这台电脑上打开“今天”，同事就可以审查报名。',
    'After the display period, open Today on this computer so that your colleagues can review the nominations.',
  ),
  locksFollow: bilingualIf(
    hasSms,
    bilingual(
      '投票用的手机号也就此定下。钥匙做好以后，您在这台电脑上打开“今天”，保管人就不能再换。',
      'The voters’ phone numbers are fixed too. Once the keys are ready, opening Today on this computer fixes the trustees.',
    ),
    bilingual(
      '钥匙做好以后，您在这台电脑上打开“今天”，保管人就不能再换。',
      'Once the keys are ready, opening Today on this computer fixes the trustees.',
    ),
  ),
  noticeDays: bilingual('公告期', 'Notice'),
  voting: bilingual('投票', 'Voting'),
  checks: bilingual('做这一步以前的检查', 'Checks for this step'),
  readWarnings: bilingual('我看过上面的提醒，仍要继续', 'I have read the warnings above and want to continue'),
  nothingFound: bilingual('没有发现影响这一步的问题', 'All checks passed'),
  notNow: bilingual('（不影响这一步）', ' (does not affect this step)'),
  noDates: bilingual('公布业主名册以后，这里会有日期。', 'Dates appear once the roll is published.'),
} satisfies Record<string, Bilingual>;

/** Marks a date as an estimate. */
export const formatApproximateDay = ({ zh, en }: Bilingual): Bilingual => bilingual(`约${zh}`, `c. ${en}`);
export const votingEnds = (time: Bilingual): Bilingual => bilingual(`投票 ${time.zh} 截止`, `Voting ends ${time.en}`);
export const postBy = (day: Bilingual): Bilingual =>
  bilingual(
    `所有公告栏须在 ${day.zh} 24:00 前贴好并拍照，否则投票不能按时开始。`,
    `Post and photograph the notice at every location by the end of ${day.en}, or voting will not open on time.`,
  );

/** The timeline label for each poll state. */
export const STOPS: Readonly<Record<Phase, Bilingual>> = {
  draft: bilingual('准备', 'Draft'),
  roll_published: bilingual('名册公示', 'Roll'),
  // Nominations open when the roll is published. This stage's date is the day that reviews begin.
  nominating: bilingual('审查报名', 'Reviews'),
  candidates_published: bilingual('候选人公示', 'Candidates'),
  announced: bilingual('会议公告', 'Notice'),
  open: bilingual('投票', 'Voting'),
  closed: bilingual('截止', 'Closed'),
  counted: bilingual('计票', 'Count'),
  published: bilingual('结果公示', 'Result'),
  final: bilingual('生效', 'Final'),
  filed: bilingual('备案', 'Filing'),
  cancelled: bilingual('取消', 'Cancelled'),
};

/** The steps whose dialog has another title than their name. */
const STEP_NAMES: Readonly<Partial<Record<StepAction, Bilingual>>> = {
  open: bilingual('开始投票', 'Open voting'),
  file: bilingual('报街道备案', 'File the result'),
};

export const nameStep = (action: StepAction): Bilingual => STEP_NAMES[action] ?? STEP_WORDS[action]?.name ?? TEXTS.next;

/** Text for the next-step card. */
export const NEXT = {
  handle: bilingual('去办理', 'Resolve'),
  waitsForNominations: bilingual('等报名截止，再公布候选人', 'Wait for nominations to close'),
  mayStand: bilingual(
    '报名期间，业主可以自荐或推荐；收到的报名请及时审查。',
    'Owners can nominate themselves or others. Review nominations as they arrive.',
  ),
  toNominations: bilingual('看报名情况', 'See the nominations'),
  toList: bilingual('去公布名单', 'Publish the list'),
  waitsForFinal: bilingual('等公示期满，结果就生效', 'The result becomes final when the display period ends'),
  mayObject: bilingual('公示期间，业主可以提异议。', 'Owners can object during this period.'),
  early: bilingual('要提前，须写明原因，原因会公开。', 'To proceed early, you must publish a reason.'),
  despite: bilingual('也可以不等，但要写明原因，原因会公开。', 'You can also proceed now by publishing a reason.'),
  groupOnly: bilingual('这一步由负责人和同事来做。', 'The chair and members handle this step.'),
  deliver: bilingual('上门送达，每一户都要送到', 'Deliver to every home'),
  waitsForVoting: bilingual('等投票开始', 'Waiting for voting to begin'),
  isFinal: bilingual('结果已经生效', 'The result is final'),
  undecided: bilingual('这次表决没有形成决定', 'This poll reached no decision'),
  nothingToFile: bilingual('不用备案。', 'There is nothing to file.'),
  isRepeated: bilingual('已经重新发起了一次表决。', 'A new poll has been started.'),
  startDelayed: bilingual(
    '投票不会自动开始，要等负责人来开始。',
    'Voting will not open automatically. The chair must open it.',
  ),
  opensByItself: bilingual('到时间投票会自动开始。', 'Voting will open automatically.'),
  voting: bilingual('业主正在投票', 'Voting is open'),
  auditLater: bilingual('计票完成以后，可以核对全部记录。', 'Once the count is done, the whole record can be checked.'),
  envelopes: bilingual('收到纸质选票，请随时登记', 'Record paper ballots as they arrive'),
  envelopesHow: orIfSigned(
    bilingual('信封不要拆，截止以后才清点。', 'Keep the envelopes sealed until voting closes.'),
    bilingual('登记过的票装袋封好，截止以后才清点。', 'Keep the recorded ballots in a sealed bag until voting closes.'),
  ),
  toEnvelopes: orIfSigned(bilingual('去登记信封', 'Record envelopes'), bilingual('去登记票', 'Record ballots')),
  reached: bilingual('人数和面积都够了，等投票截止', 'Turnout has reached two thirds'),
  reachedHow: bilingual(
    '截止以前业主还可以投票。多一些人参加，结果更稳妥。',
    'Owners can vote until voting closes. A higher turnout makes the result harder to dispute.',
  ),
  orInvalid: bilingual(
    '到截止时不够三分之二，就不能形成有效决定。',
    'If turnout is below two thirds when voting closes, nothing is decided.',
  ),
  papersOut: bilingual(
    '发出去的纸质选票，登记收回以后才算进来；请提醒业主在截止以前交回。',
    'Paper ballots are included once their envelopes are recorded. Remind owners to return them before voting closes.',
  ),
  sealBoxes: bilingual(
    '有票箱的，最晚到截止时，要由两人贴上封条、写上时间。',
    'Before voting closes, two people must seal each ballot box and write the time on the seal.',
  ),
  toTurnout: bilingual('看投票情况', 'See the turnout'),
  counting: bilingual('等计票完成', 'Waiting for the count'),
  emptyBoxesHow: orIfSigned(
    bilingual(
      '两位计票人在“收票台”确认每个票箱，逐个扫信封；扫完以后，到“计票”登记开箱。',
      'Two tellers confirm each box and scan its envelopes. Then they record the box opening under “Count paper ballots”.',
    ),
    bilingual(
      '两位计票人在“收票台”确认每个票箱，逐张扫码；扫完以后，到“计票”登记开箱。',
      'Two tellers confirm each box and scan its ballots. Then they record the box opening under “Count paper ballots”.',
    ),
  ),
  toOpening: bilingual('扫完了，去登记开箱', 'Record the box opening'),
  papersHow: bilingual(
    '两位计票人一起计票，各自确认合计以后封存。',
    'Two tellers count the ballots, each confirm the totals, and seal the tally sheet.',
  ),
  waitsForTellers: bilingual('等计票人清点纸质选票', 'Waiting for the tellers to count the paper ballots'),
  demoCounts: bilingual(
    '演示里没有真的纸质选票：点页面最上面的“请大家开票计票”。',
    'The demo has no real paper ballots: press “Count the votes” at the top of the page.',
  ),
  followCount: bilingual('看计票进展', 'Follow the count'),
  trustees: bilingual('请钥匙保管人签名、开票', 'The trustees sign and decrypt the totals'),
  trusteesHow: bilingual(
    '保管人在各自的电脑上做，做完就有结果。',
    'Each trustee uses their own computer. The result appears when they finish.',
  ),
  toTrustees: bilingual('看还在等谁', 'See who has not finished'),
  toVerify: bilingual('核对结果', 'Check the result'),
  filed: bilingual('这次表决已经办完', 'This poll is finished'),
  cancelled: bilingual('这次表决已经取消', 'This poll was cancelled'),
} satisfies Record<string, Bilingual>;

// 最高人民法院关于审理建筑物区分所有权纠纷案件适用法律若干问题的解释, article 12.
export const formatShortPeriodsWarning = (names: Bilingual): Bilingual =>
  bilingual(
    `不合规定的有：${names.zh}。写明原因可以继续，但业主可以因为程序不对，请求法院撤销决定。`,
    `These periods do not meet the rules: ${names.en}. You can proceed with a reason, but owners can ask a court to overturn the decision.`,
  );
