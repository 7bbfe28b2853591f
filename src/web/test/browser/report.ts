/** A helper for printing the verification report. */
import { writeFileSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import { axeViolations, shoot } from './site.ts';

/** Prints the report shown on /verify, checks that it fits on one page, and returns its text. */
export async function printReport(page: Page, name: string, [print, back] = ['打印核验报告', '返回']): Promise<string> {
  await page.getByRole('button', { name: print }).click();
  // The sheet is fitted to the page one frame after it appears.
  const text = await page.locator('.report-sheet[style*="font-size"]').innerText();
  expect(await axeViolations(page)).toEqual([]);

  await shoot(page, `report-${name}`);
  const pdf = await page.pdf({ preferCSSPageSize: true });
  const folder = process.env['YEPIAO_SCREENSHOTS'];
  if (folder) writeFileSync(`${folder}/report-${name}.pdf`, pdf);

  expect(pdf.toString('latin1').match(/\/Type\s*\/Page\b/g), 'pages').toHaveLength(1);
  await page.getByRole('button', { name: back }).click();
  return text;
}
