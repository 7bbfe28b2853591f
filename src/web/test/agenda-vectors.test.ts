/** Tests version 2 of the package against the same vectors as the Rust verifier. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { decideChoice } from '../src/audit/outcome/choice.ts';
import type { Committee } from '../src/audit/outcome/committee.ts';
import { followedChoice } from '../src/audit/outcome/following.ts';
import type { Majority } from '../src/audit/outcome/law.ts';
import { choiceSentences } from '../src/audit/outcome/sentence.ts';
import type { BlankRule, Turnout } from '../src/audit/outcome/turnout.ts';
import { writeWeight, type Weight } from '../src/audit/outcome/weight.ts';
import { choiceReading } from '../src/audit/record/certificate.ts';
import { questionsOf, readPackage } from '../src/audit/record/package.ts';
import type { Address } from '../src/base/shares.ts';
import { utf8 } from '../src/crypto/bytes.ts';
import { shareAmong } from './share-among.ts';
import { vectorPath } from './support.ts';

const readText = (name: string): string => readFileSync(vectorPath(name), 'utf8');

const packages = JSON.parse(readText('package-v2.json')) as {
  valid: { name: string; package: string; digest: string; questions: unknown }[];
  refused: { name: string; package: string; fault: string }[];
};

it.each(packages.valid)('reads $name', (vector) => {
  const read = readPackage(utf8(vector.package));
  expect('value' in read ? [read.value.digest, questionsOf(read.value.items)] : read).toEqual([
    vector.digest,
    vector.questions,
  ]);
});

it.each(packages.refused)('refuses $name', (vector) => {
  const read = readPackage(utf8(vector.package));
  if (!('fault' in read)) throw new Error('it was read');
  // The two implementations word JSON errors differently.
  if (vector.fault !== 'json') expect(read.fault.en).toBe(vector.fault);
  expect(read.fault.zh).toMatch(/\p{Script=Han}/u);
});

interface ChoiceVector {
  name: string;
  majority: Majority;
  ranking: Committee['ranking'] | null;
  blank: BlankRule;
  turnout: Turnout;
  names: string[];
  answers: Weight[];
  silent: Weight;
}
const toBigInt = (key: string, value: unknown): unknown =>
  typeof value === 'number' && ['people', 'area'].includes(key) ? BigInt(value) : value;
const { choices } = JSON.parse(readText('choice-v1.json'), toBigInt) as { choices: ChoiceVector[] };
const outcomes = (JSON.parse(readText('choice-v1.json')) as { choices: { expected: unknown }[] }).choices;

it.each(choices)('decides a choice: $name', (vector) => {
  const { majority, blank, names, answers } = vector;
  const { byRule, otherwise } = decideChoice(majority, vector, blank, vector.ranking ?? undefined);
  const second = followedChoice(majority, vector, blank, vector.silent);
  expect({
    readings: { by_rule: choiceReading(byRule), otherwise: choiceReading(otherwise) },
    sentences: choiceSentences('选聘物业公司', majority, names, answers, byRule),
    second: second ? { answers: second.favour.map(writeWeight), reading: choiceReading(second.reading) } : null,
  }).toEqual(outcomes[choices.indexOf(vector)]?.expected);
});

const { shares } = JSON.parse(readText('shares-v1.json')) as {
  shares: { name: string; amount: number; units: { address: Address; area: number }[]; shares: number[] }[];
};

it.each(shares)('splits an amount: $name', (vector) => {
  const found = new Map(shareAmong(vector.amount, vector.units).map(({ unit, share }) => [unit, share]));
  expect(vector.units.map((unit) => found.get(unit))).toEqual(vector.shares);
});
