/** Adapts the console's texts to signed ballots (记名), which come back without an envelope. */
import { bilingualIf } from '../i18n/conditional.ts';
import type { Bilingual } from '../i18n/text.ts';

let areBallotsSigned = (): boolean => false;

/** Whether the poll on the screen uses signed ballots. */
export const hasSignedBallots = (): boolean => areBallotsSigned();

/** Tells this module which poll is on the screen. The callback may read reactive state. */
export function followBallotKind(isSigned: () => boolean): void {
  areBallotsSigned = isSigned;
}

/** Chooses the text on every read, because the user can switch polls. */
export const orIfSigned = (secret: Bilingual, signed: Bilingual): Bilingual =>
  bilingualIf(hasSignedBallots, signed, secret);
