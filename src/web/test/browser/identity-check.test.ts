/** Without SMS, an owner is checked once in person, and then opens My Home and votes alone. */
import type { Page } from '@playwright/test';
import { inspect, sitDown } from './desk.ts';
import { expect, onTestFinished, test } from './fixtures.ts';
import { checkOwner, confirmOwner, openScanner, requestCheck, scanOwner } from './identity-check.ts';
import { axeViolations, shoot } from './site.ts';
import { HELPER, Stage } from './stage.ts';
import { castIt, chooseAll, isFitForTheOld, main, openSlip, seeTitle } from './voter.ts';
import { Voting } from './voting.ts';

const PHONE = { width: 360, height: 640 };

async function inspectPhone(page: Page, name: string): Promise<void> {
  await shoot(page, name);
  expect(await page.locator('main').innerText(), name).not.toMatch(/验证码|短信/);
  expect(await axeViolations(page), name).toEqual([]);
}

test.use({ serveOptions: ['--test-without', 'sms'] });

test('a teller checks two owners in person', async ({ browser, program }) => {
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
  await voting.open();

  await stage.chair.signIn();
  const teller = await stage.chair.brings(stage.community, 'teller');
  const { id } = await teller.ok<{ id: string }>('GET', '/api/v1/me');
  await stage.chair.ok('PUT', `${stage.path}/staff/${id}/roles/teller`);
  const witness = (await sitDown(browser, program, teller, `/c/${stage.community}/p/${stage.poll}/witness`)).page;
  await openScanner(witness);

  await test.step('opens My Home and the ballot after one identity check', async () => {
    const voter = await openSlip(browser, `${program.url}/e/${stage.community}#/me`, PHONE);
    const { page } = voter;
    await page.getByText('请用您自己的手机').waitFor();
    await inspectPhone(page, 'check-form');
    await requestCheck(page, '3-2-101', '丁建国');
    await page.reload();
    await page.getByText(HELPER.hours).waitFor();
    await inspectPhone(page, 'check-code');

    await scanOwner(page, witness);
    expect(await witness.locator('.owner-on-roll').innerText()).toMatch(/101\s+丁建国/);
    await inspect(witness, 'check-owner');
    await confirmOwner(page, witness);
    await inspect(witness, 'check-scanner');

    await page.locator('.things').getByText('有效期到').waitFor();
    await inspectPhone(page, 'check-home');

    await page.goto(voting.slip(1));
    await main(page).click();
    await seeTitle(page, /绿园物业/);
    await chooseAll(voter);
    await castIt(voter);

    await page.goto(program.url + stage.page);
    await page.getByText('已事先核验 1 人次').waitFor();
    expect(voter.complaints).toEqual([]);
  });

  await test.step('takes an owner from the slip to an identity check and back, and explains a revocation', async () => {
    const { page } = await openSlip(browser, voting.slip(2), PHONE);
    await main(page).click();
    await seeTitle(page, /请先登记/);
    expect(await page.locator('main').innerText()).not.toMatch(/验证码|短信|王书记/);
    await isFitForTheOld(page, 'check-missing');

    await main(page).click();
    await checkOwner(page, witness, '3-2-102', '王桂兰');
    await page.getByRole('link', { name: '继续投票' }).click();
    await page.getByRole('button', { name: '开始投票' }).click();
    await seeTitle(page, /绿园物业/);

    const { page: chair } = await sitDown(browser, program, stage.chair, `/c/${stage.community}/roll/3-2-102`);
    await chair.getByRole('button', { name: '撤销', exact: true }).click();
    await inspect(chair, 'check-revoke');
    await chair.getByRole('button', { name: '撤销核验' }).click();
    await chair.getByText('已撤销 1 次核验').waitFor();

    await page.reload();
    await main(page).click();
    await page.getByText(/撤销了对您的核对/).waitFor();
  });
});
