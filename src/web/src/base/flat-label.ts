/** Formats flats that are stored as a single text, such as those on slips and in objections. */
import { bilingual, type Bilingual } from '../i18n/text.ts';
import { room as nameFlat } from './figures.ts';

const JOINED = /^([^-]+)-(\d{1,2})-([^-]+)$/;

/** Adds the English for `3-2-501`, `3栋2单元501` or a part such as `3栋`. Ambiguous text is left unchanged. */
export function translateFlat(text: string): Bilingual {
  const match = JOINED.exec(text) ?? text.match(/^(?:(\w+)栋)?(?:(\w+)单元)?(\w*)$/);
  const [, building = '', stair = '', room = ''] = match ?? [];
  return bilingual(text, building || stair ? nameFlat({ building, stair, room }).en : text);
}

/** Converts a flat from the English format to the Chinese one. Any other text is left unchanged. */
export function toChineseFlat(text: string): string {
  const [, building = '', stair = '', room] =
    /^(?:Building\s(\w+),\s)?(?:Stairwell\s(\w+),\s)?Flat\s([\w-]+)$/i.exec(text) ?? [];
  return room ? nameFlat({ building, stair, room }).zh : text;
}
