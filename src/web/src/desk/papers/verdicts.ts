/** Turns the service's answers about an envelope into what a teller sees. */
import { room } from '../../base/figures.ts';
import type { Schema } from '../../base/query.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import { api } from '../client.ts';
import type { PollPath } from '../parts/place.ts';
import { DISPUTE, SCAN } from './scan-words.ts';
import { STATES, TEXTS } from './words.ts';

export type Condition = Schema<'EnvelopeSeen'>;

export const FAULTS: readonly Condition[] = ['unsigned', 'torn', 'not_the_voter', 'other'];
export const SOUND_CONDITIONS: readonly Condition[] = ['sound', 'by_agent', 'by_voter'];
export const isFault = (condition: Condition): boolean => !SOUND_CONDITIONS.includes(condition);

export interface Verdict {
  readonly serial: string;
  readonly good: boolean;
  /** Whether the teller can go on without looking at the screen. */
  readonly isRoutine?: boolean;
  /** Whether the scan changed nothing. */
  readonly isRefused?: boolean;
  /** Whether an earlier scan recorded the envelope as valid. */
  readonly wasValid?: boolean;
  readonly word: Bilingual;
  /** Missing if the paper was not found. */
  readonly flat?: Bilingual | undefined;
  readonly advice?: Bilingual;
  /** Warns that the flat's owner has changed, which affects who must have signed. */
  readonly ownerNote?: Bilingual | undefined;
}

export function toVerdict(serial: string, condition: Condition, received: Schema<'PaperReceived'>): Verdict {
  const { fate, address, said, owner_note, needs_attention, recorded_before } = received;
  const good = fate === 'valid';
  const verdict = { serial, good, word: STATES[fate], flat: room(address), advice: said, ownerNote: owner_note };

  // An envelope from a box keeps the verdict that it got during voting, whatever condition was chosen now.
  if (good && recorded_before && isFault(condition))
    return { ...verdict, good: false, wasValid: true, word: TEXTS.recordedBefore };
  return { ...verdict, isRoutine: good && !owner_note && !needs_attention };
}

export const refuse = (serial: string, advice: Bilingual): Verdict => ({
  serial,
  good: false,
  isRefused: true,
  word: TEXTS.refused,
  advice,
});

const ADVICE: Readonly<Record<string, Bilingual>> = {
  paper_same_hand: TEXTS.sameHand,
  enter_by_two: TEXTS.confirmBoxFirst,
};
const EARLIER = { valid: SCAN.wasValid, void: SCAN.wasVoid, duplicate: SCAN.wasDuplicate };

/** A refusal does not name the flat, so this looks it up. */
export async function explainRefusal(
  path: PollPath,
  serial: string,
  { code, message }: { code: string; message: string },
): Promise<Verdict> {
  const found = await api
    .POST('/api/v1/communities/{community}/polls/{poll}/papers/look-up', { params: { path }, body: { serial } })
    .catch(() => undefined);

  const verdict = {
    ...refuse(serial, ADVICE[code] ?? bilingual(message, message)),
    flat: found && room(found.address),
  };
  if (code !== 'paper_returned' || !found?.fate) return verdict;
  return { ...verdict, word: TEXTS.recordedBefore, advice: EARLIER[found.fate], wasValid: found.fate === 'valid' };
}

/** Reverses a rejection, or reports, confirms or drops a fault in a valid envelope. */
export async function judgeAgain(path: PollPath, serial: string, envelope: Condition): Promise<Verdict> {
  const received = await api.POST('/api/v1/communities/{community}/polls/{poll}/papers/reversals', {
    params: { path },
    body: { serial, envelope },
  });
  return { ...toVerdict(serial, envelope, received), ...(isFault(envelope) && { word: DISPUTE.noted }) };
}
