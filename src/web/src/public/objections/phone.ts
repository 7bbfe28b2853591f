/** Whether a phone number has an impossible length. Landlines, multiple mobile numbers and free text are accepted. */
export function isMistypedPhone(contact: string): boolean {
  const digits = contact.normalize('NFKC').replace(/[\s-]/g, '').replace(/^\+86/, '');
  return /^\d+$/.test(digits) && (digits.startsWith('1') ? digits.length % 11 !== 0 : digits.length < 7);
}

/**
 * Extracts the first 11-digit mobile number from the text, ignoring digits within longer numbers such as ID numbers.
 */
export function readMobile(contact: string): string | undefined {
  const found = /(?:^|[^\da-z])(?:(?:00)?86[\s().-]*)?(1[3-9](?:[\s().-]*\d){9})(?![\da-z])/i.exec(
    contact.normalize('NFKC'),
  );
  return found?.[1]?.replace(/\D/g, '');
}
