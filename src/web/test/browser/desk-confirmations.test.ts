/** Tellers forget their passwords on counting day. */
import { Consoles } from './consoles.ts';
import { inspect } from './desk.ts';
import { expect, onTestFinished, SPRING, test } from './fixtures.ts';
import { PASSWORD, type Person } from './program.ts';
import { OWNERS, Stage } from './stage.ts';
import { pressButton, SCAN } from './story.ts';
import { handOutPapers, openEmptyBoxes } from './tellers.ts';
import { Voting } from './voting.ts';

async function appointTeller(stage: Stage, name: string): Promise<Person> {
  const invitations = `/api/v1/communities/${stage.community}/invitations`;
  const { link } = await stage.chair.ok<{ link: string }>('POST', invitations, { body: { role: 'teller' } });
  const teller = await stage.program.accepts(link, { name });
  await stage.chair.ok('PUT', `${stage.path}/staff/${teller.id}/roles/teller`);
  return teller;
}

test.use({ serveOptions: SPRING });

test('a teller’s password is reset on counting day with a colleague’s confirmation', async ({ browser, program }) => {
  const consoles = new Consoles(browser, program);
  const proposal = { type: 'matter', subject: 'property_company', title: '是否续聘物业' };
  const stage = await Stage.new(program, [], [proposal], 'national');
  const voting = new Voting(stage);
  onTestFinished(() => voting.close());
  const forgetful = await appointTeller(stage, '刘敏');
  const colleague = await appointTeller(stage, '陈志远');

  await stage.publishRoll();
  await stage.waitFor('roll');
  await stage.announce();
  await voting.open();
  for (const teller of [forgetful, colleague]) await teller.signIn();
  const [paper] = await handOutPapers(stage, forgetful, OWNERS.length);
  if (!paper) throw new Error('No paper ballot was issued');
  await colleague.ok('POST', `${stage.path}/papers/return`, { body: { serial: paper.serial, envelope: 'sound' } });

  await consoles.step('a task on Today leads to the confirmation of a substitute', async () => {
    await stage.chair.signIn();
    await appointTeller(stage, '赵青');
    const page = await consoles.open(colleague);
    await page.getByRole('link', { name: /确认赵青的身份/ }).click();
    await page.getByText('赵青是会议公告以后才加入的').waitFor();
    await inspect(page, 'confirmation-task');

    await pressButton(page, '我看着赵青设了密码');
    await pressButton(page, '我确认');
    await page.getByText('没有要确认的同事了').waitFor();
  });
  await voting.end();
  await openEmptyBoxes(stage, [forgetful, colleague]);

  const all = { people: 1, area: paper.area };
  const none = { people: 0, area: 0 };
  const body = {
    pile: { valid: 1, void: 0, duplicate: 0, unused: 0 },
    questions: [{ options: [all, none, none], valid: all, blank: none, invalid: none }],
  };
  for (const teller of [forgetful, colleague]) {
    await teller.signIn();
    await teller.ok('POST', `${stage.path}/papers/tally`, { body });
  }

  await consoles.step('the chair is sent to a colleague, who allows the reset', async () => {
    const chair = await consoles.open(stage.chair, `/c/${stage.community}/people`);
    await chair.locator('li', { hasText: '刘敏' }).getByRole('button', { name: /密码/ }).click();
    await pressButton(chair, '生成设新密码的链接');
    await chair.getByText(/“同事确认”里点同意/).waitFor();

    const page = await consoles.open(colleague);
    await page.getByText('同事确认').click();
    await pressButton(page, '同意给刘敏重设密码');
    await pressButton(page, '我确认');
    await page.getByText('请负责人接着办').waitFor();

    const created = chair.waitForResponse((response) => response.url().endsWith('/reset'));
    await pressButton(chair, '生成设新密码的链接');
    const { link } = (await (await created).json()) as { link: string };
    const secret = new URL(link).hash.slice(1);
    await program.ok('POST', '/api/v1/invitations/reset', { body: { secret, password: PASSWORD } });
  });

  await consoles.step('the chair sees who must confirm, and can draft a notice in case he is away', async () => {
    const chair = await consoles.open(stage.chair);
    await chair.getByText(/陈志远.*登录，在这里确认/).waitFor();
    await inspect(chair, 'confirmation-awaited');

    await pressButton(chair, '起草更正公告');
    await chair
      .getByText(/工作人员刘敏的账号密码由他人重设过/)
      .first()
      .waitFor();
  });

  await consoles.step('the colleague is asked as soon as he signs in, and the tellers seal the sheet', async () => {
    const page = await consoles.open(colleague);
    await pressButton(page, '我看着刘敏设了密码');
    await inspect(page, 'confirmation');
    await pressButton(page, '我确认');
    await page.getByText('已经确认').waitFor();
    await expect.poll(() => page.getByText('刘敏的密码重设过').count()).toBe(0);

    await forgetful.signIn();
    const { scan } = await forgetful.ok<{ scan: string }>('PUT', `${stage.path}/papers/scan`, { raw: SCAN.buffer });
    await colleague.ok('POST', `${stage.path}/papers/seal`, { body: { scan } });
  });
});
