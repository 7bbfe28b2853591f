/** Whether an 18-character ID card number has the wrong check digit (GB 11643). */
export function isMistyped(text: string): boolean {
  const number = text.replace(/\s/g, '').toUpperCase();
  // Passport and company numbers have other formats, which are left to the server.
  if (!/^\d{17}[\dX]$/.test(number)) return false;

  let remainder = 0;
  for (const digit of number.slice(0, 17)) remainder = ((remainder + Number(digit)) * 2) % 11;
  return number.slice(17) !== '10X98765432'[remainder];
}
