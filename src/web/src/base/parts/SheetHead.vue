<script setup lang="ts">
/** The letterhead for printouts rendered in the browser. It matches `crates/server/src/render/print/frame.rs`. */
import { bilingual, t } from '../../i18n/index.ts';
import { service } from '../service.ts';
import '../styles/sheet-head.css';

const { issuer } = defineProps<{ issuer: string }>();
const DEMO_MARK = bilingual('【演示，不算数】', '[Demo, not valid]');
/** A longer name is printed smaller. */
const MAX_LARGE_LENGTH = 17;
</script>

<template>
  <div class="letterhead">
    <p class="issuer" :class="{ long: issuer.length > MAX_LARGE_LENGTH }" lang="zh-CN">{{ issuer }}</p>
    <p class="rule"><b v-if="service.demo">{{ t(DEMO_MARK) }}</b></p>
  </div>
</template>
