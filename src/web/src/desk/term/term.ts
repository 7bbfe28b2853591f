/** The API's types for a committee's term, and helpers to read them. */
import type { Form } from '../../base/form.ts';
import type { Schema } from '../../base/query.ts';

export type Term = Schema<'Term'>;
export type Member = Schema<'TermMember'>;
export type TermEvent = Schema<'TermEvent'>;
export type Proposal = Schema<'TermProposal'>;
export type Outlook = Schema<'TermOutlook'>;

/** The dialog that is open, and what it is about. */
export type Action =
  | { readonly kind: 'enter' | 'offices' | 'hand_over' | 'caretaker' | 'add' | 'recall' | 'by_election' | 'renewal' }
  | { readonly kind: 'invite' | 'edit' | 'step_in' | 'doubt'; readonly member: Member }
  | { readonly kind: 'leave'; readonly member: Member; readonly cause?: TermEvent['kind'] }
  | { readonly kind: 'withdraw'; readonly event: TermEvent };

export type CreatePoll = (body: Schema<'NewTermPoll'>, key: Form['key']) => Promise<void>;
export type IsAllowed = (kind: Action['kind']) => boolean;

/** The props that the parts of the committee screen share. */
export interface TermView {
  readonly community: string;
  readonly term: Term;
  readonly outlook: Outlook;
  readonly isAllowed: IsAllowed;
}

const OFFICE_ORDER: readonly Member['office'][] = ['director', 'deputy', 'member'];

/** Returns the members who hold a seat: the director, then the deputies, then the others. */
export const listSittingMembers = (term: Term): Member[] =>
  OFFICE_ORDER.flatMap((office) =>
    term.members.filter((member) => member.standing === 'sitting' && member.office === office),
  );

export const listAlternates = (term: Term): Member[] =>
  term.members.filter((member) => member.standing === 'alternate');

export const findMember = (term: Term, id: string | undefined): Member | undefined =>
  term.members.find((member) => member.id === id);

/** Returns the dialog that handles a task, if the committee screen has one. */
export function findTaskAction({ kind, member: id, subject }: Schema<'EstateTask'>, term: Term): Action | undefined {
  const member = findMember(term, id);
  if (kind === 'first_meeting' || kind === 'enter_offices' || kind === 'choose_deputy' || kind === 'correct_term')
    return { kind: 'offices' };
  if (kind === 'hand_over') return { kind: 'hand_over' };
  if (kind === 'term_ended' || kind === 'invite_caretaker') return { kind: 'caretaker' };
  if (kind === 'elect_anew' || kind === 'begin_renewal') return { kind: 'renewal' };
  if (kind === 'fill_seat') return member ? { kind: 'step_in', member } : { kind: 'by_election' };
  if (kind === 'invite_director') return member && { kind: 'invite', member };
  if (kind === 'member_in_doubt') return member && { kind: 'doubt', member };

  const event = term.events.find((recorded) => recorded.id === subject);
  return kind === 'reinstate_member' && event ? { kind: 'withdraw', event } : undefined;
}

/**
 * Splits typed or pasted names at line breaks, commas or spaces. A space inside a two-character Chinese name is
 * padding, and is removed.
 */
export function splitNames(text: string): string[] {
  const unpadded = text.replace(
    /(^|\P{Script=Han})(\p{Script=Han})[^\S\n]+(\p{Script=Han})(?!\p{Script=Han})/gu,
    '$1$2$3',
  );
  return unpadded
    .replace(/(\p{Script=Han})\s+(?=\p{Script=Han})/gu, '$1\n')
    .split(/[\n\t、，,；;]/)
    .map((name) => name.trim())
    .filter(Boolean);
}

/**
 * Whether a task belongs in the committee's next steps. Once an election or recall has started, its tasks replace the
 * task of starting it.
 */
export function isTermTask({ area, kind, poll }: Schema<'EstateTask'>, { outlook }: Term): boolean {
  // Pending changes have their own card, and members are invited from their seat cards.
  if (area === 'term') return kind !== 'term_proposals' && kind !== 'invite_members';
  return kind === 'elect_again' || (outlook?.polls.some(({ id }) => id === poll) ?? false);
}
