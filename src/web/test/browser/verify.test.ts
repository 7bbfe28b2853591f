/** The auditor's page in a browser: green where everything holds and nowhere else, usable by keyboard, by screen reader, at 320 pixels. */
import { createHash } from 'node:crypto';
import { copyFileSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import type { Server } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser, Page } from '@playwright/test';
import { readReveal, writeReveal } from '../../src/crypto/ballot/reveal.ts';
import { fromHex, hex, utf8 } from '../../src/crypto/bytes.ts';
import { Election } from '../../src/crypto/election.ts';
import { base64Digest, digest } from '../../src/crypto/hash.ts';
import { leafHash } from '../../src/crypto/log/merkle.ts';
import { toLinkParameter } from '../../src/audit/evidence/notes.ts';
import { EntryStream } from '../../src/audit/zip/entry.ts';
import { Container } from '../../src/audit/zip/container.ts';
import { sourceOf } from '../../src/audit/input.ts';
import { limitOf } from '../../src/audit/record/files.ts';
import { shortCode } from '../../src/base/short-code.ts';
import { unpack } from '../unpack.ts';
import { decodeZip, EVIDENCE, type EvidenceCase } from '../evidence-vectors.ts';
import { note, noteKey } from '../signed.ts';
import { selectionsOf, vectors } from '../support.ts';
import { expect, test } from './fixtures.ts';
import { withoutWorkerSrc } from './oldest.ts';
import { printReport } from './report.ts';
import { inSight } from './sight.ts';
import { axeViolations, expectWebAssembly, open, readAloud, serve, shoot, singleFile, tooSmall, untranslated, vectorFile, type Look } from './site.ts';

const record = new Uint8Array(readFileSync(vectorFile('record.zip')));
const forged = unpack('forged.tar.zst');
const bytesOf = (name: string): Uint8Array => forged.get(name) as Uint8Array;
const named = (name: string, bytes: Uint8Array) => ({ name, mimeType: 'application/octet-stream', buffer: Buffer.from(bytes) });

const files = Container.open(sourceOf(record), limitOf);
const textOf = (name: string): string => new TextDecoder().decode((files.stream(name) as EntryStream).takeAll());
const opening = JSON.parse(textOf('opening.json')) as { origin: string; uuid: string };
const leaves = textOf('log.jsonl').trimEnd().split('\n');
const phi = (JSON.parse(leaves[0] as string) as { phi: string }).phi;

const trackerAt = (index: number): string => base64Digest(fromHex((JSON.parse(leaves[index] as string) as { sha256: string }).sha256) as Uint8Array);

/** The receipt of the ballot at a place of the log; the service's receipt key is made of 32 bytes 2. */
function receipt(index: number): Uint8Array {
  const leaf = leaves[index] as string;
  const { time } = JSON.parse(leaf) as { time: number };
  const lines = ['yepiao/receipt/v1', opening.origin, phi, index, hex(leafHash(utf8(leaf))), trackerAt(index), time, leaf];
  return note(noteKey(opening.origin, 2), 2, `${lines.join('\n')}\n`);
}

/** A ballot that was sealed elsewhere and is checked here. */
const checked = vectors<{ ballots: { name: string; election: string; phi: string; credential: string; seed: string; selections: (number[] | null)[]; hash: string }[] }>(
  'ballot-seed-v1.json',
).ballots.find(({ name }) => name.startsWith('the reference ballot')) as { election: string; phi: string; credential: string; seed: string; selections: (number[] | null)[]; hash: string };
const checkedUuid = Election.parse(utf8(checked.election)).parameters.uuid;
const code = writeReveal({
  uuid: checkedUuid,
  phi: checked.phi,
  credential: checked.credential,
  hash: checked.hash,
  revealed: { seed: fromHex(checked.seed) as Uint8Array, selections: selectionsOf(checked.selections) },
});

let browser: Browser;
/** A record that does not come whole. */
const halting: { inPart: Uint8Array; letGo?: () => void } = { inPart: record };
const HALTING = '2u7ms3ENMoqM4QLuhWD1Ad';
let site: { server: Server; origin: string; asked: string[] };

test.beforeAll(async ({ browser: sharedBrowser }) => {
  browser = sharedBrowser;
  site = await serve(
    new Map<string, Uint8Array | typeof halting>([
      [`/api/v1/public/polls/${opening.uuid}/record`, record],
      [`/api/v1/public/polls/${HALTING}/record`, halting],
      [`/api/v1/public/polls/${checkedUuid}/opening/election.json`, utf8(checked.election)],
    ]),
  );
});
test.afterAll(async () => {
  site?.server.close();
});

const choose = (page: Page, ...chosen: ReturnType<typeof named>[]): Promise<void> =>
  page.locator('input[type=file]').first().setInputFiles(chosen);
const conclusion = (page: Page) => page.locator('.conclusion');
const visit = (path = '/verify', look?: Look) => open(browser, site.origin + path, look);

/** Opens a file and waits for the end. */
async function audit(page: Page, name: string, bytes: Uint8Array): Promise<void> {
  await choose(page, named(name, bytes));
  await conclusion(page).waitFor({ timeout: 120_000 });
}

const SIZES = [
  { width: 320, height: 568 },
  { width: 360, height: 640 },
  { width: 1366, height: 768 },
] as const;

test.describe('a good record', () => {
  for (const size of SIZES) {
    test(`is green, readable and without barriers at ${size.width} pixels`, async () => {
      const { page, context, complaints } = await visit('/verify', size);
      expect([...(await axeViolations(page)), ...(await tooSmall(page))]).toEqual([]);
      expect(await inSight(page.locator('.button.main'))).toBe(1);
      await shoot(page, `start-${size.width}`);
      await audit(page, 'record.zip', record);
      expect(await conclusion(page).textContent()).toContain('各项检查都通过');
      expect(await page.locator('.band.passed').count()).toBe(2);
      expect(await page.locator('.failed, .impossible').count()).toBe(0);
      // 20 of the record, 16 of each archive.
      expect(await page.locator('.checks > li.passed').count()).toBe(52);
      expect(await inSight(page.locator('.verdict'))).toBe(1);
      expect(await page.locator('.verdict').innerText()).toMatch(/全部检查通过[^]*表决有效：1 项通过/);
      expect(await page.locator('.checks > li:visible, table:visible').count()).toBe(0);
      await shoot(page, `folded-${size.width}`);
      for (const fold of await page.locator('summary').all()) await fold.click();
      expect(await page.locator('.sentences').first().innerText()).toContain('通过（民法典第二百七十八条）');
      // The conclusion points at nothing that is folded away, and what is unfolded says first that it is no finding.
      expect(await conclusion(page).innerText()).not.toMatch(/以上|上面/);
      expect(await page.innerText('main')).toMatch(/不是查出的错误[^]*只针对档案里的内容[^]*不是查出的问题/);
      expect([...(await axeViolations(page)), ...(await tooSmall(page))]).toEqual([]);
      await shoot(page, `good-${size.width}`);
      await page.getByRole('button', { name: '大字' }).click();
      expect([...(await axeViolations(page)), ...(await tooSmall(page))]).toEqual([]);
      await shoot(page, `large-${size.width}`);
      await page.getByRole('button', { name: 'EN English' }).click();
      expect(await page.locator('h1').evaluate((own) => own.scrollWidth <= own.clientWidth && own.scrollHeight <= 48)).toBe(true);
      expect(complaints).toEqual([]);
      await context.close();
    });
  }

  test('shows who decided, the offer that was chosen and those of a run-off', async () => {
    const { page, context, complaints } = await visit('/verify', { width: 390, height: 844 });
    await audit(page, 'record.zip', new Uint8Array(readFileSync(vectorFile('record-choice.zip'))));
    expect(await page.locator('.verdict.passed').innerText()).toContain('表决范围：1栋1单元、2号楼');
    const rows = page.locator('.candidates li');
    expect(await rows.filter({ hasText: '选定' }).locator('> b').allInnerTexts()).toEqual(['甲公司']);
    expect(await rows.filter({ hasText: '可进入第二轮' }).locator('> b').allInnerTexts()).toEqual(['平改坡', '光伏屋面']);
    expect([...(await axeViolations(page)), ...(await tooSmall(page))]).toEqual([]);
    await shoot(page, 'choice');
    expect(complaints).toEqual([]);
    await context.close();
  });

  test('is as good in the dark and in English', async () => {
    const { page, context } = await visit('/verify', { colorScheme: 'dark', locale: 'en-GB', width: 1280, height: 800 });
    await audit(page, 'record.zip', record);
    expect(await conclusion(page).textContent()).toContain('This record is valid');
    expect([...(await axeViolations(page)), ...(await untranslated(page))]).toEqual([]);
    const heard = await readAloud(page);
    expect([heard[0], heard[heard.length - 1]]).toEqual(['en-GB: Every check passed', expect.stringContaining('This record is valid')]);
    expect(heard.length).toBeGreaterThan(2);
    await shoot(page, 'good-dark-1280');
    await page.getByRole('button', { name: '中文' }).click();
    expect(await conclusion(page).textContent()).toContain('各项检查都通过');
    expect(await page.evaluate(() => [document.documentElement.lang, document.title])).toEqual(['zh-CN', '核对选举档案 · 业票']);
    await context.close();
  });

  test('is opened and read by keyboard alone', async () => {
    const { page, context } = await visit();
    // Asked for early: the browser has to know that the dialog is ours before it is opened.
    const chooser = page.waitForEvent('filechooser');
    for (let presses = 0; presses < 10; presses += 1) {
      await page.keyboard.press('Tab');
      if (await page.evaluate(() => (document.activeElement as HTMLInputElement | null)?.type === 'file')) break;
    }
    await page.keyboard.press('Enter');
    await (await chooser).setFiles([named('record.zip', record)]);
    await conclusion(page).waitFor();
    // The verdict has the focus; behind its link, the field for one's own ballot is the next stop.
    expect(await page.evaluate(() => document.activeElement?.textContent)).toContain('全部检查通过');
    await page.keyboard.press('Tab');
    await page.keyboard.press('Tab');
    expect(await page.getByLabel('查我的票').evaluate((field) => field === document.activeElement)).toBe(true);
    await context.close();
  });

  test('is dropped onto the page', async () => {
    const { page, context, complaints } = await visit();
    const dropped = await page.evaluateHandle((text) => {
      const bytes = Uint8Array.from(atob(text), (sign) => sign.charCodeAt(0));
      const transfer = new DataTransfer();
      transfer.items.add(new File([bytes], 'record.zip'));
      return transfer;
    }, Buffer.from(record).toString('base64'));
    await page.dispatchEvent('.pick', 'drop', { dataTransfer: dropped });
    await conclusion(page).waitFor({ timeout: 120_000 });
    expect(await page.locator('.band.passed').count()).toBe(2);
    // The commands of the program that others wrote are for this very file.
    expect((await page.locator('pre').allTextContents()).join()).toMatch(/unzip record\.zip people\.bel area\.bel[^]*belenios-tool election verify --dir area[^]*yepiao verify record\.zip/);
    // The report for machines is the program's, to the letter.
    await page.getByText('逐项检查').click();
    const saved = page.waitForEvent('download');
    await page.getByRole('button', { name: '保存检查数据' }).click();
    const report = JSON.parse(readFileSync(await (await saved).path(), 'utf8')) as object;
    const twin = JSON.parse(new TextDecoder().decode(bytesOf('honest-an_honest_record_is_valid_at_every_stage-4.zip.json'))) as object;
    expect({ ...report, file: '' }).toEqual({ ...twin, file: '' });
    expect(complaints).toEqual([]);
    await context.close();
  });

  test('has names for a screen reader', async () => {
    const { page, context } = await visit();
    expect(await page.locator('input[type=file]').first().evaluate((own) => (own as HTMLInputElement).labels?.[0]?.textContent)).toBe('选择文件');
    await audit(page, 'record.zip', record);
    expect(await page.getByRole('heading', { level: 2 }).allTextContents()).toEqual(['全部检查通过', '结果', '结论']);
    for (const name of ['结果', '结论']) expect(await page.getByRole('region', { name }).count(), name).toBe(1);
    expect((await page.locator('summary').allInnerTexts()).map((text) => text.trim().split(' ')[0])).toEqual([
      '这是哪次表决',
      '法律表述',
      '全部数字',
      '其他说明',
      '逐项检查',
      '档案以外，还可以核对什么',
      '核对我留存的回执',
      '用别人写的程序再查一遍',
    ]);
    await page.getByText('全部数字').click();
    expect(await page.getByRole('table').count()).toBe(2);
    await context.close();
  });

  test('names each candidate once, by rank, and nobody as elected where no committee came about', async () => {
    const { page, context } = await visit('/verify', { width: 360, height: 640 });
    await audit(page, 'record.zip', bytesOf('simulated-committee.zip'));
    const [names, shown] = [await page.locator('.candidates > li > b').allInnerTexts(), await page.locator('main').innerText()];
    expect(names.map((name) => Number.parseInt(name))).toEqual([1, 2, 4, 3, 5, 6, 7]);
    expect(names.filter((name) => shown.split(name).length !== 2)).toEqual([]);
    expect(await page.locator('.verdict').innerText()).toContain('业主委员会未能产生');
    expect((await page.locator('.candidates > li > span').allInnerTexts()).join()).toBe('未当选,未当选,未当选,都未过半,都未过半,都未过半,都未过半');
    const printed = await printReport(page, 'committee');
    for (const words of ['未能产生', ...names]) expect(printed).toContain(words);
    expect([...(await axeViolations(page)), ...(await tooSmall(page))]).toEqual([]);
    await context.close();
  });

  test('is fetched from the service by link', async () => {
    const { page, context, complaints } = await visit(`/verify?poll=${opening.uuid}`);
    await conclusion(page).waitFor();
    await expectWebAssembly(page);
    expect(await conclusion(page).textContent()).toContain('各项检查都通过');
    expect(complaints).toEqual([]);
    await page.goto(`${site.origin}/verify?poll=2u7ms3ENMoqM4QLuhWD1Ac`);
    expect(await page.getByRole('alert').textContent()).toContain('下载不到');
    await context.close();
  });
});

test.describe('the two editions', () => {
  for (const size of SIZES.slice(1)) {
    test(`a public record is green, and has only ranges for the answers, at ${size.width} pixels`, async () => {
      const { page, context, complaints } = await visit('/verify', size);
      for (const name of ['election', 'doubts', 'proposal']) {
        await page.reload();
        await audit(page, 'record.zip', bytesOf(`v4-${name}-public.zip`));
        await shoot(page, `public-${name}-${size.width}`);
        for (const fold of await page.locator('summary').all()) await fold.click();
        // The audit gives every voter an area of 0.01 m².
        expect(await page.innerText('main'), name).not.toMatch(/\b0\.0[1-9]\b|area\.bel/);
      }

      expect(await page.locator('.verdict.passed').innerText()).toMatch(/全部检查通过[^]*核对的是公开档案/);
      expect(await page.locator('.warnings').innerText()).not.toContain('面积');
      expect(await page.locator('.results').innerText()).toMatch(/\d–[\d,]+ ㎡[^]*人数已核对。面积是否过半/);
      expect(await page.locator('.results .meter > .possible').count()).toBe(1);
      expect([...(await axeViolations(page)), ...(await tooSmall(page))]).toEqual([]);
      expect(await printReport(page, 'public-edition')).toMatch(/36 项检查全部通过，人数与档案一致[^]*核对的是公开档案/);
      expect(complaints).toEqual([]);
      await context.close();
    });
  }

  test('a full record shows exact areas, but prints them only on request', async () => {
    const { page, context } = await visit('/verify', SIZES[2]);
    await audit(page, 'full-record.zip', bytesOf('v4-proposal-full.zip'));
    await shoot(page, 'full-edition');
    expect(await page.locator('.verdict.passed').innerText()).toContain('核对的是完整档案');
    expect([...(await axeViolations(page)), ...(await tooSmall(page))]).toEqual([]);
    const [area = 'none'] = /[\d,]+\.\d\d/.exec(await page.locator('.results').innerText()) ?? [];

    await expect(page.locator('.verdict + .note')).toContainText('不得张贴或转发');

    const usual = await printReport(page, 'full-edition-ranges');
    expect(usual).toMatch(/重算结果与档案一致[^]*核对的是完整档案[^]*精确面积已经核对/);
    expect(usual).not.toContain(area);

    await page.getByLabel('报告里写出精确面积').check();
    const exact = await printReport(page, 'full-edition-exact');
    expect(exact).toContain(area);
    expect(exact).toContain('【不得张贴】');

    await expect(page.locator('button:has-text("保存检查数据") + .hint')).toContainText('不得张贴或转发');
    await context.close();
  });
});

test.describe('a ballot is looked up in the record', () => {
  const answer = (page: Page) => page.locator('.lookup [role=status]');
  async function find(page: Page, typed: string): Promise<string> {
    await page.getByLabel('查我的票').fill(typed);
    await page.getByRole('button', { name: '查找' }).click();
    return answer(page).innerText();
  }

  test('by its code, of which the service learns nothing', async () => {
    const { page, context } = await visit();
    await audit(page, 'record.zip', record);
    const before = site.asked.length;
    expect(await find(page, shortCode(trackerAt(5)).toLowerCase())).toMatch(/找到了这张票，已计入结果[^]*第 5 条/);
    expect(await find(page, '0000-0000-0000')).toContain('这份档案里没有这张票');
    expect(site.asked.length).toBe(before);
    await context.close();
  });

  test('but not vouched for by a record that fails', async () => {
    const { page, context } = await visit();
    await audit(page, 'record.zip', bytesOf('count-a_wrong_outcome_signed_with_the_true_key.zip'));
    expect(await find(page, trackerAt(5))).toMatch(/找到了[^]*不能采信/);
    expect(await page.locator('.good, .solid').count()).toBe(0);
    await context.close();
  });

  test('unasked where it was cast in this tab, but only in the record of its own poll', async () => {
    for (const [poll, said] of [[opening.uuid, '找到了您的票'], [HALTING, '']] as const) {
      const { page, context } = await open(browser, `${site.origin}/verify?poll=${opening.uuid}`, undefined, async (own) => {
        await own.addInitScript((kept) => sessionStorage.setItem('yepiao.receipt', kept), JSON.stringify({ poll, tracker: trackerAt(5) }));
      });
      await conclusion(page).waitFor();
      expect((await answer(page).innerText()).slice(0, 6)).toBe(said);
      await context.close();
    }
  });

  for (const size of SIZES.slice(1)) {
    test(`unasked for the visitor of the demo, in the first screen of ${size.width} pixels`, async () => {
      const { page, context } = await open(browser, `${site.origin}/verify?poll=${opening.uuid}`, size, async (own) => {
        await own.addInitScript((tracker) => sessionStorage.setItem('yepiao.demo.ballot', tracker), trackerAt(5));
      });
      await conclusion(page).waitFor();
      expect(await answer(page).innerText()).toContain('找到了您的票，已计入结果');
      // The room that the demo's banner takes.
      await page.setViewportSize({ ...size, height: size.height - 45 });
      expect(await inSight(page.locator('.verdict, .lookup [role=status]'))).toBe(2);
      expect([...(await axeViolations(page)), ...(await tooSmall(page))]).toEqual([]);
      await context.close();
    });
  }
});

test.describe('what does not come to an end', () => {
  for (const [name, lost, words] of [
    ['the connection is lost', true, '下载不到'],
    ['somebody stops', false, undefined],
  ] as const) {
    test(name, async () => {
      const { page, context } = await visit(`/verify?poll=${HALTING}`);
      await page.getByText(/49%|50%/).waitFor();
      if (lost) halting.letGo?.();
      else await page.getByRole('button', { name: '停止' }).click();
      await page.getByText('选择文件', { exact: true }).waitFor();
      expect(await page.getByRole('alert').allTextContents()).toEqual(words === undefined ? [] : [expect.stringContaining(words)]);
      await audit(page, 'record.zip', record);
      expect(await page.locator('.band.passed').count()).toBe(2);
      await context.close();
    });
  }

  test('an audit that is stopped', async () => {
    const { page, context, complaints } = await visit();
    // Workers that never answer: real ones might be done before the click.
    await context.route('**/assets/worker-*', (route) => route.fulfill({ contentType: 'text/javascript', body: '' }));
    await choose(page, named('record.zip', bytesOf('simulated-committee.zip')));
    await page.getByRole('button', { name: '停止' }).click();
    await context.unrouteAll({ behavior: 'ignoreErrors' });
    await audit(page, 'record.zip', record);
    expect(await page.locator('.band.passed').count()).toBe(2);
    expect(complaints).toEqual([]);
    await context.close();
  });
});

test.describe('a bad one is red and says why:', () => {
  for (const [name, check, words] of [
    ['log-a_ballot_left_out_of_both_archives.zip', '重新生成', 'people.bel'],
    ['count-the_weak_proof_forgery.zip', '解密证明', '加强证明是假的'],
    ['container-a_path_trick.zip', '压缩包', '文件名暗藏路径'],
    ['count-a_wrong_outcome_signed_with_the_true_key.zip', '表决结果', '由档案算得'],
  ] as const) {
    test(name, async () => {
      const { page, context } = await visit('/verify', { width: 390 });
      await audit(page, 'record.zip', bytesOf(name));
      expect(await conclusion(page).textContent()).toContain('里面的数字不能采信');
      expect(await page.locator('.band.passed').count()).toBe(0);
      const failed = page.locator('.checks > li.failed', { hasText: check });
      expect(await failed.textContent()).toContain(words);
      expect(await inSight(page.locator('.verdict.failed'))).toBe(1);
      // Only behind damage to the file itself may other failures be folded.
      if (check !== '压缩包') expect(await page.locator('details .failed, details .impossible').count()).toBe(0);
      expect(await failed.isVisible()).toBe(true);
      expect(await axeViolations(page)).toEqual([]);
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390);
      await shoot(page, `bad-${name.slice(0, 20)}-390`);
      await context.close();
    });
  }

  test('an archive with an invalid ballot, in the dark', async () => {
    const { page, context } = await visit('/verify', { colorScheme: 'dark', width: 1280, height: 800 });
    const archives = unpack('archives.tar.zst');
    await audit(page, 'people.bel', archives.get('tampered/b_value10_closed.bel') as Uint8Array);
    expect(await page.locator('.checks > li.failed').first().textContent()).toContain('选票');
    expect(await conclusion(page).textContent()).toContain('3 项检查没有通过');
    expect(await axeViolations(page)).toEqual([]);
    await shoot(page, 'bad-archive-dark-1280');
    // And the next file is judged by itself.
    await page.getByRole('button', { name: '核对另一个文件' }).click();
    await audit(page, 'mini.bel', archives.get('valid/mini.bel') as Uint8Array);
    expect(await conclusion(page).textContent()).toContain('各项检查都通过');
    await expect(page.locator('.verdict + .note')).toContainText('不得张贴或转发');
    await expect(page.getByText('不含纸质选票，所以')).toBeVisible();
    await shoot(page, 'good-archive-dark-1280');
    await context.close();
  });

  for (const [name, bytes, words] of [
    ['nothing', new Uint8Array(), /空文件/],
    ['a PDF', utf8('%PDF-1.7'), /这不是选举档案.*evidence\.zip。$/],
    ['half a record', record.slice(0, record.length / 2), /这不是选举档案.*没有下完整/],
  ] as const) {
    test(name, async () => {
      const { page, context, complaints } = await visit();
      await choose(page, named('x', bytes));
      expect(await page.getByRole('alert').textContent()).toMatch(words);
      expect(await conclusion(page).count()).toBe(0);
      expect(await axeViolations(page)).toEqual([]);
      expect(complaints).toEqual([]);
      await context.close();
    });
  }
});

test.describe('what somebody kept', () => {
  test('is held against the record', async () => {
    const { page, context } = await visit();
    await audit(page, 'record.zip', record);
    const kept = page.locator('.kept');
    const pick = (name: string, bytes: Uint8Array): Promise<void> => kept.locator('input[type=file]').setInputFiles([named(name, bytes)]);
    await pick('receipt.txt', receipt(5));
    expect(await kept.locator('li.passed').textContent()).toContain('这张选票在公开记录第 5 条');
    await pick('older.zip', bytesOf('honest-a_later_record_continues_an_earlier_one.zip'));
    await kept.locator('li').nth(1).waitFor();
    expect(await page.locator('.band.passed').count()).toBe(2);
    expect(await axeViolations(page)).toEqual([]);
    await shoot(page, 'kept-390');
    await context.close();
  });

  test('refutes a record that looks good by itself', async () => {
    const { page, context } = await visit();
    await audit(page, 'record.zip', bytesOf('log-a_forked_log_shows_only_beside_what_somebody_kept.zip'));
    expect(await conclusion(page).textContent()).toContain('各项检查都通过');
    const kept = page.locator('.kept');
    await kept.locator('input[type=file]').setInputFiles([named('receipt.txt', receipt(5))]);
    expect(await kept.locator('li.failed:visible').textContent()).toContain('回执上的承诺没有兑现');
    expect(await conclusion(page).textContent()).toContain('两者至少有一份是假的');
    expect(await page.locator('.band.passed').count()).toBe(0);
    await context.close();
  });

  test('may be an extract or a time stamp', async () => {
    const { page, context } = await visit();
    await audit(page, 'record.zip', record);
    const certificate = hex(digest(utf8(textOf('certificate.jws'))));
    const lines = ['yepiao/extract/v1', opening.origin, certificate, 3, '["1栋101"]', '这一户有一张表决票计入了结果。A ballot of this household was counted.'];
    const extract = note(noteKey(opening.origin, 2), 2, `${lines.join('\n')}\n`);
    await page.locator('.kept input[type=file]').setInputFiles([named('extract.txt', extract), named('other.tsr', Buffer.from(vectors<{ reply: string }>('stamp-v1.json').reply, 'base64'))]);
    expect(await page.locator('.kept li.passed').innerText()).toMatch(/参加证明[^]*1栋101/);
    expect(await page.locator('.kept li.failed').innerText()).toMatch(/时间戳[^]*别的内容/);
    await context.close();
  });

  test('waits for its record', async () => {
    const { page, context } = await visit();
    await page.route('**/record', (route) => route.fulfill({ status: 404 }));
    await choose(page, named('receipt.txt', receipt(5)));
    await page.getByRole('alert').waitFor();
    await page.getByText(/已经读到您的回执，还没有核对.*请等结果公布后再来/).waitFor();
    await audit(page, 'record.zip', bytesOf('log-a_forked_log_shows_only_beside_what_somebody_kept.zip'));
    expect(await page.locator('.kept li.failed').textContent()).toContain('回执上的承诺没有兑现');
    await context.close();
  });
});

test.describe('the report on a record', () => {
  test('says beside the verdict what is not proved, and is one printed page with the receipt', async () => {
    const { page, context, complaints } = await visit('/verify', { width: 1366, height: 768 });
    await choose(page, named('record.zip', record), named('receipt.txt', receipt(5)));
    await page.locator('.kept li.passed').waitFor();
    expect(await page.locator('.verdict').innerText()).toContain('不证明每一票都是业主本人投的');
    expect(await page.locator('.verdict').getByRole('link', { name: '查参加名单' }).getAttribute('href')).toBe(`/p/${opening.uuid}#/participants`);
    const printed = await printReport(page, 'poll');
    expect(printed).toMatch(/52 项检查全部通过[^]*不证明每一票都是业主本人投的[^]*第 5 条，计入结果[^]*参与表决[^]*本报告不能证明的事/);
    expect(printed.replace(/\s/g, '')).toContain(createHash('sha256').update(record).digest('hex'));

    await page.getByRole('button', { name: '核对另一个文件' }).click();
    await audit(page, 'record.zip', bytesOf('count-a_wrong_outcome_signed_with_the_true_key.zip'));
    const refused = await printReport(page, 'poll-refused');
    expect(refused).toMatch(/没有通过，数字不能采信[^]*表决结果/);
    expect(refused).not.toContain('重算的结果');
    expect(complaints).toEqual([]);
    await context.close();
  });
});

test.describe('an evidence file', () => {
  const findCase = (name: string): EvidenceCase => EVIDENCE.cases.find((own) => own.name === name) as EvidenceCase;
  const zipOf = (name: string) => named('evidence.zip', decodeZip(findCase(name)));
  const keptOf = (name: string, outcome: string): string => findCase(name).kept.find((own) => own.outcome === outcome)?.text ?? '';

  test('is counted again without a network, and finds a receipt that was pasted before it', async () => {
    const { page, context, complaints } = await open(browser, singleFile, { width: 320, height: 568 }, (own) => own.setOffline(true));
    await page.getByLabel('粘贴检查码或回执').fill(findCase('full vote').kept[1]?.text ?? '');
    await page.getByRole('button', { name: '核对' }).click();
    await page.getByText('请再选择证据文件').waitFor();
    await choose(page, zipOf('full vote'));
    expect(await page.locator('.verdict.passed').innerText()).toMatch(/重算结果一致[^]*回执：第 2 条[^]*已计入[^]*只有工作人员的说法/);
    expect(await page.locator('.fingerprint').innerText()).toContain(EVIDENCE.fingerprint);
    for (const fold of await page.locator('summary').all()) await fold.click();
    expect([...(await axeViolations(page)), ...(await tooSmall(page))]).toEqual([]);
    await shoot(page, 'evidence-320');
    expect(await printReport(page, 'list')).toMatch(/回执：第 2 条[^]*重算的结果[^]*本报告不能证明的事[^]*小区印记/);
    expect(complaints).toEqual([]);
    await context.close();
  });

  test('tells a changed line, a broken receipt and a restore apart', async () => {
    const { page, context, complaints } = await visit('/verify', { width: 1366, height: 768, colorScheme: 'dark' });
    async function check(name: string, outcome?: string): Promise<string> {
      await choose(page, zipOf(name));
      await page.locator('.verdict').waitFor();
      if (outcome) {
        await page.getByLabel('或者粘贴回执的链接、文字').fill(`https://vote.example.cn/verify#${toLinkParameter(keptOf(name, outcome))}`);
        await page.getByRole('button', { name: '核对', exact: true }).click();
        await page.locator('.verdict .own').waitFor();
      }
      const verdict = `${await page.locator('.verdict').getAttribute('class')} ${await page.locator('.verdict').innerText()}`;
      expect(await axeViolations(page)).toEqual([]);
      await shoot(page, `evidence-${outcome ?? 'refused'}`);
      await page.getByRole('button', { name: '核对另一个文件' }).click();
      return verdict;
    }
    expect(await check('list/lines.jsonl: line changed')).toMatch(/failed[^]*有记录被改过（第 \d+ 条）[^]*不能采信/);
    expect(await check('line changed before the end', 'receipt_fork')).toMatch(/failed[^]*记录与您的回执不符[^]*提出异议/);
    const lost = await check('honest restore', 'lost');
    expect(lost).toMatch(/open[^]*不在记录里[^]*也可能是被人改了或删了/);
    expect(lost).not.toMatch(/通过|异议/);

    await page.getByRole('button', { name: 'EN English' }).click();
    await choose(page, zipOf('time stamps'));
    await page.getByText('Time stamps').last().click();
    expect(await page.locator('pre').innerText()).toContain('openssl ts -verify -in stamps/');
    expect(await untranslated(page)).toEqual([]);
    expect(await printReport(page, 'english', ['Print the report', 'Back'])).toContain('The authority’s signature was not checked');
    expect(complaints).toEqual([]);
    await context.close();
  });
});

test.describe('a checked ballot', () => {
  test('is rebuilt from its code, also by an old Safari; seed and choices leave neither page nor address', async () => {
    const { page, context, complaints } = await open(browser, `${site.origin}/verify#${code}`, {}, withoutWorkerSrc);
    await page.locator('.code').waitFor();
    expect((await page.locator('.code').textContent())?.replace(/\s/g, '')).toBe(checked.hash.slice(0, 16));
    expect(await page.locator('.band').textContent()).toContain('加密没有错');
    expect(await page.locator('.choices dd').count()).toBeGreaterThan(3);
    expect(page.url()).toBe(`${site.origin}/verify`);
    const secret = code.split('.')[5] as string;
    expect(site.asked.filter((path) => path.includes(secret))).toEqual([]);
    expect(await page.evaluate(() => [localStorage.length, sessionStorage.length, history.length])).toEqual([0, 0, expect.any(Number)]);
    expect(await axeViolations(page)).toEqual([]);
    await shoot(page, 'reveal-390');
    expect(complaints).toEqual([]);
    await context.close();
  });

  test('that was sealed otherwise is called by its name', async () => {
    const other = readReveal(code);
    const [first, ...rest] = other.revealed.selections;
    const flipped = first === 'blank' || !first ? first : first.map((mark, index) => (index === 0 ? !mark : mark));
    const selections = [flipped ?? 'blank', ...rest];
    const { page, context } = await visit(`/verify#${writeReveal({ ...other, revealed: { ...other.revealed, selections } })}`);
    await page.locator('.band').waitFor();
    expect(await page.locator('.band').textContent()).toContain('不要用那部手机投票');
    expect(await page.locator('.code').count()).toBe(0);
    await shoot(page, 'reveal-bad-390');
    await context.close();
  });

  test('is checked without a network, with the questions from a file', async () => {
    const { page, context } = await open(browser, singleFile);
    await context.setOffline(true);
    await page.getByLabel('粘贴检查码').fill(`https://vote.example.cn/verify#${code}`);
    await page.getByRole('button', { name: '核对' }).click();
    await page.getByText('还没有这次表决的题目').waitFor();
    await choose(page, named('election.json', utf8(checked.election)));
    await page.locator('.code').waitFor();
    expect(await page.locator('.band').textContent()).toContain('加密没有错');
    await context.close();
  });
});

test('a damaged download is called that, and nobody is blamed', async () => {
  const { page, context } = await visit('/verify', { width: 390 });
  const damaged = record.slice();
  const middle = damaged.length >> 1;
  damaged[middle] = (damaged[middle] as number) ^ 4;
  await audit(page, 'record.zip', damaged);
  expect(await conclusion(page).textContent()).toMatch(/重新下载.*有人改过/);
  expect(await page.locator('.band').first().innerText()).toContain('文件可能损坏了：请重新下载，再查一次');
  expect(await page.locator('.checks > li:visible').count()).toBe(1);
  expect(await axeViolations(page)).toEqual([]);
  await shoot(page, 'damaged');
  await context.close();
});

test.describe('the page that is one file, opened from the disk without a network', () => {
  test('says the same, alone in a folder', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'yepiao-single-'));
    const alone = join(folder, '核对.html');
    copyFileSync(new URL(singleFile), alone);
    const asked: string[] = [];
    const { page, context, complaints } = await open(browser, pathToFileURL(alone).href, { width: 390 }, async (own) => {
      await own.setOffline(true);
      own.on('request', (request) => asked.push(request.url()));
    });
    await audit(page, 'record.zip', record);
    await expectWebAssembly(page);
    // The page itself, and its workers, which it has in it; nothing else is asked for, of the disk or of anybody.
    expect(asked.filter((url) => !url.startsWith('blob:') && !url.startsWith('data:'))).toEqual([pathToFileURL(alone).href]);
    expect(await readAloud(page)).toContain('zh-CN: 全部检查通过');
    expect(await conclusion(page).textContent()).toContain('各项检查都通过');
    expect(await page.locator('.checks > li.passed').count()).toBe(52);
    expect(await axeViolations(page)).toEqual([]);
    await page.getByRole('button', { name: '核对另一个文件' }).click();
    await audit(page, 'record.zip', bytesOf('count-the_weak_proof_forgery.zip'));
    expect(await conclusion(page).textContent()).toContain('里面的数字不能采信');
    expect(complaints).toEqual([]);
    await context.close();
    rmSync(folder, { recursive: true, force: true });
  });

  test('works where the service shows it, too, and in an old Safari', async () => {
    const { page, context, complaints } = await open(browser, `${site.origin}/yepiao-verify.html`, {}, withoutWorkerSrc);
    await audit(page, 'record.zip', record);
    expect(await page.locator('.band.passed').count()).toBe(2);
    expect(complaints).toEqual([]);
    await context.close();
  });

  test('loads nothing', () => {
    const text = readFileSync(new URL(singleFile), 'utf8');
    expect(text.match(/\s(?:src|href)="(?!data:)[^"]*"/g)).toBeNull();
    expect(utf8(text).length).toBeLessThan(900_000);
    expect(digest(utf8(text)).length).toBe(32);
  });
});
