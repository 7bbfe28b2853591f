/** How long an audit will still take, by its pace so far. */
import { said, type Said } from '../audit/said.ts';
import type { Progress } from './work/team.ts';

/**
 * Gives a function that is told each step of one audit with its time in milliseconds, and says what is left once it
 * can.
 */
export function watchPace(): (progress: Progress, now: number) => Said | undefined {
  let first: { readonly part: number; readonly now: number } | undefined;
  return ({ part, ballots }, now) => {
    // What comes before the ballots says nothing of their pace.
    if (ballots === 0) return undefined;
    first ??= { part, now };
    if (part <= first.part) return undefined;
    return sayLeft((((now - first.now) / 1000) * (1 - part)) / (part - first.part));
  };
}

/** In coarse steps, so that the line stands still long enough to be read. */
function sayLeft(exact: number): Said {
  const seconds = 5 * Math.max(Math.ceil(exact / 5), 1);
  if (seconds <= 90) return said(`大约还要 ${seconds} 秒`, `About ${seconds} seconds left`);
  const minutes = Math.round(seconds / 60);
  return said(`大约还要 ${minutes} 分钟`, `About ${minutes} minutes left`);
}
