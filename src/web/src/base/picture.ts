/** What has to be kept, as a picture: a telephone keeps it among its photographs, also where a browser within another program saves no files. */
import { qrOf } from './qr.ts';

/** A centred text, or a row of a table: what it is about, and what came of it. */
export type Line = string | { readonly name: string; readonly value: string; readonly isGood: boolean };

const [WIDTH, MARGIN] = [1080, 72];
const INNER = WIDTH - 2 * MARGIN;
const FONT = "-apple-system, 'PingFang SC', 'HarmonyOS Sans', 'Noto Sans CJK SC', 'Microsoft YaHei', sans-serif";
/** As in tokens.css, but always light: the picture is passed on. */
const COLOURS = { teal: '#0b5c56', warn: '#7a4a00', text: '#1f2328', soft: '#57606a', hair: '#e2ded5', lamp: '#f2b84b', ground: '#ffffff' };

/** Breaks a text into lines that fit: not within a word or a number, and not before a punctuation mark. */
export function wrap(text: string, fits: (line: string) => boolean): string[] {
  const pieces = text.match(/\p{Ps}*(?:[\w.,%'+/-]+|[^])[\p{Pe}\p{Po}]*\s*/gu) ?? [];
  const lines: string[] = [];
  let line = '';
  for (const piece of pieces) {
    if (line !== '' && !fits((line + piece).trim())) {
      lines.push(line.trim());
      line = '';
    }
    line += piece;
  }
  return [...lines, line.trim()];
}

/** Draws all of it, and returns how high it is. */
function draw(pen: CanvasRenderingContext2D, [title, ...lines]: readonly [string, ...Line[]], code: string, caption: string): number {
  const fill = (colour: string, top: number, height: number, left = 0, width = WIDTH): void => {
    pen.fillStyle = colour;
    pen.fillRect(left, top, width, height);
  };
  /** Returns where it ends. */
  const write = (text: string, top: number, size: number, colour: string, align: 'left' | 'center' | 'right' = 'center', width = INNER, weight = 400): number => {
    Object.assign(pen, { font: `${weight} ${size}px ${FONT}`, fillStyle: colour, textAlign: align, textBaseline: 'middle' });
    const rows = wrap(text, (line) => pen.measureText(line).width <= width);
    const x = { left: MARGIN, center: WIDTH / 2, right: WIDTH - MARGIN }[align];
    rows.forEach((row, index) => pen.fillText(row, x, top + (index + 0.5) * 1.5 * size, width));
    return top + rows.length * 1.5 * size;
  };

  fill(COLOURS.teal, 0, pen.canvas.height);
  let y = write(title, 56, 60, COLOURS.ground, 'center', INNER, 700) + 52;
  fill(COLOURS.ground, y, pen.canvas.height);
  fill(COLOURS.lamp, y, 10);
  y += 46;
  for (const line of lines) {
    if (typeof line === 'string') y = write(line, y, 42, COLOURS.text);
    else {
      fill(COLOURS.hair, y + 16, 2, MARGIN, INNER);
      const ends = [write(line.name, y + 34, 42, COLOURS.text, 'left', INNER * 0.58), write(line.value, y + 34, 42, line.isGood ? COLOURS.teal : COLOURS.warn, 'right', INNER * 0.38, 700)];
      y = Math.max(...ends);
    }
  }

  // Four modules around the code stay white.
  const modules = qrOf(code);
  const cell = Math.min(15, Math.floor(WIDTH / (modules.length + 8)));
  const [left, top] = [Math.floor((WIDTH - cell * modules.length) / 2), Math.ceil(y) + 4 * cell];
  modules.forEach((row, j) => row.forEach((isDark, i) => isDark && fill('#000000', top + j * cell, cell, left + i * cell, cell)));
  return write(caption, top + (modules.length + 4) * cell, 42, COLOURS.soft) + 48;
}

/** A PNG as `data:` address: the first line as title, the others, and a QR code with what it does. Nothing where a browser draws nothing. */
export function pictureOf(lines: readonly [string, ...Line[]], code: string, caption: string): string | undefined {
  const canvas = document.createElement('canvas');
  const pen = canvas.getContext('2d');
  if (!pen) return undefined;
  canvas.width = WIDTH;
  // The first drawing only measures: setting the height empties the canvas.
  canvas.height = draw(pen, lines, code, caption);
  draw(pen, lines, code, caption);
  return canvas.toDataURL('image/png');
}
