import { prepared } from '../public/parts/photo.ts';

/** Pixels of the longer side: a door's number can be read, and the photo goes through a weak signal. */
const LONG_SIDE = 1000;
/** In base64 and beside a signature, this fits into a request of 1 MiB. */
const MOST_BYTES = 750_000;

/**
 * A photo as a visit carries it, in base64. Empty if it is no picture: that has to be known at the door, not when the
 * service refuses it.
 */
export async function encodePhoto(file: Blob): Promise<string> {
  const small = await prepared(file, LONG_SIDE);
  if (small === file || small.size > MOST_BYTES) return '';
  return new Promise((resolve) => {
    const reader = new FileReader();
    reader.onloadend = () => resolve(typeof reader.result === 'string' ? reader.result.replace(/^[^,]*,/, '') : '');
    reader.readAsDataURL(small);
  });
}
