<script setup lang="ts">
/** Names the SMS sender. Code-only providers send under their own name, which owners would not recognise. */
import { bilingual, t } from '../../i18n/index.ts';
import { service } from '../service.ts';

const SENDER = bilingual('短信的开头是', 'The message begins with ');
</script>

<template>
  <p v-if="service.sms?.codes_only && !service.isTour" class="small">
    {{ t(SENDER) }}<b lang="zh-CN">【{{ service.sms.signature }}】</b>
  </p>
</template>
