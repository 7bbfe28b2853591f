/** Estimates an audit's remaining time from its progress so far. */
import { bilingual, type Bilingual } from '../i18n/text.ts';
import type { Progress } from './work/team.ts';

/**
 * Creates an estimator for one audit. Call it with each progress update and the current time in milliseconds. It
 * returns undefined until it has enough data.
 */
export function watchPace(): (progress: Progress, now: number) => Bilingual | undefined {
  let first: { readonly part: number; readonly now: number } | undefined;
  return ({ part, ballots }, now) => {
    // Ignore the setup phase, which does not predict how fast ballots are checked.
    if (ballots === 0) return undefined;

    first ??= { part, now };
    if (part <= first.part) return undefined;
    return formatTimeLeft((((now - first.now) / 1000) * (1 - part)) / (part - first.part));
  };
}

/** Rounds the estimate so that the text does not change too quickly to read. */
function formatTimeLeft(exact: number): Bilingual {
  const seconds = 5 * Math.max(Math.ceil(exact / 5), 1);
  if (seconds <= 90) return bilingual(`大约还要 ${seconds} 秒`, `About ${seconds} seconds left`);

  const minutes = Math.round(seconds / 60);
  return bilingual(`大约还要 ${minutes} 分钟`, `About ${minutes} minutes left`);
}
