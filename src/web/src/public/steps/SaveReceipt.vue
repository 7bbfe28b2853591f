<script setup lang="ts">
/** The footer of a receipt. It saves the receipt as a picture, with a QR code that leads back to the form. */
import { computed, nextTick, ref, useTemplateRef } from 'vue';
import { groupedSerial } from '../../base/figures.ts';
import { pictureOf } from '../../base/picture.ts';
import { canSaveFiles } from '../../base/save.ts';
import { hasPublicAddress } from '../../base/service.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import type { SentForm } from './sent.ts';

const { title, sent, link } = defineProps<{
  title: Bilingual;
  sent: Pick<SentForm, 'number' | 'name' | 'getsSms'>;
  /** The QR code's address. It includes the form's secret unless the sender can get an SMS code. */
  link: string;
}>();

const TEXTS = {
  save: bilingual('保存回执图片', 'Save the receipt'),
  done: bilingual('完成', 'Done'),
  hold: bilingual('按住图片，选“保存图片”。', 'Press and hold the picture to save it.'),
  scan: bilingual('扫码看结果', 'Scan the code to see the result'),
  private: bilingual('扫码看结果，不要给别人扫', 'Scan the code to see the result. Keep it private.'),
};

const lines = computed((): [string, ...string[]] => [t(title), sent.name, groupedSerial(sent.number)]);
const picture = computed(() =>
  hasPublicAddress() ? pictureOf(lines.value, link, t(sent.getsSms ? TEXTS.scan : TEXTS.private)) : undefined,
);
const isShown = ref(false);
const image = useTemplateRef<HTMLElement>('image');

/** WeChat cannot download files, but saves a picture that the user holds. */
async function showIfUnsavable(event: Event): Promise<void> {
  if (canSaveFiles()) return;

  event.preventDefault();
  isShown.value = true;
  await nextTick();
  image.value?.scrollIntoView();
}
</script>

<template>
  <div v-if="isShown" ref="image">
    <p class="centre" role="status"><b>{{ t(TEXTS.hold) }}</b></p>
    <img class="kept" :src="picture" :alt="lines.join(' ')" />
  </div>
  <div class="foot">
    <a v-if="picture" class="button main" :href="picture" :download="`${sent.number}.png`" @click="showIfUnsavable">
      {{ t(TEXTS.save) }}
    </a>
    <a v-else class="button main" href="#/">{{ t(TEXTS.done) }}</a>
  </div>
</template>
