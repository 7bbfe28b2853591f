/** Decides what stops the list from being published, and what the chair must acknowledge first. */
import { speaksAgainst, type Warning } from '../timeline/warnings.ts';
import { listAccepted, type Election } from './nominations.ts';
import { describeOmittedForms } from './unchecked.ts';

export const FORMS_LEFT_OUT = 'forms_left_out';

/** Explains that the deadline in the call for candidates is still to come. */
export const findOpenCall = ({ timeline }: Election): Warning['words'] | undefined =>
  timeline.next?.blockers.find(({ code }) => code === 'nominations_open')?.words;

export function isBlocked(election: Election): boolean {
  const { undecided, doubts } = election.proposal;
  if (findOpenCall(election)) return true;

  return undecided > 0 || doubts.length > 0 || listAccepted(election).length === 0;
}

/** Owners often share a name, and the list adds their flats to tell them apart. */
const isForInformation = ({ code }: Warning): boolean => code === 'namesakes';

const listStepWarnings = ({ timeline }: Election): Warning[] =>
  timeline.warnings.filter((warning) => speaksAgainst(warning, 'publish_candidates'));

/** Lists the findings that need no tick here. Those about the number of candidates get one at the announcement. */
export function listNotes(election: Election): Pick<Warning, 'words' | 'advice'>[] {
  return [...election.proposal.warnings, ...listStepWarnings(election).filter(isForInformation)];
}

export function listWarnings(election: Election): Warning[] {
  const repeatsBlocker = ({ code }: Warning): boolean => code === 'nomination_runs' && !!findOpenCall(election);
  const warnings = listStepWarnings(election).filter((one) => !isForInformation(one) && !repeatsBlocker(one));
  const { count: omitted = 0 } = election.uncheckedForms;
  if (omitted === 0) return warnings;

  return [...warnings, { code: FORMS_LEFT_OUT, words: describeOmittedForms(omitted), overdue: false }];
}
