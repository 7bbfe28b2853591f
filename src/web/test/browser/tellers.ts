/** Performs the tellers' work through the API, for tests of later stages. */
import type { Schema } from '../../src/base/asked.ts';
import type { Person } from './program.ts';
import type { Stage } from './stage.ts';

export async function appointTellers({ chair, members, community, path }: Stage): Promise<readonly [Person, Person]> {
  await chair.signIn();
  const tellers = [await chair.brings(community, 'teller'), await chair.brings(community, 'teller')] as const;
  for (const teller of tellers) {
    const { id } = await teller.ok<{ id: string }>('GET', '/api/v1/me');
    await chair.ok('PUT', `${path}/staff/${id}/roles/teller`);
  }

  // Otherwise the result would warn about tellers who joined after the meeting notice.
  for (const colleague of members.slice(0, 1)) {
    await colleague.signIn();
    const { questions } = await colleague.ok<Schema<'StaffQuestions'>>('GET', `${path}/staff-questions`);
    for (const { id } of questions.filter(({ kind, can_confirm }) => kind === 'invitation' && can_confirm))
      await colleague.ok('POST', `${path}/staff-questions/confirm`, { body: { question: id } });
  }
  return tellers;
}

/** Confirms that the ballots which have not come back are in no box, so that the count can begin. */
export async function openEmptyBoxes(
  { program, poll, path }: Stage,
  tellers: readonly [Person, Person],
): Promise<void> {
  for (const teller of tellers) await teller.signIn();
  const { meeting } = await program.ok<Schema<'Poll'>>('GET', `/api/v1/public/polls/${poll}`);
  const { boxes = [], takes_entries } = await tellers[0].ok<Schema<'Boxes'>>('GET', `${path}/papers/boxes`);
  const names = boxes.length > 0 ? boxes.map(({ box }) => box) : ['北门'];
  const time = meeting?.closes ?? '';

  for (const teller of takes_entries ? tellers : []) {
    for (const box of names)
      await teller.ok('POST', `${path}/papers/boxes/seals`, { body: { box, envelopes: 0, sealed_at: time } });
  }
  await tellers[0].ok('POST', `${path}/papers/boxes`, {
    body: { opened_at: time, place: '门厅', boxes: '1', witnesses: ['甲', '乙'], seals_intact: true, remark: '' },
  });
}

/** Issues a paper ballot to each of `count` owners. */
export async function handOutPapers({ path }: Stage, teller: Person, count: number): Promise<Schema<'PaperIssued'>[]> {
  await teller.ok('POST', `${path}/papers`, { body: { count } });
  return (
    await teller.ok<Schema<'PapersIssued'>>('POST', `${path}/papers/issue`, { body: { building: '3', handed: true } })
  ).papers;
}
