<script setup lang="ts">
/** The key file on one sheet, with a stub for the passphrase that is cut off. */
import { Printer } from 'lucide';
import { computed, ref } from 'vue';
import SheetHead from '../../base/parts/SheetHead.vue';
import QrCode from '../../base/QrCode.vue';
import IconButton from '../../guide/IconButton.vue';
import PrintView from '../../guide/PrintView.vue';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { writeCodes } from '../paper.ts';
import { board, me } from '../state.ts';
import { TEXTS } from '../words.ts';

const { file } = defineProps<{ file: Uint8Array }>();
const emit = defineEmits<{ shown: [] }>();
const codes = computed(() => writeCodes(file));
const shown = ref(false);
function show(): void {
  shown.value = true;
  emit('shown');
}

const NOTE = bilingual(
  '请用自己的打印机。印好以后，把口令手写在最下面。',
  'Use a printer of your own. Then write the passphrase at the bottom by hand.',
);
const TITLE = bilingual('开票钥匙备份纸：请收好，不给任何人', 'Paper copy of a trustee’s key: keep it safe');
const USE = bilingual(
  '钥匙文件丢了，就在保管人页面点“文件找不到了，用备份纸”。这张纸记不住您后来签过什么：不要用它为第二份档案签名。',
  'If you lose the key file, choose “Use the paper copy” on the trustee’s page. This sheet cannot record what you sign later, so never use it to sign a second record.',
);
const STUB = bilingual(
  '口令（手写，沿虚线剪下，另放一处）：',
  'Passphrase (write it by hand, cut it off, keep it elsewhere):',
);
const nameOf = (at: number): Bilingual =>
  bilingual(`第 ${at + 1} 个码，共 ${codes.value.length} 个`, `Code ${at + 1} of ${codes.value.length}`);
</script>

<template>
  <IconButton v-if="codes.length > 0" :icon="Printer" :label="TEXTS.print" @click="show" />
  <PrintView v-if="shown" :note="NOTE" @close="shown = false">
    <article class="paper">
      <SheetHead :issuer="board?.title ?? ''" />
      <h2>{{ t(TITLE) }}</h2>
      <p><strong lang="zh-CN">{{ me?.name }}</strong> {{ t(USE) }}</p>
      <figure v-for="(code, at) in codes" :key="at">
        <QrCode :text="code" :label="t(nameOf(at))" />
        <figcaption>
          {{ t(nameOf(at)) }}<code>{{ code }}</code>
        </figcaption>
      </figure>
      <p class="stub">✂ {{ t(STUB) }}</p>
    </article>
  </PrintView>
</template>
