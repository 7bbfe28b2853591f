/** Tests the front page, invitations, sign-in and the home screen. */
import { goTo, open, sitDown } from './desk.ts';
import { Estate } from './estate.ts';
import { expect, test as base } from './fixtures.ts';
import { PASSWORD, type Person } from './program.ts';
import { axeViolations } from './site.ts';

interface Community {
  readonly id: string;
  readonly operator: Person;
  /** Returns the path of a new invitation link. */
  readonly invite: (role: string) => Promise<string>;
}

const test = base.extend<{ community: Community }>({
  community: async ({ program }, use) => {
    const operator = await program.operator();
    const about = { name: '湖光小区', address: '湖光路 1 号', rules: 'national' };
    const { id } = await operator.ok<{ id: string }>('POST', '/api/v1/communities', { body: about });

    const invite = async (role: string): Promise<string> => {
      const { link } = await operator.ok<{ link: string }>('POST', `/api/v1/communities/${id}/invitations`, {
        body: { role },
      });
      return link.slice(program.url.length);
    };

    await use({ id, operator, invite });
  },
});

test('the front page links to the staff console', async ({ browser, program }) => {
  await Estate.create(program, { owners: [] });
  const { page, complaints, outside, close } = await open(browser, program, '/');
  await page.getByText('现在没有公开的表决').waitFor();
  expect(await axeViolations(page)).toEqual([]);
  await page.getByRole('link', { name: /工作台/ }).click();
  await page.getByRole('heading', { name: '登录工作台' }).waitFor();
  expect([complaints, outside]).toEqual([[], []]);
  await close();
});

test('a new installation says where to find the setup link, until the first account exists', async ({
  browser,
  program,
}) => {
  const { page, close } = await open(browser, program, '/');
  const note = page.getByText('请回到启动业票的窗口');

  await note.waitFor();
  await page.getByRole('link', { name: /工作台/ }).click();
  await page.getByRole('heading', { name: '登录工作台' }).waitFor();
  await note.waitFor();
  expect(await axeViolations(page)).toEqual([]);

  await page.goto(program.operatorLink());
  await page.getByLabel('姓名').fill('王立');
  await page.getByLabel('登录名').fill('wangli');
  await page.getByLabel('密码', { exact: true }).fill(PASSWORD);
  await page.keyboard.press('Enter');
  await page.locator('.person-menu').click();
  await page.getByRole('button', { name: '退出' }).click();
  await page.getByRole('heading', { name: '登录工作台' }).waitFor();
  expect(await note.count()).toBe(0);
  await close();
});

test('accepting an invitation opens the home screen and removes the secret from the URL', async ({
  browser,
  program,
  community,
}) => {
  const address = await community.invite('chair');
  const { page, complaints, close } = await open(browser, program, address);
  await page.getByText('湖光小区：组长').waitFor();
  expect(page.url()).toBe(`${program.url}/desk#/`);
  await page.reload();
  await page.getByText('湖光小区：组长').waitFor();
  expect(await axeViolations(page)).toEqual([]);
  await page.getByLabel('姓名').fill('王小明');
  await page.getByLabel('登录名').fill('w');
  await page.getByLabel('密码', { exact: true }).fill('short');
  await page.getByRole('button', { name: '加入' }).click();
  // Each error appears next to its field, and the input is preserved.
  await page.locator('.field .complaint').nth(1).waitFor();
  await page.getByLabel('登录名').fill('wang');
  await page.getByLabel('密码', { exact: true }).fill(PASSWORD);
  await page.getByRole('button', { name: '加入' }).click();
  await page.getByRole('heading', { name: '今天要做的事' }).waitFor();
  await page
    .getByText(/业主名册/)
    .last()
    .waitFor();
  expect(await axeViolations(page)).toEqual([]);

  // The link is used up. The first invitation form offers only the roles that a poll needs.
  await page.reload();
  await goTo(page, '人员与设置', '人员与分工');
  await page.getByRole('button', { name: '邀请人员' }).click();
  expect(await page.getByRole('radio').count()).toBe(3);
  await page.getByRole('button', { name: '其他身份' }).click();
  await page.getByRole('radio', { name: /^审计/ }).waitFor();
  expect(complaints).toEqual([]);
  await close();

  const again = await open(browser, program, address);
  await again.page.getByText('这个链接已经用过了').waitFor();
  await again.close();
});

test('a newcomer joins in a browser in which a colleague is signed in', async ({ browser, program, community }) => {
  const { page, close } = await sitDown(browser, program, await community.operator.brings(community.id, 'chair'), '/');
  await page.goto(program.url + (await community.invite('member')));
  await page.getByRole('button', { name: '我还没有账号，新建一个' }).click();
  await page.getByLabel('姓名').fill('孙立新');
  await page.getByLabel('登录名').fill('sun');
  await page.getByLabel('密码', { exact: true }).fill(PASSWORD);
  await page.getByRole('button', { name: '加入' }).click();
  await page
    .getByRole('heading', { name: /^今天|链接不能用了/ })
    .first()
    .waitFor();
  expect(await page.locator('body').innerText()).toMatch(/孙立新/);
  await close();
});

test('work resumes after re-entering the password when a session expires', async ({ browser, program, community }) => {
  const chair = await community.operator.brings(community.id, 'chair');
  const { page, close } = await sitDown(browser, program, chair, '/account');
  await page.getByLabel('姓名', { exact: true }).fill('王大明');
  // End the session only after the click. Otherwise, any request could open the sign-in dialog over the button.
  await page.route(
    '**/api/v1/me/profile',
    async (route) => {
      await program.wait(40 * 86_400);
      await route.continue();
    },
    { times: 1 },
  );
  await page.getByRole('button', { name: '保存' }).click();
  const dialog = page.getByRole('dialog', { name: '请重新登录' });
  await dialog.getByLabel('密码', { exact: true }).fill(PASSWORD);
  await dialog.getByRole('button', { name: '登录' }).click();
  await page.getByText('姓名和手机号已保存').waitFor();
  await chair.signIn();
  expect(await chair.ok('GET', '/api/v1/me')).toMatchObject({ name: '王大明' });

  // A user who returns after the session has expired must sign in again.
  await page.goto('about:blank');
  await program.wait(40 * 86_400);
  await page.goto(`${program.url}/desk`);
  await page.getByLabel('登录名').fill(chair.login);
  await page.getByLabel('密码', { exact: true }).fill(PASSWORD);
  await page.getByRole('button', { name: '登录' }).click();
  await page.getByRole('heading', { name: '今天要做的事' }).waitFor();
  await close();
});

test('weak passwords are refused or flagged, and a new browser needs a code once sign-in codes are enabled', async ({
  browser,
  startProgram,
}) => {
  const program = await startProgram();
  const login = 'admin';
  const phone = '13804312345';
  const weak = 'a123456789';
  const link = program.operatorLink();
  const { page, complaints, close } = await open(browser, program, link.slice(program.url.length));
  const enterCode = async (): Promise<void> => {
    await page.getByText('验证码已发到尾号 2345 的手机').waitFor();
    const outbox = await program.ok<{ text: string }[]>('GET', '/api/test-outbox?last=1');
    await page.getByLabel('短信验证码').fill(/\d{6}/.exec(outbox[0]?.text ?? '')?.[0] ?? '');
    expect(await axeViolations(page)).toEqual([]);
    await page.keyboard.press('Enter');
  };
  const signIn = async (): Promise<void> => {
    await page.getByLabel('登录名').fill(login);
    await page.getByLabel('密码', { exact: true }).fill(weak);
    await page.keyboard.press('Enter');
  };
  await page.getByLabel('姓名').fill('王立');
  await signIn();
  await page.locator('.field.wrong').getByText('请不要用手机号、生日').waitFor();

  await program.ok('POST', '/api/v1/invitations/accept', {
    body: { secret: link.slice(link.indexOf('#') + 1), login, name: '王立', phone, password: weak },
  });
  await page.reload();
  await page.getByRole('button', { name: '去登录' }).click();
  await signIn();
  await page.getByRole('link', { name: '去换一个' }).waitFor();

  await page.goto(`${program.url}/desk#/security`);
  await page.getByRole('button', { name: '开启登录验证码' }).click();
  await enterCode();
  await page.getByRole('heading', { name: '登录验证码已开启' }).waitFor();

  await program.wait(60);
  await page.context().clearCookies();
  await page.reload();
  await signIn();
  await enterCode();
  await page.getByRole('row', { name: /用密码和验证码（或备用码）登录/ }).waitFor();
  expect([complaints, await axeViolations(page)]).toEqual([[], []]);
  await close();
});
