import encodeQR from 'qr';

/** Returns the dark modules of a QR code, row by row and without a quiet zone. Throws if the text is too long. */
export function qrOf(text: string): boolean[][] {
  // The library insists on a border.
  const rows = encodeQR(text, 'raw', { ecc: 'medium', encoding: 'byte', border: 1 });
  return rows.slice(1, -1).map((row) => row.slice(1, -1));
}
