/** Reads a QR code from a photo, on this computer. */
import decodeQR from 'qr/decode.js';
import { attempt } from '../audit/faults.ts';
import { shown } from '../audit/said.ts';
import { bilingual } from '../i18n/text.ts';
import { ParticipantError } from '../participants/trouble.ts';

/** The sizes to try, in pixels along the longer side. The decoder often fails at one size and succeeds at another. */
const SIZES = [1400, 1000, 2200, 700];

export async function readPhoto(file: File): Promise<string> {
  const name = shown(file.name);
  const picture = await createImageBitmap(file).catch(() => {
    throw new ParticipantError(
      bilingual(`${name} 打不开。请用 JPG 或 PNG 格式的照片。`, `${name} could not be opened. Use a JPG or PNG photo.`),
    );
  });

  for (const size of SIZES) {
    const scale = size / Math.max(picture.width, picture.height);
    const width = Math.ceil(picture.width * scale);
    const height = Math.ceil(picture.height * scale);
    const context = Object.assign(document.createElement('canvas'), { width, height }).getContext('2d');
    context?.drawImage(picture, 0, 0, width, height);

    const { value: code } = attempt(
      () => context && decodeQR(context.getImageData(0, 0, width, height), { effort: Infinity, timeLimit: 2000 }),
    );
    if (code) return code;
  }

  throw new ParticipantError(
    bilingual(
      `${name} 里的码看不清。请把纸放平，正对着拍，一张照片只拍一个码。`,
      `No code could be read in ${name}. Lay the sheet flat and photograph one code at a time, from directly above.`,
    ),
  );
}
