import type { RecordView } from './work/messages.ts';

/** Whether all ballots were on paper, so that nobody can have misused a credential. */
export const isPaperOnly = ({ log }: Pick<RecordView, 'log'>): boolean => log.ballots === 0 && log.papers > 0;
