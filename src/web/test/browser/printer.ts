/** Stands in for the browser's print dialog, which a headless browser dismisses before a test can read the pages. */
import type { Page } from '@playwright/test';

const pagesWithPrinter = new WeakSet<Page>();

/** Imitates a browser that does not wait for its dialog, so that previews stay open. */
export async function keepPreviewsOpen(page: Page): Promise<void> {
  await page.addInitScript(() => {
    window.print = () => undefined;
  });
}

/** Imitates a desktop browser. A copy of each printout lies on top of the page until `printSheet` takes it away. */
export async function connectPrinter(page: Page): Promise<void> {
  pagesWithPrinter.add(page);
  await page.addInitScript(() => {
    window.print = () => {
      const sheet = document.querySelector('.sheet-paper')?.shadowRoot;
      if (!sheet) throw new Error('there is nothing to print');

      const printout = document.createElement('div');
      printout.className = 'sheet-paper printout';
      Object.assign(printout.style, { position: 'absolute', top: '0', width: '100%', zIndex: '1000' });
      const copy = printout.attachShadow({ mode: 'open' });
      copy.adoptedStyleSheets = [...sheet.adoptedStyleSheets];
      copy.append(...[...sheet.children].map((child) => child.cloneNode(true)));

      document.body.append(printout);
      dispatchEvent(new Event('afterprint'));
    };
  });
}

/** Finishes printing. With a printer, the page must have printed and closed its preview without a click. */
export async function printSheet(page: Page): Promise<void> {
  const bar = page.locator('.sheet-bar');
  if (pagesWithPrinter.has(page)) await page.locator('.printout').evaluate((printout) => printout.remove());
  else await bar.getByRole('button', { name: '关闭', exact: true }).click();

  await bar.waitFor({ state: 'detached' });
}
