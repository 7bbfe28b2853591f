/** Tests the web app when the SMS provider can send only verification codes. */
import { expect, it, vi } from 'vitest';
import { createSSRApp, type Component } from 'vue';
import { renderToString } from 'vue/server-renderer';
import { bilingual } from '../src/i18n/text.ts';

// The app reads the browser's language and sets the document's.
vi.stubGlobal('navigator', { language: 'zh-CN' });
vi.stubGlobal('document', { documentElement: {} });
// Voting needs a browser, and nothing here votes.
vi.mock('../src/vote/voting.ts', () => ({ state: {} }));

/** The component's HTML with a provider that sends everything, and with one that sends only codes. */
async function renderBoth(
  loading: Promise<{ readonly default: unknown }>,
  props: Record<string, unknown> = {},
): Promise<string[]> {
  const [part, { service }] = await Promise.all([loading, import('../src/base/service.ts')]);
  const pages: string[] = [];
  for (const isCodesOnly of [false, true]) {
    service.sms = {
      available: true,
      signature: '速通互联验证码',
      codes_only: isCodesOnly,
      slip_has_link: true,
      phone_change_notices: 0,
    };
    pages.push(await renderToString(createSSRApp(part.default as Component, props)));
  }
  return pages;
}

it('shows who the SMS code will come from', async () => {
  const pages = await renderBoth(import('../src/vote/parts/SentPart.vue'), { phone: '138****0000', wait: 0 });
  expect(pages.map((page) => page.includes('【速通互联验证码】'))).toEqual([false, true]);
});

it('does not offer owners a reminder when the provider sends only codes', async () => {
  const pages = await renderBoth(import('../src/vote/parts/ReminderPart.vue'));
  expect(pages.map((page) => page.includes('提醒我'))).toEqual([true, false]);
});

it('suggests an alternative to staff when the provider sends only codes', async () => {
  const pages = await renderBoth(import('../src/desk/parts/CodesOnlyNote.vue'), {
    instead: bilingual('请上门。', 'Visit them.'),
  });
  expect(pages.map((page) => page.includes('只能发验证码。请上门。'))).toEqual([false, true]);
});

it('promises no reminder or code, and tells the chair, when there is no SMS provider', async () => {
  const { service } = await import('../src/base/service.ts');
  const reminder = await import('../src/vote/parts/ReminderPart.vue');
  const office = await import('../src/desk/office/words.ts');
  const { explainMethod } = await import('../src/desk/items/voting-method.ts');

  for (const available of [true, false]) {
    service.sms = {
      available,
      signature: '',
      codes_only: false,
      slip_has_link: true,
      phone_change_notices: 0,
    };
    const page = await renderToString(createSSRApp(reminder.default));

    expect(page.includes('提醒我')).toBe(available);
    expect(office.TEXTS.rehearsalFacts.zh.includes('验证码')).toBe(available);
    expect(explainMethod(false, false).some(({ zh }) => zh.includes('身份证'))).toBe(!available);
  }
});
