<script setup lang="ts">
/** A printer test page that checks scale, margins and QR code quality. It contains no secrets. */
import { shallowRef, useTemplateRef } from 'vue';
import SheetHead from '../../base/parts/SheetHead.vue';
import QrCode from '../../base/QrCode.vue';
import { hasPublicAddress } from '../../base/service.ts';
import letterheadStyle from '../../base/styles/sheet-head.css?raw';
import { bilingual, t } from '../../i18n/index.ts';
import { usePlace } from '../work.ts';
import SheetView from './SheetView.vue';

const { poll } = defineProps<{ poll: string }>();
const { community } = usePlace();
/** The link is padded to the length of a voting link, so that its QR code is equally dense. */
const link = `${hasPublicAddress() ? location.origin : 'yepiao-printer-test'}/p/${poll}?${'test-page'.padEnd(34, '-')}`;
/** The frame marks how close to the edge of the paper voting slips are printed. */
const STYLE =
  '@page{size:A4;margin:0}body{margin:0;color:#000;font:14pt/1.6 sans-serif}.page{box-sizing:border-box;width:210mm;padding:5mm 8mm 0}' +
  '.frame{box-sizing:border-box;height:287mm;padding:15mm;border:1px solid}.ruler{box-sizing:border-box;width:100mm;height:5mm;border:2px solid;border-top:0}svg{width:34mm}';

const source = useTemplateRef<HTMLElement>('source');
const html = shallowRef<string>();
function show(): void {
  html.value = `<style>${STYLE}${letterheadStyle}</style>${source.value?.innerHTML ?? ''}`;
}

const TEXTS = {
  name: bilingual('打印机测试页', 'Printer test page'),
  frame: bilingual(
    '1. 四条边框都印出来了吗？缺了：纸张选 A4，边距选“无”。',
    '1. Are all four sides of the frame there? If not, choose A4 and no margins.',
  ),
  ruler: bilingual(
    '2. 下面这条线是 10 厘米吗？不是：缩放选 100%。',
    '2. Is this line 10 cm long? If not, print at 100 %.',
  ),
  code: bilingual(
    '3. 手机扫得出这个码吗？扫不出：关掉省墨模式，或者换墨。',
    '3. Can a phone scan this code? If not, turn off toner saving or replace the toner.',
  ),
  side: bilingual('4. 通知单和选票请单面打印。', '4. Print slips and ballots on one side only.'),
};
</script>

<template>
  <p><button type="button" class="button" @click="show">{{ t(TEXTS.name) }}</button></p>
  <div ref="source" hidden>
    <section class="page">
      <div class="frame">
        <SheetHead :issuer="community?.name ?? ''" />
        <h2>{{ t(TEXTS.name) }}</h2>
        <p>{{ t(TEXTS.frame) }}</p>
        <p>{{ t(TEXTS.ruler) }}</p>
        <div class="ruler"></div>
        <p>{{ t(TEXTS.code) }}</p>
        <QrCode :text="link" :label="t(TEXTS.name)" />
        <p>{{ t(TEXTS.side) }}</p>
      </div>
    </section>
  </div>
  <SheetView v-if="html" :html="html" :name="t(TEXTS.name)" @close="html = undefined" />
</template>
