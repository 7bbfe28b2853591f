<script setup lang="ts">
/** The large text and language toggles. */
import { large, switchSize } from '../../base/size.ts';
import { bilingual, locale, switchLanguage, t } from '../../i18n/index.ts';

const LARGE = bilingual('大字', 'Large');
</script>

<template>
  <button type="button" class="tool" :aria-pressed="large" @click="switchSize"><span>{{ t(LARGE) }}</span></button>
  <button
    type="button"
    class="tool"
    :lang="locale === 'zh' ? 'en' : 'zh-CN'"
    :aria-label="locale === 'zh' ? 'EN English' : '中文'"
    @click="switchLanguage"
  >
    {{ locale === 'zh' ? 'EN' : '中文' }}
  </button>
</template>
