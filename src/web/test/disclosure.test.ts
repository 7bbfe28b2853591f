/** Holds the disclosure to the answers and words of the Rust implementation. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { readAddendum } from '../src/audit/disclosure/addendum.ts';
import { readFacts } from '../src/audit/disclosure/facts.ts';
import { writeDisclosure } from '../src/audit/disclosure/json.ts';
import { RULES } from '../src/audit/disclosure/levels.ts';
import { weighFacts } from '../src/audit/disclosure/weigh.ts';
import type { Ranking } from '../src/audit/outcome/committee.ts';
import { Uncertainty } from '../src/audit/outcome/uncertainty.ts';
import { ZERO } from '../src/audit/outcome/weight.ts';
import type { Participation } from '../src/audit/record/annex.ts';
import type { ItemResult } from '../src/audit/record/decide.ts';
import type { Ruling } from '../src/audit/record/rulings.ts';
import { Reader, type Json } from '../src/crypto/json.ts';
import { vectors } from './support.ts';

interface Case {
  readonly name: string;
  readonly items: readonly { readonly seats?: number; readonly alternate_places?: number }[];
  readonly participation: object;
  readonly ranking: Ranking;
  readonly struck: readonly [item: number, candidate: number][];
  readonly facts: Json;
  readonly addenda: Json;
  readonly rulings: readonly Ruling[];
  readonly expected: object;
}

/** Converts part of a certificate to the auditor's names and number types. */
function convert(value: unknown, name = ''): unknown {
  if (typeof value === 'number' && ['people', 'area'].includes(name)) return BigInt(value);
  if (Array.isArray(value)) return value.map((item) => convert(item));
  if (typeof value !== 'object' || value === null) return value;

  const toCamelCase = (key: string): string => key.replace(/_(.)/g, (_, letter: string) => letter.toUpperCase());
  return Object.fromEntries(Object.entries(value).map(([key, field]) => [toCamelCase(key), convert(field, key)]));
}

function readItems({ items, ranking, struck }: Case): ItemResult[] {
  const results = items.map((item, position) => ({
    ...item,
    committee: { seats: item.seats, alternates: item.alternate_places, ranking },
    struck: struck.filter(([struckItem]) => struckItem === position).map(([, candidate]) => ({ candidate })),
  }));
  return convert(results) as ItemResult[];
}

it.each(vectors<{ cases: Case[] }>('disclosure-v1.json').cases)('$name', (vector) => {
  const { name, ranking, rulings, expected } = vector;
  const result = {
    items: readItems(vector),
    participation: convert(vector.participation) as Participation,
    ranking,
    rulings,
  };
  const facts = { ...readFacts(new Reader(vector.facts)), addenda: new Reader(vector.addenda).list(readAddendum) };
  const disclosure = weighFacts(result, facts, true);

  // The vectors have the service's wording. A verifier can only say that a poll was clean at the count.
  const { lines } = expected as { lines: { en: string }[] };
  const isClean = lines[0]?.en.startsWith('No ballots are uncounted');
  const cleanLines: unknown[] = [
    expect.objectContaining({ level: 'fact', zh: '计票时没有未计入或有争议的选票，各项期限没有缩短。' }),
    ...lines.slice(1),
  ];
  expect(writeDisclosure(disclosure), name).toEqual({ ...expected, lines: isClean ? cleanLines : lines });
});

it('follows the table of levels in the specification', () => {
  const specification = readFileSync(new URL('../../../docs/spec/protocol.md', import.meta.url), 'utf8');
  const rows = [...specification.matchAll(/^\| \*\*(warning|weighed|note|figure|detail)\*\* \|.*\|(.*)\|$/gm)];
  const rules = rows.flatMap(([, rule, remarks = '']) =>
    [...remarks.matchAll(/`(\w+)`/g)].map(([, remark]) => [remark, rule]),
  );

  expect(rules).toEqual(Object.entries(RULES));
});

it('bounds a sum of ratios with the turnout that favours the rival', () => {
  const disputed = { removed: ZERO, added: { people: 1n, area: 100n } };
  const bounds = new Uncertainty({ people: 10n, area: 1000n }, { people: 11n, area: 1100n }, disputed);
  const couldReach = (area: bigint): boolean =>
    bounds.couldReach('sum_of_ratios', { people: 6n, area: 500n }, { people: 6n, area });

  // A lead of 1 in 10 people just makes up for a deficit of 110 in 1,100 units of area.
  expect([710n, 711n].map(couldReach)).toEqual([true, false]);
});
