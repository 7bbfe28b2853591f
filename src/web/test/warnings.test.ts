import { expect, test } from 'vitest';
import { describeWarning } from '../src/desk/timeline/warnings.ts';
import { bilingual } from '../src/i18n/text.ts';

test('a date in the title of an item stays as it was typed', () => {
  const words = bilingual('“2019-06-20版规约”还没有全文', 'These items have no full text yet: “2019-06-20版规约”');

  expect(describeWarning({ code: 'text_missing', words })).toEqual(words);
});

test('a deadline is written like the other dates on the screen', () => {
  const words = bilingual('报名到 6月20日 24:00 才截止', 'Nominations are open until the end of 2026-06-20');

  expect(describeWarning({ code: 'nomination_runs', words }).en).toContain('20 Jun');
});
