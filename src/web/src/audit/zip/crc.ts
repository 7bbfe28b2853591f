/** CRC-32 of zip files (PKWARE APPNOTE 4.4.7: polynomial 0xdebb20e3 in reversed order). */

/** At 256·k + byte: what that byte becomes when k zeros follow it. So four bytes are looked up at once, none waiting for another. */
const TABLE = Int32Array.from({ length: 4 * 256 }, (_, index) => {
  let crc = index & 0xff;
  for (let bit = 8 + 8 * (index >> 8); bit > 0; bit -= 1) crc = crc & 1 ? (crc >>> 1) ^ 0xedb88320 : crc >>> 1;
  return crc;
});

const lookUp = (zeros: number, byte: number): number => TABLE[256 * zeros + (byte & 0xff)] as number;

export class Crc {
  private crc = ~0;

  update(bytes: Uint8Array): void {
    let crc = this.crc;
    let at = 0;
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
    for (; at + 4 <= bytes.length; at += 4) {
      crc ^= view.getInt32(at, true);
      crc = lookUp(3, crc) ^ lookUp(2, crc >> 8) ^ lookUp(1, crc >> 16) ^ lookUp(0, crc >> 24);
    }
    for (; at < bytes.length; at += 1) crc = (crc >>> 8) ^ lookUp(0, crc ^ view.getUint8(at));
    this.crc = crc;
  }

  get sum(): number {
    return (this.crc ^ 0xffffffff) >>> 0;
  }
}
