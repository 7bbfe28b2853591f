/** How rooms, times and codes are written for people. */
import { deadline, moment, short } from '../base/figures.ts';
import { lang, say } from '../base/lang.ts';

/** `3 栋 2 单元 501`, `商业 10`: the word for a building or stair only behind a number or a letter. */
export function placeSaid({ building, stair, room }: { building: string; stair: string; room: string }): string {
  const zh = lang.value === 'zh';
  const part = (text: string, word: string, english: string): string => (!/[0-9A-Za-z]$/.test(text) ? text : zh ? `${text} ${word}` : `${english}\u00a0${text}`);
  return [part(building, '栋', 'Building'), part(stair, '单元', 'Stairwell'), zh ? room : `Flat\u00a0${room}`].filter(Boolean).join(zh ? ' ' : ', ');
}

/** Names the estate's time zone where the phone has another: its own zone and clock may be anything. */
function zoneSaid(at: number): string {
  const isElsewhere = new Date(at).getTimezoneOffset() !== -480;
  return !isElsewhere ? '' : lang.value === 'zh' ? '（北京时间）' : ' (Beijing time)';
}

/** A moment in the estate's time. */
export const timeSaid = (at: number): string => say(moment(at)) + zoneSaid(at);

/** An end that is near, so without its year. */
export const endSaid = (time: string): string => say(short(deadline(time))) + zoneSaid(Date.parse(time));

/** In groups of four, for eyes and ears. */
export const inFours = (text: string): string => text.match(/.{1,4}/g)?.join(' ') ?? '';

/** The 16 characters of a hash that are compared by eye. */
export const fingerprint = (hash: string): string => inFours(hash.slice(0, 16));
