<script setup lang="ts">
/** The signed receipt as a picture, which a phone can save even in WeChat. */
import { computed, useTemplateRef } from 'vue';
import type { SavedBallot } from '../../audit/saved-ballot.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { drawReceipt } from '../receipt-picture.ts';
import { W as VOTE_TEXTS } from '../words.ts';

const { ballot, lines } = defineProps<{
  ballot: Required<SavedBallot>;
  /** The text above the tracker. */
  lines: readonly string[];
  scrollsIntoView?: boolean;
}>();

const TEXTS = {
  hold: bilingual('按住图片，选“保存图片”。', 'Press and hold the picture, and choose “Save”.'),
  traceable: bilingual(
    '这张图能证明系统收下了您的票。它看不出您选了什么，但能查出是哪一户投的，请不要发到群里。',
    'This picture proves that your ballot was accepted. It does not show your choices, but it can be traced to your flat, so do not post it in a group chat.',
  ),
};

const picture = computed(() => drawReceipt(location.origin, ballot, lines));
const figure = useTemplateRef<HTMLElement>('figure');
</script>

<template>
  <figure v-if="picture" ref="figure" class="receipt">
    <figcaption>
      <p>{{ t(TEXTS.hold) }} <a :href="picture" download="yepiao.png">{{ t(VOTE_TEXTS.picture) }}</a></p>
      <p class="small">{{ t(TEXTS.traceable) }}</p>
    </figcaption>
    <img :src="picture" :alt="t(VOTE_TEXTS.picture)" @load="scrollsIntoView && figure?.scrollIntoView()" />
  </figure>
  <p v-else role="status">{{ t(VOTE_TEXTS.screenshot) }}</p>
</template>
