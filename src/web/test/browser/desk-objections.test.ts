/** Tests reading objections (which is logged), answering them publicly and revising the answers. */
import { sitDown } from './desk.ts';
import { expect, onTestFinished, test } from './fixtures.ts';
import { axeViolations } from './site.ts';
import { OWNERS, Stage } from './stage.ts';
import { pressButton } from './story.ts';
import { appointTellers, handOutPapers } from './tellers.ts';
import { Voting } from './voting.ts';

test('objections are answered from the roll’s display until voting', async ({ browser, program }) => {
  const stage = await Stage.new(program);
  const voting = new Voting(stage);
  onTestFinished(() => voting.close());
  await stage.publishRoll();

  const screen = (): string => `/c/${stage.community}/p/${stage.poll}/objections`;
  const fetchFirstObjection = async (): Promise<{
    version: number;
    answer?: { decision: string; summary: string; text: string; disputed?: object };
  }> => (await stage.chair.ok<{ items: [never] }>('GET', `${stage.path}/objections?limit=1`)).items[0];

  await test.step('a member answers an objection and later revises the answer', async () => {
    await stage.object('我家是 89.56 平方米，名册上写错了。');
    await stage.object('车位怎么不算？');
    const { page, complaints, outside, close } = await sitDown(browser, program, stage.members[0]!);
    await page.getByRole('link', { name: '2 条异议等待答复' }).click();
    await page.getByText('2 条异议等待答复：答复完，才能进入下一步').waitFor();
    const { tasks } = await stage.chair.ok<{ tasks: { kind: string; when: { zh: string } }[] }>(
      'GET',
      `/api/v1/communities/${stage.community}/tasks`,
    );
    const last = tasks.find(({ kind }) => kind === 'objections')!.when.zh;
    expect(last).toMatch(/月\d+日前$/);
    await page.getByRole('cell', { name: last }).first().waitFor();
    expect(await page.locator('.list thead td').evaluate((cell) => getComputedStyle(cell).borderTopWidth)).toBe('0px');
    expect(await axeViolations(page)).toEqual([]);

    await page.keyboard.press('j');
    await page.getByText('按 J 到下一条').waitFor();
    await page.keyboard.press('k');
    await page.keyboard.press('Enter');
    const dialog = page.getByRole('dialog');
    await dialog.getByText('我家是 89.56 平方米，名册上写错了。').waitFor();
    // All errors are reported together, and the public text must not contain the objector's name.
    await dialog.getByRole('button', { name: '公开答复' }).click();
    expect(await dialog.locator('.field .complaint').count()).toBe(3);
    expect(await axeViolations(page)).toEqual([]);
    await dialog.getByLabel('成立', { exact: true }).check();
    await dialog.getByText(/更正名册上的这一户.*不用重新公示/).waitFor();
    const toFlat = await dialog.getByRole('link', { name: /这一户/ }).getAttribute('href');
    await dialog.getByLabel('提的是什么').fill('王小明家的面积');
    await dialog.getByLabel('答复和理由').fill('已核对房产证，名册会更正。');
    await dialog.getByRole('button', { name: '公开答复' }).click();
    await dialog.getByText('这里有提出人的姓名或电话').waitFor();
    await dialog.getByLabel('提的是什么').fill('3-2-102 的面积');
    await dialog.getByRole('button', { name: '公开答复' }).click();
    await dialog.getByText('这里有提出人的房号').waitFor();
    await dialog.getByLabel('提的是什么').fill('某户面积与房产证不符');

    // A colleague answers first. The member sees both answers and chooses one.
    await stage.answer(1);
    await dialog.getByRole('button', { name: '公开答复' }).click();
    await dialog.getByText('按本次规则，车位面积不计入。').waitFor();
    await dialog.getByRole('button', { name: '换成新的答复' }).click();
    await page.getByText('答复已经公开').waitFor();
    expect((await fetchFirstObjection()).answer).toMatchObject({
      decision: 'upheld',
      summary: '某户面积与房产证不符',
      text: '已核对房产证，名册会更正。',
    });

    await page.getByLabel('显示', { exact: true }).selectOption('answered');
    await page.getByRole('button', { name: /改答复/ }).click();
    await dialog.getByLabel('部分成立').check();
    await dialog.getByRole('button', { name: '换成新的答复' }).click();
    await dialog.waitFor({ state: 'detached' });
    expect((await fetchFirstObjection()).answer?.decision).toBe('partly');

    // The objection links to the screen for correcting its flat, even though the owner typed the address freely.
    await page.goto(new URL(toFlat ?? '', page.url()).href);
    await page.getByRole('heading', { name: '3栋2单元102' }).waitFor();
    expect(await page.locator('main').textContent()).toContain('不用重新公示');
    expect([complaints, outside]).toEqual([[], []]);
    await close();
  });

  await test.step('similar objections can be answered together', async () => {
    for (const text of ['不同意。', '不同意！', '不同意！！']) await stage.object(text);
    const { page, close } = await sitDown(browser, program, stage.members[0]!);
    await page.getByRole('link', { name: '4 条异议等待答复' }).click();
    await page
      .getByRole('button', { name: /看全文/ })
      .nth(1)
      .click();

    const dialog = page.getByRole('dialog');
    await dialog.getByText('不同意。').waitFor();
    await dialog.getByLabel('不成立').check();
    await dialog.getByLabel('提的是什么').fill('不同意名册');
    await dialog.getByLabel('答复和理由').fill('没有写明哪里不对。');

    await dialog.getByText('别的几条也这样答复').click();
    await dialog.getByLabel('别的几条的编号').fill('5-3');
    await dialog.getByRole('button', { name: '公开答复' }).click();
    await dialog.getByText('一次最多 1000 条').waitFor();

    await dialog.getByLabel('别的几条的编号').fill('１，第3号 到 5');
    await dialog.getByRole('button', { name: '公开答复' }).click();
    await dialog.waitFor({ state: 'detached' });

    const { items } = await stage.chair.ok<{ items: { answer?: { decision: string } }[] }>(
      'GET',
      `${stage.path}/objections`,
    );
    expect(items.map(({ answer }) => answer?.decision)).toEqual([
      'partly',
      undefined,
      'rejected',
      'rejected',
      'rejected',
    ]);
    await close();
  });

  await test.step('after the announcement, an upheld objection names the flats that it affects', async () => {
    await stage.answer(2);
    await stage.waitFor('roll');
    await stage.step('open-nomination', {});
    for (const owner of OWNERS.slice(0, 5)) await stage.nominate(owner);
    await stage.publishCandidates();
    await stage.waitFor('candidates');
    await stage.announce();
    await voting.prepare();
    await stage.object('我家少算了一间。');

    const { page, complaints, close } = await sitDown(browser, program, stage.chair, screen());
    await page.getByRole('button', { name: /看全文，答复/ }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByLabel('成立', { exact: true }).check();
    await dialog.getByLabel('提的是什么').fill('某户面积');
    await dialog.getByLabel('答复和理由').fill('与登记簿不符。');
    await dialog.getByLabel('某几户的票').check();
    await dialog.getByRole('button', { name: '公开答复' }).click();
    await dialog.getByText('请至少加上一户').waitFor();

    await dialog.getByLabel('是哪几户').fill('3-2-102');
    await dialog.getByRole('button', { name: '加上' }).click();
    await dialog.getByRole('button', { name: '去掉' }).waitFor();
    await dialog.getByRole('button', { name: '公开答复' }).click();
    await page.getByText('没有等答复的异议').waitFor();
    type Objections = { items: { number: number; answer: { disputed: object } }[] };
    const findDisputed = ({ items }: Objections): object | undefined =>
      items.find(({ number }) => number === 6)?.answer.disputed;
    const forChair = await stage.chair.ok<Objections>('GET', `${stage.path}/objections`);
    expect(findDisputed(forChair)).toEqual({ people: 1, area_centi_m2: 8156 });

    // The area could identify the home.
    const forOwners = await program.ok<Objections>('GET', `/api/v1/public/polls/${stage.poll}/objections`);
    expect(findDisputed(forOwners)).toEqual({ people: 1 });
    expect(complaints).toEqual([]);
    await close();
  });

  await test.step('the chair prints a blank form, and enters an objection that came on paper', async () => {
    await stage.chair.signIn();
    const { page, complaints, close } = await sitDown(browser, program, stage.chair, screen());
    await page.getByRole('button', { name: '打印空白异议书' }).click();
    await page.getByText('哪里不对，应当是什么').waitFor();
    expect((await page.pdf({ preferCSSPageSize: true })).toString('latin1').match(/\/Type \/Page\b/g)).toHaveLength(1);
    await page.getByRole('button', { name: '关闭' }).click();

    await page.getByRole('button', { name: '录入书面异议' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByLabel('业主名册').check();
    for (const [label, text] of [
      ['异议内容', '漏了我家。'],
      ['提出人姓名', '欧阳春'],
      ['房号', '3-2-601'],
      ['联系电话', '无'],
    ] as const)
      await dialog.getByLabel(label).fill(text);
    expect(await axeViolations(page)).toEqual([]);
    await dialog.getByRole('button', { name: '记下异议' }).click();
    await page.getByText(/第 \d+ 号：已记下/).waitFor();

    const { items } = await program.ok<{ items: { name: string; about: string }[] }>(
      'GET',
      `/api/v1/public/polls/${stage.poll}/objections`,
    );
    expect(items.filter(({ name }) => name.startsWith('欧'))).toMatchObject([{ about: 'roll' }]);
    expect(complaints).toEqual([]);
    await close();
  });

  await test.step('an owner who disowns an envelope gets a replacement, and the tellers are told to set the first aside', async () => {
    await voting.opens();
    const [issuer, receiver] = await appointTellers(stage);
    const receive = (serial: string): Promise<unknown> =>
      receiver.ok('POST', `${stage.path}/papers/return`, { body: { serial, envelope: 'sound' } });
    const papers = await handOutPapers(stage, issuer, OWNERS.length + 1);
    const disowned = papers.find(({ address }) => address.room === '102')?.serial ?? '';
    await receive(disowned);
    await stage.object('我没有投过票。', undefined, 'ballot');

    const chair = await sitDown(browser, program, stage.chair, screen());
    await chair.page.getByRole('row', { name: '不是本人投的票' }).getByRole('button').click();
    await chair.page.getByLabel('成立', { exact: true }).check();
    await chair.page.getByLabel('某几户的票').check();
    await chair.page.getByRole('button', { name: /去掉.*102/ }).waitFor();
    await chair.page.getByLabel('提的是什么').fill('信封不是本人交的');
    await chair.page.getByLabel('答复和理由').fill('签名不符。');
    await pressButton(chair.page, '公开答复');
    await chair.page.getByText('答复已经公开').waitFor();
    await chair.close();

    const { page, close } = await sitDown(browser, program, issuer, `/c/${stage.community}/roll/3-2-102`);
    await pressButton(page, '业主说不是本人投的，补发一张');
    await pressButton(page, '确定补发');
    const instruction = await page.getByText('请把编号').innerText();
    await receive(/\w{4}-\w{4}/.exec(instruction)?.[0] ?? '');

    await page.goto(`${program.url}/desk#/c/${stage.community}/p/${stage.poll}/count`);
    expect(await page.getByText('请先挑出这些编号的').innerText()).toContain(disowned);
    await close();
  });
});
