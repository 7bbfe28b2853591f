/** Takes from a public certificate the fields that depend on the areas of answers. */
import type { Reader } from '../../../crypto/json.ts';
import { wholeNumber } from '../../json.ts';
import type { ChoiceReading } from '../../outcome/choice.ts';
import type { CommitteeReading, Tie } from '../../outcome/committee.ts';
import type { Approval } from '../../outcome/law.ts';
import type { MatterReading } from '../../outcome/matter.ts';
import type { Readings } from '../../outcome/turnout.ts';
import type { ItemResult } from '../decide.ts';
import { readCommitteeVerdict, readMatterVerdict } from './shape.ts';

const readCarried = (approval: Reader): boolean => approval.field('carried').bool();

function readTie(reader: Reader): Tie {
  const { candidates, seats, alternates } = reader.fields(['alternates', 'candidates', 'seats']);
  return { candidates: candidates.list(wholeNumber), seats: wholeNumber(seats), alternates: wholeNumber(alternates) };
}

function adoptApprovals(own: readonly Approval[], stated: Reader): Approval[] {
  const carried = stated.list(readCarried);
  return own.map((approval, option) => ({ ...approval, carried: carried[option] ?? approval.carried }));
}

const adoptMatter = (own: MatterReading, stated: Reader): MatterReading => ({
  ...own,
  approval: { ...own.approval, carried: readCarried(stated.field('approval')) },
  verdict: readMatterVerdict(stated.field('verdict')),
});

function adoptChoice(own: ChoiceReading, stated: Reader): ChoiceReading {
  const fields = stated.fields(['approvals', 'participation', 'run_off', 'took_part', 'verdict'], ['winner']);
  return {
    ...own,
    approvals: adoptApprovals(own.approvals, fields.approvals),
    verdict: readMatterVerdict(fields.verdict),
    winner: fields.winner && wholeNumber(fields.winner),
    runOff: fields.run_off.list(wholeNumber),
  };
}

const adoptElection = (own: CommitteeReading, stated: Reader): CommitteeReading => ({
  ...own,
  approvals: adoptApprovals(own.approvals, stated.field('approvals')),
  elected: stated.field('elected').list(wholeNumber),
  alternates: stated.field('alternates').list(wholeNumber),
  ties: stated.field('ties').list(readTie),
  verdict: readCommitteeVerdict(stated.field('verdict')),
});

/**
 * Replaces an item's outcome with the `stated` one, without checking it. An item of another type stays as it is, so that
 * the comparison with the certificate reports it. Throws a `Fault` if the outcome is malformed.
 */
export function adoptOutcome(item: ItemResult, stated: Reader | undefined): ItemResult {
  if (stated?.field('type').text() !== item.type) return item;

  const { by_rule: byRule, otherwise } = stated.field('readings').fields(['by_rule', 'otherwise']);
  const adoptBoth = <T>(own: Readings<T>, adopt: (reading: T, reader: Reader) => T): Readings<T> => ({
    byRule: adopt(own.byRule, byRule),
    otherwise: adopt(own.otherwise, otherwise),
  });

  switch (item.type) {
    case 'matter':
      return { ...item, readings: adoptBoth(item.readings, adoptMatter) };
    case 'choice':
      return { ...item, readings: adoptBoth(item.readings, adoptChoice) };
    case 'committee':
      return { ...item, readings: adoptBoth(item.readings, adoptElection) };
  }
}
