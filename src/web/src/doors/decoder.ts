/** Reads QR codes. Not every phone's browser has a decoder of its own. */
import decodeQR from 'qr/decode.js';

/** Four bytes for each pixel, as a canvas gives them. */
type Picture = Pick<ImageData, 'width' | 'height' | 'data'>;

/** Gives each pixel the median of itself and its two neighbours at this distance. */
function takeMedians(greys: Uint8Array, distance: number): Uint8Array {
  return greys.map((value, index) => {
    const before = greys[index - distance] ?? value;
    const after = greys[index + distance] ?? value;
    return Math.max(Math.min(before, after), Math.min(Math.max(before, after), value));
  });
}

/** Returns the text of the QR code in a picture, or `undefined` if none can be read. */
export function decodePicture({ width, height, data }: Picture): string | undefined {
  function decode(greys: Uint8Array): string | undefined {
    try {
      return decodeQR({ width, height, data: greys }, { format: 'I420', effort: 4, timeLimit: Infinity });
    } catch {
      return undefined;
    }
  }

  const greens = new Uint8Array(width * height).map((_, index) => data[4 * index + 1] ?? 0);
  // The library samples single pixels, so a thin photocopier streak can hide a code. A median filter removes it.
  return decode(greens) ?? decode(takeMedians(takeMedians(greens, 1), width));
}
