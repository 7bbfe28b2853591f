/** Draws the photo for a registration in the demo and the tour, where nobody should send a real ID card. */
import { bilingual, t } from '../i18n/index.ts';
import { NOTE_WORDS } from '../public/register/words.ts';

const WIDTH = 328;
const HEIGHT = 200;
/** Pixels for each unit of the drawing, so that the photo stays sharp when a reviewer enlarges it. */
const SCALE = 4;

const TEXTS = {
  name: bilingual('姓名', 'Name'),
  sample: bilingual('示例，不是真的身份证', 'SAMPLE, not a real ID card'),
};

function drawSheet(pen: CanvasRenderingContext2D, colour: string, width: number, height: number): void {
  pen.fillStyle = '#00000024';
  pen.fillRect(2, 3, width, height);
  pen.fillStyle = colour;
  pen.fillRect(0, 0, width, height);
}

function drawCard(pen: CanvasRenderingContext2D, name: string): void {
  drawSheet(pen, '#f3f6f8', 228, 144);

  pen.fillStyle = '#b8c0c8';
  pen.fillRect(12, 58, 50, 4);
  pen.fillRect(12, 74, 96, 4);
  pen.fillRect(12, 90, 116, 4);

  pen.fillStyle = '#3a7390';
  pen.font = '9px sans-serif';
  pen.fillText(t(TEXTS.name), 12, 20);
  pen.fillStyle = '#1f2328';
  pen.font = '17px sans-serif';
  pen.fillText(name, 12, 42, 130);
  pen.fillStyle = '#b3261e';
  pen.font = 'bold 16px sans-serif';
  pen.fillText(t(TEXTS.sample), 12, 132, 204);
}

function drawNote(pen: CanvasRenderingContext2D, name: string, code: string): void {
  drawSheet(pen, '#fffdf2', 150, 122);

  pen.fillStyle = '#1d3c8f';
  pen.textAlign = 'center';
  pen.font = 'italic 26px KaiTi, STKaiti, serif';
  pen.fillText(NOTE_WORDS, 75, 35);
  pen.fillText(`${code.slice(0, 3)} ${code.slice(3)}`, 75, 71);
  pen.fillText(name, 75, 106, 130);
}

/** `code` is the registration's six digits. */
export function drawSampleId(name: string, code: string): Promise<Blob> {
  const canvas = Object.assign(document.createElement('canvas'), { width: WIDTH * SCALE, height: HEIGHT * SCALE });
  const pen = canvas.getContext('2d');

  if (pen) {
    pen.fillStyle = '#c9b79c';
    pen.fillRect(0, 0, canvas.width, canvas.height);

    pen.setTransform(new DOMMatrix().scale(SCALE).translate(12, 40).rotate(-2));
    drawCard(pen, name);
    pen.setTransform(new DOMMatrix().scale(SCALE).translate(168, 12).rotate(4));
    drawNote(pen, name, code);
  }

  return new Promise((resolve, reject) => {
    canvas.toBlob((photo) => (photo ? resolve(photo) : reject(new Error('The sample photo could not be drawn'))));
  });
}
