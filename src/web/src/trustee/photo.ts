/** Reads a QR code from a photo, on this computer. */
import decodeQR from 'qr/decode.js';
import { attempt } from '../audit/faults.ts';
import { said, shown } from '../audit/said.ts';
import { Trouble } from '../participants/trouble.ts';

/** Pixels of the longer side. What the reader misses at one size it often finds at another. */
const SIZES = [1400, 1000, 2200, 700];

export async function readPhoto(file: File): Promise<string> {
  const name = shown(file.name);
  const picture = await createImageBitmap(file).catch(() => {
    throw new Trouble(
      said(`${name} 打不开。请用 JPG 或 PNG 格式的照片。`, `${name} could not be opened. Use a JPG or PNG photo.`),
    );
  });
  for (const size of SIZES) {
    const scale = size / Math.max(picture.width, picture.height);
    const [width, height] = [Math.ceil(picture.width * scale), Math.ceil(picture.height * scale)];
    const pen = Object.assign(document.createElement('canvas'), { width, height }).getContext('2d');
    pen?.drawImage(picture, 0, 0, width, height);
    const { value: code } = attempt(
      () => pen && decodeQR(pen.getImageData(0, 0, width, height), { effort: Infinity, timeLimit: 2000 }),
    );
    if (code) return code;
  }
  throw new Trouble(
    said(
      `${name} 里的码看不清。请把纸放平，正对着拍，一张照片只拍一个码。`,
      `No code can be read in ${name}. Lay the sheet flat and take one code in each photo, from straight above.`,
    ),
  );
}
