/** Tests the shared group of radio buttons. */
import { expect, it } from 'vitest';
import { createSSRApp } from 'vue';
import { renderToString } from 'vue/server-renderer';
import ChoiceField from '../src/base/parts/ChoiceField.vue';

it('shows an error between the question and the choices', async () => {
  const choices = [{ value: 'shanghai', name: '上海市' }];
  const props = { label: '按哪里的规定？', choices, wrong: '还没有选', modelValue: '' };

  const html = await renderToString(createSSRApp(ChoiceField, props));

  expect(html).toMatch(/按哪里的规定.*还没有选.*上海市/s);
});
