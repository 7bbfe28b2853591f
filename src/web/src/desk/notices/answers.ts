/** Answers to a draft's gaps that also belong to the poll or the community, so that nothing asks for them twice. */
import type { Schema } from '../../base/asked.ts';
import { saveHelper } from '../items/contact.ts';
import { saveFormationDay } from '../office/formation-day.ts';

/** By the key of their gap. */
export type Answers = Record<string, string>;

interface SharedAnswers {
  /** A draft may be older than the poll's contact. */
  readonly known: Answers;
  /** Never fails, because the notice has the answers even if the service rejects them elsewhere. */
  readonly save: (answers: Answers) => Promise<void>;
}

export function shareAnswers(community: string, poll: string, contact: Schema<'Poll'>['contact']): SharedAnswers {
  let savedDay: string | undefined;

  return {
    known: contact
      ? { name: contact.name, phone: contact.phone, place: contact.place, boxes: contact.boxes?.join('、') ?? '' }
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
