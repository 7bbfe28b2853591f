/** Splits a list of names at line breaks and at Chinese or English separators. */
export const splitNames = (text: string): string[] => text.split(/[\n,;，；、]/).filter((name) => name.trim());
