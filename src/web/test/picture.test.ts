/** Tests line wrapping in saved pictures, and the resizing of photos. */
import { expect, it } from 'vitest';
import { wrap } from '../src/base/picture.ts';
import { scaleOf } from '../src/public/parts/photo.ts';

it.each([
  ['The vote is valid', 10, ['The vote', 'is valid']],
  ['参与人数 73.1%，面积', 8, ['参与人数', '73.1%，面积']],
  ['表决有效：五人', 4, ['表决有', '效：五人']],
  ['通过《议事规则》', 3, ['通过', '《议事', '规则》']],
  ['', 5, ['']],
])('wraps “%s” at %i characters', (text, most, lines) => {
  expect(wrap(text, (line) => line.length <= most)).toEqual(lines);
});

it.each([
  [4000, 3000, 2000],
  [300, 200, 300],
  [1080, 4000, 1000],
  [1080, 9000, 980],
])('a %i x %i picture is uploaded %i pixels wide', (width, height, sent) => {
  expect(Math.round(width * scaleOf(width, height, 2000))).toBe(sent);
});
