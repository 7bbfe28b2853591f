import type { Bilingual } from '../i18n/text.ts';
import { decodePicture, prepared } from '../public/parts/photo.ts';
import { TEXTS } from './words.ts';

/** The longer side in pixels: large enough to read a door number, and small enough for a weak signal. */
const LONG_SIDE = 1000;
/** A photo of this size, encoded in base64, fits in a 1 MiB request together with a signature. */
const MAX_BYTES = 750_000;

/**
 * Resizes a photo and encodes it in base64. Returns an empty string if it is unusable, so that the canvasser can retake
 * it while still at the door.
 */
export async function encodePhoto(file: Blob): Promise<string> {
  const small = await prepared(file, LONG_SIDE);
  if (small === file || small.size > MAX_BYTES) return '';

  return new Promise((resolve) => {
    const reader = new FileReader();
    reader.onloadend = () => resolve(typeof reader.result === 'string' ? reader.result.replace(/^[^,]*,/, '') : '');
    reader.readAsDataURL(small);
  });
}

/** If the browser can show the picture but not shrink it, its canvas is blocked, and no retake would help. */
export async function explainUnusablePhoto(file: Blob): Promise<Bilingual> {
  const isPicture = await decodePicture(file).then(Boolean, () => false);
  return isPicture && (await prepared(file, LONG_SIDE)) === file ? TEXTS.canvasBlocked : TEXTS.photoBad;
}
