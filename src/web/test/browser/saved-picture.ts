/** Pictures that owners save, and what chat apps do to them. */
import jsQR from 'jsqr';
import type { Locator, Page } from '@playwright/test';
import { qrOf } from '../../src/base/qr.ts';

export interface PictureFile {
  readonly name: string;
  readonly mimeType: string;
  readonly buffer: Buffer;
}

const toJpegFile = (dataUrl: string): PictureFile => ({
  name: 'chat.jpg',
  mimeType: 'image/jpeg',
  buffer: Buffer.from(dataUrl.split(',')[1] ?? '', 'base64'),
});

/** Reads an image's QR code at its full size, with a different decoder from the app's. */
export async function readSavedCode(image: Locator): Promise<string> {
  const { width, height, data } = await image.evaluate(async (picture: HTMLImageElement) => {
    await picture.decode();
    const size = { width: picture.naturalWidth, height: picture.naturalHeight };
    const pen = Object.assign(document.createElement('canvas'), size).getContext('2d') as CanvasRenderingContext2D;
    pen.drawImage(picture, 0, 0);
    return { ...size, data: pen.getImageData(0, 0, size.width, size.height).data };
  });

  return jsQR(new Uint8ClampedArray(data), width, height)?.data ?? '';
}

/** Forwards an image twice. Each time, it is scaled down and saved as a low-quality JPEG. */
export async function sendThroughChat(image: Locator, finalHeight: number): Promise<PictureFile> {
  const dataUrl = await image.evaluate(
    async (original: HTMLImageElement, heights) => {
      const picture = Object.assign(new Image(), { src: original.src });
      for (const height of heights) {
        await picture.decode();
        const width = Math.round((picture.naturalWidth * height) / picture.naturalHeight);
        const canvas = Object.assign(document.createElement('canvas'), { width, height });
        canvas.getContext('2d')?.drawImage(picture, 0, 0, width, height);
        picture.src = canvas.toDataURL('image/jpeg', 0.4);
      }
      return picture.src;
    },
    [1440, finalHeight],
  );

  return toJpegFile(dataUrl);
}

/** A picture with only a QR code in it. */
export async function drawCode(page: Page, text: string): Promise<PictureFile> {
  const dataUrl = await page.evaluate((modules) => {
    const cell = 10;
    const side = (modules.length + 8) * cell;
    const canvas = Object.assign(document.createElement('canvas'), { width: side, height: side });
    const pen = canvas.getContext('2d') as CanvasRenderingContext2D;
    pen.fillStyle = 'white';
    pen.fillRect(0, 0, side, side);

    pen.fillStyle = 'black';
    modules.forEach((row, y) =>
      row.forEach((isDark, x) => isDark && pen.fillRect((x + 4) * cell, (y + 4) * cell, cell, cell)),
    );
    return canvas.toDataURL('image/jpeg');
  }, qrOf(text));

  return toJpegFile(dataUrl);
}
