/** A widow whose late husband is still on the roll gets to vote, on a service without SMS. */
import { inspect, sitDown } from './desk.ts';
import { expect, onTestFinished, test } from './fixtures.ts';
import { confirmOwner, requestCheck } from './identity-check.ts';
import { shoot } from './site.ts';
import { HELPER, Stage } from './stage.ts';
import { castIt, chooseAll, main, openSlip, seeTitle } from './voter.ts';
import { Voting } from './voting.ts';

test('shows a widow and her teller each step, and accepts the ballot that it promised', async ({
  browser,
  startProgram,
}) => {
  const program = await startProgram({ options: ['--test-without', 'sms'] });
  const stage = await Stage.new(
    program,
    [],
    [{ type: 'matter', subject: 'property_company', title: '是否选聘绿园物业' }],
  );
  await stage.publishRoll();
  await stage.waitFor('roll');
  await stage.announce();
  await stage.says(HELPER);
  const voting = new Voting(stage);
  onTestFinished(() => voting.close());
  await voting.prepare();

  const account = await stage.chair.brings(stage.community, 'teller');
  const { id } = await account.ok<{ id: string }>('GET', '/api/v1/me');
  await stage.chair.ok('PUT', `${stage.path}/staff/${id}/roles/teller`);
  const teller = (await sitDown(browser, program, account, `/c/${stage.community}/p/${stage.poll}/witness`)).page;

  async function enterWidow(): Promise<void> {
    const { page } = await sitDown(browser, program, stage.chair, `/c/${stage.community}/p/${stage.poll}/heirs`);
    await page.locator('main').getByLabel('房号').fill('3-2-101');
    await page.getByRole('button', { name: '找到这一户' }).click();
    await page.getByLabel('业主，一行一位').fill('何淑芬');
    await page.getByLabel('依据').fill('死亡证明、结婚证、房产证');
    await inspect(page, 'owner-change-entry');
    await page.getByRole('button', { name: '更正', exact: true }).click();
    await page.getByRole('button', { name: '仍然更正' }).click();

    await page.getByText('还要请另一位同事用自己的账号登录').waitFor();
    expect(await page.getByRole('button', { name: '准予投票' }).count()).toBe(0);
  }

  async function approveWidow(): Promise<void> {
    const [member] = stage.members;
    if (!member) throw new Error('the stage has no member');

    const { page } = await sitDown(browser, program, member);
    await page.getByRole('link', { name: /去复核/ }).click();
    await page.getByText('不再是业主：丁建国').waitFor();
    await inspect(page, 'owner-change-review');
    await page.getByRole('button', { name: '证明属实，准予投票' }).click();
    await page.getByRole('link', { name: '去给这一户发选票' }).waitFor();
  }

  const voter = await openSlip(browser, voting.slip(1), { width: 360, height: 640 });
  const { page } = voter;
  await seeTitle(page, /还没有开始投票/);
  expect(await page.locator('main').innerText()).not.toMatch(/就可以投票|就能投/);
  await page.getByText('这部手机上没有这一户的登记').waitFor();
  await shoot(page, 'early-unchecked');
  await page.getByRole('link', { name: '去登记' }).click();
  await requestCheck(page, '3-2-101', '何淑芬');

  const serial = teller.getByLabel('或者填 12 位编号');
  await serial.fill(await page.locator('.check-serial').innerText());
  await teller.getByText('继承的不用先过户').waitFor();
  await inspect(teller, 'owner-change-help');

  await enterWidow();
  await serial.press('Enter');
  await teller.getByText('业主变更已经登记').waitFor();
  await confirmOwner(page, teller);
  await page.getByText('复核以前不能投票').waitFor();
  expect(await page.locator('main').innerText()).not.toMatch(/扫通知单投票|继续投票/);
  await shoot(page, 'check-pending');

  await approveWidow();
  await page.goto(voting.slip(1));
  await page.getByText('用这部手机扫通知单就能投票').waitFor();
  await shoot(page, 'early-ready');

  await voting.opens();
  await page.goto('about:blank');
  await page.goto(voting.slip(1));
  await page.getByText('何淑芬').waitFor();
  await main(page).click();
  await seeTitle(page, /绿园物业/);
  await chooseAll(voter);
  await castIt(voter);
});
