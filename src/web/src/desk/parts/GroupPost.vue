<script setup lang="ts">
/** A message and a QR code image to share in the community's WeChat group. The slot adds extra buttons. */
import { computed, ref } from 'vue';
import { pictureOf } from '../../base/picture.ts';
import { hasPublicAddress } from '../../base/service.ts';
import { bilingual, chineseOnly, t } from '../../i18n/index.ts';
import { usePlace } from '../work.ts';
import CopyButton from './CopyButton.vue';
import type { Post } from './group-post.ts';

const { post } = defineProps<{ post: Post; isNextStep?: boolean | undefined }>();

const SCAN_HINT = chineseOnly('长按识别二维码，或者用微信扫一扫');
const SEE_BOARD = chineseOnly('详情请看公告栏。');
const TEXTS = {
  message: bilingual('发到业主群的话', 'Message for the owners’ group (in Chinese)'),
  copyMessage: bilingual('复制，发到微信群', 'Copy for WeChat'),
  picture: bilingual('发到业主群的图片，带二维码', 'The picture for the owners’ group chat, with a QR code'),
  savePicture: bilingual('保存图片', 'Save the picture'),
  copyPicture: bilingual('复制图片', 'Copy the picture'),
  copied: bilingual('图片已复制，到微信群里粘贴。', 'Picture copied. Paste it into the group.'),
  notCopied: bilingual(
    '这个浏览器不让复制图片，请点“保存图片”。',
    'This browser cannot copy pictures. Save it instead.',
  ),
  openPage: bilingual('打开业主的页面', 'Open the owners’ page'),
};

const { community } = usePlace();
const communityName = computed(() => community.value?.name ?? '');
const link = computed(() => location.origin + post.path);
const message = computed(() =>
  [`【${communityName.value}】${post.title}`, ...post.lines, hasPublicAddress() ? link.value : SEE_BOARD].join('\n'),
);
const picture = computed(() =>
  hasPublicAddress() ? pictureOf([post.title, communityName.value, ...post.lines], link.value, SCAN_HINT) : undefined,
);

const isCopied = ref<boolean>();
async function copyPicture(): Promise<void> {
  // Decode the image here, because the content security policy forbids fetching a `data:` URL.
  const bytes = Uint8Array.from(atob(picture.value?.split(',')[1] ?? ''), (character) => character.charCodeAt(0));
  try {
    await navigator.clipboard.write([new ClipboardItem({ 'image/png': new Blob([bytes], { type: 'image/png' }) })]);
    isCopied.value = true;
  } catch {
    isCopied.value = false;
  }
}
</script>

<template>
  <div class="once group-post">
    <div class="field">
      <textarea :value="message" rows="6" readonly lang="zh-CN" :aria-label="t(TEXTS.message)" />
      <p>
        <CopyButton class="button" :class="{ main: isNextStep }" :text="message">{{ t(TEXTS.copyMessage) }}</CopyButton>
        <template v-if="picture">
          <button type="button" class="button" @click="copyPicture">{{ t(TEXTS.copyPicture) }}</button>
          <a class="button" :href="picture" :download="`${post.title}.png`">{{ t(TEXTS.savePicture) }}</a>
        </template>
        <slot />
        <a class="button" :href="link" target="_blank" rel="noopener">{{ t(TEXTS.openPage) }}</a>
      </p>
      <p v-if="isCopied !== undefined" class="hint" role="status">{{ t(isCopied ? TEXTS.copied : TEXTS.notCopied) }}</p>
    </div>
    <figure v-if="picture"><img :src="picture" :alt="t(TEXTS.picture)" /></figure>
  </div>
</template>
