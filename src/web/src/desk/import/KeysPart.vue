<script setup lang="ts">
/** Lists the keyboard shortcuts for answering questions. */
import { Keyboard } from 'lucide';
import FoldPart from '../../base/parts/FoldPart.vue';
import { bilingual, t } from '../../i18n/index.ts';

const TITLE = bilingual('用键盘更快', 'Keyboard shortcuts');
const KEYS = [
  ['1 – 9', bilingual('选第几个答案', 'choose an answer')],
  ['X', bilingual('这一行不收', 'leave the row out')],
  ['J', bilingual('下一个', 'next question')],
  ['K', bilingual('上一个', 'previous question')],
  ['L', bilingual('看整行', 'whole row')],
  ['U', bilingual('撤销', 'undo')],
] as const;
</script>

<template>
  <FoldPart :title="t(TITLE)" :icon="Keyboard">
    <dl class="cells">
      <div v-for="[ key, action ] in KEYS" :key="key">
        <dt>{{ key }}</dt>
        <dd>{{ t(action) }}</dd>
      </div>
    </dl>
  </FoldPart>
</template>
