/** Tests what becomes of a file between being chosen and being uploaded. */
import { expect, it, vi } from 'vitest';
import { explainUnusablePhoto } from '../src/doors/photo.ts';
import { useFileChoice } from '../src/public/parts/file-choice.ts';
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

it('sends a canvasser to another browser only if the canvas is blocked', async () => {
  stubBrowser({ shade: 255 });
  expect((await explainUnusablePhoto(PHOTO)).en).toContain('different browser');

  stubBrowser({ canDecode: false });
  expect((await explainUnusablePhoto(PHOTO)).en).toContain('take another');
});

const DEED = '%PDF-1.4\n1 0 obj\nendobj\n%%EOF\n\0\0';

/** Returns the type of the file that was taken, or the complaint. */
async function choose(content: string, type: string, accepts: 'photos' | 'documents'): Promise<string | undefined> {
  const choice = useFileChoice(accepts);
  let taken: Blob | undefined;
  await choice.choose(new Blob([content], { type }), (file) => (taken = file));
  return taken?.type ?? choice.complaint.value?.en;
}

it.each([
  ['a PDF without a type', DEED, '', 'application/pdf'],
  ['a login page that is named like a PDF', '<html>请先登录</html>', 'application/pdf', 'cannot be opened'],
  ['half a PDF', DEED.slice(0, 20), 'application/pdf', 'cannot be opened'],
  ['a HEIC photo that is named like a JPEG', '\0\0\0\u0018ftypheic', 'image/jpeg', 'take a screenshot'],
])('judges %s by its content', async (_name, content, type, outcome) => {
  stubBrowser({ canDecode: false });
  expect(await choose(content, type, 'documents')).toContain(outcome);
});

it.each([
  ['GIF', 'GIF89a......', 'format cannot be used'],
  ['BMP', 'BM..........', 'format cannot be used'],
  ['SVG', '<svg xmlns="http://www.w3.org/2000/svg"/>', 'format cannot be used'],
  ['WebP', 'RIFF\n...WEBP', 'image/original'],
])('without a canvas, sends a %s only if the server reads it', async (_name, content, outcome) => {
  stubBrowser({ shade: 255 });
  expect(await choose(content, 'image/original', 'photos')).toContain(outcome);
});

it('takes a photo without a type, but no PDF in place of a photo', async () => {
  stubBrowser();
  expect(await choose('photo', '', 'photos')).toBe('image/jpeg');
  expect(await choose(DEED, 'image/jpeg', 'photos')).toContain('not a PDF');
});
