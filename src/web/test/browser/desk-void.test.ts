/** Tests voiding an online ballot that somebody else cast in an owner's name. */
import type { Schema } from '../../src/base/asked.ts';
import { sitDown } from './desk.ts';
import { expect, onTestFinished, test } from './fixtures.ts';
import { axeViolations } from './site.ts';
import { Stage } from './stage.ts';
import { pressButton } from './story.ts';
import { Voting } from './voting.ts';

const CHOICES = [
  [0, 1, 1, 1, 0, 0, 0],
  [1, 0, 0],
  [1, 0, 0],
];

test('the chair voids a stolen ballot, and the owner votes again with a new slip', async ({ browser, program }) => {
  const stage = await Stage.new(program);
  const voting = new Voting(stage);
  onTestFinished(() => voting.close());
  await stage.toAnnouncement();
  await voting.open();

  const { page, complaints, close } = await sitDown(
    browser,
    program,
    stage.chair,
    `/c/${stage.community}/roll/3-2-101`,
  );
  await pressButton(page, '作废冒名投的票');
  await page.getByRole('dialog').getByLabel('理由').fill('业主本人说没有投过');
  await pressButton(page, '作废这张票，补发通知单');
  await page.getByText('这一户没有可以作废的手机投票').waitFor();
  expect(await axeViolations(page)).toEqual([]);

  await voting.vote(1, CHOICES);
  await pressButton(page, '作废这张票，补发通知单');
  await page.getByRole('heading', { name: '通知单 3栋2单元101' }).waitFor();

  const countVoters = async (): Promise<number | undefined> =>
    (await program.ok<Schema<'PollTurnout'>>('GET', `/api/v1/public/polls/${stage.poll}/turnout`)).turnout?.took_part
      .people;
  expect(await countVoters()).toBe(0);

  await stage.chair.signIn();
  const { slips } = await stage.chair.ok<{ slips: { link: string }[] }>('POST', `${stage.path}/slips/print`, {
    body: {},
  });
  expect(slips[0]?.link).not.toBe(voting.slip(1));

  await program.wait(120);
  voting.useSlips(slips.map(({ link }) => link));
  await voting.vote(1, CHOICES);
  expect(await countVoters()).toBe(1);

  expect(complaints).toEqual([]);
  await close();
});
