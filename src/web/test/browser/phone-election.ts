/** The steps that a team of three takes in any first election without SMS, whatever the size of the community. */
import type { Page } from '@playwright/test';
import type { Schema } from '../../src/base/query.ts';
import { acceptForms } from './forms.ts';
import { countPapers, emptyBox, type Paper } from './paper-count.ts';
import type { Stage } from './stage.ts';
import { pressButton, type Story } from './story.ts';
import { joinTeam, nameTeam, openTask } from './team.ts';

export const STAFF = { chair: '林红', first: '刘敏', second: '陈志远' };

export interface Election {
  readonly story: Story;
  readonly stage: Stage;
  readonly chair: Page;
  readonly first: Page;
  readonly second: Page;
  /** By default, each building has a notice board. */
  readonly boards: readonly string[];
}

async function findPlannedMorning({ stage }: Election, state: string): Promise<string> {
  const { plan } = await stage.chair.ok<Schema<'PollRoad'>>('GET', `${stage.path}/road`);
  return `${plan.find((planned) => planned.state === state)?.from}T09:00:00+08:00`;
}

const postNotices = ({ story, stage, chair, boards }: Election): Promise<void> =>
  story.postDueNotices(stage, chair, chair, boards);

/** Starts on the form for a new poll, and ends when both colleagues have joined. */
export async function createPoll(
  story: Story,
  chair: Page,
  buildings: readonly string[],
  trustees: readonly string[] = [],
): Promise<Election> {
  await chair.getByLabel('电话').fill('0431-88880000');
  await chair.getByLabel(/^在哪里/).fill('社区服务站');
  await pressButton(chair, '就用这份，新建');
  await chair.waitForURL(/\/items$/);

  const [firstLink = '', secondLink = ''] = await nameTeam(chair, [STAFF.first, STAFF.second], trustees);
  const first = await story.openInvitation(firstLink, 'liumin');
  await joinTeam(first, 'liumin');
  const second = await story.openInvitation(secondLink, 'chenzy');
  await joinTeam(second, 'chenzy');

  const boards = buildings.map((building) => `${building}栋公告栏`);
  return { story, stage: await story.findStage(chair, [first, second]), chair, first, second, boards };
}

export async function publishRoll(election: Election): Promise<void> {
  await election.story.takeStep(election.chair, '公布业主名册');
  await postNotices(election);
}

/** Waits for the end of the nominations. Opening Today then starts the reviews. */
export async function startReviews(election: Election): Promise<void> {
  const { story, chair, first, second } = election;
  await story.skipTo(await findPlannedMorning(election, 'candidates_published'));
  await story.reopenConsole(chair);
  await chair.getByText('同事现在可以审查报名了').waitFor();

  for (const colleague of [first, second]) await story.reopenConsole(colleague);
}

export async function publishCandidates(election: Election, count: number): Promise<void> {
  const { story, chair, first, second } = election;
  for (const reviewer of [first, second]) {
    await openTask(reviewer, 'candidates');
    await acceptForms(reviewer, count);
  }

  await openTask(chair, 'candidates/publish');
  await story.confirmStep(chair, '公布候选人', /^公布这/);
  await postNotices(election);
}

export async function announce(election: Election): Promise<void> {
  const { story, chair, first, second } = election;
  await story.skipTo(await findPlannedMorning(election, 'announced'));
  await story.reopenConsole(chair);
  await story.takeStep(chair, '发布会议公告');
  await postNotices(election);

  for (const colleague of [first, second]) await story.reopenConsole(colleague);
}

/** Opens the voting, lets the owners `vote`, and closes it. */
export async function holdVote({ story, stage }: Election, vote: () => Promise<void>): Promise<void> {
  const { meeting } = await stage.chair.ok<Schema<'Poll'>>('GET', stage.path);
  await story.skipTo(meeting?.opens ?? '');
  await stage.comesTo('open');

  await vote();

  await story.skipTo(meeting?.closes ?? '');
  await stage.comesTo('closed');
}

/** Every ballot approves both sets of rules, and chooses the candidates whose numbers are in `committee`. */
export async function countBox(
  { first, second }: Election,
  papers: readonly Paper[],
  committee: string,
): Promise<void> {
  await emptyBox(
    first,
    second,
    papers.map(({ serial }) => serial),
  );
  await countPapers(first, second, papers, [committee, '1', '1']);
}

export async function publishResult(election: Election): Promise<void> {
  const { story, stage, chair } = election;
  await stage.comesTo('counted');
  await story.reopenConsole(chair);
  await story.takeStep(chair, '公布结果');
  await postNotices(election);
}
