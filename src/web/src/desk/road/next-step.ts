/** The one next step of a poll for whoever looks at it, in every state. */
import type { StepAction } from '../../api/enums.ts';
import { said, type Said } from '../../audit/said.ts';
import type { Schema } from '../../base/asked.ts';
import { area, left, people } from '../../base/figures.ts';
import { service } from '../../base/service.ts';
import { deadline, moment } from '../calendar.ts';
import { DAY } from '../local-time.ts';
import { T as OPENING } from '../opening/words.ts';
import { RUN_OFF } from '../result/words.ts';
import type { Role } from '../screen.ts';
import { subtract } from '../voting/gap.ts';
import { closeOf, dayFrom, lastDayBefore, nameDay, withShortDays } from './dates.ts';
import type { Progress } from './progress.ts';
import { REMEDIES } from './remedies.ts';
import { describeFirstMeeting, findDueNotice } from './warnings.ts';
import { NEXT, STEP_WORDS, STEPS, T } from './words.ts';

/** A screen of the desk, or another page of the service. */
export type Way = { readonly name: Said } & ({ readonly path: string; readonly of?: 'community' | 'poll' } | { readonly href: string });

export interface NextStep {
  /** Until or from when. */
  readonly when?: Said | undefined;
  readonly heading: Said;
  readonly lines: readonly Said[];
  /** The first that the reader may open is the main button, unless the step is. */
  readonly ways: readonly Way[];
  /** Whether the chair can take the step: as the main thing, or early and with a reason. */
  readonly step?: 'main' | 'aside' | undefined;
  /** For its button, if the heading advises something else. */
  readonly stepName?: Said | undefined;
  /** Whether it is the turn of time or of other people, not the reader's. */
  readonly isWait?: boolean;
}

const sentence = ({ zh, en }: Said): Said => withShortDays(said(/[。！？]$/.test(zh) ? zh : `${zh}。`, /[.!?]$/.test(en) ? en : `${en}.`));
const TO_RESULT: Way = { name: said('看结果', 'See the result'), path: 'result' };
const TO_DOORS: Way = { name: said('打开“我的楼栋”', 'Open “My stairs”'), href: '/doors' };

/** A step that only waits for the end of a period can be taken earlier, with a reason. */
function isPossible({ action, blockers }: Schema<'NextStep'>): boolean {
  if (action !== 'open') return blockers.every((blocker) => blocker.can_be_set_aside);
  // The voting begins by itself, unless somebody has to decide about its notice.
  const others = blockers.filter(({ code }) => code !== 'too_early');
  return others.length > 0 && others.every((blocker) => blocker.can_be_set_aside);
}

function whenOf({ action, blockers, earliest }: Schema<'NextStep'>, poll: Schema<'Poll'>, now: number): Said | undefined {
  if (action === 'open' && poll.meeting) {
    const opens = moment(poll.meeting.opens);
    return said(`投票定在 ${opens.zh} 开始`, `The voting is to begin ${opens.en}`);
  }
  const deadlines: Partial<Record<StepAction, string>> = { publish_result: 'result_publish', file: 'filing' };
  const due = poll.periods.find(({ period }) => period === deadlines[action])?.ends;
  if (due && Date.parse(due) <= now) return said(`已过期限（${deadline(due).zh}），请尽快办`, `Overdue since ${deadline(due).en}`);
  if (due) return said(`期限到 ${deadline(due).zh}`, `Due ${deadline(due).en}`);
  const [until] = blockers
    .flatMap((blocker) => blocker.until ?? [])
    .sort()
    .reverse();
  if (until) return said(`公示到 ${deadline(until).zh}`, `On display until ${deadline(until).en}`);
  if (earliest && Date.parse(earliest) > now) return said(`最早 ${moment(earliest).zh}`, `At the earliest ${moment(earliest).en}`);
  return undefined;
}

function byDecision(next: Schema<'NextStep'>, poll: Schema<'Poll'>, roles: readonly Role[]): NextStep {
  const name = STEPS[next.action] ?? T.next;
  const isChair = roles.includes('chair');
  const possible = isChair && isPossible(next);
  // Candidates are published on their own screen, because their order is decided there.
  const hasDialog = next.action !== 'publish_candidates';
  const toList: Way[] = possible && !hasDialog ? [{ name: NEXT.toList, path: 'nominations/list' }] : [];
  const step = possible && hasDialog ? 'aside' : undefined;
  const blockers = next.blockers.filter(({ code }) => code !== 'too_early' || next.action !== 'open');
  const isInGroup = isChair || roles.includes('member');
  const afterwards = possible ? NEXT.despite : said(`办好以后才能${name.zh}。`, `Only then: ${name.en.toLowerCase()}.`);
  const despite = next.action === 'open' ? undefined : said(`仍要${name.zh}`, `${name.en} nevertheless`);

  for (const { code, words } of blockers) {
    const remedy = REMEDIES[code];
    if (!remedy) continue;
    if (!isInGroup) return { heading: remedy.name, lines: [sentence(words), NEXT.groupOnly], ways: [], isWait: true };
    return { heading: remedy.name, lines: [sentence(words), afterwards], ways: [{ ...remedy, name: NEXT.handle }, ...toList], step, stepName: despite };
  }
  const [blocker] = blockers;
  if (blocker) {
    const waits = next.action === 'make_final' ? NEXT.waitsForFinal : said(`等公示期满，再${name.zh}`, `After the period: ${name.en.toLowerCase()}`);
    const onlyWaits = blockers.every(({ until }) => until) && next.action !== 'open';
    const heading = onlyWaits ? waits : said(`还不能${name.zh}`, `Not yet: ${name.en.toLowerCase()}`);
    const lines = onlyWaits ? [NEXT.mayObject, ...(step ? [NEXT.early] : []), T.howDaysCount] : blockers.map(({ words }) => sentence(words));
    const stepName = onlyWaits ? said(`提前${name.zh}`, `${name.en} early`) : despite;
    const ways = next.action === 'make_final' ? [TO_RESULT] : toList.map((way) => ({ ...way, name: stepName ?? way.name }));
    return { heading, lines, ways, step, stepName, isWait: onlyWaits || !isInGroup };
  }
  if (next.action === 'open') {
    const deliver: Way = roles.includes('canvasser') ? TO_DOORS : { name: NEXT.toDeliveries, path: 'deliveries' };
    return { heading: NEXT.deliver, lines: [NEXT.opensByItself], ways: [deliver] };
  }
  if (next.action === 'file')
    return { heading: name, lines: [NEXT.file], ways: [{ name: NEXT.toFiling, path: 'filing' }, ...toAudit(poll, roles)], step, isWait: !isInGroup };
  const lines = [STEP_WORDS[next.action]?.publishes ?? name, ...(isChair ? [] : [T.chairOnly])];
  return { heading: name, lines, ways: next.action === 'publish_result' ? [TO_RESULT] : toList, step: step && 'main', isWait: !isChair };
}

const toAudit = (poll: Schema<'Poll'>, roles: readonly Role[]): Way[] =>
  roles.includes('auditor') ? [{ name: NEXT.toVerify, href: `/verify?poll=${poll.id}` }] : [];

/** For so long before the end, the card says what cannot be done after it. */
const LAST_DAYS = 2 * DAY;

function whileVoting({ poll, road: { voting } }: Progress, roles: readonly Role[], now: number): NextStep {
  const closes = closeOf(poll);
  const end = closes === undefined ? undefined : { at: deadline(closes), left: left(closes, now) };
  const when = end && said(`离 ${end.at.zh} 截止${end.left.zh}`, `Ends ${end.at.en} (${end.left.en})`);
  if (!voting) return { when, heading: NEXT.voting, lines: [NEXT.auditLater], ways: [], isWait: true };
  if (roles.includes('teller') && !roles.includes('chair')) {
    return { when, heading: NEXT.envelopes, lines: [NEXT.envelopesHow], ways: [{ name: NEXT.toEnvelopes, path: 'envelopes' }] };
  }
  const gap = subtract(voting.needed, voting.took_part);
  const toTurnout: Way = { name: NEXT.toTurnout, path: 'turnout' };
  const visit: Way = roles.includes('canvasser') ? TO_DOORS : { name: NEXT.toVisits, path: 'deliveries' };
  const endsSoon = closes !== undefined && Date.parse(closes) - now <= LAST_DAYS;
  if (gap.people + gap.area === 0)
    return { when, heading: NEXT.reached, lines: [NEXT.reachedHow, ...(endsSoon ? [NEXT.sealBoxes] : [])], ways: [toTurnout], isWait: true };
  const gaps = [...(gap.people > 0 ? [people(gap.people)] : []), ...(gap.area > 0 ? [area(gap.area)] : [])];
  const missing = said(gaps.map(({ zh }) => zh).join('、'), gaps.map(({ en }) => en).join(' and '));
  const heading = roles.includes('canvasser')
    ? said(`还差 ${missing.zh}，请上门提醒`, `${missing.en} short: knock on doors`)
    : said(`还差 ${missing.zh}，请安排上门提醒`, `${missing.en} short: arrange visits`);
  return { when, heading, lines: [NEXT.orInvalid, ...(endsSoon ? [NEXT.papersOut, NEXT.sealBoxes, NEXT.mayExtend] : [])], ways: [visit, toTurnout] };
}

function whileEmptyingBoxes(until: Said, roles: readonly Role[]): NextStep {
  const when = said(`期限到 ${until.zh}`, `Due ${until.en}`);
  if (roles.includes('teller')) {
    const ways = [
      { name: NEXT.toEnvelopes, path: 'envelopes' },
      { name: NEXT.toOpening, path: 'count' },
    ];
    return { when, heading: NEXT.emptyBoxes, lines: [NEXT.emptyBoxesHow], ways };
  }
  const call = roles.includes('chair') ? [service.demo ? NEXT.demoCounts : NEXT.callTellersToBoxes] : [];
  return { when, heading: NEXT.waitsForTellers, lines: [NEXT.emptyBoxesHow, ...call], ways: [{ name: NEXT.followCount, path: 'count' }], isWait: true };
}

function whileCounting(counting: Schema<'CountingNow'> | undefined, roles: readonly Role[]): NextStep {
  if (!counting) return { heading: NEXT.counting, lines: [NEXT.auditLater], ways: [], isWait: true };
  if (counting.entries_until) return whileEmptyingBoxes(deadline(counting.entries_until), roles);
  if (counting.papers_open && roles.includes('teller')) return { heading: NEXT.papers, lines: [NEXT.papersHow], ways: [{ name: NEXT.toCount, path: 'count' }] };
  if (counting.papers_open) {
    const lines = [NEXT.papersHow, ...(roles.includes('chair') ? [service.demo ? NEXT.demoCounts : NEXT.callTellers] : [])];
    return { heading: NEXT.waitsForTellers, lines, ways: [{ name: NEXT.followCount, path: 'count' }], isWait: true };
  }
  const ways = [{ name: NEXT.toTrustees, path: 'result' }];
  if (counting.shared < counting.trustees_needed) return { heading: NEXT.trustees, lines: [NEXT.trusteesHow], ways, isWait: !roles.includes('chair') };
  return { heading: NEXT.counting, lines: [T.byItself], ways: [TO_RESULT], isWait: true };
}

/** The notices whose text has the last day of their period, counted from the day of the draft. */
const NAMES_ITS_END: readonly string[] = ['roll', 'candidates', 'result'];

/** What comes before the step although it does not block it: the notice of the present state, and the deadline for nominations. */
function heedWarnings(road: Schema<'PollRoad'>, next: NextStep): NextStep {
  const name = (road.next && STEPS[road.next.action]) ?? T.next;
  const aside = next.step === 'main' ? { step: 'aside' as const, stepName: said(`仍要${name.zh}`, `${name.en} nevertheless`) } : {};
  const notice = findDueNotice(road);
  if (notice) {
    const day = notice.due === undefined ? undefined : nameDay(lastDayBefore(notice.due));
    const when = day && (notice.overdue ? said(`本该在 ${day.zh}贴好`, `It was due ${day.en}`) : said(`最晚 ${day.zh}贴好`, `By ${day.en}`));
    return {
      ...next,
      ...aside,
      when,
      heading: NEXT.postNotice,
      lines: [sentence(notice.words), NAMES_ITS_END.includes(notice.notice ?? '') ? NEXT.endMoves : NEXT.periodWaits],
      ways: [{ name: NEXT.toNotices, path: 'notices' }],
      isWait: false,
    };
  }
  const until = road.plan.find(({ state }) => state === 'nominating')?.until;
  if (!until || !road.warnings.some(({ code }) => code === 'nomination_runs')) return next;
  const day = nameDay(dayFrom(until));
  const when = said(`报名到 ${day.zh} 24:00`, `Nominations until the end of ${day.en}`);
  if (road.next?.blockers.some(({ code }) => code === 'nominations_undecided')) return { ...next, when };
  return { when, heading: NEXT.waitsForNominations, lines: [NEXT.mayStand], ways: [{ name: NEXT.toNominations, path: 'nominations' }], isWait: true };
}

/** What the card knows beyond the poll's progress. */
export interface Circumstances {
  /** The office's last recorded answer is that it accepts the filing. */
  readonly isAccepted?: boolean;
  /** Fewer than two tellers are named for this poll. */
  readonly lacksTellers?: boolean;
  /** A choice is undecided, and the reader can begin its run-off. */
  readonly awaitsRunOff?: boolean;
}

/** The run-off comes first while the first round only waits; else after what is due. */
function offerRunOff(next: NextStep): NextStep {
  const way: Way = { name: RUN_OFF.toBegin, path: 'result' };
  if (next.isWait) return { heading: RUN_OFF.heading, lines: [RUN_OFF.note], ways: [way], step: next.step, stepName: next.stepName };
  return { ...next, lines: [...next.lines, sentence(RUN_OFF.heading)], ways: [...next.ways, way] };
}

export function findNextStep(
  progress: Progress,
  roles: readonly Role[],
  now: number,
  { isAccepted, lacksTellers, awaitsRunOff }: Circumstances = {},
): NextStep {
  const next = findByState(progress, roles, now, isAccepted === true);
  if (awaitsRunOff) return offerRunOff(next);
  if (!lacksTellers) return next;
  return { ...next, lines: [...next.lines, OPENING.fewTellers], ways: [...next.ways, { name: OPENING.toTellers, path: 'staff' }] };
}

function findByState(progress: Progress, roles: readonly Role[], now: number, isAccepted: boolean): NextStep {
  const { poll, road } = progress;
  if (isAccepted && road.next?.action === 'file' && road.next.blockers.length === 0) {
    const isChair = roles.includes('chair');
    const lines = [STEP_WORDS.file?.publishes ?? T.next, ...(isChair ? [] : [T.chairOnly])];
    return { heading: NEXT.accepted, lines, ways: [], step: isChair ? 'main' : undefined, isWait: !isChair };
  }
  if (road.next) {
    const next = byDecision(road.next, poll, roles);
    const audit = road.state === 'counted' || road.state === 'published' ? toAudit(poll, roles) : [];
    const lines = [...next.lines, ...(road.state === 'published' ? describeFirstMeeting(poll, road.warnings) : [])];
    return heedWarnings(road, { ...next, lines, ways: [...audit, ...next.ways], when: whenOf(road.next, poll, now) });
  }
  switch (road.state) {
    case 'open':
      return whileVoting(progress, roles, now);
    case 'closed':
      return whileCounting(road.counting, roles);
    case 'cancelled':
      return {
        heading: NEXT.cancelled,
        lines: [T.beginAgainNote, ...(roles.includes('chair') ? [] : [T.chairOnly])],
        ways: [],
        isWait: !roles.includes('chair'),
      };
    default:
      return { heading: NEXT.filed, lines: [], ways: [TO_RESULT], isWait: true };
  }
}
