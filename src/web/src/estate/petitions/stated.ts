/** Figures that people type where there is no roll. */

/** In 0.01 m², or `undefined` if the text is no area. Full-width digits, thousands' commas and the unit are taken. */
export function parseArea(text: string): number | undefined {
  const [, whole, decimals = ''] = /^(\d{1,9})(?:\.(\d{0,2})\d*)?\s*(?:m2|\u5e73\p{Script=Han}*)?$/u.exec(toPlain(text)) ?? [];
  return whole === undefined ? undefined : Number(whole + decimals.padEnd(2, '0'));
}

/** A whole number, also with the word for people or households. */
export function parseCount(text: string): number | undefined {
  const [, digits] = /^(\d{1,9})\s*[\u4eba\u6237]?$/u.exec(toPlain(text)) ?? [];
  return digits === undefined ? undefined : Number(digits);
}

const toPlain = (text: string): string =>
  text
    .normalize('NFKC')
    .trim()
    .replace(/\u3002/g, '.')
    .replace(/,(?=\d{3})/g, '');
