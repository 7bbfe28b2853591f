/** Helpers for two tellers who issue, collect and count paper ballots in the browser. */
import type { Page } from 'playwright-core';
import { openTab } from './desk.ts';
import { findLink, pressButton, printSheet, SCAN } from './story.ts';

export interface Paper {
  readonly serial: string;
  readonly area: string;
  /** Everything that is printed on its label. */
  readonly label: string;
}

/** Types wherever the cursor is, as a barcode scanner does. */
export async function enter(page: Page, texts: readonly string[]): Promise<void> {
  for (const text of texts) {
    await page.keyboard.insertText(text);
    await page.keyboard.press('Enter');
  }
}

export async function uploadScan(page: Page, name: string): Promise<void> {
  const group = page.getByRole('group', { name, exact: true });
  await group.locator('input').setInputFiles(SCAN);
  await group.getByRole('button', { name: /文件 1|1 个文件/ }).waitFor();
}

/** `stairs` are named as on the screen, such as `1栋2单元`. */
export async function printPapers(teller: Page, stairs: readonly string[]): Promise<Paper[]> {
  await openTab(teller, '印发纸质选票');

  const papers: Paper[] = [];
  for (const stair of stairs) {
    await pressButton(teller, `印发 ${stair}`);
    await teller.locator('.serial').first().waitFor();
    const serials = await teller.locator('.serial').allInnerTexts();
    const areas = await teller.locator('.label ~ .mark span').allInnerTexts();
    const labels = await teller.locator('.sheet-paper .label').allInnerTexts();
    for (const [index, serial] of serials.entries())
      papers.push({ serial, area: areas[index]?.replace(/[^\d.]/g, '') ?? '', label: labels[index] ?? '' });
    await printSheet(teller);
  }
  return papers;
}

export async function handOver(teller: Page, serials: readonly string[]): Promise<void> {
  await openTab(teller, '收票台');
  const job = teller.getByLabel('现在登记');
  if ((await job.inputValue()) !== 'true') await job.selectOption({ label: '交给业主的票' });

  await enter(teller, serials);
  await teller
    .locator('.verdict', { hasText: serials.at(-1) ?? '' })
    .getByText('已交给业主')
    .waitFor();
}

/** Both tellers confirm the ballot box, starting from Today. `second`, who issued no ballots, records the envelopes. */
export async function emptyBox(first: Page, second: Page, serials: readonly string[]): Promise<void> {
  await findLink(first, 'envelopes').click();
  await first.getByLabel('里面有几个信封').fill(String(serials.length));
  await pressButton(first, '填好了，请另一位确认');
  await first.getByText('等另一位计票人确认').waitFor();

  await findLink(second, 'envelopes').click();
  await pressButton(second, '我是另一位，确认无误');
  await second.getByLabel('从哪个票箱取出的').waitFor();
  await enter(second, serials);
  await second.getByText(`两人已确认，截止以后计入 ${serials.length} 个`).waitFor();

  await findLink(second, 'count').click();
  await uploadScan(second, '开箱照片');
  await second.getByLabel(/^见证人/).fill('街道赵书记\n业主孙红梅');
  await second.getByLabel('封条完好').check();
  await second.getByLabel(/所有信封都已经/).check();
  await pressButton(second, '登记开箱');
  await second.getByRole('button', { name: '打印开箱记录' }).waitFor();
}

/** Enters every paper with the same `marks`, one for each item, and submits the count. */
export async function tally(
  teller: Page,
  papers: readonly Pick<Paper, 'area'>[],
  marks: readonly string[],
): Promise<void> {
  await teller.getByLabel('有效', { exact: true }).fill(String(papers.length));
  await teller.getByLabel('面积（㎡）').click();
  for (const { area } of papers) await enter(teller, [area, ...marks]);
  await teller.getByText(`${papers.length} 张都录完了`).waitFor();
  await pressButton(teller, '交上我的计票');
}

/** Follows `emptyBox`. Both enter every paper with the same `marks`, one for each item, and seal the tally sheet. */
export async function countPapers(
  first: Page,
  second: Page,
  papers: readonly Paper[],
  marks: readonly string[],
): Promise<void> {
  await tally(second, papers, marks);
  await second.getByText('待第二人录入').waitFor();
  await findLink(first, 'count').click();
  await tally(first, papers, marks);

  await pressButton(first, '打印计票单');
  await printSheet(first);
  await first.getByLabel(/上传签好字的/).setInputFiles(SCAN);
  await first.getByText('已经上传').waitFor();

  for (const name of ['看看好了没有', '看上传的计票单', '看过了，封存']) await pressButton(second, name);
  await second.getByText('计票单已封存').waitFor();
}
