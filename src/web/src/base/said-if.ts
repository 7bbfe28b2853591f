import type { Bilingual } from '../i18n/text.ts';

/** Chooses between two texts each time it is read, so a constant can depend on a later API response. */
export const saidIf = (condition: () => boolean, yes: Bilingual, no: Bilingual): Bilingual => ({
  get zh() {
    return (condition() ? yes : no).zh;
  },
  get en() {
    return (condition() ? yes : no).en;
  },
});
