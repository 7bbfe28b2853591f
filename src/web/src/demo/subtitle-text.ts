/** Finds the English subtitle for a text of the demo's invented community. */
import { hasChinese } from '../i18n/text.ts';
import PHRASES from './subtitles.json';

// Longest first, because an item's title contains the community's name.
const phrases = Object.entries(PHRASES).sort(([one], [other]) => other.length - one.length);

/** The translation of the phrase, building or age range at the start of `text`, and its length in Chinese. */
function translateStart(text: string): { english: string; length: number } | undefined {
  const phrase = phrases.find(([chinese]) => text.startsWith(chinese));
  if (phrase) return { english: phrase[1], length: phrase[0].length };
  const [whole, building, ages] = text.match(/^(?:(\d+)栋|(\d+[-–]\d+) ?岁)/) ?? [];
  if (whole === undefined) return undefined;
  return { english: building === undefined ? `Aged ${ages ?? ''}` : `Building ${building}`, length: whole.length };
}

function translateLine(line: string): string | undefined {
  const parts = new Set<string>();
  for (let rest = line; rest !== '';) {
    const found = translateStart(rest);
    if (found) parts.add(found.english);
    else if (hasChinese(rest.charAt(0))) return undefined;
    rest = rest.slice(found?.length ?? 1);
  }
  return [...parts].join(' · ');
}

/**
 * Pages join several phrases in one line, so each is looked up by itself. A text with unknown Chinese, such as an item
 * that a visitor wrote, gets an empty subtitle: half a translation could say the opposite.
 */
export function subtitleOf(text: string): string {
  const lines = text.split('\n').filter(hasChinese).map(translateLine);
  return lines.includes(undefined) ? '' : lines.join('\n');
}
