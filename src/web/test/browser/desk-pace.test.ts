/** Times the tellers' work for benches/README.md. It runs only with `YEPIAO_BENCH=1`. */
import { expect, it, onTestFinished } from 'vitest';
import { sitDown } from './desk.ts';
import { Program } from './program.ts';
import { launch } from './site.ts';
import { HELPER, idNumber, Stage } from './stage.ts';
import { Stopwatch } from './stopwatch.ts';
import { appointTellers, handOutPapers } from './tellers.ts';
import { Voting } from './voting.ts';

it.runIf(process.env['YEPIAO_BENCH'])(
  'measures the time to enter 50 envelopes and 100 ballots with four items each',
  async () => {
    const [browser, program] = await Promise.all([launch(), Program.start()]);
    onTestFinished(() => browser.close().then(() => program.stop()));

    const stage = await Stage.new(
      program,
      [],
      ['甲', '乙', '丙', '丁'].map((name) => ({ type: 'matter', subject: 'other_major', title: `事项${name}` })),
    );
    await stage.publishRoll(
      [
        '楼栋,单元,房号,专有面积,权利人姓名,证件号码',
        ...Array.from({ length: 100 }, (_, at) => `3,2,${101 + at},${60 + (at % 60)}.56,王桂兰,${idNumber(at + 1)}`),
      ].join('\n'),
    );
    await stage.waitFor('roll');
    await stage.announce();
    await stage.says(HELPER);

    const voting = new Voting(stage);
    onTestFinished(() => voting.close());
    await voting.open();
    const [giver, teller] = await appointTellers(stage);
    const papers = await handOutPapers(stage, giver, 100);

    const stopwatch = new Stopwatch();
    const openScreen = async (screen: string) => {
      const { page } = await sitDown(browser, program, teller, `/c/${stage.community}/p/${stage.poll}/${screen}`);
      await page.locator('.balance').waitFor();
      await stopwatch.watch(page.context());
      await page.reload();
      return page;
    };

    const desk = await openScreen('envelopes');
    await desk.getByLabel(/扫信封/).waitFor();
    await stopwatch.measure('50 envelopes, each until its verdict', async () => {
      for (const { serial } of papers.slice(0, 50)) {
        await desk.keyboard.type(`${serial}\n`);
        await desk.waitForFunction((own) => document.querySelector('.verdict.good')?.textContent.includes(own), serial);
      }
    });
    for (const { serial } of papers.slice(50))
      await teller.ok('POST', `${stage.path}/papers/return`, { body: { serial, envelope: 'sound' } });
    await voting.end();
    await teller.signIn();
    const opening = {
      opened_at: new Date(await program.now()).toISOString(),
      place: '门厅',
      boxes: '1',
      witnesses: ['甲', '乙'],
      seals_intact: true,
      remark: '',
    };
    await teller.ok('POST', `${stage.path}/papers/boxes`, { body: opening });

    const count = await openScreen('count');
    await count.getByLabel('有效', { exact: true }).fill('100');
    await stopwatch.measure('100 papers, until the count is handed in', async () => {
      await count.getByLabel('面积（㎡）').click();
      for (const { area, number } of papers)
        await count.keyboard.type(`${(area / 100).toFixed(2)}\n1\n${1 + (number % 3)}\n2\n1\n`);
      await count.getByRole('button', { name: '交上我的计票' }).click();
      await count.getByText('待第二人录入').waitFor();
    });
    expect(await teller.ok('GET', `${stage.path}/papers`)).toMatchObject({ balance: { valid: 100 } });
    process.stdout.write(`${stopwatch.toString()}\n`);
  },
);
