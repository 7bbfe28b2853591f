/** Whatever is said, is said in Chinese too. */
import { expect, it } from 'vitest';
import { attempt, saidOf } from '../src/audit/faults.ts';
import { ARCHIVE_LIMITS, RECORD_LIMITS } from '../src/audit/limits.ts';
import { shown } from '../src/audit/said.ts';
import { ARCHIVE_CHECKS, PUBLIC_RECORD_CHECKS, RECORD_CHECKS } from '../src/audit/check-words.ts';
import { utf8 } from '../src/crypto/bytes.ts';
import { Fault } from '../src/crypto/fault.ts';
import { Note } from '../src/crypto/log/note.ts';

it('every check has a name and a meaning of its own in both languages', () => {
  for (const checks of [ARCHIVE_CHECKS, RECORD_CHECKS, PUBLIC_RECORD_CHECKS]) {
    for (const lang of ['zh', 'en'] as const) {
      const texts = Object.values(checks).flatMap(({ name, meaning }) => [name[lang], meaning[lang]]);
      expect(new Set(texts).size).toBe(texts.length);
      expect(texts.every((text) => /[^\x00-\x7f]/.test(text) === (lang === 'zh'))).toBe(true);
    }
  }
  for (const { what, remedy } of [...ARCHIVE_LIMITS, ...RECORD_LIMITS]) {
    for (const text of [what, remedy]) expect([text.zh, text.en].every((own) => own.length > 10)).toBe(true);
  }
});

it('what a stranger wrote cannot steer the screen', () => {
  expect(shown('a\u001b[2J\u202eb\n')).toBe('a\\u{1b}[2J\\u{202e}b\\u{a}');
  expect(shown('业'.repeat(300))).toBe(`${'业'.repeat(200)}…`);
});

it('translates a fault from its data, whatever its English message says', () => {
  const reworded = new Fault('ballot-ciphertext', 'reworded', ['choicePoint', 0, 2, 'point-not-on-curve']);
  expect(saidOf(reworded).zh).toBe('第 1 题第 3 份密文：不是曲线上的点');
  expect(saidOf(new Fault('json', 'not on the curve')).zh).toBe('内容的格式不对（程序原话：not on the curve）');
  expect(attempt(() => Note.parse(utf8('text\n\nno signature\n'))).fault?.zh).toBe('第 1 行签名的格式不对');
});
