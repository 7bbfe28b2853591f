/** Reads the QR code in a saved receipt, or in a photo of a notice. */
import { decodePicture } from '../../doors/decoder.ts';

/** The sizes to try for the longer side, in pixels. Camera photos often decode only after being scaled down. */
const SIDES = [2000, 1000];

function loadImage(file: Blob): Promise<HTMLImageElement | undefined> {
  return new Promise((resolve) => {
    const reader = new FileReader();
    const image = new Image();
    image.onload = () => resolve(image);
    image.onerror = () => resolve(undefined);
    // The content security policy only allows images from `data:` URLs.
    reader.onloadend = () => (typeof reader.result === 'string' ? (image.src = reader.result) : resolve(undefined));
    reader.readAsDataURL(file);
  });
}

export async function readPictureCode(file: Blob): Promise<string | undefined> {
  const image = await loadImage(file);
  if (!image) return undefined;

  const longer = Math.max(image.width, image.height);
  for (const scale of new Set(SIDES.map((side) => Math.min(1, side / longer)))) {
    const canvas = document.createElement('canvas');
    canvas.width = Math.ceil(image.width * scale);
    canvas.height = Math.ceil(image.height * scale);
    const context = canvas.getContext('2d');
    context?.drawImage(image, 0, 0, canvas.width, canvas.height);

    const text = context && decodePicture(context.getImageData(0, 0, canvas.width, canvas.height));
    if (text) return text;
  }
  return undefined;
}
