<script setup lang="ts">
/** The printed report. Its font shrinks if that makes the content fit on one A4 page. */
import { CircleCheck, CircleHelp, CircleX } from 'lucide';
import { computed, onMounted, useTemplateRef } from 'vue';
import { moment } from '../../base/figures.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import QrCode from '../../base/QrCode.vue';
import { hasPublicAddress, service, serviceNow } from '../../base/service.ts';
import { bilingual, langOf, t, type Bilingual } from '../../i18n/index.ts';
import type { Votes } from '../edition.ts';
import { areaNumber, count, share } from '../figures.ts';
import { VERSION } from '../version.ts';
import { W as VERIFY_TEXTS } from '../words.ts';
import { isSingleFile } from '../work/start.ts';
import CodeList from './CodeList.vue';
import RowList from './RowList.vue';
import { SHEET_TEXTS, type Sheet } from './sheet.ts';
import WarningList from './WarningList.vue';
import './sheet.css';

const { sheet } = defineProps<{ sheet: Sheet }>();

const ICONS = { passed: CircleCheck, failed: CircleX, open: CircleHelp };
const NUMERALS = bilingual('一二三四五六', '123456');
const now = moment(serviceNow());
const TEXTS = {
  checkedAt: bilingual(`${now.zh} 核验`, `Checked on ${now.en}`),
  demo: bilingual('【演示，不算数】', '[Demo, not valid]'),
  area: bilingual('面积（㎡）', 'Area (m²)'),
  again: sheet.isFilePrivate
    ? bilingual('有完整档案就能重做', 'Anyone with the full record can repeat this check')
    : bilingual('任何人都能重做', 'Anyone can repeat this check'),
  open: isSingleFile
    ? bilingual('用业票的检查页打开这个文件；技术人员也可运行', 'Open the file with Yepiao’s verification page, or run')
    : bilingual(
        `扫码，或在 ${location.host}/verify 打开这个文件；技术人员也可运行`,
        `Scan the code, open the file at ${location.host}/verify, or run`,
      ),
  same: bilingual(
    '文件校验码（SHA-256）相同，即为同一份文件；重新压缩后它会变。',
    'A file with the same digest (SHA-256) is the same file. Zipping it again changes the digest.',
  ),
  exceptKept: bilingual(
    '回执等留存的东西不在文件里，须由本人再出示。',
    'Saved receipts are not in the file, so their holders must provide them.',
  ),
  signature: bilingual('核验人签名', 'Signature'),
  date: bilingual('日期', 'Date'),
  maker: bilingual(`业票 ${VERSION}，在核验人的设备上算出`, `Yepiao ${VERSION}, run on the reviewer's own device`),
  standing: sheet.isFilePrivate
    ? bilingual(
        '不是公证书或鉴定意见。完整档案不要转发',
        'Not notarised or an expert opinion. Do not pass on the full record',
      )
    : bilingual('不是公证书或鉴定意见，请连同文件提交', 'Not notarised or an expert opinion. Submit it with the file'),
};
const hasVerdicts = computed(() => sheet.result?.figures.some(({ verdict }) => verdict));
const link = computed(() => `${location.origin}/verify${sheet.query}`);

const titles = computed(() => [
  SHEET_TEXTS.checked,
  ...(sheet.kept.length > 0 ? [SHEET_TEXTS.kept] : []),
  ...(sheet.result ? [sheet.result.title] : []),
  SHEET_TEXTS.limits,
  SHEET_TEXTS.codes,
  TEXTS.again,
]);

function numberTitle(title: Bilingual): string {
  const index = titles.value.indexOf(title);
  return t(bilingual(`${NUMERALS.zh.charAt(index)}、`, `${NUMERALS.en.charAt(index)}. `)) + t(title);
}

const formatShare = (part: Votes['area'], whole: Votes['area'] | undefined): string =>
  whole ? ` (${share(part, whole)})` : '';

/** The font sizes to try, in points. Anything smaller is hard to read, so the report then uses a second page. */
const FONT_SIZES = [10.5, 10, 9.5, 9, 8.5, 8, 7.5, 7, 6.5];
const MULTI_PAGE_FONT_SIZE = 9.5;
const A4_HEIGHT_BY_WIDTH = 297 / 210;
const paper = useTemplateRef<HTMLElement>('paper');

function fitToPage(): void {
  const element = paper.value;
  if (!element) return;

  for (const size of FONT_SIZES) {
    element.style.fontSize = `${size}pt`;
    if (element.offsetHeight <= element.offsetWidth * A4_HEIGHT_BY_WIDTH) return;
  }
  element.style.fontSize = `${MULTI_PAGE_FONT_SIZE}pt`;
}

// The demo adds its English subtitles just after mounting, and they need room on the page too.
onMounted(() => requestAnimationFrame(fitToPage));
</script>

<template>
  <article ref="paper" class="report-sheet" :class="`is-${sheet.tone}`">
    <header>
      <div>
        <p class="subject" lang="zh-CN">{{ sheet.subject }}</p>
        <h2>{{ t(SHEET_TEXTS.title) }}</h2>
      </div>
      <p class="dates">
        <b v-if="service.demo" class="is-failed">{{ t(TEXTS.demo) }}</b>
        <b v-if="sheet.restriction">{{ t(sheet.restriction) }}</b>
        <span v-if="sheet.period">{{ t(sheet.period) }}</span>
        <b>{{ t(TEXTS.checkedAt) }}</b>
      </p>
    </header>
    <div class="finding">
      <AppIcon :icon="ICONS[sheet.tone]" />
      <p>
        <b>{{ t(sheet.headline) }}</b>{{ t(sheet.caveat) }}
      </p>
    </div>
    <WarningList :warnings="sheet.warnings" />

    <h3>{{ numberTitle(SHEET_TEXTS.checked) }}</h3>
    <RowList :rows="sheet.checked" />
    <template v-if="sheet.kept.length > 0">
      <h3>{{ numberTitle(SHEET_TEXTS.kept) }}</h3>
      <RowList :rows="sheet.kept" />
    </template>
    <template v-if="sheet.result">
      <h3>{{ numberTitle(sheet.result.title) }}</h3>
      <table>
        <thead>
          <tr>
            <th scope="col">{{ t(sheet.result.electorate) }}</th>
            <th scope="col">{{ t(VERIFY_TEXTS.people) }}</th>
            <th scope="col">{{ t(TEXTS.area) }}</th>
            <th v-if="hasVerdicts" scope="col">{{ t(VERIFY_TEXTS.conclusion) }}</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="({ name, part, whole, verdict }, index) in sheet.result.figures" :key="index">
            <th scope="row" :lang="langOf(name)">{{ t(name) }}</th>
            <td>{{ count(part.people) + formatShare(part.people, whole?.people) }}</td>
            <td>{{ areaNumber(part.area) + formatShare(part.area, whole?.area) }}</td>
            <td v-if="hasVerdicts"><b v-if="verdict">{{ t(verdict) }}</b></td>
          </tr>
        </tbody>
      </table>
    </template>
    <p v-for="(note, index) in sheet.notes" :key="index" class="aside">{{ t(note) }}</p>
    <section>
      <h3>{{ numberTitle(SHEET_TEXTS.limits) }}</h3>
      <RowList :rows="sheet.limits" />
    </section>
    <h3>{{ numberTitle(SHEET_TEXTS.codes) }}</h3>
    <CodeList :codes="sheet.codes" />

    <div class="closing">
      <QrCode v-if="!isSingleFile && hasPublicAddress()" :text="link" :label="link" />
      <div class="grow">
        <h3>{{ numberTitle(TEXTS.again) }}</h3>
        <p>{{ t(TEXTS.open) }} <code>yepiao verify {{ sheet.file }}</code></p>
        <p v-if="sheet.expiry">{{ t(sheet.expiry) }}</p>
        <p>
          {{ t(TEXTS.same) }}{{ ' ' }}<template v-if="sheet.kept.length > 0">{{ t(TEXTS.exceptKept) }}</template>
        </p>
      </div>
      <p class="blanks">
        <span>{{ t(TEXTS.signature) }}</span>
        <span>{{ t(TEXTS.date) }}</span>
      </p>
    </div>
    <p class="imprint">
      <span>{{ t(TEXTS.maker) }}</span>
      <span>{{ t(TEXTS.standing) }}</span>
    </p>
  </article>
</template>
