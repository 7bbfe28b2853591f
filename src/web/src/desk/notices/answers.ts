/** Shares placeholder values between a draft and its poll or community, so that the user enters each only once. */
import type { Schema } from '../../base/query.ts';
import { saveHelper } from '../items/contact.ts';
import { saveFormationDay } from '../office/formation-day.ts';

/** The entered values, keyed by placeholder. */
export type Answers = Record<string, string>;

interface SharedAnswers {
  /** Values from the poll's contact, which may have been added after the draft was created. */
  readonly known: Answers;
  /** Never fails, because the notice has the answers even if the service rejects them elsewhere. */
  readonly save: (answers: Answers) => Promise<void>;
}

export function shareAnswers(community: string, poll: string, contact: Schema<'Poll'>['contact']): SharedAnswers {
  let savedDay: string | undefined;

  return {
    known: contact
      ? {
          name: contact.name,
          phone: contact.phone,
          place: contact.place,
          venue: contact.place,
          boxes: contact.boxes?.join('、') ?? '',
        }
      : {},

    async save({ name, phone, place, formed }) {
      if (!contact && name && phone && place)
        await saveHelper({ community, poll }, { name, phone, place }).catch(() => undefined);

      if (formed && formed !== savedDay)
        await saveFormationDay(community, formed, savedDay).then(
          () => (savedDay = formed),
          () => undefined,
        );
    },
  };
}
