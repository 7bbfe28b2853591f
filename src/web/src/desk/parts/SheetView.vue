<script setup lang="ts">
/**
 * A full-page print preview of a server-rendered printout. The content security policy forbids `<style>` elements, so
 * the printout's CSS is applied as an adopted style sheet. A shadow root isolates it from the console's CSS.
 */
import { onBeforeUnmount, onMounted, ref, useTemplateRef } from 'vue';
import FitToScreen from '../../base/parts/FitToScreen.vue';
import { bilingual, t } from '../../i18n/index.ts';
import './sheet.css';

const { html, name, printsAtOnce } = defineProps<{
  html: string;
  /** The printout's title, which is also the default file name when it is saved as a PDF. */
  name: string;
  /** On a computer, opens the browser's print dialog straight away and closes with it. */
  printsAtOnce?: boolean;
}>();
const emit = defineEmits<{ close: []; printed: [] }>();

const STYLE = /<style>([^]*?)<\/style>/g;
/** On screen, the pages are stacked vertically like sheets of paper. */
const ON_SCREEN =
  '@media screen{body{background:none!important;color:#000}.bar{display:none!important}.page{margin:0 auto 6mm!important;background:#fff;box-shadow:0 1px 6px rgba(0,0,0,.3)}' +
  // A printout without fixed pages uses its body as the paper.
  'body.flows{box-sizing:border-box;width:210mm;min-height:297mm;margin:0 auto!important;padding:18mm!important;background:#fff!important;box-shadow:0 1px 6px rgba(0,0,0,.3)}}';

const host = useTemplateRef<HTMLElement>('host');
const bar = useTemplateRef<HTMLElement>('bar');
const isSupported = ref(true);
const app = document.getElementById('app');
const previousTitle = document.title;
const previousScrollY = window.scrollY;
let pageRules: CSSStyleSheet | undefined;

onMounted(() => {
  if (app) app.hidden = true;
  document.title = name;
  bar.value?.focus();

  isSupported.value = 'adoptedStyleSheets' in document;
  if (!isSupported.value || !host.value) return;

  // Strip the `<style>` elements first, because even parsing one triggers a policy violation.
  const sheet = new DOMParser().parseFromString(html.replace(STYLE, ''), 'text/html');
  sheet.body.classList.toggle('flows', !sheet.querySelector('.page'));
  const style = new CSSStyleSheet();
  style.replaceSync([...html.matchAll(STYLE)].map(([, css]) => css).join('') + ON_SCREEN);

  // `@page` rules have no effect inside a shadow root, so copy them to the document.
  pageRules = new CSSStyleSheet();
  pageRules.replaceSync(
    [...style.cssRules]
      .filter((rule) => rule instanceof CSSPageRule)
      .map((rule) => rule.cssText)
      .join(''),
  );
  document.adoptedStyleSheets = [...document.adoptedStyleSheets, pageRules];

  const root = host.value.attachShadow({ mode: 'open' });
  root.adoptedStyleSheets = [style];
  root.append(document.importNode(sheet.body, true));

  // Phones render the page for the printer after `print()` has returned, so their preview has to stay.
  if (printsAtOnce && !matchMedia('(any-pointer: coarse) and (hover: none)').matches) void printAndClose(root);
});

onBeforeUnmount(() => {
  if (app) app.hidden = false;
  document.title = previousTitle;
  if (pageRules) document.adoptedStyleSheets = document.adoptedStyleSheets.filter((adopted) => adopted !== pageRules);
  window.scrollTo(0, previousScrollY);
});

function print(): void {
  window.print();
  emit('printed');
}

async function printAndClose(root: ShadowRoot): Promise<void> {
  await Promise.all([...root.querySelectorAll('img')].map((image) => image.decode().catch(() => undefined)));
  if (!root.isConnected) return;

  // If the browser does not wait for its dialog, the preview stays open until the user closes it.
  const close = (): void => emit('close');
  emit('printed');
  window.addEventListener('afterprint', close);
  window.print();
  window.removeEventListener('afterprint', close);
}

const TEXTS = {
  look: bilingual(
    '请先看一遍，再打印。打印时选 A4，缩放选 100%。',
    'Check the preview, then print on A4 at 100% scale.',
  ),
  print: bilingual('打印', 'Print'),
  close: bilingual('关闭', 'Close'),
  old: bilingual(
    '这个浏览器太旧，排不出打印的样子。请换新版的 Chrome、Edge 或者 360 极速模式；Safari 要 16.4 以上。',
    'This browser is too old to lay out the sheet. Please use a current Chrome, Edge or Firefox, or Safari 16.4 or later.',
  ),
};
</script>

<template>
  <Teleport to="body">
    <main class="sheet" @keydown.esc="$emit('close')">
      <div ref="bar" class="sheet-bar" tabindex="-1">
        <div class="grow">
          <h1>{{ name }}</h1>
          <p v-if="isSupported">{{ t(TEXTS.look) }}</p>
          <p v-else class="panel bad" role="alert">{{ t(TEXTS.old) }}</p>
          <slot />
        </div>
        <button v-if="isSupported" type="button" class="button main" @click="print">{{ t(TEXTS.print) }}</button>
        <button type="button" class="button" @click="$emit('close')">{{ t(TEXTS.close) }}</button>
      </div>
      <FitToScreen><div ref="host" class="sheet-paper" lang="zh-CN"></div></FitToScreen>
    </main>
  </Teleport>
</template>
