/** Between polls and without SMS, an owner does everything that would otherwise need a fresh code. */
import { inspect, sitDown } from './desk.ts';
import { expect, test } from './fixtures.ts';
import { checkOwner, openScanner } from './identity-check.ts';
import { axeViolations, shoot } from './site.ts';
import { Stage } from './stage.ts';
import { openSlip } from './voter.ts';

test('a fresh ID check replaces an SMS code', async ({ browser, startProgram }) => {
  const program = await startProgram({ options: ['--test-without', 'sms'] });
  const stage = await Stage.new(program, [], undefined, 'national');
  const { chair, community } = stage;
  await stage.publishRoll();
  await stage.step('cancel', { reason: '改用记名表决' });

  const lists = `/api/v1/communities/${community}/lists`;
  const body = { purpose: 'signed_vote', title: '加装电梯', text: '见方案', extent: [{ building: '3' }], days: 30 };
  const vote = await chair.ok<{ id: string }>('POST', lists, { body });
  await chair.ok('POST', `${lists}/${vote.id}/publish`);
  await program.wait(27 * 86_400);
  await chair.signIn();

  const teller = await chair.brings(community, 'teller');
  const { page: witness } = await sitDown(browser, program, teller, `/c/${community}/roll`);
  await witness.getByRole('link', { name: '核验业主', exact: true }).click();
  await openScanner(witness);

  const home = `${program.url}/e/${community}#`;
  const { page, complaints } = await openSlip(browser, `${home}/petitions/new`, { width: 360, height: 640 });
  const tap = (name: string | RegExp): Promise<void> => page.getByRole('button', { name }).click();
  const getChecked = async (): Promise<void> => {
    await page.getByText('以前核验过的也要再看').waitFor();
    await checkOwner(page, witness, '3-2-101', '丁建国');
  };
  const inspectPhone = async (name: string): Promise<void> => {
    await shoot(page, `without-sms-${name}`);
    expect(await page.locator('main').innerText(), name).not.toMatch(/验证码|短信/);
    expect(await axeViolations(page), name).toEqual([]);
  };

  await page.getByLabel('提议召开业主大会临时会议').check();
  await page.getByLabel(/^说几句/).fill('请公布账目');
  await tap('下一步');
  await getChecked();
  await inspectPhone('petition');
  await tap('签名并发起');
  await page.getByRole('heading', { name: '发起成功' }).waitFor();
  await inspectPhone('started');
  await tap('退出发起人页面');
  await page.getByText('要签名或撤回，请找发起人').waitFor();

  // Once the tab is closed, the browser only remembers the owner, so a recorded vote needs another check.
  await page.evaluate(() => sessionStorage.clear());
  await page.goto(`${home}/lists/${vote.id}/own`);
  await page.reload();
  await getChecked();
  await page.getByLabel('反对').check();
  await tap(/名义/);
  await page.getByText('当面核验过的手机').waitFor();

  await page.goto(`${home}/petitions/mine`);
  await tap('当面核验后发起的');
  await tap('下一步');
  await page.getByRole('link', { name: '提议召开业主大会临时会议' }).waitFor();

  await page.goto(`${home}/me`);
  await page.getByRole('link', { name: '删除我的手机号' }).click();
  await tap('删除我的手机号');
  await page.getByRole('heading', { name: '手机号已删除' }).waitFor();

  await page.goto(`${home}/me/leave`);
  await page.getByRole('link', { name: '在所有手机上退出' }).click();
  await page.getByText('下次要重新核验').waitFor();
  await inspectPhone('leave');
  await tap('在所有手机上退出');
  await page.getByRole('heading', { name: '已在所有手机上退出' }).waitFor();
  expect(complaints).toEqual([]);
  await inspect(witness, 'check-between-polls');
});
