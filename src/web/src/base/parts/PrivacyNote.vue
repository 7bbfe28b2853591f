<script setup lang="ts">
/** The privacy link for every form that collects personal data. It opens in a new tab to preserve the user's input. */
import { bilingual, locale, t } from '../../i18n/index.ts';

const INTRO = bilingual('您填的信息怎样使用，请看', 'How your data is used: ');
const NAME = bilingual('个人信息处理规则', 'privacy notice');
</script>

<template>
  <p class="small soft">
    {{ t(INTRO) }}<a :href="locale === 'zh' ? '/privacy' : '/privacy/en'" target="_blank">{{ t(NAME) }}</a>
  </p>
</template>
