/** Helpers for publishing consultations through the API and collecting responses door to door. */
import type { Page } from '@playwright/test';
import type { NamedList } from '../../src/community/lists/list.ts';
import { openDoor, tap } from './doors.ts';
import type { Estate } from './estate.ts';
import type { Json } from './program.ts';

export async function publishList(estate: Estate, body: Json): Promise<NamedList> {
  const { id } = await estate.chair.ok<NamedList>('POST', `${estate.path}/lists`, { body });
  return (await estate.chair.change('POST', `${estate.path}/lists/${id}/publish`, {})) as NamedList;
}

export async function drawSignature(page: Page): Promise<void> {
  await page.locator('.pad').evaluate((pad) => pad.scrollIntoView({ block: 'center' }));
  await page.locator('.pad').hover({ position: { x: 30, y: 30 } });
  await page.mouse.down();
  await page.locator('.pad').hover({ position: { x: 200, y: 100 } });
  await page.mouse.up();
}

/** Signs on the touchscreen, saves the response, and returns to the stairwell screen. */
export async function signAtDoor(page: Page): Promise<void> {
  await drawSignature(page);
  await tap(page, '记下');
  await page.locator('.floor').first().waitFor();
}

export async function answerAtDoor(page: Page, room: string, options: readonly string[]): Promise<void> {
  await openDoor(page, room);
  for (const option of options) await page.getByLabel(option, { exact: true }).check();
  await signAtDoor(page);
}
