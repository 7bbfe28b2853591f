/**
 * Drafts the notice that a poll is cancelled or delayed. A task's link requests one with `?cancelled=ID` or
 * `?delayed=ID`.
 */
import type { LocationQuery } from 'vue-router';
import { dayNamed, deadline, moment } from '../../base/figures.ts';
import type { Schema } from '../../base/query.ts';
import type { Bilingual } from '../../i18n/text.ts';
import type { Progress } from '../timeline/progress.ts';
import { DRAFTS, TEXTS } from './words.ts';

export interface PollNews {
  readonly title: string;
  readonly text: string;
  /** The phrases that the notice must contain: the poll's title, and the word for the change. */
  readonly marks: readonly string[];
  /** A sentence that contains all the required phrases. */
  readonly gist: string;
  readonly note: Bilingual;
}

/** The change that a task's link asks the user to announce. */
export function findLinkedNews({ cancelled, delayed }: LocationQuery): Schema<'NewPollNews'> | undefined {
  if (typeof cancelled === 'string') return { poll: cancelled, change: 'cancelled' };
  if (typeof delayed === 'string') return { poll: delayed, change: 'delayed' };
  return undefined;
}

export function draftPollNews({ poll, timeline }: Progress): PollNews | undefined {
  const name = `《${poll.title}》`;
  if (poll.cancelled !== undefined) {
    return {
      title: DRAFTS.cancelledTitle(poll.title),
      text: DRAFTS.cancelledText(poll.title, poll.cancelled),
      marks: [name, DRAFTS.cancelledWord],
      gist: DRAFTS.isCancelled(poll.title),
      note: TEXTS.cancelledNote,
    };
  }

  if (!timeline.expected_start || !poll.meeting) return undefined;
  const text = DRAFTS.delayedText(
    poll.title,
    moment(poll.meeting.opens).zh,
    dayNamed(timeline.expected_start).zh,
    deadline(poll.meeting.closes).zh,
  );
  return {
    title: DRAFTS.delayedTitle(poll.title),
    text,
    marks: [name, DRAFTS.delayedWord],
    gist: DRAFTS.isDelayed(poll.title),
    note: TEXTS.delayedNote,
  };
}

/** Appends the summary sentence if the user's text leaves out a required phrase. */
export const completeNews = ({ marks, gist }: PollNews, title: string, text: string): string =>
  marks.every((mark) => `${title}\n${text}`.includes(mark)) ? text : `${text.trimEnd()}\n${gist}`;
