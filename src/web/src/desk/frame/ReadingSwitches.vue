<script setup lang="ts">
/** The large text and language toggles. */
import { said } from '../../audit/said.ts';
import { lang, say, switchLanguage } from '../../base/lang.ts';
import { large, switchSize } from '../../base/size.ts';

const LARGE = said('大字', 'Large');
</script>

<template>
  <button type="button" class="tool" :aria-pressed="large" @click="switchSize"><span>{{ say(LARGE) }}</span></button>
  <button
    type="button"
    class="tool"
    :lang="lang === 'zh' ? 'en' : 'zh-CN'"
    :aria-label="lang === 'zh' ? 'EN English' : '中文'"
    @click="switchLanguage"
    >{{
      lang === 'zh' ? 'EN' : '中文'
    }}</button
  >
</template>
