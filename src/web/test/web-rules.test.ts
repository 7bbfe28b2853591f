/** Checks the service's rules that the web app repeats. `crates/assembly/src/web_rules.rs` reads the same vectors. */
import { expect, it } from 'vitest';
import type { Convener } from '../src/base/conveners.ts';
import { isShared } from '../src/base/money.ts';
import type { NoticePart } from '../src/base/notice.ts';
import type { Schema } from '../src/base/query.ts';
import type { Enterer } from '../src/base/relay.ts';
import { toNoticeParts, toSignature, type EntryText } from '../src/desk/board/paper.ts';
import { predictMajority, RECALL } from '../src/desk/items/subjects.ts';
import { computeVerdict, type Meeting } from '../src/desk/meetings/meeting.ts';
import { ageBand, isUnderAge } from '../src/base/age-band.ts';
import { isCancellable } from '../src/desk/timeline/cancel.ts';
import { overHalf, threeQuarters } from '../src/public/result/majority.ts';
import { toSenderStep } from '../src/public/steps/sender.ts';
import { twoThirds } from '../src/public/turnout/quorum.ts';
import { vectors } from './support.ts';

const cases = vectors<{
  subjects: { subject: string; majority: string; is_shared: boolean }[];
  thresholds: { whole: number; quorum: number; ordinary: number; special: number }[];
  states: { state: string; is_cancellable: boolean }[];
  resolutions: { needed: Meeting['needed']; present: number; agreed: number; verdict: string }[];
  ages: { birth: Schema<'BirthMonth'>; today: string; band: string }[];
  adults: { birth: Schema<'BirthMonth'>; today: string; is_under_age: boolean }[];
  phones: { typed: string; is_callable: boolean }[];
  flats: { typed: string; is_several: boolean }[];
  signatures: { signer: Convener; community: string; relayed_by?: Enterer; signature: string }[];
  entries: { content: EntryText & { corrects?: number }; parts: NoticePart[] }[];
}>('web-rules-v1.json');

it.each(cases.subjects)('agrees with the service on the majority and cost sharing for $subject', (vector) => {
  expect(predictMajority(vector.subject)).toBe(vector.majority);
  expect(isShared(vector.subject)).toBe(vector.is_shared);
});

it('predicts the ordinary majority for a recall', () => {
  expect(predictMajority(RECALL)).toBe('ordinary');
});

it.each(cases.thresholds)('rounds the thresholds for a total of $whole as the service does', (vector) => {
  expect(twoThirds(vector.whole)).toBe(vector.quorum);
  expect(overHalf(vector.whole)).toBe(vector.ordinary);
  expect(threeQuarters(vector.whole)).toBe(vector.special);
});

it.each(cases.states)('offers cancellation in state $state only if the service allows it', (vector) => {
  expect(isCancellable(vector.state)).toBe(vector.is_cancellable);
});

it.each(cases.resolutions)('previews $verdict when $agreed of $present members agree', (vector) => {
  expect(computeVerdict(vector.needed, vector.present, vector.agreed)).toBe(vector.verdict);
});

it.each(cases.ages)('previews the age band $band on $today', ({ birth, today, band }) => {
  expect(ageBand(birth, Date.parse(`${today}T00:00:00+08:00`))).toBe(band);
});

it.each(cases.adults)('agrees with the service on who is under age on $today', ({ birth, today, is_under_age }) => {
  expect(isUnderAge(birth, Date.parse(`${today}T00:00:00+08:00`))).toBe(is_under_age);
});

const validateSender = (room: string, phone = '') =>
  toSenderStep({ unit: { building: '', stair: '', room }, name: '童新民', phone }).validate?.();

it.each(cases.flats)('agrees with the service on whether $typed is several flats', ({ typed, is_several }) => {
  expect(Boolean(validateSender(typed)?.['unit'])).toBe(is_several);
});

it.each(cases.phones)('agrees with the service on whether $typed can be called', ({ typed, is_callable }) => {
  expect(!validateSender('3-2-501', typed)?.['phone']).toBe(is_callable);
});

it.each(cases.signatures)('previews the signature $signature', (vector) => {
  expect(toSignature(vector.signer, vector.community, '', vector.relayed_by)).toBe(vector.signature);
});

it.each(cases.entries)('lays out the board entry $content.title as it is printed', ({ content, parts }) => {
  expect(toNoticeParts(content, content.corrects)).toEqual(parts);
});
