/** Writes a disclosure as `yepiao verify --json` does. */
import { showInEdition } from '../head-counts.ts';
import { writeWeight } from '../outcome/weight.ts';
import { writeAddendum } from './addendum.ts';
import { listDoubts, type Facts } from './facts.ts';
import { findHighestLevel, type Line } from './levels.ts';
import type { Disclosure, ItemDisclosure } from './weigh.ts';

const writeFacts = (facts: Facts): object => ({
  ...facts,
  addenda: undefined,
  earlyEnd: undefined,
  placeWarnings: undefined,
  doubts: Object.fromEntries(listDoubts(facts).map(({ doubt, weight }) => [doubt, writeWeight(weight)])),
  incidents: facts.incidents.length > 0 ? facts.incidents : undefined,
  periods: facts.periods.map(({ period, requiredDays, isWorkingDays, actualMs, reason }) => ({
    period,
    required_days: requiredDays,
    working_days: isWorkingDays,
    actual_ms: actualMs,
    reason,
  })),
});

const writeItem = ({ margin, ...item }: ItemDisclosure): object => ({
  could_change: item.couldChange,
  contested: item.isContested,
  non_voters_could_change: item.nonVotersCouldChange,
  depends_on_invalid: item.dependsOnInvalid,
  annulled: item.isAnnulled,
  margin: {
    took_part: writeWeight(margin.tookPart),
    quorum: writeWeight(margin.quorum),
    votes: writeWeight(margin.votes),
    majority: writeWeight(margin.majority),
    option: margin.option,
    rival: margin.rival,
  },
});

const writeLine = ({ withFigures, ...line }: Line): object => ({
  ...line,
  with_figures: withFigures,
});

export const writeDisclosure = ({ isStated, edition, facts, items, lines }: Disclosure): object => ({
  stated: isStated,
  clean: isStated && findHighestLevel(lines) === 'fact',
  level: findHighestLevel(lines),
  facts: showInEdition(edition, writeFacts(facts)),
  addenda: showInEdition(edition, facts.addenda.map(writeAddendum)),
  early_end: facts.earlyEnd,
  place_warnings: facts.placeWarnings.length > 0 ? facts.placeWarnings : undefined,
  items: showInEdition(edition, items.map(writeItem)),
  lines: lines.map(writeLine),
});
