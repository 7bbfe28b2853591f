/** An owner starts from the stairwell's QR code and ends with a printed report that includes their own response. */
import { readFileSync } from 'node:fs';
import { readCodes } from './copier.ts';
import { open } from './desk.ts';
import { PHONE, tap } from './doors.ts';
import { Estate, OWNERS } from './estate.ts';
import { expect, onTestFinished, SPRING, test } from './fixtures.ts';
import { proveOwner } from './identity.ts';
import { publishList } from './lists.ts';
import { makeOld } from './oldest.ts';
import { PASSWORD } from './program.ts';
import { printReport } from './report.ts';
import { axeViolations, shoot, tooSmall } from './site.ts';

test.use({ serveOptions: SPRING });

test('an owner can get from the poster to a printed report that includes their response', async ({
  browser,
  program,
}) => {
  const estate = await Estate.create(program, { owners: OWNERS.slice(0, 1) });
  const title = '3栋加装电梯';
  const vote = {
    purpose: 'signed_vote',
    subject: 'rebuilding',
    title,
    text: '方案见公告栏。',
    convener: 'preparatory_group',
  };
  const { id, opens_at } = await publishList(estate, vote);
  await program.wait((Date.parse(opens_at) - (await program.now())) / 1000 + 1);

  await estate.chair.signIn();
  const poster = await browser.newPage({ viewport: { width: 900, height: 1200 } });
  await poster.setContent(await estate.chair.ok<string>('GET', `${estate.path}/board/poster`));
  const fingerprint =
    /小区印记\s+((?:\w{4} ){4}\w{4})/.exec(await poster.innerText('body'))?.[1] ?? 'none on the poster';
  const [address = ''] = await readCodes(poster.locator('body'), 'stair-poster', 'print');
  await poster.close();
  expect(address).toBe(program.url + estate.page);

  const context = await browser.newContext({ ...PHONE, viewport: { width: 390, height: 844 } });
  await makeOld(context);
  const { page, complaints, outside } = await open(browser, program, new URL(address).pathname, context);
  onTestFinished(() => context.close());
  const follow = (name: string): Promise<void> => page.getByRole('link', { name }).first().click();
  await follow(title);
  await page.getByLabel('同意', { exact: true }).check();
  await tap(page, '下一步：确认是您本人');
  const owner = estate.findOwner('3', '101');
  await proveOwner(page, program, owner);
  await tap(page, `以${owner.name}的名义投出`);
  // The receipt is text, so it scales in large-text mode. The fingerprint appears only on the saved picture.
  await page.locator('.line-receipt').getByText('第 1 条').waitFor();
  expect(await page.innerText('main')).not.toContain('印记');
  const kept = page.getByRole('img', { name: fingerprint });
  expect(await kept.count()).toBe(0);
  const saving = page.waitForEvent('download');
  await follow('保存回执图片');
  await kept.waitFor();
  const picture = { name: '回执.png', mimeType: 'image/png', buffer: readFileSync(await (await saving).path()) };

  await follow('核对这张回执');
  await page.getByRole('heading', { name: '回执是真的，记录还在' }).waitFor();
  expect(await page.innerText('main')).toMatch(
    new RegExp(`${title}[^]*回执：第 1 条[^]*只是系统现在的说法[^]*${fingerprint}`),
  );
  expect([await axeViolations(page), await tooSmall(page)]).toEqual([[], []]);
  await shoot(page, 'receipt-running');
  const link = page.url();

  await estate.chair.change('POST', `${estate.path}/lists/${id}/close`, {});
  // Verify with nothing but the saved picture.
  await page.goto(`${program.url}/verify`);
  await page.locator('input[type=file]').setInputFiles(picture);
  await page.locator('.verdict.passed .own').waitFor();
  expect(await page.locator('.verdict').innerText()).toMatch(
    /全部检查通过[^]*记名表决：通过[^]*回执：第 1 条[^]*没有改过[^]*看不出它是否计入[^]*只有工作人员的说法/,
  );
  expect([await axeViolations(page), await tooSmall(page)]).toEqual([[], []]);
  await shoot(page, 'receipt-ended');

  // The picture's QR code gives the same result, and the report can be printed from there.
  await page.goto('about:blank');
  await page.goto(link);
  await page.locator('.verdict.passed .own').waitFor();
  expect(await printReport(page, 'own-line')).toMatch(
    new RegExp(`${title}[^]*回执：第 1 条[^]*没有重算[^]*不能证明[^]*${fingerprint}`),
  );

  // The owner's page has the response behind the hash, so they can add their flat and answer to the report without
  // help.
  await follow('让报告写上我家的房号和选择');
  await page.locator('.foot').getByRole('link', { name: '核对这张回执' }).click();
  await page.locator('.verdict.passed .own', { hasText: '同意' }).waitFor();
  expect(await printReport(page, 'own-answer')).toMatch(
    /回执：第 1 条[^]*3栋1单元101[^]*同意[^]*公开的文件不能证实[^]*须由本人再出示/,
  );

  // The chair's full evidence file is recounted, and shows the owner's response.
  const session = await program.ok<{ access_token: string }>('POST', '/api/v1/sessions', {
    body: { login: estate.chair.login, password: PASSWORD },
  });
  const full = await context.request.get(`${program.url}${estate.path}/lists/${id}/evidence.zip`, {
    headers: { Authorization: `Bearer ${session.access_token}` },
  });
  await page
    .locator('input[type=file]')
    .setInputFiles({ name: 'evidence.zip', mimeType: 'application/zip', buffer: await full.body() });
  await page.getByRole('heading', { name: '重算结果一致' }).waitFor();
  expect(await page.locator('.verdict .own').innerText()).toMatch(/3栋1单元101.*同意。已计入/);
  expect([...complaints, ...outside]).toEqual([]);
});
