/** Tests what becomes of a file between being chosen and being uploaded. */
import { expect, it, vi } from 'vitest';
import { prepared } from '../src/public/parts/photo.ts';

const PHOTO = new Blob(['original'], { type: 'image/jpeg' });
const REDRAWN = new Blob(['redrawn'], { type: 'image/jpeg' });

/** Imitates a browser whose canvas returns one shade of grey, from 0 for black to 255 for white. */
function stubBrowser({ shade = 0, canDecode = true } = {}): void {
  const brush = {
    canvas: { toBlob: (done: (made: Blob) => void) => done(REDRAWN) },
    fillRect: vi.fn(),
    drawImage: vi.fn(),
    getImageData: () => ({ data: [shade, shade, shade, 255] }),
  };
  vi.stubGlobal('document', { createElement: () => ({ ...brush.canvas, getContext: () => brush }) });
  vi.stubGlobal(
    'Image',
    class {
      naturalWidth = 4000;
      naturalHeight = 3000;
      decode = (): Promise<void> => (canDecode ? Promise.resolve() : Promise.reject(new Error('not a picture')));
    },
  );
}

it('redraws a photo, unless the canvas returns white', async () => {
  stubBrowser();
  expect(await prepared(PHOTO)).toBe(REDRAWN);

  stubBrowser({ shade: 255 });
  expect(await prepared(PHOTO)).toBe(PHOTO);
});
