/** Reads QR codes. Not every phone's browser has a decoder of its own. */
import decodeQR from 'qr/decode.js';

/** Four bytes for each pixel, as a canvas gives them. */
type Picture = Pick<ImageData, 'width' | 'height' | 'data'>;

/** Gives each pixel the median of itself and its two neighbours at this distance. */
function takeMedians(greys: Uint8Array, distance: number): Uint8Array {
  return greys.map((own, at) => {
    const before = greys[at - distance] ?? own;
    const after = greys[at + distance] ?? own;
    return Math.max(Math.min(before, after), Math.min(Math.max(before, after), own));
  });
}

/** The text of the code in a picture; nothing if none can be read. */
export function decodePicture({ width, height, data }: Picture): string | undefined {
  function decode(greys: Uint8Array): string | undefined {
    try {
      return decodeQR({ width, height, data: greys }, { format: 'I420', effort: 4, timeLimit: Infinity });
    } catch {
      return undefined;
    }
  }
  const greens = new Uint8Array(width * height).map((_, at) => data[4 * at + 1] ?? 0);
  // The library looks at single pixels, so one thin streak of a copier can hide a code. Medians take it out.
  return decode(greens) ?? decode(takeMedians(takeMedians(greens, 1), width));
}
