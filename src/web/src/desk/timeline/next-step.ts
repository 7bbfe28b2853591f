/**
 * Chooses the content of a poll's next-step card: the user's most urgent task, or what the poll is waiting for. All
 * dates come from the service.
 */
import { area, people } from '../../base/figures.ts';
import type { Schema } from '../../base/query.ts';
import { service } from '../../base/service.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import type { Role } from '../screen.ts';
import { formatResponsibleRoles } from '../today/words.ts';
import { findCertainty, includeBoxes } from '../voting/estimate.ts';
import { describeGap } from '../../public/turnout/quorum.ts';
import { subtract } from '../voting/gap.ts';
import { ESTIMATE } from '../voting/words.ts';
import type { Task } from '../work.ts';
import { withShortDays } from './dates.ts';
import type { Progress } from './progress.ts';
import { REMEDIES } from './remedies.ts';
import { nameStep, NEXT, STEP_WORDS, TEXTS } from './words.ts';

/** A link to a staff console screen (`path`) or to another page (`href`). */
export type StepLink = { readonly name: Bilingual } & (
  | { readonly path: string; readonly of?: 'community' | 'poll' }
  | { readonly href: string }
);

export interface NextStep {
  readonly heading: Bilingual;
  readonly lines: readonly Bilingual[];
  /** The first link that the user may open becomes the primary button, unless a step or task already has it. */
  readonly links: readonly StepLink[];
  /** How the step is offered to the chair: as the primary action, or as a secondary one for proceeding early. */
  readonly step?: 'main' | 'aside' | undefined;
  /** The step's button label when the heading recommends a different action. */
  readonly stepName?: Bilingual | undefined;
  /** Whether the user is waiting for a date or for other people. */
  readonly isWait?: boolean;
}

const toSentence = ({ zh, en }: Bilingual): Bilingual =>
  withShortDays(bilingual(/[。！？]$/.test(zh) ? zh : `${zh}。`, /[.!?]$/.test(en) ? en : `${en}.`));
const TO_RESULT: StepLink = { name: bilingual('看结果', 'See the result'), path: 'result' };
const TO_TURNOUT: StepLink = { name: NEXT.toTurnout, path: 'turnout' };
const TO_ENVELOPES: StepLink = { name: NEXT.toEnvelopes, path: 'envelopes' };
const TO_DOORS: StepLink = { name: bilingual('打开“我的楼栋”', 'Open “My stairwells”'), href: '/doors' };

/** A card that tells the user what the poll is waiting for. */
function waiting(heading: Bilingual, lines: readonly Bilingual[], links: readonly StepLink[] = []): NextStep {
  return { heading, lines, links, isWait: true };
}

/** Whether the chair can take the step now, overriding any blockers with a reason. */
function isPossible({ action, blockers }: Schema<'NextStep'>): boolean {
  if (action !== 'open') return blockers.every((blocker) => blocker.can_be_set_aside);
  // Voting opens automatically, so the chair is involved only if there is a problem with the notice.
  const others = blockers.filter(({ code }) => code !== 'too_early');
  return others.length > 0 && others.every((blocker) => blocker.can_be_set_aside);
}

function describePendingStep(next: Schema<'NextStep'>, poll: Schema<'Poll'>, roles: readonly Role[]): NextStep {
  const name = nameStep(next.action);
  const isChair = roles.includes('chair');
  const possible = isChair && isPossible(next);

  // Candidates are published on their own screen, because their order is decided there.
  const hasDialog = next.action !== 'publish_candidates';
  const toList: StepLink[] = possible && !hasDialog ? [{ name: NEXT.toList, path: 'candidates/publish' }] : [];
  const step = possible && hasDialog ? 'aside' : undefined;

  const blockers = next.blockers.filter(({ code }) => code !== 'too_early' || next.action !== 'open');
  const isInGroup = isChair || roles.includes('member');
  const afterwards = possible ? NEXT.despite : bilingual(`办好以后才能${name.zh}。`, `Next: ${name.en.toLowerCase()}.`);
  const overrideLabel = next.action === 'open' ? undefined : bilingual(`仍要${name.zh}`, `${name.en} anyway`);

  for (const candidate of blockers) {
    const remedy = REMEDIES[candidate.code];
    if (!remedy) continue;

    const { words } = candidate;
    if (!isInGroup) return waiting(remedy.name, [toSentence(words), NEXT.groupOnly]);
    return {
      heading: remedy.name,
      lines: [toSentence(words), afterwards],
      links: [{ ...remedy, name: NEXT.handle }, ...toList],
      step,
      stepName: overrideLabel,
    };
  }

  const [blocker] = blockers;
  if (blocker) {
    const waitingHeading =
      next.action === 'make_final'
        ? NEXT.waitsForFinal
        : bilingual(`等公示期满，再${name.zh}`, `After the period: ${name.en.toLowerCase()}`);
    const isBlockedOnlyByTime = blockers.every(({ until }) => until) && next.action !== 'open';
    const heading = isBlockedOnlyByTime
      ? waitingHeading
      : bilingual(`还不能${name.zh}`, `Not yet: ${name.en.toLowerCase()}`);
    const lines = isBlockedOnlyByTime
      ? [NEXT.mayObject, ...(step ? [NEXT.early] : []), TEXTS.howDaysCount]
      : blockers.map(({ words }) => toSentence(words));
    const stepName = isBlockedOnlyByTime ? bilingual(`提前${name.zh}`, `${name.en} early`) : overrideLabel;
    const links =
      next.action === 'make_final' ? [TO_RESULT] : toList.map((link) => ({ ...link, name: stepName ?? link.name }));
    return { heading, lines, links, step, stepName, isWait: isBlockedOnlyByTime || !isInGroup };
  }

  if (next.action === 'open') {
    if (roles.includes('canvasser')) return { heading: NEXT.deliver, lines: [NEXT.opensByItself], links: [TO_DOORS] };
    return waiting(NEXT.waitsForVoting, [NEXT.opensByItself]);
  }

  if (next.action === 'file')
    return { heading: NEXT.isFinal, lines: [], links: [...listAuditLinks(poll, roles), TO_RESULT], step, isWait: true };

  const lines = [STEP_WORDS[next.action]?.publishes ?? name, ...(isChair ? [] : [TEXTS.chairOnly])];
  return {
    heading: name,
    lines,
    links: next.action === 'publish_result' ? [TO_RESULT] : toList,
    step: step && 'main',
    isWait: !isChair,
  };
}

const listAuditLinks = (poll: Schema<'Poll'>, roles: readonly Role[]): StepLink[] =>
  roles.includes('auditor') ? [{ name: NEXT.toVerify, href: `/verify?poll=${poll.id}` }] : [];

function describeVoting(voting: Schema<'VotingNow'> | undefined, roles: readonly Role[]): NextStep {
  if (!voting) return waiting(NEXT.voting, [NEXT.auditLater]);

  if (roles.includes('teller') && !roles.includes('chair'))
    return { heading: NEXT.envelopes, lines: [NEXT.envelopesHow], links: [TO_ENVELOPES] };

  const gap = subtract(voting.needed, includeBoxes(voting).took_part);
  if (gap.people + gap.area === 0) {
    const recordedGap = subtract(voting.needed, voting.took_part);
    if (recordedGap.people + recordedGap.area === 0)
      return waiting(NEXT.reached, [NEXT.reachedHow, NEXT.sealBoxes], [TO_TURNOUT]);
    return waiting(ESTIMATE.reached, [ESTIMATE.reachedHow, NEXT.sealBoxes], [TO_TURNOUT]);
  }

  const gaps = [...(gap.people > 0 ? [people(gap.people)] : []), ...(gap.area > 0 ? [area(gap.area)] : [])];
  const missing = bilingual(gaps.map(({ zh }) => zh).join('、'), gaps.map(({ en }) => en).join(' and '));
  const shortfall = describeGap(missing, findCertainty(voting));
  if (!roles.includes('canvasser')) return waiting(shortfall, [NEXT.orInvalid], [TO_TURNOUT]);
  return {
    heading: bilingual(`${shortfall.zh}，请上门提醒`, `${shortfall.en}: knock on doors`),
    lines: [NEXT.orInvalid],
    links: [TO_DOORS, TO_TURNOUT],
  };
}

function describeCounting(counting: Schema<'CountingNow'> | undefined): NextStep {
  if (!counting) return waiting(NEXT.counting, [NEXT.auditLater]);
  if (counting.entries_until || counting.papers_open) {
    const instructions = counting.entries_until ? NEXT.emptyBoxesHow : NEXT.papersHow;
    return waiting(NEXT.waitsForTellers, [instructions], [{ name: NEXT.followCount, path: 'count' }]);
  }

  const links = [{ name: NEXT.toTrustees, path: 'result' }];
  if (counting.shared < counting.trustees_needed) return waiting(NEXT.trustees, [NEXT.trusteesHow], links);
  return waiting(NEXT.counting, [TEXTS.byItself], [TO_RESULT]);
}

/** How many days before voting closes the card starts reminding staff to collect ballots and seal the boxes. */
const FINAL_REMINDER_DAYS = 2;

/** Returns the extra text and links that the card shows for a task. */
function findTaskExtras(
  { kind, poll, days_left: daysLeft }: Task,
  roles: readonly Role[],
  isEstimated: boolean,
): Pick<NextStep, 'lines' | 'links'> {
  const isEnding = daysLeft !== undefined && daysLeft <= FINAL_REMINDER_DAYS;
  const toDoors = roles.includes('canvasser') ? [TO_DOORS] : [];
  switch (kind) {
    case 'enter_ticks':
      return { lines: isEnding ? [NEXT.sealBoxes] : [], links: [] };
    case 'remind_voters':
      return { lines: isEnding ? [...(isEstimated ? [] : [NEXT.papersOut]), NEXT.sealBoxes] : [], links: toDoors };
    case 'deliveries':
    case 'door_wishes':
      return { lines: [], links: toDoors };
    case 'seal_boxes':
      return { lines: [], links: [TO_ENVELOPES] };
    case 'envelopes':
      return { lines: [NEXT.emptyBoxesHow], links: [{ name: NEXT.toOpening, path: 'count' }] };
    case 'finish_count':
      return { lines: poll === service.tourPoll ? [NEXT.demoCounts] : [], links: [] };
    case 'post_result':
    case 'make_final':
      return { lines: [], links: [TO_RESULT] };
    default:
      return { lines: [], links: [] };
  }
}

/** `first` is the user's most urgent task. `tasks` holds all the poll's tasks, including other people's. */
export function findNextStep(
  progress: Progress,
  roles: readonly Role[],
  first: Task | undefined,
  tasks: readonly Task[],
): NextStep {
  const { poll, timeline } = progress;
  const byState = findByState(progress, roles);

  // Do not offer the step separately if a task already leads to it. Next to the filing task, the final step's button
  // could be mistaken for confirming that the documents were submitted.
  const isStepListed = tasks.some(
    ({ step, kind }) => step !== undefined || ['publish_candidates', 'file_result'].includes(kind),
  );
  const name = timeline.next ? nameStep(timeline.next.action) : TEXTS.next;
  // A step that is possible but not yet recommended gets a secondary button.
  const stepName = byState.step === 'main' ? bilingual(`仍要${name.zh}`, `${name.en} anyway`) : byState.stepName;
  const secondaryStep = byState.step && !isStepListed ? { step: 'aside' as const, stepName } : {};

  if (first) {
    const { lines, links } = findTaskExtras(first, roles, timeline.voting?.estimate !== undefined);
    const step = first.step && first.poll === poll.id ? { step: 'main' as const } : secondaryStep;
    return {
      heading: first.title,
      lines: [toSentence(first.hint), ...(first.details ?? []), ...lines],
      links,
      ...step,
    };
  }

  // If someone else must finish a task first, show that task instead of the step.
  const awaited = timeline.next && tasks.find(({ mine, urgency }) => !mine && urgency !== 'optional');
  if (!awaited) return byState;

  const lines = [toSentence(awaited.hint), toSentence(formatResponsibleRoles(awaited.roles))];
  return { ...waiting(awaited.title, lines), ...secondaryStep };
}

function findByState({ poll, timeline }: Progress, roles: readonly Role[]): NextStep {
  if (timeline.warnings.some(({ code }) => code === 'nomination_runs'))
    return waiting(NEXT.waitsForNominations, [NEXT.mayStand], [{ name: NEXT.toNominations, path: 'candidates' }]);

  if (poll.decided_nothing && (timeline.state === 'published' || timeline.state === 'final')) {
    const repeatNotes = timeline.can_repeat ? [TEXTS.repeatNote] : timeline.repeated_by ? [NEXT.isRepeated] : [];
    const lines = [timeline.state === 'published' ? NEXT.mayObject : NEXT.nothingToFile, ...repeatNotes];
    return waiting(NEXT.undecided, lines, [...listAuditLinks(poll, roles), TO_RESULT]);
  }

  if (timeline.start_delayed && timeline.next?.blockers.length === 0)
    return waiting(NEXT.waitsForVoting, [NEXT.startDelayed]);

  if (timeline.next) {
    const next = describePendingStep(timeline.next, poll, roles);
    const audit = timeline.state === 'counted' || timeline.state === 'published' ? listAuditLinks(poll, roles) : [];
    return { ...next, links: [...audit, ...next.links] };
  }

  switch (timeline.state) {
    case 'open':
      return describeVoting(timeline.voting, roles);
    case 'closed':
      return describeCounting(timeline.counting);
    case 'cancelled':
      return {
        heading: NEXT.cancelled,
        lines: [TEXTS.beginAgainNote, ...(roles.includes('chair') ? [] : [TEXTS.chairOnly])],
        links: [],
        isWait: !roles.includes('chair'),
      };
    default:
      return waiting(NEXT.filed, [], [TO_RESULT]);
  }
}
