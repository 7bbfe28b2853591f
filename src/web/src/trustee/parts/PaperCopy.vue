<script setup lang="ts">
/** The key file on one sheet, with a stub for the passphrase that is cut off. */
import { Printer } from 'lucide';
import { computed, ref } from 'vue';
import { said, type Said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import SheetHead from '../../base/parts/SheetHead.vue';
import QrCode from '../../base/QrCode.vue';
import PrintView from '../../guide/PrintView.vue';
import { writeCodes } from '../paper.ts';
import { board, me } from '../state.ts';
import { T } from '../words.ts';

const { file } = defineProps<{ file: Uint8Array }>();
const emit = defineEmits<{ shown: [] }>();
const codes = computed(() => writeCodes(file));
const shown = ref(false);
function show(): void {
  shown.value = true;
  emit('shown');
}

const NOTE = said(
  '请用自己的打印机。印好以后，把口令手写在最下面。',
  'Use a printer of your own. Then write the passphrase at the bottom by hand.',
);
const TITLE = said('开票钥匙备份纸：请收好，不给任何人', 'Paper copy of a trustee’s key: keep it safe');
const USE = said(
  '钥匙文件丢了，就在保管人页面点“文件找不到了，用备份纸”。这张纸记不住您后来签过什么：不要用它为第二份档案签名。',
  'If you lose the key file, choose “Use the paper copy” on the trustee’s page. This sheet cannot record what you sign later, so never use it to sign a second record.',
);
const STUB = said(
  '口令（手写，沿虚线剪下，另放一处）：',
  'Passphrase (write it by hand, cut it off, keep it elsewhere):',
);
const nameOf = (at: number): Said =>
  said(`第 ${at + 1} 个码，共 ${codes.value.length} 个`, `Code ${at + 1} of ${codes.value.length}`);
</script>

<template>
  <button v-if="codes.length > 0" type="button" class="button" @click="show"
    ><AppIcon :icon="Printer" />{{ say(T.print) }}</button
  >
  <PrintView v-if="shown" :note="NOTE" @close="shown = false">
    <article class="paper">
      <SheetHead :issuer="board?.title ?? ''" />
      <h2>{{ say(TITLE) }}</h2>
      <p><strong lang="zh-CN">{{ me?.name }}</strong> {{ say(USE) }}</p>
      <figure v-for="(code, at) in codes" :key="at">
        <QrCode :text="code" :label="say(nameOf(at))" />
        <figcaption>{{ say(nameOf(at)) }}<code>{{ code }}</code></figcaption>
      </figure>
      <p class="stub">✂ {{ say(STUB) }}</p>
    </article>
  </PrintView>
</template>
