<script setup lang="ts">
/** The privacy link for every form that collects personal data. It opens in a new tab to preserve the user's input. */
import { said } from '../../audit/said.ts';
import { lang, say } from '../lang.ts';

const INTRO = said('您填的信息怎样使用，请看', 'How your data is used: ');
const NAME = said('个人信息处理规则', 'privacy notice');
</script>

<template>
  <p class="small soft"
    >{{ say(INTRO) }}<a :href="lang === 'zh' ? '/privacy' : '/privacy/en'" target="_blank">{{ say(NAME) }}</a></p
  >
</template>
