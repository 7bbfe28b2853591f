<script setup lang="ts">
/** The printed report. Its font shrinks until the content fits on one A4 page. */
import { CircleCheck, CircleHelp, CircleX } from 'lucide';
import { computed, onMounted, useTemplateRef } from 'vue';
import { squareMetres } from '../../audit/outcome/weight.ts';
import { said, type Said } from '../../audit/said.ts';
import { grouped, moment, shortPercent } from '../../base/figures.ts';
import { langOf, say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import QrCode from '../../base/QrCode.vue';
import { hasPublicAddress, service, serviceNow } from '../../base/service.ts';
import { count } from '../figures.ts';
import { VERSION } from '../version.ts';
import { W } from '../words.ts';
import { isSingleFile } from '../work/start.ts';
import CodeList from './CodeList.vue';
import RowList from './RowList.vue';
import { S, type Sheet } from './sheet.ts';
import WarningList from './WarningList.vue';
import './sheet.css';

const { sheet } = defineProps<{ sheet: Sheet }>();

const ICONS = { passed: CircleCheck, failed: CircleX, open: CircleHelp };
const NUMERALS = said('一二三四五六', '123456');
const now = moment(serviceNow());
const T = {
  checkedAt: said(`${now.zh} 核验`, `Checked on ${now.en}`),
  demo: said('【演示，不算数】', '[Demo, not valid]'),
  area: said('面积（㎡）', 'Area (m²)'),
  again: said('任何人都能重做', 'Anyone can repeat this check'),
  open: isSingleFile
    ? said('用业票的检查页打开这个文件；技术人员也可运行', 'Open the file with Yepiao’s verification page, or run')
    : said(
        `扫码，或在 ${location.host}/verify 打开这个文件；技术人员也可运行`,
        `Scan the code, open the file at ${location.host}/verify, or run`,
      ),
  same: said(
    '文件校验码（SHA-256）相同，即为同一份文件；重新压缩后它会变。',
    'A file with the same digest (SHA-256) is the same file. Zipping it again changes the digest.',
  ),
  exceptKept: said(
    '回执等留存的东西不在文件里，须由本人再出示。',
    'Saved receipts are not in the file, so their holders must provide them.',
  ),
  signature: said('核验人签名', 'Signature'),
  date: said('日期', 'Date'),
  maker: said(`业票 ${VERSION}，在核验人的设备上算出`, `Yepiao ${VERSION}, run on the reviewer's own device`),
  standing: said('不是公证书或鉴定意见，请连同文件提交', 'Not notarised or an expert opinion. Submit it with the file'),
};
const hasVerdicts = computed(() => sheet.result?.figures.some(({ verdict }) => verdict));
const link = computed(() => `${location.origin}/verify${sheet.query}`);

const titles = computed(() => [
  S.checked,
  ...(sheet.kept.length > 0 ? [S.kept] : []),
  ...(sheet.result ? [sheet.result.title] : []),
  S.limits,
  S.codes,
  T.again,
]);

function numberTitle(title: Said): string {
  const index = titles.value.indexOf(title);
  return say(said(`${NUMERALS.zh.charAt(index)}、`, `${NUMERALS.en.charAt(index)}. `)) + say(title);
}

const formatShare = (part: bigint, whole: bigint | undefined): string =>
  whole ? ` (${shortPercent(Number(part), Number(whole))})` : '';

/** The font sizes to try, in points. Anything smaller is hard to read, so the report then uses a second page. */
const FONT_SIZES = [10.5, 10, 9.5, 9, 8.5, 8, 7.5, 7, 6.5];
const A4_HEIGHT_BY_WIDTH = 297 / 210;
const paper = useTemplateRef<HTMLElement>('paper');

function fitToPage(): void {
  const element = paper.value;
  if (!element) return;

  for (const size of FONT_SIZES) {
    element.style.fontSize = `${size}pt`;
    if (element.offsetHeight <= element.offsetWidth * A4_HEIGHT_BY_WIDTH) break;
  }
}

// The demo adds its English subtitles just after mounting, and they need room on the page too.
onMounted(() => requestAnimationFrame(fitToPage));
</script>

<template>
  <article ref="paper" class="report-sheet" :class="`is-${sheet.tone}`">
    <header>
      <div>
        <p class="subject" lang="zh-CN">{{ sheet.subject }}</p>
        <h2>{{ say(S.title) }}</h2>
      </div>
      <p class="dates">
        <b v-if="service.demo" class="is-failed">{{ say(T.demo) }}</b>
        <span v-if="sheet.period">{{ say(sheet.period) }}</span>
        <b>{{ say(T.checkedAt) }}</b>
      </p>
    </header>
    <div class="finding">
      <AppIcon :icon="ICONS[sheet.tone]" />
      <p><b>{{ say(sheet.headline) }}</b>{{ say(sheet.caveat) }}</p>
    </div>
    <WarningList :warnings="sheet.warnings" />

    <h3>{{ numberTitle(S.checked) }}</h3>
    <RowList :rows="sheet.checked" />
    <template v-if="sheet.kept.length > 0">
      <h3>{{ numberTitle(S.kept) }}</h3>
      <RowList :rows="sheet.kept" />
    </template>
    <template v-if="sheet.result">
      <h3>{{ numberTitle(sheet.result.title) }}</h3>
      <table>
        <thead>
          <tr>
            <th scope="col">{{ say(sheet.result.electorate) }}</th>
            <th scope="col">{{ say(W.people) }}</th>
            <th scope="col">{{ say(T.area) }}</th>
            <th v-if="hasVerdicts" scope="col">{{ say(W.conclusion) }}</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="({ name, part, whole, verdict }, index) in sheet.result.figures" :key="index">
            <th scope="row" :lang="langOf(name)">{{ say(name) }}</th>
            <td>{{ count(part.people) + formatShare(part.people, whole?.people) }}</td>
            <td>{{ squareMetres(part.area).replace(/^\d+/, grouped) + formatShare(part.area, whole?.area) }}</td>
            <td v-if="hasVerdicts"><b v-if="verdict">{{ say(verdict) }}</b></td>
          </tr>
        </tbody>
      </table>
    </template>
    <p v-for="(note, index) in sheet.notes" :key="index" class="aside">{{ say(note) }}</p>
    <section>
      <h3>{{ numberTitle(S.limits) }}</h3>
      <RowList :rows="sheet.limits" />
    </section>
    <h3>{{ numberTitle(S.codes) }}</h3>
    <CodeList :codes="sheet.codes" />

    <div class="closing">
      <QrCode v-if="!isSingleFile && hasPublicAddress()" :text="link" :label="link" />
      <div class="grow">
        <h3>{{ numberTitle(T.again) }}</h3>
        <p>{{ say(T.open) }} <code>yepiao verify {{ sheet.file }}</code></p>
        <p v-if="sheet.expiry">{{ say(sheet.expiry) }}</p>
        <p>{{ say(T.same) }}{{ ' ' }}<template v-if="sheet.kept.length > 0">{{ say(T.exceptKept) }}</template></p>
      </div>
      <p class="blanks"><span>{{ say(T.signature) }}</span><span>{{ say(T.date) }}</span></p>
    </div>
    <p class="imprint"><span>{{ say(T.maker) }}</span><span>{{ say(T.standing) }}</span></p>
  </article>
</template>
