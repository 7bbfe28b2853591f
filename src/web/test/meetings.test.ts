/** Tests the values that the meeting forms compute locally. */
import { expect, it } from 'vitest';
import { adjustToAttendance, computeVerdict, splitAgenda } from '../src/desk/meetings/meeting.ts';

const ARTICLE = { basis: 'L' as const, source: '《吉林省物业管理条例》第 49 条' };

it('empty lines are removed from a pasted agenda', () => {
  expect(splitAgenda('1. 修门禁\r\n\n 2、补种草坪\n3号楼漏水\n1.5 米的围栏')).toEqual([
    '1. 修门禁',
    '2、补种草坪',
    '3号楼漏水',
    '1.5 米的围栏',
  ]);
});

it('the verdict preview follows the same rules as the service', () => {
  const laws = { quorum_law: ARTICLE, majority_law: ARTICLE };
  const [seven, five] = [4, 3].map(
    (needed) => (present: number, agreed: number) =>
      computeVerdict({ present: needed, agreed: needed, agreed_of_seats: 4, ...laws }, present, agreed),
  );
  expect([seven?.(3, 3), seven?.(4, 3), seven?.(4, 4), five?.(3, 3)]).toEqual([
    'too_few_present',
    'not_passed',
    'passed',
    'passed_with_seats_empty',
  ]);
});

it('the verdict preview follows attendance where a majority of those present decides', () => {
  const ofAll = { present: 4, agreed: 4, agreed_of_seats: 4, quorum_law: ARTICLE, majority_law: ARTICLE };
  const ofPresent = { ...ofAll, agreed_by_attendance: [1, 1, 2, 2, 3, 3, 4, 4] };

  expect(computeVerdict(adjustToAttendance(ofPresent, 4), 4, 3)).toBe('passed');
  expect(computeVerdict(adjustToAttendance(ofPresent, 6), 6, 3)).toBe('not_passed');
  expect(computeVerdict(adjustToAttendance(ofAll, 4), 4, 3)).toBe('not_passed');
});
