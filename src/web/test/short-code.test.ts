import { expect, it } from 'vitest';
import { parseShortCode, shortCode } from '../src/base/short-code.ts';

it('a short code is the first 60 bits of the tracker', () => {
  // The bytes 00 44 32 14 c7 42 54 b6 count from 0 to 11 in groups of five bits.
  expect(shortCode(Buffer.from('00443214c74254b6'.padEnd(64, '0'), 'hex').toString('base64'))).toBe('0123-4567-89AB');
  expect(shortCode('/'.repeat(43))).toBe('ZZZZ-ZZZZ-ZZZZ');
});

it('a short code is parsed despite common typing variations', () => {
  for (const typed of ['0123-4567-89AB', 'ol23 4567 89ab', ' OI23—4567－８９ＡＢ\n'])
    expect(parseShortCode(typed)).toBe('0123-4567-89AB');
  for (const typed of ['', '0123-4567-89A', '0123-4567-89ABC', '0123-4567-89AU'])
    expect(parseShortCode(typed)).toBeUndefined();
});
