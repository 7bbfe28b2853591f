/** Shares placeholder values between a draft and its poll or community, so that the user enters each only once. */
import type { Schema } from '../../base/query.ts';
import { saveHelper } from '../items/contact.ts';
import { saveFormationDay } from '../office/formation-day.ts';
import { proposeObjectionDeadline } from './known.ts';

/** The entered values, keyed by placeholder. */
export type Answers = Record<string, string>;

type Poll = Schema<'Poll'>;

/** Suggests a deadline, and takes values from the poll's contact, which may be newer than the draft. */
export const proposeAnswers = ({ contact }: Poll): Answers => ({
  until: proposeObjectionDeadline(),
  ...(contact && {
    name: contact.name,
    phone: contact.phone,
    place: contact.place,
    venue: contact.place,
    boxes: contact.boxes?.join('、') ?? '',
  }),
});

/** Saving never fails, because the notice has the answers even if the service rejects them elsewhere. */
export function createAnswerSaver({ community, id: poll, contact }: Poll): (answers: Answers) => Promise<void> {
  let savedDay: string | undefined;

  return async ({ name, phone, place, formed }) => {
    if (!contact && name && phone && place)
      await saveHelper({ community, poll }, { name, phone, place }).catch(() => undefined);

    if (formed && formed !== savedDay)
      await saveFormationDay(community, formed, savedDay).then(
        () => (savedDay = formed),
        () => undefined,
      );
  };
}
