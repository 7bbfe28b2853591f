/** Tests creating and revoking API tokens under My Account. */
import type { Page } from '@playwright/test';
import { inspect, sitDown } from './desk.ts';
import { expect, test } from './fixtures.ts';
import { PASSWORD, type Program } from './program.ts';

async function createToken(page: Page, name: string, choices: readonly string[]): Promise<string> {
  await page.getByRole('button', { name: '生成程序令牌' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('给哪个程序用').fill(name);
  for (const choice of choices) {
    await dialog.getByRole('radio', { name: choice }).check();
  }
  await dialog.getByLabel('您的密码').fill(PASSWORD);
  await inspect(page, 'token');
  await dialog.getByRole('button', { name: '生成', exact: true }).click();

  const token = await dialog.getByRole('textbox', { name: '程序令牌' }).inputValue();
  await dialog.getByRole('button', { name: '关闭' }).last().click();
  return token;
}

/** The statuses of a request that a read-only token may make, and of one that needs full access. */
async function tryToken(program: Program, token: string): Promise<number[]> {
  const headers = { Authorization: `Bearer ${token}` };
  const account = await program.ask('GET', '/api/v1/me', { headers });
  const tokens = await program.ask('GET', '/api/v1/me/tokens', { headers });
  return [account.status, tokens.status];
}

test('a token is read-only and expires unless its owner chooses otherwise, and can be revoked', async ({
  browser,
  program,
}) => {
  const { page, complaints, close } = await sitDown(browser, program, await program.operator());
  await page.getByRole('button', { name: /账号：/ }).click();
  await page.getByRole('link', { name: '我的账号' }).click();
  await page.getByText('不写程序的人用不到').click();

  const readOnly = await createToken(page, '每周报表', []);
  await page.getByText(/只能查看 · 到期/).waitFor();
  expect(await tryToken(program, readOnly)).toEqual([200, 403]);

  const limited = await createToken(page, '物业系统', ['名册和事件']);
  await page.getByText(/名册和事件 · 到期/).waitFor();
  expect(await tryToken(program, limited)).toEqual([403, 403]);

  const full = await createToken(page, '自动办理', ['全部权限', '长期有效']);
  const row = page.getByRole('listitem').filter({ hasText: '全部权限 · 长期有效' });
  expect(await tryToken(program, full)).toEqual([200, 200]);

  await row.getByRole('button', { name: '作废' }).click();
  await row.getByRole('button', { name: '确定作废' }).click();
  await page.getByText('程序令牌已作废').waitFor();
  expect(await tryToken(program, full)).toEqual([401, 401]);

  expect(complaints).toEqual([]);
  await close();
});
