/** Numbers, areas and times as people read them. Areas are whole numbers of 0.01 m², times RFC 3339. */
import { said, type Said } from '../audit/said.ts';

/** With groups of three digits, so that long ones can be read. */
export const grouped = (digits: string): string => digits.replace(/\B(?=(?:\d{3})+(?!\d))/g, ',');

export const count = (value: number): string => grouped(String(value));

export const people = (value: number): Said => said(`${count(value)} 人`, `${count(value)} ${value === 1 ? 'person' : 'people'}`);

export function area(centi: number): Said {
  const whole = Math.floor(centi / 100);
  const text = `${grouped(String(whole))}.${String(centi - whole * 100).padStart(2, '0')}`;
  return said(`${text} ㎡`, `${text} m²`);
}

/**
 * A part of a whole in per cent. Digits are cut off, so that a miss never looks like a threshold reached; but what reaches two thirds or exceeds
 * half never looks like a miss.
 */
export function percent(part: number, whole: number, decimals = 2): string {
  if (whole === 0) return '–';
  const steps = 100 * 10 ** decimals;
  const least = 3 * part >= 2 * whole ? Math.ceil((2 * steps) / 3) : 2 * part > whole ? steps / 2 + 1 : 0;
  return `${(Math.max(least, Math.floor((part * steps) / whole)) / 10 ** decimals).toFixed(decimals)}%`;
}

/** The same with one decimal, for a figure that is read at a glance. */
export const shortPercent = (part: number, whole: number): string => percent(part, whole, 1);

/** Chinese law counts days in the place's own time; all of the mainland has that of Beijing, and no summer time. */
const BEIJING = 8 * 3_600_000;
const MONTHS = ['January', 'February', 'March', 'April', 'May', 'June', 'July', 'August', 'September', 'October', 'November', 'December'];

const two = (value: number): string => String(value).padStart(2, '0');
const local = (millis: number): Date => new Date(millis + BEIJING);

function dayOf(at: Date): Said {
  const [year, month, day] = [at.getUTCFullYear(), at.getUTCMonth(), at.getUTCDate()];
  return said(`${year}年${month + 1}月${day}日`, `${day} ${MONTHS[month] ?? ''} ${year}`);
}

/** The day of a moment. */
export const day = (time: string): Said => dayOf(local(Date.parse(time)));

/** A local day, `2026-06-20`. */
export const dayNamed = (date: string): Said => dayOf(new Date(`${date}T00:00:00Z`));

/** A moment, to the minute. */
export function moment(time: string | number): Said {
  const at = local(typeof time === 'number' ? time : Date.parse(time));
  const clock = `${two(at.getUTCHours())}:${two(at.getUTCMinutes())}`;
  return said(`${dayOf(at).zh} ${clock}`, `${dayOf(at).en}, ${clock}`);
}

/** The first moment that is too late. At midnight it is 24:00 of the day before, as a notice says it. */
export function deadline(time: string): Said {
  const millis = Date.parse(time);
  if ((millis + BEIJING) % 86_400_000 !== 0) return moment(time);
  const last = dayOf(local(millis - 1));
  return said(`${last.zh} 24:00`, `${last.en}, 24:00`);
}

/** Omits the year in Chinese, as in 5月23日 17:00. English dates keep it. */
export const short = ({ zh, en }: Said): Said => said(zh.replace(/^\d{4}\p{Script=Han}/u, ''), en);

/** How much time is left, in two units: “5 days” alone would hide nearly a day. */
export function left(until: string, now: number): Said {
  const minutes = Math.max(0, Math.floor((Date.parse(until) - now) / 60_000));
  const [days, hours] = [Math.floor(minutes / 1440), Math.floor(minutes / 60)];
  const several = (value: number, one: string): string => `${value} ${one}${value === 1 ? '' : 's'}`;
  if (days > 0 && hours % 24 === 0) return said(`还有 ${days} 天`, `${several(days, 'day')} left`);
  if (days > 0) return said(`还有 ${days} 天 ${hours % 24} 小时`, `${several(days, 'day')} ${several(hours % 24, 'hour')} left`);
  if (hours > 0) return said(`还有 ${hours} 小时 ${minutes % 60} 分钟`, `${several(hours, 'hour')} ${several(minutes % 60, 'minute')} left`);
  return said(`还有 ${minutes} 分钟`, `${several(minutes, 'minute')} left`);
}

/** The serial of a slip, or the number of a claim or nomination, as it is printed: `K7P4-92XD`. */
export const groupedSerial = (serial: string): string => serial.replace(/-/g, '').replace(/^(.{4})(.+)$/, '$1-$2');

/** A file's size. */
export const size = (bytes: number): string => (bytes < 1024 * 1024 ? `${Math.ceil(bytes / 1024)} kB` : `${(bytes / 1024 / 1024).toFixed(1)} MB`);

/** A building as people say it: `3栋`. Some have names instead. */
export const building = (name: string): Said => (/[0-9A-Za-z]$/.test(name) ? said(`${name}栋`, `Building ${name}`) : said(name, name));

/** A flat as people say it, and as the service prints it (`label_unit` in `crates/election/src/evidence/table.rs`). */
export function room(unit: { readonly building: string; readonly stair?: string; readonly room: string }): Said {
  const { stair = '', room: number } = unit;
  const own = building(unit.building);
  const inStair = /[0-9A-Za-z]$/.test(stair) ? said(`${stair}单元`, `Stairwell ${stair}`) : said(stair, stair);
  return said(own.zh + inStair.zh + number, [own.en, inStair.en, /^[\w-]+$/.test(number) ? `Flat ${number}` : number].filter(Boolean).join(', '));
}
