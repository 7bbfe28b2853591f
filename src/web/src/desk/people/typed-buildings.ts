/** Matches what the chair types, such as `1-3、5栋`, with the buildings on the roll. */
import { toBuildingKey } from '../../base/spelling.ts';

export interface TypedBuildings {
  /** The buildings in the order and spelling of the roll. */
  readonly names: readonly string[];
  /** The parts of the text that match no building. */
  readonly unknown: readonly string[];
}

const splitRange = (text: string): string[] => text.replace(/[-－—~～到至]+/g, '-').split('-');

function findInRange(text: string, roll: readonly string[]): string[] {
  const ends = splitRange(text).map((end) => Number(toBuildingKey(end) || Number.NaN));
  const numbers = roll.map((name) => Number(toBuildingKey(name) || Number.NaN));
  if (ends.length !== 2 || ends.some((end) => Number.isNaN(end) || !numbers.includes(end))) return [];

  const isInRange = (number = Number.NaN): boolean => number >= Math.min(...ends) && number <= Math.max(...ends);
  return roll.filter((_, index) => isInRange(numbers[index]));
}

/** A building's own name can have a hyphen, so names take precedence over ranges. */
function find(text: string, roll: readonly string[]): string[] {
  const named = roll.filter((name) => toBuildingKey(name) === toBuildingKey(text));
  return named.length > 0 ? named : findInRange(text, roll);
}

export function matchBuildings(text: string, roll: readonly string[]): TypedBuildings {
  const parts = text
    .split(/[、，,；;。]/)
    .flatMap((part) => (find(part, roll).length > 0 ? [part] : part.split(/\s+/)))
    .filter((part) => part.trim() !== '');

  const isUnknown = (part: string): boolean => find(part, roll).length === 0;
  const found = new Set(parts.flatMap((part) => find(part, roll)));
  return {
    names: roll.filter((name) => found.has(name)),
    unknown: parts.filter(isUnknown).flatMap((part) => {
      const ends = splitRange(part).filter(isUnknown);
      return ends.length === 1 && ends[0] ? ends : part;
    }),
  };
}
