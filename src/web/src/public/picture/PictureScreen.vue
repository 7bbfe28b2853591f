<script setup lang="ts">
/**
 * A shareable picture of the result, with a QR code for this page. It is shown inline because WeChat cannot save files.
 */
import { computed } from 'vue';
import { said, type Said } from '../../audit/said.ts';
import { ask } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { pictureOf, type Line } from '../../base/picture.ts';
import { fullTitleOf } from '../../base/poll-title.ts';
import { loadSummary, type ItemSummary } from '../home/summary.ts';
import type { Poll } from '../poll.ts';
import { reached } from '../states.ts';

const { poll } = defineProps<{ poll: Poll }>();
const asked = ask(() => loadSummary(poll));

const W = {
  hold: said('按住图片，选“保存图片”，就可以发给邻居。', 'Press and hold the picture to save and share it.'),
  save: said('下载图片', 'Download the picture'),
  notDrawn: said(
    '这部手机画不出图片，请返回后截屏。',
    'This phone cannot draw the picture. Go back and take a screenshot.',
  ),
  notFinal: said('结果还在公示，尚未生效。', 'The result is not final yet.'),
  final: said('结果已经生效。', 'The result is final.'),
  ended: said('公示期已满，表决结束。', 'The time to object is over.'),
  scan: said('扫码看全部数字', 'Scan the code for all figures'),
  elected: said('当选：', 'Elected: '),
} satisfies Record<string, Said>;

/** Small enough that a line never has to wrap in the middle of a name. */
const MAX_NAMES_PER_LINE = 4;

function linesOf({ title, word, tone, elected }: ItemSummary): Line[] {
  const names = elected.map(({ name }) => name);
  const namesPerLine = Math.ceil(names.length / Math.ceil(names.length / MAX_NAMES_PER_LINE));
  const rows = names.flatMap((_, index) =>
    index % namesPerLine === 0 ? [names.slice(index, index + namesPerLine).join('、')] : [],
  );
  return [
    { name: title, value: say(word), isGood: tone === 'good' },
    ...rows.map((row, index) => (index === 0 ? say(W.elected) + row : row)),
  ];
}

const lines = computed((): [string, ...Line[]] => {
  if (!asked.value) return [''];
  const { headline, turnout, caveats, items } = asked.value;
  return [
    say(headline),
    fullTitleOf(poll),
    say(turnout),
    say(reached(poll, 'final') ? (poll.decided_nothing ? W.ended : W.final) : W.notFinal),
    ...caveats.map(say),
    ...items.flatMap(linesOf),
  ];
});
const picture = computed(() => pictureOf(lines.value, location.origin + location.pathname, say(W.scan)));
const altText = computed(() =>
  lines.value.map((line) => (typeof line === 'string' ? line : `${line.name} ${line.value}`)).join(' '),
);
</script>

<template>
  <AskedPart :asked="asked">
    <template v-if="picture">
      <p>{{ say(W.hold) }}</p>
      <img class="kept" :src="picture" :alt="altText" />
      <div class="foot"><a class="button main" :href="picture" download="result.png">{{ say(W.save) }}</a></div>
    </template>
    <p v-else class="card">{{ say(W.notDrawn) }}</p>
  </AskedPart>
</template>
