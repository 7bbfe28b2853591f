/** Replaces a page's camera with one that sees a part of another page. */
import type { Locator, Page } from '@playwright/test';

/** The next camera that `page` opens shows a screenshot of `subject`. */
export async function aimCamera(page: Page, subject: Locator): Promise<void> {
  const screenshot = [...(await subject.screenshot())];
  await page.evaluate(async (bytes) => {
    const picture = await createImageBitmap(new Blob([new Uint8Array(bytes)]));
    navigator.mediaDevices.getUserMedia = () => {
      const canvas = Object.assign(document.createElement('canvas'), { width: picture.width, height: picture.height });
      const context = canvas.getContext('2d');
      const stream = canvas.captureStream();
      const drawFrame = (): void => {
        context?.drawImage(picture, 0, 0);
        if (stream.active) requestAnimationFrame(drawFrame);
      };
      drawFrame();
      return Promise.resolve(stream);
    };
  }, screenshot);
}
