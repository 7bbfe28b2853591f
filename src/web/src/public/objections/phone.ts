/** Whether a contact is a number that nobody could call. Landlines, several mobile numbers and words pass. */
export function isMistypedPhone(contact: string): boolean {
  const digits = contact.normalize('NFKC').replace(/[\s-]/g, '').replace(/^\+86/, '');
  return /^\d+$/.test(digits) && (digits.startsWith('1') ? digits.length % 11 !== 0 : digits.length < 7);
}

/**
 * The first mobile number in what was typed, as eleven digits. A part of a longer number, such as an ID number, is
 * none.
 */
export function readMobile(contact: string): string | undefined {
  const found = /(?:^|[^\da-z])(?:(?:00)?86[\s().-]*)?(1[3-9](?:[\s().-]*\d){9})(?![\da-z])/i.exec(
    contact.normalize('NFKC'),
  );
  return found?.[1]?.replace(/\D/g, '');
}
