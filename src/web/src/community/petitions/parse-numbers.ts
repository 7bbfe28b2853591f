/** Parses the numbers that owners enter when the community has no roll. */

/**
 * Returns the area in 0.01 m², or `undefined` if the text is not an area. Accepts full-width digits, thousands
 * separators and a unit.
 */
export function parseArea(text: string): number | undefined {
  const [, whole, decimals = ''] =
    /^(\d{1,9})(?:\.(\d{0,2})\d*)?\s*(?:m2|\u5e73\p{Script=Han}*)?$/u.exec(normalizeNumber(text)) ?? [];
  return whole === undefined ? undefined : Number(whole + decimals.padEnd(2, '0'));
}

/** Parses a whole number, which may be followed by the Chinese word for people, households or flats. */
export function parseCount(text: string): number | undefined {
  const [, digits] = /^(\d{1,9})\s*[\u4eba\u6237\u5957]?$/u.exec(normalizeNumber(text)) ?? [];
  return digits === undefined ? undefined : Number(digits);
}

const normalizeNumber = (text: string): string =>
  text
    .normalize('NFKC')
    .trim()
    .replace(/\u3002/g, '.')
    .replace(/,(?=\d{3})/g, '');
