/** Tests the lookup of English subtitles. `browser/tour.test.ts` checks that they cover all of the demo's polls. */
import { expect, it } from 'vitest';
import { subtitleOf } from '../src/demo/subtitle-text.ts';

it('translates each phrase of a line, and each line of a text', () => {
  expect(subtitleOf('1栋 · 40-49 岁 · 会计师')).toBe('Building 1 · Aged 40-49 · Accountant');
  expect(subtitleOf('湖光示范小区第一次业主大会会议')).toBe("Huguang Estate · First owners' meeting");
  expect(subtitleOf('三年\n\n两年')).toBe('Three years\nTwo years');
});

it('does not repeat the English around a name', () => {
  expect(subtitleOf('绿园物业 is chosen')).toBe('Lüyuan Property');
  expect(subtitleOf('Voting is open')).toBe('');
});

it('returns no subtitle when only part of a text can be translated', () => {
  expect(subtitleOf('不选绿园物业')).toBe('');
  expect(subtitleOf('三年\n不续签')).toBe('');
});
