/** Helpers for the identity step, where an owner enters their flat, name and SMS code. */
import type { Locator, Page } from '@playwright/test';
import type { Owner } from './estate.ts';
import type { Program } from './program.ts';

type Claimed = Pick<Owner, 'unit' | 'name'>;

export const findFlatField = (page: Page | Locator): Locator => page.getByRole('combobox', { name: /房号|Flat/ });
export const findCodeField = (page: Page): Locator => page.getByLabel('短信里的六位数字');
export const readOtherWays = (page: Page): Promise<string> =>
  page.getByRole('region', { name: '收不到？' }).innerText();

/** Types a flat such as `3-2-501`, and closes the suggestions so that they do not shift the layout. */
export async function fillFlat(
  page: Page | Locator,
  { building, stair = '', room }: { building: string; stair?: string; room: string },
): Promise<void> {
  await findFlatField(page).fill([building, stair, room].filter(Boolean).join('-'));
  await findFlatField(page).press('Escape');
}

export async function askForCode(page: Page, { unit, name }: Claimed, { remember = false } = {}): Promise<void> {
  await fillFlat(page, unit);
  await page.getByLabel('业主姓名').fill(name);
  if (remember) await page.getByLabel('记住这部手机').check();
  await page.getByRole('button', { name: '发验证码' }).click();
  await findCodeField(page).waitFor();
}

/** Goes through both screens. `button` is the one below the code. */
export async function proveOwner(
  page: Page,
  program: Program,
  owner: Claimed & Pick<Owner, 'phone'>,
  { button = '下一步', remember = false } = {},
): Promise<void> {
  const before = await program.codes(owner.phone);
  await askForCode(page, owner, { remember });
  await findCodeField(page).fill(await program.code(owner.phone, before));
  await page.getByRole('button', { name: button, exact: true }).click();
}
