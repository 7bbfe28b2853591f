/**
 * Renders a printout as a clean image or a poor photocopy, and reads its QR codes with the decoder that `/doors` uses.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import type { Locator } from '@playwright/test';
import { decodePicture } from '../../src/doors/decoder.ts';

/** Twice the screen's resolution: 192 dpi, about that of a fax. */
const ZOOM = 2;

/**
 * Runs in the page. The simulated photocopy is 6% smaller, skewed, blurred, faded, grainy and streaked. The noise is
 * deterministic.
 */
async function copy(sheet: Element, { png, spoils, keeps }: { png: string; spoils: boolean; keeps: boolean }) {
  const image = new Image();
  image.src = `data:image/png;base64,${png}`;
  await image.decode();
  const { width, height } = image;
  const brush = Object.assign(document.createElement('canvas'), { width, height }).getContext('2d', {
    willReadFrequently: true,
  }) as CanvasRenderingContext2D;
  brush.fillStyle = '#fff';
  brush.fillRect(0, 0, width, height);
  if (spoils) {
    brush.setTransform(
      new DOMMatrix()
        .translate(width / 2, height / 2)
        .rotate(1.5)
        .scale(0.94)
        .translate(-width / 2, -height / 2),
    );
    brush.filter = 'blur(1px)';
  }
  brush.drawImage(image, 0, 0);
  if (spoils) {
    const picture = brush.getImageData(0, 0, width, height);
    const { data } = picture;
    for (let at = 0, seed = 1; at < data.length; at += 4) {
      seed = (Math.imul(seed, 1664525) + 1013904223) >>> 0;
      const grey = ((at / 4) % width) % 97 === 0 ? 215 : seed >>> 22 === 0 ? 60 : 70 + (data[at] ?? 0) * 0.57;
      data[at] = data[at + 1] = data[at + 2] = grey + ((seed >>> 16) % 21) - 10;
    }
    brush.putImageData(picture, 0, 0);
  }
  const corner = sheet.getBoundingClientRect();
  const codes = [...sheet.querySelectorAll('svg[shape-rendering]')].map((code) => {
    const box = code.getBoundingClientRect();
    const middle = brush
      .getTransform()
      .transformPoint({ x: box.x - corner.x + box.width / 2, y: box.y - corner.y + box.height / 2 });
    // Include some of the print around the code.
    const side = Math.round(box.width * 1.2);
    const greys = brush
      .getImageData(middle.x - side / 2, middle.y - side / 2, side, side)
      .data.filter((_, at) => at % 4 === 0);
    return { side, greys: btoa(Array.from(greys, (grey) => String.fromCharCode(grey)).join('')) };
  });
  return { codes, whole: keeps ? brush.canvas.toDataURL() : '' };
}

/** Decodes every QR code on a printout, in order. Saves the image in the `YEPIAO_SCREENSHOTS` folder. */
export async function readCodes(sheet: Locator, name: string, as: 'print' | 'copy'): Promise<(string | undefined)[]> {
  const page = sheet.page();
  const folder = process.env['YEPIAO_SCREENSHOTS'];
  const size = page.viewportSize() ?? { width: 794, height: 1000 };
  async function zoom(by: number): Promise<void> {
    await page.setViewportSize({ width: size.width * by, height: size.height * by });
    await page.evaluate((own) => document.documentElement.style.setProperty('zoom', String(own)), by);
  }
  await zoom(ZOOM);
  const { codes, whole } = await sheet.evaluate(copy, {
    png: (await sheet.screenshot({ caret: 'initial' })).toString('base64'),
    spoils: as === 'copy',
    keeps: Boolean(folder),
  });
  await zoom(1);
  if (folder) {
    mkdirSync(folder, { recursive: true });
    writeFileSync(`${folder}/${as}-${name}.png`, whole.replace(/^[^,]*,/, ''), 'base64');
  }
  return codes.map(({ side, greys }) => {
    const bytes = Buffer.from(greys, 'base64');
    return decodePicture({
      width: side,
      height: side,
      data: new Uint8ClampedArray(bytes.length * 4).map((_, at) => bytes[Math.floor(at / 4)] ?? 0),
    });
  });
}
