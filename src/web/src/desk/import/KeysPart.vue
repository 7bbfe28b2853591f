<script setup lang="ts">
/** Lists the keyboard shortcuts for answering questions. */
import { Keyboard } from 'lucide';
import { said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import FoldPart from '../../base/parts/FoldPart.vue';

const TITLE = said('用键盘更快', 'Keyboard shortcuts');
const KEYS = [
  ['1 – 9', said('选第几个答案', 'choose an answer')],
  ['Enter', said('记下', 'save it')],
  ['A', said('别的行也这样', 'apply to similar rows')],
  ['X', said('这一行不收', 'leave the row out')],
  ['J', said('下一个', 'next question')],
  ['K', said('上一个', 'previous question')],
  ['L', said('看整行', 'whole row')],
  ['U', said('撤销', 'undo')],
] as const;
</script>

<template>
  <FoldPart :title="say(TITLE)" :icon="Keyboard">
    <dl class="cells">
      <div v-for="[ key, action ] in KEYS" :key="key">
        <dt>{{ key }}</dt>
        <dd>{{ say(action) }}</dd>
      </div>
    </dl>
  </FoldPart>
</template>
