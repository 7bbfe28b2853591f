/** The public page while people vote and afterwards: turnout, the log, and receipts, true and spoiled. */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import type { Browser } from '@playwright/test';
import { shortCode } from '../../src/base/short-code.ts';
import { sitDown } from './desk.ts';
import { expect, test } from './fixtures.ts';
import { fillFlat, proveOwner } from './identity.ts';
import { Program, type Person } from './program.ts';
import { LAPTOP, PHONE, Reader, text, USUAL_PHONE } from './reader.ts';
import { inSight } from './sight.ts';
import { axeViolations, expectWebAssembly, open, shoot } from './site.ts';
import { HELPER, OWNERS, Stage } from './stage.ts';
import { readCode } from './voter.ts';
import { Voting } from './voting.ts';

let browser: Browser;
let program: Program;
let stage: Stage;
let voting: Voting;
let reader: Reader;
let receipt: string;
let extract: string;
let supervisor: Person;

/** Blank first, then six candidates; 同意, 反对, 弃权. */
const CHOICES = [[0, 1, 1, 1, 1, 1, 0], [1, 0, 0], [0, 0, 1]];

test.beforeAll(async ({ browser: sharedBrowser }) => {
  browser = sharedBrowser;
  program = await Program.start();
  stage = await Stage.new(program);
  supervisor = await (await program.operator()).brings(stage.community, 'supervisor');
  voting = new Voting(stage);
  reader = new Reader(browser, program.url + stage.page);
  await stage.toAnnouncement();
  await voting.open();
  receipt = await voting.vote(7, CHOICES);
});
test.afterAll(async () => {
  voting.close();
  program.stop();
});

const tracker = (): string => receipt.split('\n')[5] ?? '';
const checkReceipt = (given: string, look: (words: string) => void): Promise<void> =>
  reader.visit('#/check', PHONE, async (page) => {
    await page.getByText('我有回执文件').click();
    await page.getByLabel('回执', { exact: true }).fill(given);
    await page.getByText('核对回执').click();
    await page.waitForSelector('main h2');
    look(await text(page));
    expect(await axeViolations(page)).toEqual([]);
  });

test('the public page follows a poll from the first vote to the final result', async () => {
  await test.step('shows turnout, never choices', async () => {
    await reader.sound(['', '#/turnout', '#/vote', '#/request', '#/check', '#/log', '#/files', '#/calendar'], 'open');
    await reader.visit('#/turnout', PHONE, async (page) => {
      expect(await text(page)).toMatch(/人数 12\.5%\s+还差 5 人\s+1 \/ 8 人\s+需要 6 人/);
      // Drawn as two bars, each with its mark where two thirds are.
      const drawn = await page.locator('.meter').evaluateAll((all) => all.map((meter) => [meter.querySelector('b')?.style.width, meter.querySelector('i')?.style.left]));
      expect(drawn).toEqual([['12.5%', '66.6667%'], [expect.stringMatching(/^10\.000\d%$/), '66.6667%']]);
      expect(await text(page)).toContain('负责计票和监督的人能看到精确的面积合计');
    });
    // Who helps, for whoever does not get on with it.
    await reader.visit('', USUAL_PHONE, async (page) => {
      await expect.poll(() => page.innerText('.so-far')).toMatch(/已有 1 人投票\s+人数 12\.5%\s+还差 5 人\s+面积不少于 10%\s+最多还差 [\d.]+ ㎡/);
      expect(await inSight(page.locator('h1, .so-far, .foot .button'))).toBe(4);
      expect(await text(page)).toContain(HELPER.name);
      expect(await page.locator('.helper a').getAttribute('href')).toBe('tel:043188880000');
    });
  });

  await test.step('says yes to a true receipt, by its text and by its tracker', async () => {
    await checkReceipt(receipt, (words) => {
      expect(words).toContain('您的选票已经计入公开记录');
      expect(words).toContain('第 1 条');
      expect(words).toContain('您不用再做什么');
      expect(words).not.toContain('作废');
    });
    // As it comes out of a messenger: other line ends, blanks around it.
    await checkReceipt(`  \n${receipt.trim().replace(/\n/g, '\r\n')}  `, (words) => expect(words).toContain('您的选票已经计入公开记录'));
    await reader.visit(`#/check/${encodeURIComponent(tracker())}`, PHONE, async (page) => {
      await page.waitForSelector('text=您的选票已经计入公开记录');
      await page.reload();
      await page.waitForSelector('text=您的选票已经计入公开记录');
    });
  });

  await test.step('says first to scan again, and finds a ballot by its short code however it is typed', async () => {
    const code = shortCode(tracker());
    await reader.visit('#/check', USUAL_PHONE, async (page) => {
      const lookUp = async (typed: string, answer: string): Promise<void> => {
        await page.getByLabel('或者输入查票码').fill(typed);
        await page.getByRole('button', { name: '查我的票' }).click();
        await page.getByText(answer).waitFor();
      };
      expect(await inSight(page.getByText('再扫一次二维码'))).toBe(1);
      expect(await text(page)).not.toContain('投过一票');
      await lookUp(code.slice(1), '查票码是 12 个字母和数字');
      await lookUp(code.replace(/^./, code.startsWith('A') ? 'B' : 'A'), '公开记录里没有这个查票码');
      await lookUp(code.toLowerCase().replace(/1/g, 'l').replace(/0/g, 'o').replace(/-/g, ' '), '您的选票已经计入公开记录');
      expect(await text(page)).toContain(code);
      expect(await text(page)).not.toContain(tracker());
      await shoot(page, 'checked');
    });
    // A service that answers for a ballot that it lacks with the true receipt of another.
    reader.spoil = (path) => (path.includes('/receipts/') ? { status: 200, type: 'application/json', body: JSON.stringify({ receipt }) } : undefined);
    await reader.visit(`#/check/${'A'.repeat(43)}`, PHONE, async (page) => {
      await page.getByText('系统给的是另一张票的回执').waitFor();
      expect(await text(page)).not.toContain('已经计入');
    });
    reader.mend();
  });

  await test.step('takes a request for a new slip, and says who comes and when, also after a reload', async () => {
    await program.avoidMidnight();
    const [room] = OWNERS[5];
    await reader.visit('#/vote', USUAL_PHONE, async (page) => {
      await page.getByRole('link', { name: '通知单丢了，或没收到' }).click();
      await fillFlat(page, { building: '3', stair: '2', room: '999' });
      await page.click('button[type=submit]');
      await page.getByRole('alert').waitFor();
      await fillFlat(page, { building: '3', stair: '2', room });
      await page.click('button[type=submit]');
      await page.getByText('原来的通知单仍然能用').waitFor();
      await page.reload();
      expect(await page.locator('.request-card').innerText()).toMatch(/补领投票通知单\s*明天送到[^]*上门，晚 7 点前/);
      expect(await axeViolations(page)).toEqual([]);
      await shoot(page, 'request-slip');
      await page.getByRole('link', { name: '回小区首页' }).click();
      await page.getByRole('link', { name: /补领投票通知单/ }).waitFor();
    });
    await stage.chair.signIn();
    expect((await stage.chair.ok('GET', `${stage.path}/homes?mark=requested`)).items).toMatchObject([{ room, requests: [{ wants: 'slip', with_slip: false }] }]);
  });

  await test.step('tells an owner far away with an old number who does what, and the chair whom to call', async () => {
    await program.avoidMidnight();
    const [room] = OWNERS[4];
    const estate = new Reader(browser, `${program.url}/e/${stage.community}`);
    await estate.sound(['#/away', `#/away/${stage.poll}`, `#/paper/${stage.poll}`], 'ways');
    await reader.visit('#/vote', USUAL_PHONE, async (page) => {
      await page.getByRole('link', { name: '人在外地' }).click();
      await page.getByLabel('邮寄纸质选票').check();
      await page.getByText('票上印有您的面积').waitFor();
      await fillFlat(page, { building: '3', stair: '2', room });
      await page.getByLabel('您现在用的电话').fill('139 0000 2468');
      await page.getByText('先用电话或视频核对您是业主').waitFor();
      await page.click('button[type=submit]');
      await expect(page.getByLabel('选票寄到哪里')).toBeFocused();
      await page.getByLabel('选票寄到哪里').fill('海南省海口市椰林路 5 号 王芳');
      await shoot(page, 'request-away-form');
      await page.click('button[type=submit]');
      await page.getByText('明天回电话').waitFor();
      expect(await text(page)).toContain(`寄回${HELPER.place}`);
      await shoot(page, 'request-away');
    });
    const { page, close } = await sitDown(browser, program, stage.chair, `/c/${stage.community}/p/${stage.poll}/homes?mark=requested`);
    await page.getByRole('button', { name: '答复申请' }).click();
    await page.getByRole('button', { name: '看电话' }).click();
    await page.getByRole('link', { name: '13900002468' }).waitFor();
    expect(await axeViolations(page)).toEqual([]);
    await shoot(page, 'request-away-desk');
    await page.getByText('用视频看身份证和房产证').waitFor();
    await close();
  });

  await test.step('says no to a spoiled one, and why', async () => {
    const lines = receipt.split('\n');
    const spoiled = (at: number, from: RegExp, to: string): string => lines.map((line, index) => (index === at ? line.replace(from, to) : line)).join('\n');
    const cases: readonly (readonly [string, string])[] = [
      // Another place, another tracker, another origin, no signature, not a receipt at all.
      [spoiled(3, /1/, '2'), '签名是假的'],
      [spoiled(5, /^./, (tracker().startsWith('A') ? 'B' : 'A')), '签名是假的'],
      [spoiled(1, /127/, '128'), '签名是假的'],
      [receipt.replace(/— 127/, '— 128'), '不是本次表决的系统签的'],
      ['我的回执', '不完整，或者被改过'],
    ];
    for (const [given, why] of cases) {
      await checkReceipt(given, (words) => {
        expect(words).toContain('没有通过核对');
        expect(words).toContain(why);
        expect(words).not.toContain('已经计入');
      });
    }
    await reader.visit(`#/check/${'A'.repeat(43)}`, PHONE, async (page) => {
      await page.waitForSelector('text=公开记录里没有这个查票码');
    });
  });

  await test.step('catches a service that breaks its promise, and does not blame one that is silent', async () => {
    const good = await program.ok('GET', `/api/v1/public/polls/${stage.poll}/log/inclusion?index=1&size=2`);
    reader.spoil = (path) => {
      if (!path.includes('/log/inclusion')) return undefined;
      const proof = good.proof.map((hash: string) => hash.replace(/^./, (digit) => (digit === '0' ? '1' : '0')));
      return { status: 200, type: 'application/json', body: JSON.stringify({ ...good, proof }) };
    };
    await checkReceipt(receipt, (words) => {
      expect(words).toContain('没有通过核对');
      expect(words).toContain('公开记录与它矛盾');
      expect(words).toContain('请保存回执和这个画面');
    });
    reader.spoil = (path) => (path.includes('/log/checkpoint') ? { status: 502, type: 'text/html', body: '<h1>Bad Gateway</h1>' } : undefined);
    await checkReceipt(receipt, (words) => {
      expect(words).toContain('现在没有查成');
      expect(words).not.toContain('没有通过核对');
    });
    reader.mend();
  });

  await test.step('checks the log on this device: all of it, and that it only grew', async () => {
    const { page, context, complaints } = await reader.open('#/log', PHONE);
    const check = async (): Promise<string> => {
      await page.getByText('在这部设备上核对').click();
      await page.waitForFunction(() => !document.body.innerText.includes('正在核对') && document.querySelectorAll('.findings li').length > 1);
      return (await page.locator('.findings').allInnerTexts()).join();
    };
    expect(await check()).toContain('这部设备第一次看');
    expect(await check()).toContain('和您上次看到的一样');
    const kept = await page.locator('pre').textContent();
    await voting.vote(8, CHOICES);
    await page.reload();
    const grown = await check();
    expect(grown).toContain('全部记录逐条算过');
    expect(grown).toContain('只是变长了');
    // A checkpoint from somebody else's notes.
    await page.getByText('我有以前的防改码').click();
    await page.getByLabel('以前保存的').fill(kept ?? '');
    await page.getByText('比较', { exact: true }).click();
    await page.waitForSelector('text=您给的防改码对得上');
    expect(await axeViolations(page)).toEqual([]);
    // An entry that is another one than was signed for.
    reader.spoil = (path) => {
      if (!path.includes('/log/entries')) return undefined;
      const items = [0, 1, 2].map((index) => ({ index, hash: String(index).repeat(64) }));
      return { status: 200, type: 'application/json', body: JSON.stringify({ items }) };
    };
    expect(await check()).toContain('公开记录被改过或缩短过');
    reader.mend();
    expect(complaints).toEqual([]);
    await context.close();
  });

  await test.step('shows every entry once the voting has ended, and whether the ballot still counts', async () => {
    // Enough for a decision: both two thirds.
    for (const number of [1, 2, 3, 4, 5]) await voting.vote(number, CHOICES);
    await voting.end();
    await reader.sound(['', '#/log', '#/check', '#/files'], 'closed');
    await checkReceipt(receipt, (words) => expect(words).toContain('这张票有效'));
    await reader.visit('#/log', PHONE, async (page) => {
      await page.getByText('一条一条看').click();
      await page.waitForSelector('.entries');
      const words = await text(page);
      expect(words).toContain('投票开始');
      expect(words).toContain(tracker());
    });
  });

  await test.step('shows the result in the words of the law, and what proves it', async () => {
    await voting.count();
    await reader.sound([''], 'counted');
    await stage.step('publish-result', null);
    await reader.sound(['', '#/result', '#/objections/result', '#/files', '#/calendar'], 'published');
    await reader.visit('#/result', PHONE, async (page) => {
      const words = await text(page);
      expect(await page.locator('.result-verdict h2').innerText()).toBe('表决有效：5 人当选，1 项通过');
      expect(await page.locator('.result-verdict h2').evaluate((own) => own.getBoundingClientRect().bottom < innerHeight)).toBe(true);
      expect(words).toMatch(/是否选聘绿园物业服务有限公司\s*通过/);
      // Special matter, everybody abstained.
      expect(words).toMatch(/是否续筹维修资金\s*未形成决定/);
      expect(words).toContain('没有通过，也不算被否决');
      expect(words).toMatch(/参与 7 人\s*87\.5%/);
      expect(words).not.toContain('同意票');
      // Both majorities of each candidate, by people and by area, against half of those that took part.
      const ranking = page.locator('.ranking > li');
      expect((await ranking.first().innerText()).replace(/\s+/g, ' ')).toMatch(/^1 .+ 7 人 面积过半 当选$/);
      expect(await ranking.locator('.meter > i').evaluateAll((all) => all.map((mark) => mark.style.left))).toEqual(Array(12).fill('50%'));
      // The words of the law are folded away, and within them what another rule would make of it.
      expect(words).not.toContain('民法典第二百七十八条');
      await page.getByText('法律表述').click();
      expect(await text(page)).toContain('民法典第二百七十八条');
      expect(await text(page)).not.toContain('对照（');
      await page.getByText('签名已核对').click();
      await page.waitForSelector('text=证书的签名是真的');
      await page.getByText('全部数字').click();
      expect(await axeViolations(page)).toEqual([]);
      await shoot(page, 'published-votes');
      const record = page.waitForEvent('download');
      await page.getByText('下载选举档案').click();
      expect((await record).suggestedFilename()).toBe('record.zip');
    });
    // A service that shows another result than it signed.
    const path = `/api/v1/public/polls/${stage.poll}/result`;
    const told = await program.ok('GET', path);
    told.certified.items[0].elected.reverse();
    reader.spoil = (asked) => (asked === path ? { status: 200, type: 'application/json', body: JSON.stringify(told) } : undefined);
    await reader.visit('#/result', PHONE, async (page) => {
      await page.waitForSelector('text=请不要相信这一页');
    });
    reader.mend();
  });

  await test.step('says the verdict in the first screen, and makes a picture of it', async () => {
    await reader.visit('', USUAL_PHONE, async (page) => {
      expect(await page.innerText('h1')).toBe('表决有效：5 人当选，1 项通过');
      expect(await inSight(page.locator('.faces li'))).toBe(5);
      expect(await page.locator('.outcomes .tag').allInnerTexts()).toEqual(['通过', '未形成决定']);
      expect(await inSight(page.locator('.outcomes .tag').first())).toBe(1);
      expect(await page.innerText('.outcomes')).toContain('没有通过，也不算被否决');
      await page.getByRole('link', { name: '保存结果图片' }).click();
      const picture = page.getByRole('img', { name: /5 人当选.*结果还在公示/ });
      expect(await readCode(page, picture)).toBe(program.url + stage.page);
      expect(await axeViolations(page)).toEqual([]);
      const saved = page.waitForEvent('download');
      await page.getByRole('link', { name: '下载图片' }).click();
      expect((await saved).suggestedFilename()).toBe('result.png');
    });
  });

  await test.step('shows by room who took part, and leads whoever did not to object', async () => {
    await reader.sound(['#/participants'], 'published');
    await reader.visit('#/participants', PHONE, async (page) => {
      const look = async (room: string): Promise<string> => {
        await page.getByLabel('您家的房号').fill(room);
        await page.getByRole('button', { name: '查找' }).click();
        await expect.poll(() => text(page).then((shown: string) => shown.includes('名单上没有这个房号') === (room !== `3-2-${OWNERS[0][0]}`) && !shown.includes('正在读取'))).toBe(true);
        return text(page);
      };
      expect(await text(page)).toContain('7 人');
      await page.waitForSelector('text=✓ 人数和面积与结果证书相同');
      expect(await look(OWNERS[0][0])).toContain('名单上没有这个房号');
      const found = await look(`3-2-${OWNERS[0][0]}`);
      expect(found).toContain('名单上有：参加了表决');
      expect(found).not.toContain(OWNERS[0][1]);
      await shoot(page, 'participants-found');
      expect(await axeViolations(page)).toEqual([]);
      // Number 6 did not vote.
      expect(await look(`3-2-${OWNERS[5][0]}`)).toContain('名单上没有这个房号');
      await page.getByRole('button', { name: '看整个名单' }).click();
      await page.waitForSelector('section .cards');
      expect(await page.locator('section .cards > li').count()).toBe(7);
      await look(`3-2-${OWNERS[0][0]}`);
      const saved = page.waitForEvent('download');
      await page.getByRole('link', { name: '下载参加证明' }).click();
      extract = readFileSync(await (await saved).path(), 'utf8');
      expect(extract).toContain(`["3-2-${OWNERS[0][0]}"]`);

      const flat = `3栋2单元${OWNERS[0][0]}`;
      await page.getByText('我没投过票').click();
      await page.waitForSelector('main form input:checked', { state: 'attached' });
      expect(await page.locator('main input:checked').count()).toBe(1);
      expect(await page.getByLabel('您家的房号').inputValue()).toBe(flat);
      expect(await page.getByLabel('您的意见').inputValue()).toContain(`${flat}，但我没有投过票`);

      // A neighbour's flat is not taken for the objector's own.
      await page.goBack();
      await page.getByRole('button', { name: '查找' }).waitFor();
      await look(`3-2-${OWNERS[0][0]}`);
      await page.getByText('这户邻居不可能投过票').click();
      await page.getByText(`异议针对：${flat}`).waitFor();
      expect(await page.getByLabel('您家的房号').inputValue()).toBe('');
      expect(await axeViolations(page)).toEqual([]);
      await shoot(page, 'objection-filled-in');
      await page.getByLabel('您的姓名').fill('欧阳春');
      await page.getByLabel('您家的房号').fill('5-1-101');
      await page.getByLabel('怎么联系您').fill('13904317788');
      await page.click('button[type=submit]');
      await page.waitForSelector('text=已经收到');
    });
    // Whoever voted for others may want to leave them out.
    const told = await program.ok('GET', `/api/v1/public/polls/${stage.poll}/participants`);
    reader.spoil = (path) => (path.includes('/participants') ? { status: 200, type: 'application/json', body: JSON.stringify({ ...told, took_part: { ...told.took_part, people: 6 } }) } : undefined);
    await reader.visit('#/participants', PHONE, (page) => page.waitForSelector('text=✗ 人数或面积与结果证书不同').then(() => undefined));
    // Nobody who left the page open still sees names when the service has taken the list down.
    reader.spoil = (path) =>
      path.includes('/participants') ? { status: 410, type: 'application/problem+json', body: JSON.stringify({ status: 410, code: 'participants_taken_down', title: '' }) } : undefined;
    await reader.visit('#/participants', PHONE, async (page) => {
      await page.waitForSelector('text=参加名单公示期已满');
      expect(await page.locator('.cards').count()).toBe(0);
    });
    reader.mend();
  });

  await test.step('offers time stamps among the files, where there are any', async () => {
    const body = JSON.stringify({ opening: { digest: '0'.repeat(64), time: '2026-06-20T01:00:03Z' } });
    reader.spoil = (path) => (path.endsWith('/time-stamps') ? { status: 200, type: 'application/json', body } : undefined);
    await reader.visit('#/files', PHONE, async (page) => {
      const link = page.getByRole('link', { name: /时间戳/ });
      expect(await link.innerText()).toMatch(/锁定的内容\s*2026年6月20日 09:00/);
      expect(await link.getAttribute('href')).toMatch(/\/opening\.tsr$/);
      await shoot(page, 'files-time-stamp');
    });
    reader.mend();
  });

  await test.step('shows a supervisor how the ballot of that flat came', async () => {
    const { page, complaints, close } = await sitDown(browser, program, supervisor, `/c/${stage.community}/p/${stage.poll}/objections`);
    await page.getByRole('row', { name: /不是本人投的票/ }).getByRole('button').click();
    const dialog = page.getByRole('dialog');
    await dialog.getByRole('button', { name: '看这一户的票是怎么来的' }).click();
    await dialog.getByRole('heading', { name: `3栋2单元${OWNERS[0][0]}` }).waitFor();
    expect(await dialog.locator('tbody tr').last().innerText()).toMatch(/手机[^]*有效/);
    await dialog.getByRole('button', { name: '下载参加证明' }).waitFor();
    expect(await axeViolations(page)).toEqual([]);
    await shoot(page, 'objection-ballots');
    expect(complaints).toEqual([]);
    await close();
    // An open objection would keep the result from becoming final.
    await stage.chair.signIn();
    const { items } = await stage.chair.ok<{ items: { number: number }[] }>('GET', `${stage.path}/objections?answered=false`);
    const answer = { decision: 'rejected', summary: '对一张票的异议', answer: '已核查。', disputed: { people: 1, area_centi_m2: 8000 } };
    await stage.chair.ok('POST', `${stage.path}/objection-answers`, { body: { numbers: items.map(({ number }) => number), answer } });
  });

  await test.step('leads the auditor’s page to the record that the service writes, and the receipt is in it', async () => {
    const { page, context, complaints } = await open(browser, `${program.url}/verify?poll=${stage.poll}`, { width: 390, height: 844 });
    await page.locator('.conclusion').waitFor({ timeout: 170_000 });
    expect(await page.locator('.conclusion').textContent()).toContain('各项检查都通过');
    expect(await page.locator('.failed, .impossible').count()).toBe(0);
    const kept = page.locator('.kept');
    await kept.locator('input[type=file]').setInputFiles([{ name: 'receipt.txt', mimeType: 'text/plain', buffer: Buffer.from(receipt) }]);
    expect(await kept.locator('li.passed').textContent()).toContain('这张选票在公开记录第 1 条');
    // The head that hangs at the board by now counts entries that came after the record was made: the page fetches them from the service.
    const head = await program.bytes(`/api/v1/public/polls/${stage.poll}/log/checkpoint`);
    await kept.locator('input[type=file]').setInputFiles([{ name: 'checkpoint.txt', mimeType: 'text/plain', buffer: Buffer.from(head) }]);
    await kept.locator('li').nth(1).waitFor();
    expect(await kept.locator('li').nth(1).innerText()).toMatch(/通过[^]*档案做好以后又记了 \d+ 条/);
    expect(await page.locator('.band.passed').count()).toBe(2);
    for (const [index, copy, words] of [
      [2, extract, /3-2-\d+.*有一张表决票计入了这个结果/],
      [3, extract.replace('["3-', '["4-'), /签名/],
    ] as const) {
      await kept.locator('input[type=file]').setInputFiles([{ name: `extract-${index}.txt`, mimeType: 'text/plain', buffer: Buffer.from(copy) }]);
      const verdict = await kept.locator('li').nth(index).innerText();
      expect([words.test(verdict), verdict.includes('计入了这个结果')], verdict).toEqual([true, copy === extract]);
    }
    expect(await axeViolations(page)).toEqual([]);
    await expectWebAssembly(page);
    await shoot(page, 'verify-live');
    expect(complaints).toEqual([]);
    await context.close();
  });

  await test.step('gives the record only to owners who prove who they are, a month after the result is final', async () => {
    await program.wait(20 * 86_400);
    await stage.comesTo('final');
    await program.wait(31 * 86_400);
    const [room, name, phone] = OWNERS[0];
    await reader.visit('#/files', USUAL_PHONE, async (page) => {
      await page.getByText('选举档案的公开期已满').waitFor();
      expect(await page.locator('a[href$="/record"], a[href$=".bel"], a[href$="/area.json"]').count()).toBe(0);
      await page.getByRole('button', { name: '业主下载选举档案' }).click();
      await page.getByLabel('业主姓名').waitFor();
      expect(await axeViolations(page)).toEqual([]);
      await shoot(page, 'record-owner');
      await proveOwner(page, program, { unit: { building: '3', stair: '2', room }, name, phone });
      const [record] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: '下载选举档案' }).click()]);
      const result = await program.ok<{ record_digest: string }>('GET', `/api/v1/public/polls/${stage.poll}/result`);
      expect(createHash('sha256').update(readFileSync(await record.path())).digest('hex')).toBe(result.record_digest);
    });
    await checkReceipt(receipt, (words) => expect(words).toContain('公开期已满'));
    const { page, context } = await open(browser, `${program.url}/verify?poll=${stage.poll}`, USUAL_PHONE);
    await page.getByText('这次表决的档案已过公开期').waitFor();
    await context.close();
  });
});

test('draws the lot that decides equal votes again, and says so when the seat went to another', async () => {
  const own = await Program.start();
  const tied = await Stage.new(own, [{ key: 'tie', value: 'lot', basis: 'S', source: '业主大会议事规则 9' }]);
  const votes = new Voting(tied);
  try {
    await tied.toAnnouncement();
    await votes.open();
    // Five want the last two, and three of the first four; three want the first four. One seat is left for two with five votes each.
    for (let voter = 1; voter <= OWNERS.length; voter += 1) {
      const wants = voter <= 5;
      const first = [0, 1, 2, 3].map((candidate) => (wants && candidate === (voter - 1) % 4 ? 0 : 1));
      await votes.vote(voter, [[0, ...first, wants ? 1 : 0, wants ? 1 : 0], [1, 0, 0], [1, 0, 0]]);
    }
    await votes.end();
    await votes.count();
    await tied.step('publish-result', null);
    const look = new Reader(browser, own.url + tied.page);
    await look.visit('#/result', PHONE, async (page) => {
      expect(await text(page)).toContain('有 1 席得票相同，要另行决定');
      expect(await page.locator('#tie-lot').count()).toBe(0);
    });
    await tied.chair.signIn();
    const from = new Date((await own.now()) + 600_000).toISOString();
    const { entrants } = await tied.chair.ok('POST', `${tied.path}/tie-lot`, { body: { source: '双色球 2026058 期开奖号码', seed_from: from } });
    await look.visit('#/result', PHONE, async (page) => {
      await page.waitForSelector('#tie-lot');
      const words = await text(page);
      for (const said of [...entrants, '双色球 2026058 期开奖号码', '种子还没有公布']) expect(words).toContain(said);
      expect(words).not.toContain('抽中');
    });
    await own.wait(601);
    const seed = '03 08 11 19 25 31 + 07';
    await tied.chair.signIn();
    const lot = await tied.chair.ok('POST', `${tied.path}/tie-lot/seed`, { body: { seed } });
    // As a stranger does it.
    const ticket = (name: string): string => createHash('sha256').update(`yepiao/draw/v1|${seed}|${name}`).digest('hex');
    const [winner, second] = [...entrants].sort((one, other) => (ticket(one) < ticket(other) ? -1 : 1));
    await look.sound(['#/result'], 'tie-lot');
    await look.visit('', PHONE, async (page) => {
      expect((await page.locator('.faces li').allInnerTexts()).slice(4).map((name) => name.trim())).toEqual([winner]);
    });
    for (const size of [PHONE, LAPTOP]) {
      await look.visit('#/result', size, async (page) => {
        await page.waitForSelector('text=在这部设备上重新抽了一遍：顺序相同');
        const words = await text(page);
        expect(words).toContain(`抽中，当选：${winner}`);
        expect(words).toContain(`候补（按次序）：${second}`);
        await page.getByText('您也可以自己验算').click();
        expect(await page.locator('pre').innerText()).toContain(`yepiao/draw/v1|${seed}|${entrants[0]}`);
        expect(await axeViolations(page)).toEqual([]);
        await shoot(page, `tie-lot-open-${size.width}`);
      });
    }
    // A service whose order is the number's, and that gives the seat to the other; one with another order; one with somebody who is not tied.
    const [{ seats, alternates, nothing }] = lot.settled;
    const told = [
      { ...lot, settled: [{ seats: alternates, alternates: seats, nothing }] },
      { ...lot, order: [...lot.order].reverse() },
      { ...lot, entrants: [...entrants, '别人'] },
    ];
    for (const body of told) {
      look.spoil = (asked) => (asked.endsWith('/tie-lot') ? { status: 200, type: 'application/json', body: JSON.stringify(body) } : undefined);
      await look.visit('#/result', PHONE, async (page) => {
        await page.waitForSelector('text=在这部设备上重新抽了一遍：顺序不同');
        expect(await axeViolations(page)).toEqual([]);
      });
    }
  } finally {
    votes.close();
    own.stop();
  }
});
