/** The beginning and the end of a first election, which are the same however the owners vote. */
import type { Page } from '@playwright/test';
import type { Schema } from '../../src/base/asked.ts';
import type { Stage } from './stage.ts';
import { pressButton, printSheet, SCAN, type Story } from './story.ts';
import { openTask } from './team.ts';

/** Fills in a new community, without creating it yet. A `city` in the address selects its rules. */
export async function describeCommunity(operator: Page, city = ''): Promise<void> {
  await operator.getByRole('link', { name: '新建小区' }).click();
  await operator.getByLabel('小区名称').fill('棉纺厂宿舍');
  await operator.getByLabel('地址').fill(`${city}红旗街 1 号`);
  if (!city) await operator.getByLabel('按哪里的规定？').selectOption('national');
  await operator.getByLabel('筹备组哪天成立的？').fill('2026-03-02');
}

/** An operator creates the community and invites its chair. Returns the chair's console. */
export async function setUpCommunity(story: Story, chairName: string, city = ''): Promise<Page> {
  const operator = await story.acceptInvitation(story.program.operatorLink(), '运维小李', 'yunwei');
  await describeCommunity(operator, city);
  await pressButton(operator, '新建');
  await operator.getByText('小区建好了').waitFor();

  return story.acceptInvitation(await story.invite(operator, /组长/), chairName, 'linhong');
}

/** Waits for the result to become final, assembles the filing and records that it was handed in. */
export async function fileResult(story: Story, stage: Stage, chair: Page): Promise<void> {
  const { periods } = await stage.chair.ok<Schema<'Poll'>>('GET', stage.path);
  await story.skipTo(periods.find(({ period }) => period === 'result_comment')?.ends ?? '');
  await stage.comesTo('final');
  await story.reopenConsole(chair);

  await openTask(chair, 'filing');
  await pressButton(chair, '全部打印');
  await chair.getByLabel('主持人').fill('林红');
  await chair.getByLabel('记录人').fill('刘敏');
  await pressButton(chair, '保存');
  await printSheet(chair);

  const names = await chair.locator('.checklist strong').allInnerTexts();
  await chair.getByLabel('一起上传').setInputFiles(names.map(() => SCAN));
  await pressButton(chair, '全都有');
  await Promise.all([chair.waitForEvent('download'), pressButton(chair, '上传')]);
  await chair.getByRole('heading', { name: '材料齐了' }).waitFor();

  await pressButton(chair, '记下已递交');
  await chair.getByRole('dialog').getByLabel('受理单位', { exact: true }).fill('南湖街道办事处');
  await pressButton(chair, '记下来');
  await chair.locator('.filing-trail').getByText('已递交', { exact: true }).waitFor();
}
