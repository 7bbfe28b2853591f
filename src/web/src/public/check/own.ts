/** Finds the ballot cast in this tab, using only the receipt that the voting page has already stored. */
import { demoBallot } from '../../base/service.ts';
import { keptReceipt } from '../../vote/kept.ts';

/** Returns the ballot's tracker, or an empty string. In the demo it remains available after opening another slip. */
export const ownTracker = (poll: string): string => keptReceipt(poll)?.tracker ?? demoBallot();
