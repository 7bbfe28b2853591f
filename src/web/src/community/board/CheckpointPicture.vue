<script setup lang="ts">
/**
 * A checkpoint as a picture. WeChat cannot save files, and opening the page in another browser would not help, because
 * only this browser has the checkpoint.
 */
import { computed } from 'vue';
import { toLinkParameter } from '../../audit/note-link.ts';
import { pictureOf } from '../../base/picture.ts';
import { bilingual, t } from '../../i18n/index.ts';

const { note } = defineProps<{ note: string }>();

const TEXTS = {
  title: bilingual('公告栏防改码', 'Notice board checkpoint'),
  caption: bilingual('扫码后和公告的证据文件一起核对', 'Scan it, and check it against a notice’s evidence file'),
  hold: bilingual('按住图片，选“保存图片”。', 'Press and hold the picture, and choose “Save”.'),
  download: bilingual('下载图片', 'Download the picture'),
};

const picture = computed(() =>
  pictureOf([t(TEXTS.title)], `${location.origin}/verify#${toLinkParameter(note)}`, t(TEXTS.caption)),
);
</script>

<template>
  <div>
    <p>{{ t(TEXTS.hold) }}</p>
    <img width="100%" :src="picture" :alt="t(TEXTS.title)" />
    <a class="button" :href="picture" download="board-checkpoint.png">{{ t(TEXTS.download) }}</a>
  </div>
</template>
