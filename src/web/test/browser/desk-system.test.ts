/** Tests the System and My Account screens, and the version number that pages show. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { inspect, sitDown } from './desk.ts';
import { expect, test } from './fixtures.ts';
import { PASSWORD, run } from './program.ts';
import { axeViolations, open } from './site.ts';

const shownVersion = (): string => run(['--version']).trim().replace('yepiao ', '业票版本：');

test('the operator finds and fixes a failed health check, sends a test message, and changes name and password', async ({
  browser,
  startProgram,
}) => {
  const backups = test.info().outputPath('backups');
  mkdirSync(backups, { mode: 0o700 });
  const program = await startProgram({ options: ['--backup-dir', backups] });
  const operator = await program.operator();
  const { page, complaints, outside, close } = await sitDown(browser, program, operator);
  await page.getByRole('alert').filter({ hasText: '自动备份' }).getByRole('link', { name: '去处理' }).click();
  const backup = page.getByRole('listitem').filter({ hasText: /^自动备份/ });
  expect(await backup.innerText()).toMatch(/还没有备份[^]*怎么办：请运行 yepiao backup --rotate[^]*不好/);
  await page.getByText(shownVersion()).waitFor();

  await page.getByLabel('接收的手机号').fill('13904310002');
  await page.getByRole('button', { name: '发送测试短信' }).click();
  await page.getByText(`手机应当收到验证码 ${await program.code('13904310002')}`).waitFor();
  await inspect(page, 'system');

  await page.getByRole('button', { name: '调整 整个系统每天的短信' }).click();
  await page.getByLabel('每天最多发几条').fill('５0,000');
  await page.getByRole('dialog').getByRole('button', { name: '保存' }).click();
  await page
    .getByRole('row', { name: /^投票验证码/ })
    .getByText('15,000')
    .waitFor();

  await page.getByRole('button', { name: '调整 每个小区的文件' }).click();
  await page.getByLabel('最多多少 GB').fill('8');
  await page.getByRole('dialog').getByRole('button', { name: '保存' }).click();
  await page
    .getByRole('listitem')
    .filter({ hasText: /^每个小区的文件/ })
    .getByText('8.0 GB')
    .waitFor();

  const time = new Date(await program.now()).toISOString().replace(/[-:]|\.\d+/g, '');
  writeFileSync(join(backups, `yepiao-auto-${time}.db`), 'a backup');
  await page.getByRole('button', { name: '重新检查' }).click();
  await page.getByText('正常的项目', { exact: true }).click();
  await backup.getByText(/最近一份是北京时间 \d+年\d+月\d+日/).waitFor();
  await page.getByText('数据库已经是最新版本。').waitFor();

  await page.getByRole('button', { name: /账号：/ }).click();
  await page.getByRole('link', { name: '我的账号' }).click();
  const another = '另一个很长很长的密码';
  await page.getByLabel('现在的密码').fill('not my password');
  await page.getByLabel('新密码').fill(another);
  await page.getByRole('button', { name: '修改密码' }).click();
  await page.getByText('现在的密码不对').waitFor();
  await inspect(page, 'account');
  await page.getByLabel('现在的密码').fill(PASSWORD);
  await page.getByRole('button', { name: '修改密码' }).click();
  await page.getByText('密码已修改').waitFor();
  expect(
    (await program.ask('POST', '/api/v1/sessions', { body: { login: operator.login, password: another } })).status,
  ).toBe(201);

  await page.getByRole('textbox', { name: '姓名' }).fill('李晓华');
  await page.getByRole('button', { name: '保存' }).click();
  await page.getByRole('button', { name: /李晓华/ }).waitFor();
  expect([complaints, outside]).toEqual([[], []]);
  await close();
});

test('in December the operator is prompted to enter next year’s holidays', async ({ browser, program }) => {
  const operator = await program.operator();
  const year = (await operator.ok<{ missing_year: number }>('GET', '/api/v1/system/holidays')).missing_year;
  const december = Date.parse(`${year - 1}-12-02T01:00:00Z`);
  for (let left = december - (await program.now()); left > 0; left -= 48 * 86_400_000)
    await program.wait(Math.min(left / 1000, 48 * 86_400));

  const { page, complaints, close } = await sitDown(browser, program, operator);
  await page.getByRole('alert').filter({ hasText: '放假安排' }).getByRole('link', { name: '去处理' }).click();
  const days = {
    元旦: '01-01',
    春节: '01-26',
    清明节: '04-04',
    劳动节: '05-01',
    端午节: '05-28',
    中秋节: '10-03',
    国庆节: '10-02',
  };
  const fill = async (name: string, day: string): Promise<void> => {
    for (const end of ['第一天', '最后一天']) await page.getByLabel(`${name}：${end}`).fill(`${year}-${day}`);
  };

  for (const [name, day] of Object.entries(days)) await fill(name, day);
  await inspect(page, 'system-holidays');
  await page.getByRole('button', { name: '保存放假安排' }).click();
  await page.getByText('国庆节的假期要包括 10 月 1 日').waitFor();

  await fill('国庆节', '10-01');
  await page.getByRole('button', { name: '保存放假安排' }).click();
  await page.getByText(`已有到 ${year} 年的`).waitFor();
  await page.getByText(`还没有 ${year} 年的`).waitFor({ state: 'detached' });
  expect(complaints.filter((complaint) => !complaint.includes('422'))).toEqual([]);
  await close();
});

test('the verifier shows its version whether hosted, downloaded as one file or saved by the CLI', async ({
  browser,
  program,
}) => {
  const folder = test.info().outputPath();
  run(['pages', '--out', folder]);
  for (const address of [
    `${program.url}/verify`,
    `${program.url}/yepiao-verify.html`,
    pathToFileURL(join(folder, 'yepiao-verify.html')).href,
  ]) {
    const { page, context, complaints } = await open(browser, address);
    await page.getByText(shownVersion()).waitFor();
    expect([...complaints, ...(await axeViolations(page))], address).toEqual([]);
    await context.close();
  }
});
