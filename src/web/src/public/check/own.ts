/**
 * The ballot that was cast in this tab. Nothing is kept for it beyond the receipt, which the owner's page shows there
 * anyway.
 */
import { demoBallot } from '../../base/service.ts';
import { keptReceipt } from '../../vote/kept.ts';

/** Its tracker, or nothing. The demo's visitor keeps it also after opening another slip. */
export const ownTracker = (poll: string): string => keptReceipt(poll)?.tracker ?? demoBallot();
