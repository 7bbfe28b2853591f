<script setup lang="ts">
/** A provider that sends only codes does so under a name of its own, which owners would take for a stranger's. */
import { said } from '../../audit/said.ts';
import { say } from '../lang.ts';
import { service } from '../service.ts';

const SENDER = said('短信的开头是', 'The message begins with ');
</script>

<template>
  <p v-if="service.sms?.codes_only" class="small"
    >{{ say(SENDER) }}<b lang="zh-CN">【{{ service.sms.signature }}】</b></p
  >
</template>
