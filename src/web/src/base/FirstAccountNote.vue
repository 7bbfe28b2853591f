<script setup lang="ts">
/** Tells whoever installed the service where to find the link for the first account. */
import { bilingual, t } from '../i18n/index.ts';
import { service } from './service.ts';

const TEXTS = {
  heading: bilingual('业票已经装好，还没有账号', 'Yepiao is running, but has no accounts yet'),
  advice: bilingual(
    '请回到启动业票的窗口，打开那里显示的链接，建立第一个账号。如果那里（或服务的日志里）显示的是一条命令，运行它就能得到链接。',
    'To create the first one, open the link in the terminal where you started Yepiao. If the terminal or log shows a command instead, run it to get the link.',
  ),
  desktopAdvice: bilingual(
    '请到业票的黑色窗口里输入 1，按回车键，建立第一个账号。',
    'To create the first one, choose 1 in Yepiao’s own window.',
  ),
};
</script>

<template>
  <div v-if="service.needsFirstAccount" class="panel warn" role="status">
    <p><b>{{ t(TEXTS.heading) }}</b></p>
    <p>{{ t(service.isDesktop ? TEXTS.desktopAdvice : TEXTS.advice) }}</p>
  </div>
</template>
