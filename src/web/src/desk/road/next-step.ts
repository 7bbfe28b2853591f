/**
 * What the card of a poll's next step says: the reader's first task, or else what the poll waits for. Its dates are the
 * service's.
 */
import { said, type Said } from '../../audit/said.ts';
import type { Schema } from '../../base/asked.ts';
import { area, people } from '../../base/figures.ts';
import { service } from '../../base/service.ts';
import type { Role } from '../screen.ts';
import { nameDoers } from '../today/words.ts';
import { subtract } from '../voting/gap.ts';
import type { Task } from '../work.ts';
import { withShortDays } from './dates.ts';
import type { Progress } from './progress.ts';
import { REMEDIES } from './remedies.ts';
import { NEXT, STEP_WORDS, STEPS, T } from './words.ts';

/** A screen of the desk, or another page of the service. */
export type Way = { readonly name: Said } & (
  | { readonly path: string; readonly of?: 'community' | 'poll' }
  | { readonly href: string }
);

export interface NextStep {
  readonly heading: Said;
  readonly lines: readonly Said[];
  /** The first that the reader may open is the main button, unless the step or a task is. */
  readonly ways: readonly Way[];
  /** Whether the chair can take the step: as the main thing, or early and with a reason. */
  readonly step?: 'main' | 'aside' | undefined;
  /** For its button, if the heading advises something else. */
  readonly stepName?: Said | undefined;
  /** Whether it is the turn of time or of other people, not the reader's. */
  readonly isWait?: boolean;
}

const sentence = ({ zh, en }: Said): Said =>
  withShortDays(said(/[。！？]$/.test(zh) ? zh : `${zh}。`, /[.!?]$/.test(en) ? en : `${en}.`));
const TO_RESULT: Way = { name: said('看结果', 'See the result'), path: 'result' };
const TO_TURNOUT: Way = { name: NEXT.toTurnout, path: 'turnout' };
const TO_DOORS: Way = { name: said('打开“我的楼栋”', 'Open “My stairwells”'), href: '/doors' };

/** A step that only waits for the end of a period can be taken earlier, with a reason. */
function isPossible({ action, blockers }: Schema<'NextStep'>): boolean {
  if (action !== 'open') return blockers.every((blocker) => blocker.can_be_set_aside);
  // The voting begins by itself, unless somebody has to decide about its notice.
  const others = blockers.filter(({ code }) => code !== 'too_early');
  return others.length > 0 && others.every((blocker) => blocker.can_be_set_aside);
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
  const afterwards = possible ? NEXT.despite : said(`办好以后才能${name.zh}。`, `Next: ${name.en.toLowerCase()}.`);
  const despite = next.action === 'open' ? undefined : said(`仍要${name.zh}`, `${name.en} nevertheless`);

  for (const own of blockers) {
    const remedy = REMEDIES[own.code];
    if (!remedy) continue;
    const { words } = own;
    if (!isInGroup) return { heading: remedy.name, lines: [sentence(words), NEXT.groupOnly], ways: [], isWait: true };
    return {
      heading: remedy.name,
      lines: [sentence(words), afterwards],
      ways: [{ ...remedy, name: NEXT.handle }, ...toList],
      step,
      stepName: despite,
    };
  }
  const [blocker] = blockers;
  if (blocker) {
    const waits =
      next.action === 'make_final'
        ? NEXT.waitsForFinal
        : said(`等公示期满，再${name.zh}`, `After the period: ${name.en.toLowerCase()}`);
    const onlyWaits = blockers.every(({ until }) => until) && next.action !== 'open';
    const heading = onlyWaits ? waits : said(`还不能${name.zh}`, `Not yet: ${name.en.toLowerCase()}`);
    const lines = onlyWaits
      ? [NEXT.mayObject, ...(step ? [NEXT.early] : []), T.howDaysCount]
      : blockers.map(({ words }) => sentence(words));
    const stepName = onlyWaits ? said(`提前${name.zh}`, `${name.en} early`) : despite;
    const ways =
      next.action === 'make_final' ? [TO_RESULT] : toList.map((way) => ({ ...way, name: stepName ?? way.name }));
    return { heading, lines, ways, step, stepName, isWait: onlyWaits || !isInGroup };
  }
  if (next.action === 'open') {
    if (roles.includes('canvasser')) return { heading: NEXT.deliver, lines: [NEXT.opensByItself], ways: [TO_DOORS] };
    return { heading: NEXT.waitsForVoting, lines: [NEXT.opensByItself], ways: [], isWait: true };
  }
  if (next.action === 'file')
    return { heading: NEXT.isFinal, lines: [], ways: [...toAudit(poll, roles), TO_RESULT], step, isWait: true };
  const lines = [STEP_WORDS[next.action]?.publishes ?? name, ...(isChair ? [] : [T.chairOnly])];
  return {
    heading: name,
    lines,
    ways: next.action === 'publish_result' ? [TO_RESULT] : toList,
    step: step && 'main',
    isWait: !isChair,
  };
}

const toAudit = (poll: Schema<'Poll'>, roles: readonly Role[]): Way[] =>
  roles.includes('auditor') ? [{ name: NEXT.toVerify, href: `/verify?poll=${poll.id}` }] : [];

function whileVoting(voting: Schema<'VotingNow'> | undefined, roles: readonly Role[]): NextStep {
  if (!voting) return { heading: NEXT.voting, lines: [NEXT.auditLater], ways: [], isWait: true };
  if (roles.includes('teller') && !roles.includes('chair')) {
    return {
      heading: NEXT.envelopes,
      lines: [NEXT.envelopesHow],
      ways: [{ name: NEXT.toEnvelopes, path: 'envelopes' }],
    };
  }
  const gap = subtract(voting.needed, voting.took_part);
  if (gap.people + gap.area === 0)
    return { heading: NEXT.reached, lines: [NEXT.reachedHow, NEXT.sealBoxes], ways: [TO_TURNOUT], isWait: true };
  const gaps = [...(gap.people > 0 ? [people(gap.people)] : []), ...(gap.area > 0 ? [area(gap.area)] : [])];
  const missing = said(gaps.map(({ zh }) => zh).join('、'), gaps.map(({ en }) => en).join(' and '));
  if (!roles.includes('canvasser'))
    return {
      heading: said(`还差 ${missing.zh}`, `${missing.en} short`),
      lines: [NEXT.orInvalid],
      ways: [TO_TURNOUT],
      isWait: true,
    };
  return {
    heading: said(`还差 ${missing.zh}，请上门提醒`, `${missing.en} short: knock on doors`),
    lines: [NEXT.orInvalid],
    ways: [TO_DOORS, TO_TURNOUT],
  };
}

function whileCounting(counting: Schema<'CountingNow'> | undefined): NextStep {
  if (!counting) return { heading: NEXT.counting, lines: [NEXT.auditLater], ways: [], isWait: true };
  if (counting.entries_until || counting.papers_open) {
    const how = counting.entries_until ? NEXT.emptyBoxesHow : NEXT.papersHow;
    return {
      heading: NEXT.waitsForTellers,
      lines: [how],
      ways: [{ name: NEXT.followCount, path: 'count' }],
      isWait: true,
    };
  }
  const ways = [{ name: NEXT.toTrustees, path: 'result' }];
  if (counting.shared < counting.trustees_needed)
    return { heading: NEXT.trustees, lines: [NEXT.trusteesHow], ways, isWait: true };
  return { heading: NEXT.counting, lines: [T.byItself], ways: [TO_RESULT], isWait: true };
}

/** For so many days before the end of the voting, the card also says what cannot be done after it. */
const LAST_DAYS = 2;

/** What the card shows beside a task's own words and button. */
function addToTask(
  { kind, poll, days_left: daysLeft }: Task,
  roles: readonly Role[],
): Pick<NextStep, 'lines' | 'ways'> {
  const toDoors = roles.includes('canvasser') ? [TO_DOORS] : [];
  switch (kind) {
    case 'remind_voters':
      return {
        lines: daysLeft !== undefined && daysLeft <= LAST_DAYS ? [NEXT.papersOut, NEXT.sealBoxes] : [],
        ways: toDoors,
      };
    case 'deliveries':
    case 'door_wishes':
      return { lines: [], ways: toDoors };
    case 'seal_boxes':
      return { lines: [], ways: [{ name: NEXT.toEnvelopes, path: 'envelopes' }] };
    case 'envelopes':
      return { lines: [NEXT.emptyBoxesHow], ways: [{ name: NEXT.toOpening, path: 'count' }] };
    case 'finish_count':
      return { lines: poll === service.tourPoll ? [NEXT.demoCounts] : [], ways: [] };
    case 'post_result':
    case 'make_final':
      return { lines: [], ways: [TO_RESULT] };
    default:
      return { lines: [], ways: [] };
  }
}

/** `first` is the reader's most urgent task, and `tasks` are all of the poll's, also those of others. */
export function findNextStep(
  progress: Progress,
  roles: readonly Role[],
  first: Task | undefined,
  tasks: readonly Task[],
): NextStep {
  const { poll, road } = progress;
  const byState = findByState(progress, roles);
  // These lead to the step by a screen of their own. Beside the filing's task, its last step would be read as “handed
  // in”.
  const isStepListed = tasks.some(
    ({ step, kind }) => step !== undefined || ['publish_candidates', 'file_result'].includes(kind),
  );
  const name = (road.next && STEPS[road.next.action]) ?? T.next;
  // A step that the service does not advise yet stays possible, as a side button.
  const stepName = byState.step === 'main' ? said(`仍要${name.zh}`, `${name.en} nevertheless`) : byState.stepName;
  const aside = byState.step && !isStepListed ? { step: 'aside' as const, stepName } : {};
  if (first) {
    const { lines, ways } = addToTask(first, roles);
    const step = first.step && first.poll === poll.id ? { step: 'main' as const } : aside;
    return { heading: first.title, lines: [sentence(first.hint), ...(first.details ?? []), ...lines], ways, ...step };
  }
  // Whoever cannot take the step is told what comes before it, not the step itself.
  const awaited = road.next && tasks.find(({ mine, urgency }) => !mine && urgency !== 'optional');
  if (awaited)
    return {
      heading: awaited.title,
      lines: [sentence(awaited.hint), sentence(nameDoers(awaited.roles))],
      ways: [],
      isWait: true,
      ...aside,
    };
  return byState;
}

function findByState({ poll, road }: Progress, roles: readonly Role[]): NextStep {
  if (road.warnings.some(({ code }) => code === 'nomination_runs')) {
    return {
      heading: NEXT.waitsForNominations,
      lines: [NEXT.mayStand],
      ways: [{ name: NEXT.toNominations, path: 'nominations' }],
      isWait: true,
    };
  }
  if (poll.decided_nothing && (road.state === 'published' || road.state === 'final')) {
    const again = road.can_repeat ? [T.repeatNote] : road.repeated_by ? [NEXT.isRepeated] : [];
    const lines = [road.state === 'published' ? NEXT.mayObject : NEXT.nothingToFile, ...again];
    return { heading: NEXT.undecided, lines, ways: [...toAudit(poll, roles), TO_RESULT], isWait: true };
  }
  if (road.start_delayed && road.next?.blockers.length === 0)
    return { heading: NEXT.waitsForVoting, lines: [NEXT.startDelayed], ways: [], isWait: true };
  if (road.next) {
    const next = byDecision(road.next, poll, roles);
    const audit = road.state === 'counted' || road.state === 'published' ? toAudit(poll, roles) : [];
    return { ...next, ways: [...audit, ...next.ways] };
  }
  switch (road.state) {
    case 'open':
      return whileVoting(road.voting, roles);
    case 'closed':
      return whileCounting(road.counting);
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
