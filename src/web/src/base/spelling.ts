/** Parses buildings and floors in the same way as the server. Both are tested against tests/vectors/typed-v1.json. */

const DIGITS = '一二三四五六七八九壹贰叁肆伍陆柒捌玖';
const readDigit = (character: string): number => (DIGITS.indexOf(character) % 9) + 1;

/** Converts text to half-width lower case, and Chinese building and floor numbers to digits. */
const normalise = (text: string): string =>
  text
    .normalize('NFKC')
    .toLowerCase()
    .trim()
    .replace(
      new RegExp(`(?:([${DIGITS}]?)([十拾]))?([${DIGITS}]?)(?=[栋棟幢座#层層楼樓]|[号號][楼樓])`, 'g'),
      (all: string, tens: string | undefined, ten: string | undefined, ones: string) =>
        all && String((ten ? (tens ? readDigit(tens) : 1) * 10 : 0) + (ones ? readDigit(ones) : 0)),
    );

const BUILDING = /0*([0-9a-z]+)\s*(?:[#号號]+[楼樓]|[栋棟幢座#])/g;

/** Reduces each building name in a text to its number. For example, `三号楼` and `03栋` both become `3`. */
export const toBuildingKey = (text: string): string =>
  normalise(text)
    .replace(BUILDING, '$1')
    .replace(/^0+(?=\d)/, '');

/** The numbers of the buildings that a text names. */
export const findBuildingKeys = (text: string): string[] =>
  Array.from(normalise(text).matchAll(BUILDING), ([, key = '']) => key);

/** The floor of a room that is above the ground and plainly numbered. */
export function readFloor(room: string): number | undefined {
  const text = normalise(room);
  if (/^[-a-z负地]/.test(text)) return undefined;

  const patterns = [
    /(\d+)[层層楼樓]/,
    /(?:^|\D)(?:\d(?=\d{4}))?(\d\d?)\d\d\D*$/,
    /^(?:\d+-)?(\d\d?)(?:-\d\d?|[a-z东南西北中]\D?)$/,
  ];
  const floor = Number(patterns.map((pattern) => pattern.exec(text)?.[1]).find(Boolean));
  return floor > 0 ? floor : undefined;
}

/** Removes the labels from an English address, so `Building 1, Stairwell 3, Flat 502` becomes `1-3-502`. */
export const stripEnglishLabels = (text: string): string =>
  text
    .normalize('NFKC')
    .trim()
    .replace(/[,\s]*(?:building|stairwell|flat)\s*/gi, (_label: string, offset: number) => (offset === 0 ? '' : '-'));
