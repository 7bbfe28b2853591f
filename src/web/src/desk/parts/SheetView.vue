<script setup lang="ts">
/**
 * A sheet of the service as it will be printed, in the place of the page, so that a person sees it first. The sheet
 * brings its own style. The pages' policy refuses a `<style>`, but not a style sheet that a script adopts; a shadow
 * root keeps it and the desk's style apart.
 */
import { onBeforeUnmount, onMounted, ref, useTemplateRef } from 'vue';
import { said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import './sheet.css';

const { html, name } = defineProps<{
  html: string;
  /** What is printed; also the name of a PDF made from it. */
  name: string;
}>();
const emit = defineEmits<{ close: []; printed: [] }>();

const STYLE = /<style>([^]*?)<\/style>/g;
/** On the screen the pages lie on a table, one below another. */
const ON_SCREEN =
  '@media screen{body{background:none!important;color:#000}.bar{display:none!important}.page{margin:0 auto 6mm!important;background:#fff;box-shadow:0 1px 6px rgba(0,0,0,.3)}' +
  // A sheet that flows has no pages of its own: its body is the paper.
  'body.flows{box-sizing:border-box;width:210mm;min-height:297mm;margin:0 auto!important;padding:18mm!important;background:#fff!important;box-shadow:0 1px 6px rgba(0,0,0,.3)}}';
const host = useTemplateRef<HTMLElement>('host');
const bar = useTemplateRef<HTMLElement>('bar');
const able = ref(true);
const app = document.getElementById('app');
const [title, top] = [document.title, window.scrollY];
let paper: CSSStyleSheet | undefined;

onMounted(() => {
  if (app) app.hidden = true;
  document.title = name;
  bar.value?.focus();
  able.value = 'adoptedStyleSheets' in document;
  if (!able.value || !host.value) return;
  // Taken out first: the policy complains of a `<style>` even where it is only read.
  const sheet = new DOMParser().parseFromString(html.replace(STYLE, ''), 'text/html');
  sheet.body.classList.toggle('flows', !sheet.querySelector('.page'));
  const style = new CSSStyleSheet();
  style.replaceSync([...html.matchAll(STYLE)].map(([, own]) => own).join('') + ON_SCREEN);
  // Size and margins of the paper count only in the document's own style.
  paper = new CSSStyleSheet();
  paper.replaceSync(
    [...style.cssRules]
      .filter((rule) => rule instanceof CSSPageRule)
      .map((rule) => rule.cssText)
      .join(''),
  );
  document.adoptedStyleSheets = [...document.adoptedStyleSheets, paper];
  const root = host.value.attachShadow({ mode: 'open' });
  root.adoptedStyleSheets = [style];
  root.append(document.importNode(sheet.body, true));
});
onBeforeUnmount(() => {
  if (app) app.hidden = false;
  document.title = title;
  if (paper) document.adoptedStyleSheets = document.adoptedStyleSheets.filter((own) => own !== paper);
  window.scrollTo(0, top);
});

function print(): void {
  window.print();
  emit('printed');
}
const T = {
  look: said('请先看一遍，再打印。打印时选 A4，缩放选 100%。', 'Look at it first, then print: A4, at 100 %.'),
  print: said('打印', 'Print'),
  close: said('关闭', 'Close'),
  old: said(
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
          <p v-if="able">{{ say(T.look) }}</p>
          <p v-else class="panel bad" role="alert">{{ say(T.old) }}</p>
          <slot />
        </div>
        <button v-if="able" type="button" class="button main" @click="print">{{ say(T.print) }}</button>
        <button type="button" class="button" @click="$emit('close')">{{ say(T.close) }}</button>
      </div>
      <div ref="host" class="sheet-paper" lang="zh-CN"></div>
    </main>
  </Teleport>
</template>
