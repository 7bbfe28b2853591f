/** Under `yepiao desktop`, the console points to the program's menu, and following its advice works. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { expect, onTestFinished, test } from './fixtures.ts';
import { PASSWORD, programPath } from './program.ts';
import { pressButton } from './story.ts';

const LINK = 'http://localhost:';

interface Menu {
  type(keys: string): void;
  waitForLine(text: string): Promise<string>;
  close(): Promise<void>;
}

function startDesktop(): Menu {
  const folder = mkdtempSync(join(tmpdir(), 'yepiao-laptop-'));
  const drives = join(folder, 'drives');
  mkdirSync(join(drives, 'E'), { recursive: true });

  const options = ['--lang', 'zh', '--no-browser', '--port', '0', '--folder', join(folder, 'home'), '--drives', drives];
  const child = spawn(programPath ?? 'yepiao', ['desktop', ...options]);
  const exited = once(child, 'exit');
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]();

  async function close(): Promise<void> {
    child.kill('SIGKILL');
    await exited;
    rmSync(folder, { recursive: true, force: true });
  }

  async function waitForLine(text: string): Promise<string> {
    for (let line = await lines.next(); !line.done; line = await lines.next()) {
      if (line.value.includes(text)) return line.value.trim();
    }
    throw new Error(`the program ended without printing ${text}`);
  }

  onTestFinished(close);
  return { type: (keys) => child.stdin.write(keys), waitForLine, close };
}

test('the console leads to the menu for a new link, a backup, a password and a restart', async ({ browser }) => {
  const menu = startDesktop();
  const page = await browser.newPage({ locale: 'zh-CN' });

  const replacedLink = await menu.waitForLine(LINK);
  menu.type('1\n');
  const invitation = await menu.waitForLine(LINK);
  await page.goto(replacedLink);
  await page.getByText('建立第一个账号，选 1').waitFor();

  await page.goto('about:blank');
  await page.goto(invitation);
  await page.getByText('不用重新建账号').waitFor();
  await page.getByLabel('登录名').fill('linhong');
  await page.getByLabel('姓名').fill('林红');
  await page.getByLabel('密码', { exact: true }).fill(PASSWORD);
  await pressButton(page, '加入');

  await page.getByRole('link', { name: '新建小区' }).click();
  await page.getByLabel('小区名称').fill('棉纺厂宿舍');
  await page.getByLabel('地址').fill('红旗街 1 号');
  await page.getByLabel('按哪里的规定？').selectOption('national');
  await page.getByLabel('筹备组哪天成立的？').fill('2026-03-02');
  await pressButton(page, '新建');
  await page.getByText('您现在是这个小区的组长').waitFor();

  menu.type('1\n');
  const consoleUrl = await menu.waitForLine(LINK);
  await page.goto(consoleUrl);
  await page.getByText('今天用完请备份').waitFor();
  expect(await page.getByRole('alert').filter({ hasText: '备份' }).count()).toBe(0);

  await page.getByRole('link', { name: '系统', exact: true }).click();
  const reminder = page.getByText('输入 2（备份到 U 盘）');
  await reminder.waitFor();
  expect(await page.locator('main').textContent()).not.toMatch(/yepiao |sudo|命令/);

  menu.type(`2\n\n${PASSWORD}\n`);
  await menu.waitForLine('这是您的恢复码');
  menu.type(`${await menu.waitForLine('-')}\n`);
  await menu.waitForLine('备份好了');
  await pressButton(page, '重新检查');
  await reminder.waitFor({ state: 'detached' });

  const signIn = await browser.newPage({ locale: 'zh-CN' });
  await signIn.goto(consoleUrl);
  await signIn.getByText('黑色窗口里输入 4').waitFor();
  await signIn.getByLabel('登录名').fill('linhong');
  await signIn.getByLabel('密码', { exact: true }).fill('not her password');
  await pressButton(signIn, '登录');
  await signIn.getByText('请照下面的办法重设').waitFor();

  await menu.close();
  await pressButton(signIn, '登录');
  await signIn.getByText('请重新双击打开业票').waitFor();
});
