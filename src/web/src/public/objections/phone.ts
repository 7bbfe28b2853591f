/** Whether a contact is a number that nobody could call. Landlines, several mobile numbers and words pass. */
export function isMistypedPhone(contact: string): boolean {
  const digits = contact.normalize('NFKC').replace(/[\s-]/g, '').replace(/^\+86/, '');
  return /^\d+$/.test(digits) && (digits.startsWith('1') ? digits.length % 11 !== 0 : digits.length < 7);
}
