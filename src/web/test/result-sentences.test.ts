/** The result page finds the alternative count by position, whatever the titles and names are. */
import { expect, it } from 'vitest';
import { bilingual } from '../src/i18n/text.ts';
import { splitSentences } from '../src/public/result/sentences.ts';
import type { Decided } from '../src/public/result/shape.ts';

it.each([
  { type: 'matter', people: 3, hasExtent: false, lines: ['参加', '对照新条例修订议事规则：通过'] },
  { type: 'matter', people: 3, hasExtent: true, lines: ['范围', '参加', '对照图纸修屋顶：通过'] },
  { type: 'choice', people: 3, hasExtent: false, lines: ['参加', '对照报价：选定甲', '甲', '乙'] },
  { type: 'choice', people: 0, hasExtent: false, lines: ['无人参加', '对照报价：无人参加'] },
  { type: 'committee', people: 3, hasExtent: false, lines: ['参加', '当选 2 人', '对照明', '乙'] },
])('keeps $lines in the result of a $type', ({ type, people, hasExtent, lines }) => {
  const result = lines.map((line) => bilingual(line, line));

  for (const comparison of [[], [bilingual('对照：参加', ''), bilingual('对照：未通过', '')]]) {
    const item = {
      type,
      options: type === 'choice' ? [{}, {}, {}, {}] : [{}, {}],
      readings: { by_rule: { took_part: { people }, approvals: [{}, {}] } },
      sentences: [...result, ...comparison],
    };
    expect(splitSentences(item as Decided, hasExtent)).toEqual({ result, comparison });
  }
});
