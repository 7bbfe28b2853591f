<script setup lang="ts">
/**
 * Links to attachments. Each opens in a new tab, so that a ballot in progress is not lost. WeChat has no tabs, so going
 * back reloads the page, which restores the choices from session storage.
 */
import { ChevronRight, FileText } from 'lucide';
import { computed, ref } from 'vue';
import { bilingual, t } from '../../i18n/index.ts';
import { annexPath, type Annex } from '../annex.ts';
import { size } from '../figures.ts';
import '../styles/annexes.css';
import AppIcon from './AppIcon.vue';

const { poll, base, pending, erased } = defineProps<{
  /** The poll's id. */
  poll?: string;
  /** An alternative to `poll`: the base URL to which each file's digest is appended. */
  base?: string;
  annexes?: readonly Annex[] | undefined;
  /** The meeting has not been announced yet, so only staff can open the files. */
  pending?: boolean;
  /** The files were erased together with the poll's record. */
  erased?: boolean;
}>();
const TEXTS = {
  annex: bilingual('附件', 'Attachment'),
  pending: bilingual('会议公告发布后可以打开', 'opens once the meeting is announced'),
  erased: bilingual('保存期限已满，已经删除', 'erased after the retention period'),
  inWeChat: bilingual(
    '微信里打不开的，请长按下面的网址，复制到手机浏览器里打开。',
    'If WeChat does not open it, press and hold this address and copy it into the phone’s browser.',
  ),
};
const addressOf = (annex: Annex): string => (base ? `${base}/${annex.sha256}` : annexPath(poll ?? '', annex));
const isClosed = computed(() => pending || erased);
const isWeChat = navigator.userAgent.includes('MicroMessenger');
const { origin } = location;
/** The digest of the last attachment tapped. WeChat on Android cannot show PDFs and stays on this page. */
const tapped = ref('');
</script>

<template>
  <ul v-if="annexes?.length" class="annexes">
    <li v-for="annex in annexes" :key="annex.sha256">
      <component
        :is="isClosed ? 'div' : 'a'"
        class="annex"
        v-bind="isClosed ? {} : { href: addressOf(annex), target: '_blank', rel: 'noopener' }"
        @click="tapped = annex.sha256"
      >
        <span class="tile"><AppIcon :icon="FileText" /></span>
        <span class="grow">
          <strong lang="zh-CN">{{ annex.title }}</strong>
          <br />
          <span class="soft">
            {{ t(TEXTS.annex) }} · {{ isClosed ? t(erased ? TEXTS.erased : TEXTS.pending) : size(annex.bytes) }}
          </span>
        </span>
        <AppIcon v-if="!isClosed" :icon="ChevronRight" />
      </component>
      <p v-if="isWeChat && !isClosed && tapped === annex.sha256" class="small soft" role="status">
        {{ t(TEXTS.inWeChat) }}
        <span class="annex-address">{{ origin + addressOf(annex) }}</span>
      </p>
    </li>
  </ul>
</template>
