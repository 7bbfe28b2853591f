<script setup lang="ts">
/**
 * A checkpoint as a picture. WeChat cannot save files, and opening the page in another browser would not help, because
 * only this browser has the checkpoint.
 */
import { computed } from 'vue';
import { toLinkParameter } from '../../audit/note-link.ts';
import { said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import { pictureOf } from '../../base/picture.ts';

const { note } = defineProps<{ note: string }>();

const T = {
  title: said('公告栏防改码', 'Notice board checkpoint'),
  caption: said('扫码后和公告的证据文件一起核对', 'Scan it, and check it against a notice’s evidence file'),
  hold: said('按住图片，选“保存图片”。', 'Press and hold the picture, and choose “Save”.'),
  download: said('下载图片', 'Download the picture'),
};

const picture = computed(() =>
  pictureOf([say(T.title)], `${location.origin}/verify#${toLinkParameter(note)}`, say(T.caption)),
);
</script>

<template>
  <div>
    <p>{{ say(T.hold) }}</p>
    <img width="100%" :src="picture" :alt="say(T.title)" />
    <a class="button" :href="picture" download="board-checkpoint.png">{{ say(T.download) }}</a>
  </div>
</template>
