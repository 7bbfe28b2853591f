<script setup lang="ts">
/** Shows "please wait" during a slow write. Dialogs have their own copy, because they hide the page behind them. */
import { said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import { waiting } from '../waiting.ts';

const WAIT = said('正在处理，请稍等…', 'Working on it, please wait…');
</script>

<template>
  <p class="wait" role="status"><span v-if="waiting">{{ say(WAIT) }}</span></p>
</template>
