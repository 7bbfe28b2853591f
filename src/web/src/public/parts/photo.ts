/**
 * A photo as it leaves the device: turned upright, no larger than it is looked at, and without what a camera writes into it (place,
 * time, device). What cannot be drawn here goes as it is; the service takes the same things out.
 */
const LONG_SIDE = 2000;

/** By how much a picture shrinks. A long screenshot keeps a legible width, within the pixels of two squares of `longSide`. */
export function scaleOf(width: number, height: number, longSide: number): number {
  const legible = Math.min(longSide / 2 / Math.min(width, height), longSide * Math.sqrt(2 / (width * height)));
  return Math.min(1, Math.max(longSide / Math.max(width, height), legible));
}

/** Fails unless the browser can show the file as a picture. */
export async function decodePicture(file: Blob): Promise<HTMLImageElement> {
  const image = new Image();
  image.src = URL.createObjectURL(file);
  try {
    await image.decode();
    return image;
  } finally {
    URL.revokeObjectURL(image.src);
  }
}

function createCanvas(width: number, height: number, colour: string): CanvasRenderingContext2D {
  const brush = Object.assign(document.createElement('canvas'), { width, height }).getContext('2d');
  if (!brush) throw new Error('this browser has no canvas');

  brush.fillStyle = colour;
  brush.fillRect(0, 0, width, height);
  return brush;
}

const toJpeg = ({ canvas }: CanvasRenderingContext2D): Promise<Blob | null> => new Promise((resolve) => canvas.toBlob(resolve, 'image/jpeg', 0.88));

/** Against fingerprinting, some browsers return white or noise for any canvas. So check that a black square survives the trip. */
async function isCanvasFaithful(): Promise<boolean> {
  const side = 8;
  const black = await toJpeg(createCanvas(side, side, '#000'));
  if (!black) return false;

  const brush = createCanvas(side, side, '#fff');
  brush.drawImage(await decodePicture(black), 0, 0);
  // Every fourth value is the opacity. Slight noise does a photo no harm.
  return brush.getImageData(0, 0, side, side).data.every((value, index) => (index % 4 === 3 ? value > 224 : value < 32));
}

/** A file's name and type say little: chat apps drop them, and a download may have saved a login page instead. */
export const readHead = (file: Blob): Promise<string> => new Response(file.slice(0, 12)).text();
export const isPdf = async (file: Blob): Promise<boolean> => (await readHead(file)).startsWith('%PDF-');

export async function prepared(file: Blob, longSide = LONG_SIDE): Promise<Blob> {
  try {
    // Safari would draw the first page of a PDF, and lose the others.
    if ((await isPdf(file)) || !(await isCanvasFaithful())) return file;

    const image = await decodePicture(file);
    const scale = scaleOf(image.naturalWidth, image.naturalHeight, longSide);
    const width = Math.max(1, Math.round(image.naturalWidth * scale));
    const height = Math.max(1, Math.round(image.naturalHeight * scale));
    // JPEG has no transparency, and would be black there.
    const brush = createCanvas(width, height, '#fff');
    brush.drawImage(image, 0, 0, width, height);
    return (await toJpeg(brush)) ?? file;
  } catch {
    return file;
  }
}
