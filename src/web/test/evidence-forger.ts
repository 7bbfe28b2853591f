/** Simulates a dishonest operator who changes one field of a consultation, recounts it and signs the new result. */
import { build, type Built, type Change, type World } from '../../../tests/tools/evidence/build.mjs';
import { SAME_ROLL } from '../../../tests/tools/evidence/lists.mjs';
import { tallyResponses, decideConsultation, type Conduct } from '../src/audit/evidence/count.ts';
import { readElectorate, readLine, readOpening } from '../src/audit/evidence/list.ts';
import { VERDICT_NAMES } from '../src/audit/evidence/sentences.ts';
import { MARKS } from '../src/audit/evidence/table.ts';
import { utf8 } from '../src/crypto/bytes.ts';

export interface Field {
  readonly path: readonly string[];
  readonly value: unknown;
}

const COUNTED_PARTS = ['opening', 'questions', 'lines', 'voters'];
const PARTS = [...COUNTED_PARTS, 'wording', 'end', 'totals', 'leaves', 'entry', 'madeAt'];

function flatten(value: unknown, path: readonly string[]): Field[] {
  if (typeof value !== 'object' || value === null) return [{ path, value }];
  return Object.entries(value).flatMap(([name, member]) => flatten(member, [...path, name]));
}

/** A copy in which no two parts share an object, and weights are plain numbers. */
const copy = (world: World): World =>
  JSON.parse(
    JSON.stringify(world, (_, value: unknown) => (typeof value === 'bigint' ? Number(value) : value)),
  ) as World;

export function describeList(list: Change): World {
  let description: World = {};
  build(list, (world) => {
    description = copy(world);
  });
  return description;
}

/** A petition has no board. */
export const listFields = (world: World): Field[] =>
  PARTS.filter((part) => world['entry'] !== null || !['leaves', 'entry'].includes(part)).flatMap((part) =>
    flatten(world[part], [part]),
  );

export const sign = (world: World): Built => build((target) => Object.assign(target, world));

export function forge(honest: World, { path, value }: Field): Built {
  const world = copy(honest);
  const parent = path.slice(0, -1).reduce((object, name) => object[name] as World, world);
  parent[path.at(-1) ?? ''] = value;

  return sign(COUNTED_PARTS.includes(path[0] ?? '') ? recount(world) : world);
}

function recount(world: World): World {
  const { files } = sign(world);
  const opening = readOpening(utf8(files['list/opening.json'] ?? ''));
  const lines = (files['list/lines.jsonl'] ?? '')
    .trim()
    .split('\n')
    .map((line) => readLine(utf8(line)));
  const { totals, counted, conduct } = tallyResponses(
    opening,
    lines,
    readElectorate(utf8(files['list/voters.json'] ?? '')),
  );

  const rows = counted.map(({ voter, line, marks }) => [
    voter,
    lines.indexOf(line) + 1,
    ...marks.map((mark) => MARKS[mark]),
    ...(line.petition?.isFromChangedNumber ? [MARKS.changed_number] : []),
    ...(line.petition?.isEnteredAgain ? [MARKS.entered_again] : []),
  ]);
  const verdict = opening.subject ? decideConsultation(opening.subject, totals) : null;
  const ending = (world['circumstances'] as string[]).at(-1);
  return copy({ ...world, rows, totals: { ...totals, verdict }, circumstances: [...disclose(conduct), ending] });
}

function disclose({ lines, verdictByOwnLines }: Conduct): unknown[] {
  const { phone, door, paper, mandate, ownReplaced, enteredLate, fromChangedNumbers } = lines;
  const warning = '请注意：如果不算发布以后更改或补登的手机号发来的答复，并且以业主自己用手机作的答复为准';
  return [
    verdictByOwnLines && `${warning}，结果是“${VERDICT_NAMES[verdictByOwnLines]}”。`,
    SAME_ROLL,
    `答复的方式：手机 ${phone} 户；由工作人员登记的，上门 ${door} 户、纸质 ${paper} 户、委托 ${mandate} 户。`,
    ownReplaced > 0 && `有 ${ownReplaced} 户的手机答复被工作人员登记的答复或撤回取代。`,
    enteredLate > 0 && `有 ${enteredLate} 户是截止以后补录的。`,
    fromChangedNumbers > 0 && `有 ${fromChangedNumbers} 户用发布以后更改或补登的手机号作了答复（撤回答复的也算在内）。`,
  ].filter(Boolean);
}
