<script setup lang="ts">
/**
 * Shows a one-time link as a message to send and as a QR code. It includes a dialog's footer, whose last button the
 * slot can replace.
 */
import { computed } from 'vue';
import QrCode from '../../base/QrCode.vue';
import { hasPublicAddress } from '../../base/service.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { deadline } from '../calendar.ts';
import CopyButton from './CopyButton.vue';

const { words } = defineProps<{
  link: string;
  /** The message to send, including the link. */
  words: Bilingual;
  /** When the link expires. */
  until?: string;
  /** Whether more links are still being created. */
  busy?: boolean;
}>();
defineEmits<{ done: [] }>();
const lines = computed(() => t(words).split('\n').length + 2);
const TEXTS = {
  once: bilingual(
    '链接只显示这一次，只能用一次。请只发给本人，不要发到群里。',
    'This link is shown only once and can be used only once. Send it privately, not to a group chat.',
  ),
  onlyHere: bilingual(
    '这个链接只能在这台电脑上打开。请复制链接，退出您的账号，再请本人在这里打开。',
    'This link opens only on this computer. Copy it, sign out, and let the person open it here.',
  ),
  until: bilingual('有效到', 'Valid until'),
  message: bilingual('要发的话', 'Message to send'),
  copy: bilingual('复制要发的话', 'Copy the message'),
  onlyLink: bilingual('只复制链接', 'Copy only the link'),
  done: bilingual('发好了', 'Done'),
  scan: bilingual(
    '本人就在旁边？可以直接用微信扫这个码。',
    'Is the person next to you? They can scan this with WeChat.',
  ),
  code: bilingual('邀请链接的二维码', 'QR code for the link'),
} satisfies Record<string, Bilingual>;
</script>

<template>
  <div class="once">
    <div class="field">
      <p class="panel warn">
        {{ t(TEXTS.once) }}<template v-if="until">
          {{ ' ' }}{{ t(TEXTS.until) }}
          {{ t(deadline(until)) }}
        </template>
      </p>
      <p v-if="!hasPublicAddress()">{{ t(TEXTS.onlyHere) }}</p>
      <textarea :value="t(words)" :rows="lines" readonly :aria-label="t(TEXTS.message)" />
    </div>
    <figure v-if="hasPublicAddress()">
      <QrCode :text="link" :label="t(TEXTS.code)" />
      <figcaption class="hint">{{ t(TEXTS.scan) }}</figcaption>
    </figure>
  </div>
  <div class="actions">
    <CopyButton class="button main" :text="t(words)">{{ t(TEXTS.copy) }}</CopyButton>
    <CopyButton class="button" :text="link">{{ t(TEXTS.onlyLink) }}</CopyButton>
    <slot>
      <button type="button" class="button" :disabled="busy" @click="$emit('done')">{{ t(TEXTS.done) }}</button>
    </slot>
  </div>
</template>
