/** Tests the OpenAPI viewer that the binary serves. */
import type { ApiDocument } from '../../src/api-docs/menu.ts';
import { expect, test } from './fixtures.ts';
import { open, shoot } from './site.ts';

test('/api/docs opens on the election API, leads to all operations, and runs one without external requests or CSP violations', async ({
  browser,
  program,
}) => {
  const { page, context, complaints } = await open(browser, `${program.url}/api/docs`, {
    width: 1360,
    height: 900,
    locale: 'en',
  });
  const menu = page.locator('rapi-doc nav');
  await menu.getByText('2. Owners', { exact: true }).waitFor();
  await shoot(page, 'api-docs');

  const { info, paths } = (await (await fetch(`${program.url}/api/election.json`)).json()) as ApiDocument;
  const operations = Object.values(paths).flatMap((item) => Object.values(item));
  const ids = info['x-steps']?.flatMap((step) => step.operations) ?? [];
  const entries = await menu.locator('.nav-bar-path').allTextContents();
  expect(entries).toHaveLength(operations.length);
  expect(ids).toHaveLength(operations.length);
  for (const [position, id] of ids.entries()) {
    expect(entries[position]).toContain(operations.find(({ operationId }) => operationId === id)?.summary);
  }

  await menu.locator('.nav-bar-path', { hasText: 'Cast a ballot.' }).first().click();
  await page.getByRole('link', { name: 'ballot format' }).waitFor();
  await shoot(page, 'api-docs-ballot');

  await menu.locator('.nav-bar-path', { hasText: 'Register as an owner.' }).click();
  await page.getByText('The legal basis:').first().waitFor();
  await shoot(page, 'api-docs-operation');

  // The staff console's session cookie belongs to the same origin.
  await context.addCookies([{ name: 'session', value: 'of-the-desk', url: program.url }]);
  await page.getByRole('link', { name: 'All operations' }).click();
  await menu.getByText('Public log', { exact: true }).click();
  await menu.locator('.nav-bar-path', { hasText: 'Get the public keys for checking tokens.' }).click();
  const [answer] = await Promise.all([
    page.waitForResponse(`${program.url}/.well-known/jwks.json`),
    page.getByRole('button', { name: /^try$/i }).click(),
  ]);
  expect(answer.status()).toBe(200);
  expect(await answer.request().headerValue('cookie')).toBeNull();
  await page.getByText('Ed25519').first().waitFor();

  // Chromium reports CSP violations as console errors.
  expect(complaints).toEqual([]);
});
