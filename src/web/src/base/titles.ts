/**
 * What the chair and the members are called. Pages and service write 组长 and 成员, the words of the preparatory group.
 * Where a committee runs the estate, they are turned into 主任 and 委员 here, just before they are shown.
 */
import { wording } from './lang.ts';

/** A sentence about one of the two groups keeps their titles. */
const isAboutGroup = (sentence: string): boolean => /筹备组|换届小组|preparatory group|renewal group/.test(sentence);

/**
 * Titles of laws are other people's words, and 楼组长 is another office. 成员 has other meanings too, so only the
 * phrases about the role change.
 */
export function retitleForCommittee(sentence: string): string {
  if (isAboutGroup(sentence)) return sentence;
  return sentence
    .replace(/(组长[和或、]|另一位|：|不再是|^)成员/g, '$1委员')
    .replace(/《.*?》|[楼小]组长|(组长)/g, (kept, title?: string) => (title ? '主任' : kept))
    .replace(/\b[Cc]hair(?=s?\b)/g, (title) => (title === 'Chair' ? 'Director' : 'director'));
}

/** From now on the page uses the committee's titles whenever `hasCommittee` says so. It may read reactive state. */
export function followCommittee(hasCommittee: () => boolean): void {
  wording.adapt = (sentence) => (hasCommittee() ? retitleForCommittee(sentence) : sentence);
}
