/** Sets up nominations at each stage of their review. */
import { readFileSync } from 'node:fs';
import type { Schema } from '../../src/base/query.ts';
import type { Person, Program } from './program.ts';
import { FORM, idNumber, OWNERS, Stage } from './stage.ts';
import { postNotice } from './voting.ts';

export type Owner = readonly [room: string, name: string, phone: string];

const toUnit = (room: string): { building: string; stair: string; room: string } => ({
  building: '3',
  stair: '2',
  room,
});

export const readPortrait = (number: number): Buffer =>
  readFileSync(new URL(`../../../cli/demo/assets/portraits/${number}.png`, import.meta.url));

/** Posts the first notices and starts the reviews. The roll has `moreOwners` as well as the usual ones. */
export async function startReviews(program: Program, moreOwners: readonly Owner[] = []): Promise<Stage> {
  const stage = await Stage.new(program);
  stage.moreFlats = moreOwners
    .map(([room, name, phone], index) => `3,2,${room},80.00,${name},${idNumber(90 + index)},${phone}\n`)
    .join('');

  await stage.publishRoll();
  const { warnings } = await stage.chair.ok<Schema<'PollRoad'>>('GET', `${stage.path}/road`);
  for (const { notice } of warnings) if (notice) await postNotice(stage, notice);

  await stage.waitFor('roll');
  await stage.step('open-nomination', {});
  return stage;
}

/** The owner nominates themselves with an SMS code. Returns the nomination's ID. */
export async function nominate({ program, poll }: Stage, [room, name, phone]: Owner, photo?: Buffer): Promise<string> {
  const path = `/api/v1/public/polls/${poll}/nominations`;
  const identity = { unit: toUnit(room), name };
  const { challenge } = await program.ok<{ challenge: string }>('POST', `${path}/code`, { body: identity });
  const body = { ...identity, challenge, code: await program.code(phone), form: FORM };
  const { id, number, secret } = await program.ok<Schema<'NominationMade'>>('POST', path, { body });

  if (photo) {
    const headers = { 'Yepiao-Secret': secret };
    await program.ok('POST', `/api/v1/public/nominations/${number}/photo`, { raw: photo, headers });
  }
  return id;
}

export async function acceptAs(reviewer: Person, stage: Stage, nomination: string): Promise<void> {
  const path = `${stage.path}/nominations/${nomination}`;
  await reviewer.change('POST', `${path}/reviews`, { verdict: 'accept' }, `${path}/look`, 'POST');
}

/**
 * 丁建国 waits for the chair's second review and 王桂兰 for a first. The chair has reviewed 李秀英, 张淑芬 has only sent a
 * form, and four others are accepted.
 */
export async function fillQueue(stage: Stage): Promise<void> {
  await acceptAs(stage.members[0]!, stage, await nominate(stage, OWNERS[0], readPortrait(1)));
  await nominate(stage, OWNERS[1]);
  await acceptAs(stage.chair, stage, await nominate(stage, OWNERS[2]));

  const [room, name] = OWNERS[3];
  const body = { unit: toUnit(room), name, form: FORM };
  await stage.program.ok('POST', `/api/v1/public/polls/${stage.poll}/nominations/forms`, { body });

  for (const [index, owner] of OWNERS.slice(4).entries()) await stage.nominate(owner, readPortrait(index + 2));
}
