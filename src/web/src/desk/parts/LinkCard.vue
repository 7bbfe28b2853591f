<script setup lang="ts">
/**
 * Shows a one-time link as a message to send and as a QR code. It includes a dialog's footer, whose last button the
 * slot can replace.
 */
import { computed } from 'vue';
import { said, type Said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import QrCode from '../../base/QrCode.vue';
import { hasPublicAddress } from '../../base/service.ts';
import { deadline } from '../calendar.ts';
import CopyButton from './CopyButton.vue';

const {
  link,
  words,
  until = '',
} = defineProps<{
  link: string;
  /** The message to send, including the link. */
  words: Said;
  /** When the link expires. */
  until?: string;
  /** Whether more links are still being created. */
  busy?: boolean;
}>();
defineEmits<{ done: [] }>();
const lines = computed(() => say(words).split('\n').length + 2);
const T = {
  once: said(
    '链接只显示这一次，只能用一次。请只发给本人，不要发到群里。',
    'This link is shown only once and can be used only once. Send it privately, not to a group chat.',
  ),
  onlyHere: said(
    '这个链接只能在这台电脑上打开。请复制链接，退出您的账号，再请本人在这里打开。',
    'This link opens only on this computer. Copy it, sign out, and let the person open it here.',
  ),
  until: said('有效到', 'Valid until'),
  message: said('要发的话', 'Message to send'),
  copy: said('复制要发的话', 'Copy the message'),
  onlyLink: said('只复制链接', 'Copy only the link'),
  done: said('发好了', 'Done'),
  scan: said('本人就在旁边？可以直接用微信扫这个码。', 'Is the person next to you? They can scan this with WeChat.'),
  code: said('邀请链接的二维码', 'QR code for the link'),
} satisfies Record<string, Said>;
</script>

<template>
  <div class="once">
    <div class="field">
      <p class="panel warn"
        >{{ say(T.once) }}<template v-if="until">{{ ' ' }}{{ say(T.until) }} {{ say(deadline(until)) }}</template></p
      >
      <p v-if="!hasPublicAddress()">{{ say(T.onlyHere) }}</p>
      <textarea :value="say(words)" :rows="lines" readonly :aria-label="say(T.message)" />
    </div>
    <figure v-if="hasPublicAddress()">
      <QrCode :text="link" :label="say(T.code)" />
      <figcaption class="hint">{{ say(T.scan) }}</figcaption>
    </figure>
  </div>
  <div class="actions">
    <CopyButton class="button main" :text="say(words)">{{ say(T.copy) }}</CopyButton>
    <CopyButton class="button" :text="link">{{ say(T.onlyLink) }}</CopyButton>
    <slot><button type="button" class="button" :disabled="busy" @click="$emit('done')">{{ say(T.done) }}</button></slot>
  </div>
</template>
