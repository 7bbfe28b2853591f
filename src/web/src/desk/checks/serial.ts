/** Returns the twelve digits of an owner's request to be checked, once all of them have been typed. */
export function readSerial(typed: string): string | undefined {
  const digits = typed.normalize('NFKC').replace(/\D/g, '');
  return digits.length === 12 ? digits : undefined;
}
