/** Reads buildings and floors as the service does. tests/vectors/typed-v1.json holds both to the same answers. */

const DIGITS = '一二三四五六七八九壹贰叁肆伍陆柒捌玖';
const readDigit = (sign: string): number => (DIGITS.indexOf(sign) % 9) + 1;

/** Half-width and small, with digits for the Chinese number of a building or floor. */
const fold = (text: string): string =>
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

/** A text with the bare number for each building: `三号楼` and `03栋` give `3`. */
export const toBuildingKey = (text: string): string =>
  fold(text)
    .replace(BUILDING, '$1')
    .replace(/^0+(?=\d)/, '');

/** The numbers of the buildings that a text names. */
export const findBuildingKeys = (text: string): string[] =>
  Array.from(fold(text).matchAll(BUILDING), ([, key = '']) => key);

/** The floor of a room that is above the ground and plainly numbered. */
export function readFloor(room: string): number | undefined {
  const text = fold(room);
  if (/^[-a-z负地]/.test(text)) return undefined;
  const forms = [
    /(\d+)[层層楼樓]/,
    /(?:^|\D)(?:\d(?=\d{4}))?(\d\d?)\d\d\D*$/,
    /^(?:\d+-)?(\d\d?)(?:-\d\d?|[a-z东南西北中]\D?)$/,
  ];
  const floor = Number(forms.map((form) => form.exec(text)?.[1]).find(Boolean));
  return floor > 0 ? floor : undefined;
}
