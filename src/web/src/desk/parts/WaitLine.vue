<script setup lang="ts">
/** Shows "please wait" during a slow write. Dialogs have their own copy, because they hide the page behind them. */
import { bilingual, t } from '../../i18n/index.ts';
import { waiting } from '../waiting.ts';

const WAIT = bilingual('正在处理，请稍等…', 'Working on it, please wait…');
</script>

<template>
  <p class="wait" role="status"><span v-if="waiting">{{ t(WAIT) }}</span></p>
</template>
